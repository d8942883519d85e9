/**
 * Translates stored routines. {@code fold} writes functions and BEFORE triggers into the statement
 * that uses them, and {@code procedure} compiles calls and AFTER triggers into programs.
 */
package dev.lockstep.sql.routine;
