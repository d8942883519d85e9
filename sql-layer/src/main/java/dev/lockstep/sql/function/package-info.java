/** The table of all SQL functions, and the expansion of the calls that SQLite lacks. */
package dev.lockstep.sql.function;
