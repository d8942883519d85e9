package dev.lockstep.sql.rewrite;

/**
 * A CHECK, default or generated column as SQLite must compute it in the standard mode.
 *
 * @param callsNodeFunctions whether it needs functions that other programs do not have
 */
public record RewrittenExpression(String sql, boolean callsNodeFunctions) {}
