/** Queries in standard SQL, said again in SQLite's dialect. */
package dev.lockstep.calcite.standard;
