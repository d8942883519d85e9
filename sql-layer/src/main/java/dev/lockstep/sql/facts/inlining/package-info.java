/**
 * Refuses statements that would grow too large in SQLite's compiler. Begin with {@link
 * dev.lockstep.sql.facts.inlining.InliningLimit}.
 */
package dev.lockstep.sql.facts.inlining;
