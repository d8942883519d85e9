/**
 * Gives each expression of the user's tree a type and each name its meaning, and words the errors.
 * It inlines the definitions of functions and paraphrases, but neither writes nor parses SQL of its
 * own. The result is in {@link dev.lockstep.sql.bind.tree}.
 */
package dev.lockstep.sql.bind;
