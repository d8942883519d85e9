/** Tells the translators which tables, columns and constraints a database has. */
package dev.lockstep.sql.catalog;
