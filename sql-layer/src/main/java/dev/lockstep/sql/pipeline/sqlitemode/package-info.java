/** Translates the standard SQL that SQLite has rejected, for a database in SQLite's mode. */
package dev.lockstep.sql.pipeline.sqlitemode;
