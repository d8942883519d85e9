package dev.lockstep.sql.pipeline.statement;

import dev.lockstep.sql.lower.rewrite.RewriteRule;
import dev.lockstep.sql.pipeline.inference.StatementTypes;
import dev.lockstep.sql.runtime.value.ColumnType;
import dev.lockstep.sql.runtime.value.ParameterCheck;
import dev.lockstep.sql.runtime.value.ParameterCoercion;
import dev.lockstep.sql.runtime.value.ParameterCoercion.Use;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The effects of the database's SQL mode on a statement, apart from the rewritten SQL.
 *
 * @param originalSql the SQL before the standard mode rewrote it; null if that mode did not process
 *     the statement
 * @param parameters the conversions of bound values
 * @param checks the conditions that bound values must satisfy
 * @param warnings messages for the client, at every execution
 * @param oneTimeWarnings messages that only the first client receives
 * @param resultTypes the binder's type of each result column; empty if they are not known
 * @param description what the binder tells clients about the columns and parameters that it knows
 * @param rules the rewrite rules that have changed the SQL
 */
public record ModeEffects(
    String originalSql,
    List<ParameterCoercion> parameters,
    List<ParameterCheck> checks,
    List<String> warnings,
    List<OneTimeWarning> oneTimeWarnings,
    List<ColumnType> resultTypes,
    StatementTypes description,
    Set<RewriteRule> rules) {
  /** The name of the bound type of a string. */
  public static final String UNKNOWN_TYPE = "UNKNOWN";

  static final ModeEffects NONE = ofWarnings(List.of(), List.of());

  public ModeEffects {
    parameters = List.copyOf(parameters);
    checks = List.copyOf(checks);
    resultTypes = List.copyOf(resultTypes);
    warnings = List.copyOf(warnings);
    oneTimeWarnings = List.copyOf(oneTimeWarnings);
  }

  /** Returns the effects of SQLite's mode, which only warns. */
  public static ModeEffects ofWarnings(
      List<String> warnings, List<OneTimeWarning> oneTimeWarnings) {
    return new ModeEffects(
        null,
        List.of(),
        List.of(),
        warnings,
        oneTimeWarnings,
        List.of(),
        StatementTypes.NONE,
        Set.of());
  }

  /**
   * Returns the conversions for values of the given bound types. A string that is compared with a
   * DATE is read as a date, while a timestamp keeps its time of day.
   *
   * @param types the name of each parameter's type, or none at all
   */
  public List<ParameterCoercion> parametersFor(List<String> types) {
    if (!types.contains(UNKNOWN_TYPE)) {
      return parameters;
    }
    return parameters.stream()
        .map(each ->
            each.use() == Use.COMPARE
                    && each.type().kind() == ColumnType.Kind.DATE
                    && each.number() <= types.size()
                    && UNKNOWN_TYPE.equals(types.get(each.number() - 1))
                ? new ParameterCoercion(each.number(), each.type(), Use.ASSIGN, each.column())
                : each)
        .toList();
  }

  /** Returns a copy with further warnings. */
  public ModeEffects withWarnings(List<String> more) {
    List<String> all = Stream.concat(warnings.stream(), more.stream()).toList();
    return new ModeEffects(
        originalSql, parameters, checks, all, oneTimeWarnings, resultTypes, description, rules);
  }

  public ModeEffects withDescription(StatementTypes other) {
    return new ModeEffects(
        originalSql, parameters, checks, warnings, oneTimeWarnings, resultTypes, other, rules);
  }

  /** Returns a copy without some warnings. */
  public ModeEffects withoutWarnings(Predicate<String> unwanted) {
    List<String> kept = warnings.stream().filter(unwanted.negate()).toList();
    return new ModeEffects(
        originalSql, parameters, checks, kept, oneTimeWarnings, resultTypes, description, rules);
  }

  /** Returns a column with the label and type that PostgreSQL gives it. */
  public ColumnInfo shown(List<ColumnInfo> compiled, int index) {
    ColumnInfo column = compiled.get(index);
    if (!description.hasLabels() || description.columns().size() != compiled.size()) {
      return column;
    }
    StatementTypes.ResultColumn described = description.columns().get(index);
    return new ColumnInfo(described.label(), column.table(), described.type().declaration());
  }

  public boolean isRewritten() {
    return originalSql != null;
  }
}
