package dev.lockstep.server.query;

import dev.lockstep.protocol.ProtocolException;
import dev.lockstep.protocol.StatementCall;
import dev.lockstep.server.request.Failures;
import dev.lockstep.server.request.RefusedException;
import dev.lockstep.sql.pipeline.statement.AnalyzedStatement;
import dev.lockstep.sql.pipeline.statement.ModeEffects;
import dev.lockstep.sql.runtime.failure.SqlErrors;
import dev.lockstep.sql.runtime.value.InvalidValueException;
import dev.lockstep.sql.runtime.value.SessionZone;
import dev.lockstep.sql.runtime.value.TypedValues;

/**
 * Converts bound parameter values to the types that a statement expects in the standard SQL mode.
 */
final class BoundValues {
  private BoundValues() {}

  /**
   * Returns the call with its parameter values converted. The original call is not modified,
   * because the request may be planned again under another schema.
   *
   * @param index the statement's position in the request, for error reporting
   */
  static StatementCall converted(
      StatementCall call, AnalyzedStatement statement, int index, SessionZone zone)
      throws RefusedException {
    ModeEffects mode = statement.mode();
    if (mode.parameters().isEmpty() && mode.checks().isEmpty() && !call.hasTypedValues()) {
      return call;
    }
    try {
      return call.mapRows((row, number) -> converted(row, mode, zone, index, number));
    } catch (ProtocolException e) {
      throw new RefusedException(Failures.entryTooLarge(e.getMessage()));
    }
  }

  private static Object[] converted(
      Object[] row, ModeEffects mode, SessionZone zone, int statement, int rowNumber)
      throws RefusedException {
    try {
      return TypedValues.convertRow(row, mode.checks(), mode.parameters(), zone);
    } catch (InvalidValueException e) {
      throw new RefusedException(Failures.statement(SqlErrors.of(e), statement, rowNumber));
    }
  }
}
