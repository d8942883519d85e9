/** Puts the typed variables of a routine into its SQL, before that takes the usual pipeline. */
package dev.lockstep.sql.routine.variable;
