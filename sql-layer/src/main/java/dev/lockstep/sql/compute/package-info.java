/**
 * The SQL functions that statements of the standard mode call: exact numbers, dates and letter
 * case. Replicas run them while they apply the log, so their results and messages must never change
 * and must not depend on the JDK.
 */
package dev.lockstep.sql.compute;
