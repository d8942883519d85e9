/**
 * Translates a call, with all routines that it can reach, into a program for the log. Begin with
 * {@link dev.lockstep.sql.routine.procedure.ProgramCompiler}.
 */
package dev.lockstep.sql.routine.procedure;
