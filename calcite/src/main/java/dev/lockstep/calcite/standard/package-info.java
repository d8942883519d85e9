/** Translates standard SQL queries into SQLite's dialect. */
package dev.lockstep.calcite.standard;
