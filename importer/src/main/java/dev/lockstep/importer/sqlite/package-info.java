/** Copies a SQLite database into a running cluster, as a whole or not at all. */
package dev.lockstep.importer.sqlite;
