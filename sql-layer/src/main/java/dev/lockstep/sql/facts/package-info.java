/**
 * Finds out what a translated statement does, mostly from SQLite's bytecode: whether it is
 * deterministic, what it costs, and which rows it reads and writes.
 */
package dev.lockstep.sql.facts;
