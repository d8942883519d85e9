/**
 * Parses SQL statements into syntax trees. Each tree node records its position in the SQL string.
 * The statements must already have passed SQLite's syntax check.
 */
package dev.lockstep.sql.syntax;
