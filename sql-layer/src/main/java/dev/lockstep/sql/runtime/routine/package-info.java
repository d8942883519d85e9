/** The programs into which the leader translates calls of routines, as the log stores them. */
package dev.lockstep.sql.runtime.routine;
