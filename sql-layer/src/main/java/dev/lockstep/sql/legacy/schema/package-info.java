/**
 * Reads the model of a schema from what SQLite stores: definitions, and the markers in them. Files
 * of all releases have these encodings, so what is read here must never change.
 */
package dev.lockstep.sql.legacy.schema;
