/**
 * Rewrites statements for the standard mode, so that SQLite computes PostgreSQL's results. {@link
 * dev.lockstep.sql.lower.StatementRewriter} resolves names and infers types from the leaves of each
 * expression up, and replaces what SQLite would compute differently.
 */
package dev.lockstep.sql.lower;
