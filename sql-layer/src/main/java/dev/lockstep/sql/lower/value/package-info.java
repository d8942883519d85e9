/** Writes SQLite's SQL for single values: their conversions, comparisons, checks and keys. */
package dev.lockstep.sql.lower.value;
