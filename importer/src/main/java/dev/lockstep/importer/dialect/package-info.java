/** Detects the dialect of an SQL file, and tokenizes PostgreSQL and MySQL dumps. */
package dev.lockstep.importer.dialect;
