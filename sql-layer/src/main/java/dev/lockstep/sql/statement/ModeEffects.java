package dev.lockstep.sql.statement;

import dev.lockstep.sql.value.ParameterCoercion;
import java.util.List;

/**
 * The effects of the database's SQL mode on a statement, apart from the rewritten SQL.
 *
 * @param originalSql the SQL before the standard mode rewrote it; null if that mode did not process
 *     the statement
 * @param parameters the conversions of bound values
 * @param warnings messages for the client
 */
public record ModeEffects(
    String originalSql, List<ParameterCoercion> parameters, List<String> warnings) {
  static final ModeEffects NONE = new ModeEffects(null, List.of(), List.of());

  public ModeEffects {
    parameters = List.copyOf(parameters);
    warnings = List.copyOf(warnings);
  }

  public boolean isRewritten() {
    return originalSql != null;
  }
}
