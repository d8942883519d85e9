package dev.lockstep.sql.statement;

import dev.lockstep.sql.runtime.value.ParameterCheck;
import dev.lockstep.sql.runtime.value.ParameterCoercion;
import java.util.List;

/**
 * The effects of the database's SQL mode on a statement, apart from the rewritten SQL.
 *
 * @param originalSql the SQL before the standard mode rewrote it; null if that mode did not process
 *     the statement
 * @param parameters the conversions of bound values
 * @param checks the conditions that bound values must satisfy
 * @param warnings messages for the client, at every execution
 * @param oneTimeWarnings messages that only the first client receives
 * @param assumed the column types on which a rewritten query relies
 */
public record ModeEffects(
    String originalSql,
    List<ParameterCoercion> parameters,
    List<ParameterCheck> checks,
    List<String> warnings,
    List<OneTimeWarning> oneTimeWarnings,
    List<AssumedType> assumed) {
  static final ModeEffects NONE =
      new ModeEffects(null, List.of(), List.of(), List.of(), List.of(), List.of());

  public ModeEffects {
    parameters = List.copyOf(parameters);
    checks = List.copyOf(checks);
    assumed = List.copyOf(assumed);
    warnings = List.copyOf(warnings);
    oneTimeWarnings = List.copyOf(oneTimeWarnings);
  }

  public boolean isRewritten() {
    return originalSql != null;
  }
}
