/** Writes statements of SQLite so that they mean the same in a database of PostgreSQL's kind. */
package dev.lockstep.importer.meaning;
