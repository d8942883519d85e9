/**
 * Translates dumps of PostgreSQL and MySQL into SQLite's dialect, and reports what differs; begin
 * with {@code ForeignDump}.
 */
package dev.lockstep.cli.importer.foreign;
