package dev.lockstep.server.query;

import dev.lockstep.protocol.BoundType;
import dev.lockstep.protocol.ProtocolException;
import dev.lockstep.protocol.StatementCall;
import dev.lockstep.server.request.Failures;
import dev.lockstep.server.request.RefusedException;
import dev.lockstep.sql.pipeline.statement.AnalyzedStatement;
import dev.lockstep.sql.pipeline.statement.ModeEffects;
import dev.lockstep.sql.runtime.failure.SqlErrors;
import dev.lockstep.sql.runtime.value.InvalidValueException;
import dev.lockstep.sql.runtime.value.ParameterCheck;
import dev.lockstep.sql.runtime.value.ParameterCoercion;
import dev.lockstep.sql.runtime.value.SessionZone;
import dev.lockstep.sql.runtime.value.TypedValues;
import java.util.List;

/**
 * Converts bound parameter values to the types that a statement expects in the standard SQL mode.
 */
final class BoundValues {
  private BoundValues() {}

  /**
   * Returns the call with its parameter values converted. The original call is not modified,
   * because the request may be planned again under another schema.
   *
   * @param types the types with which the client has bound the values, or none
   * @param index the statement's position in the request, for error reporting
   */
  static StatementCall converted(
      StatementCall call,
      List<BoundType> types,
      AnalyzedStatement statement,
      int index,
      SessionZone zone)
      throws RefusedException {
    ModeEffects mode = statement.mode();
    if (mode.parameters().isEmpty() && mode.checks().isEmpty() && !call.hasTypedValues()) {
      return call;
    }
    List<ParameterCoercion> coercions = mode.parametersFor(BoundType.names(types));
    try {
      return call.mapRows(
          (row, number) -> converted(row, mode.checks(), coercions, zone, index, number));
    } catch (ProtocolException e) {
      throw new RefusedException(Failures.entryTooLarge(e.getMessage()));
    }
  }

  private static Object[] converted(
      Object[] row,
      List<ParameterCheck> checks,
      List<ParameterCoercion> coercions,
      SessionZone zone,
      int statement,
      int rowNumber)
      throws RefusedException {
    try {
      return TypedValues.convertRow(row, checks, coercions, zone);
    } catch (InvalidValueException e) {
      throw new RefusedException(Failures.statement(SqlErrors.of(e), statement, rowNumber));
    }
  }
}
