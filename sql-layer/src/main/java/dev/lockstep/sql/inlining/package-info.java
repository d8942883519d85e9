/**
 * Refuses statements that would grow too large in SQLite's compiler. Begin with {@link
 * dev.lockstep.sql.inlining.InliningLimit}.
 */
package dev.lockstep.sql.inlining;
