/** Recognises the dialect of an SQL file, and splits PostgreSQL's and MySQL's into tokens. */
package dev.lockstep.cli.importer.dialect;
