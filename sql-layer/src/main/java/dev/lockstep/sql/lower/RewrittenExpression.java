package dev.lockstep.sql.lower;

/**
 * The expression of a CHECK, default or generated column after rewriting for the standard mode.
 *
 * @param callsNodeFunctions whether the SQL calls Lockstep's own functions, which other programs
 *     lack
 */
public record RewrittenExpression(String sql, boolean callsNodeFunctions) {}
