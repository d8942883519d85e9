/**
 * Interprets the routines that no program can run, such as those with DDL. The leader sends their
 * statements as a client would, as the steps of a transaction.
 */
package dev.lockstep.sql.routine.step;
