package dev.lockstep.server.waiting;

import dev.lockstep.protocol.Fingerprint;
import dev.lockstep.protocol.RowBatch;
import dev.lockstep.protocol.RowsDigest;
import dev.lockstep.protocol.ServerMessage.Executed;
import dev.lockstep.protocol.StatementResult;
import dev.lockstep.server.query.OpenResults;
import dev.lockstep.server.request.Failures;
import dev.lockstep.server.request.RefusedException;
import dev.lockstep.sql.pipeline.statement.WaitClause;
import dev.lockstep.sql.runtime.error.SqlState;
import java.sql.SQLException;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** A WAIT clause with its parameters bound: decides which result ends the wait. Not thread-safe. */
final class WaitCondition {
  private static final long NANOS_MAX = TimeUnit.HOURS.toNanos(1);
  private static final int COMPARED_BYTES_MAX = 1 << 20;

  private final WaitClause clause;
  private final long nanos;

  /**
   * For WAIT FOR CHANGE, the fingerprint of the baseline result: the query waits until its result
   * differs. Null if there is no baseline yet.
   */
  private Fingerprint unchanged;

  WaitCondition(WaitClause clause, Object[] parameters) throws RefusedException {
    this.clause = clause;
    this.nanos = nanos(clause.amount().value(parameters), clause.unit());
    Object given = clause.fingerprint() == null ? null : clause.fingerprint().value(parameters);
    this.unchanged = given instanceof String text ? Fingerprint.parse(text) : null;
    if (given != null && unchanged == null) {
      throw invalid("FOR CHANGE FROM needs NULL or a fingerprint of 32 hexadecimal digits");
    }
  }

  private static long nanos(Object amount, TimeUnit unit) throws RefusedException {
    double nanos;
    try {
      nanos = Double.parseDouble(String.valueOf(amount)) * (double) unit.toNanos(1);
    } catch (NumberFormatException e) {
      throw invalid("WAIT needs a number");
    }
    if (!(nanos >= 0 && nanos <= NANOS_MAX)) {
      throw invalid("WAIT needs a time between 0 and 1 hour");
    }
    return (long) nanos;
  }

  private static RefusedException invalid(String message) {
    return new RefusedException(Failures.statement(SqlState.INVALID_PARAMETER_VALUE, message));
  }

  /** Returns how long the query may wait. */
  long nanos() {
    return nanos;
  }

  /**
   * Returns the response for the client if the query's result ends the wait, or null to keep
   * waiting.
   *
   * @param expired whether the wait has timed out, in which case any result is returned
   */
  Executed answer(Executed firstBatch, OpenResults results, boolean expired)
      throws SQLException, RefusedException {
    if (!clause.forChange()) {
      return expired || rows(firstBatch.results()).rowCount() > 0 ? firstBatch : null;
    }
    List<StatementResult> whole = results.whole(COMPARED_BYTES_MAX + 1);
    if (rows(whole).byteCount() > COMPARED_BYTES_MAX) {
      throw new RefusedException(
          Failures.statement(
              SqlState.PROGRAM_LIMIT_EXCEEDED,
              "the result of WAIT FOR CHANGE exceeds 1 MiB: select less, or use a feed"));
    }
    Fingerprint found = RowsDigest.of(rows(whole));
    if (clause.fingerprint() == null && unchanged == null) {
      unchanged = found;
    }
    return expired || !found.equals(unchanged)
        ? new Executed(firstBatch.appliedIndex(), false, whole)
        : null;
  }

  private static RowBatch rows(List<StatementResult> results) {
    return results.get(0).rows().batch();
  }
}
