/** Translates the definitions that SQLite lacks into one or more statements that it has. */
package dev.lockstep.sql.ddl.plan;
