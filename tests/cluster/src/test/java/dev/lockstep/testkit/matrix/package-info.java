/** Compares what users may do in Lockstep with what they may do in PostgreSQL. */
package dev.lockstep.testkit.matrix;
