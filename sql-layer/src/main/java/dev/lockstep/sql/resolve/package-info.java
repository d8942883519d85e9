/**
 * Replaces the names in a client's statement with stored names, by their schemas and the search
 * path. All later stages see one namespace.
 */
package dev.lockstep.sql.resolve;
