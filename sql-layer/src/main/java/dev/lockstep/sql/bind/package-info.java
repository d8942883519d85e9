/**
 * Gives each expression of the user's tree a type and each name its meaning, and words the errors.
 * Writes no SQL. The result is in {@link dev.lockstep.sql.bind.tree}.
 */
package dev.lockstep.sql.bind;
