package dev.lockstep.sql.statement;

import dev.lockstep.sql.value.ParameterCoercion;
import java.util.List;

/**
 * What the SQL mode adds to a statement besides its text.
 *
 * @param originalSql the text before the standard mode rewrote it; null if the mode did not see it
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
