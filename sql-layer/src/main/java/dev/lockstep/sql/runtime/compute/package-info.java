/**
 * Implements the SQL functions on which the standard SQL mode relies for exact arithmetic, date
 * calculations and case conversion. Every replica runs these functions when it applies the log. To
 * keep replicas identical, their results and error messages must not vary between Lockstep versions
 * or JDKs.
 */
package dev.lockstep.sql.runtime.compute;
