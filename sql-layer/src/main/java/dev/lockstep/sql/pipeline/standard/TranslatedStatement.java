package dev.lockstep.sql.pipeline.standard;

import dev.lockstep.sql.lower.rewrite.Assumption;
import dev.lockstep.sql.lower.rewrite.RewriteRule;
import dev.lockstep.sql.pipeline.inference.StatementTypes;
import dev.lockstep.sql.runtime.value.Collation;
import dev.lockstep.sql.runtime.value.ColumnType;
import dev.lockstep.sql.runtime.value.ParameterCheck;
import dev.lockstep.sql.runtime.value.ParameterCoercion;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * A statement after its translation, ready for SQLite to run. It has the same result column labels
 * and parameters as the original.
 *
 * @param parameters the conversions of bound values, at most one for each parameter
 * @param resultTypes the type of each result column; empty if the columns are not known
 * @param resultCollations by the index of each result that has a collation of its own
 * @param description what clients are told about the columns and parameters
 * @param rules the rules that have changed the SQL
 * @param variants the translations for special bound values, with the fewest assumptions first
 */
public record TranslatedStatement(
    String sql,
    List<ParameterCoercion> parameters,
    List<ParameterCheck> checks,
    List<ColumnType> resultTypes,
    Map<Integer, Collation> resultCollations,
    StatementTypes description,
    List<String> warnings,
    Set<RewriteRule> rules,
    Map<List<Assumption>, TranslatedStatement> variants) {}
