package dev.lockstep.sql.pipeline.standard;

/**
 * The expression of a CHECK, default or generated column after its translation.
 *
 * @param callsNodeFunctions whether the SQL calls Lockstep's own functions, which other programs
 *     lack
 */
public record TranslatedExpression(String sql, boolean callsNodeFunctions) {}
