/**
 * Translates dumps of MySQL into SQLite's dialect, and those of PostgreSQL for a database in
 * SQLite's mode; begin with {@code ForeignDump}.
 */
package dev.lockstep.importer.foreign;
