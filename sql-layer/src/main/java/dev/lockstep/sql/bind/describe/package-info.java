/** Describes the result columns and parameters of a bound statement, for JDBC's metadata. */
package dev.lockstep.sql.bind.describe;
