/**
 * Analyses the bytecode that SQLite compiles for a statement, to find which tables and indexes the
 * statement accesses and to estimate its cost.
 */
package dev.lockstep.sql.facts.bytecode;
