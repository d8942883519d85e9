/**
 * Translates a client's SQL into SQLite's. The log holds only the result, so replicas never
 * translate, and translations may change between versions.
 */
package dev.lockstep.sql.translate;
