/** Unrolls a DO block that changes the schema into a script of ordinary statements. */
package dev.lockstep.sql.routine.block;
