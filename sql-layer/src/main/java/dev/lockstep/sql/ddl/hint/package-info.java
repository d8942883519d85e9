/**
 * Removes PostgreSQL's hints, which are the clauses and statements that change no result, and names
 * the features that Lockstep lacks.
 */
package dev.lockstep.sql.ddl.hint;
