package dev.lockstep.server.step;

import dev.lockstep.protocol.ClientMessage.Execute;
import dev.lockstep.protocol.Fingerprint;
import dev.lockstep.protocol.Receipt;
import dev.lockstep.protocol.ServerMessage;
import dev.lockstep.server.query.Plan;
import dev.lockstep.server.query.Reads;
import dev.lockstep.server.query.Statements;
import dev.lockstep.server.request.RefusedException;
import dev.lockstep.server.request.Request;
import dev.lockstep.sql.pipeline.statement.AnalyzedStatement;
import dev.lockstep.sql.runtime.function.CurrentValueFunctions;
import dev.lockstep.sql.syntax.text.StatementKind;

/**
 * Runs the queries that precede the first write or lock of a transaction at READ COMMITTED. Such an
 * <i>early read</i> is an ordinary read with the transaction's clock: it takes no lock, and is no
 * step. Thread-safe.
 */
public final class EarlyReads {
  private static final Fingerprint NOT_CERTIFIED = new Fingerprint(0, 0);

  private final Statements statements;
  private final Reads reads;

  public EarlyReads(Statements statements, Reads reads) {
    this.statements = statements;
    this.reads = reads;
  }

  /**
   * Returns the answer, or null if the request must be a step. Blocks.
   *
   * @param ignoresLocks whether the transaction can neither write nor be certified, so that FOR
   *     SHARE and LOCK TABLE mean nothing
   */
  ServerMessage read(Request request, Execute execute, long clock, long seed, boolean ignoresLocks)
      throws RefusedException {
    Plan plan;
    try {
      plan = statements.plan(request, execute, Plan.Purpose.EARLY_READ);
    } catch (RefusedException e) {
      if (StepwiseCalls.areAskedFor(e, execute)) {
        return null;
      }
      throw e;
    }
    if (!onlyReads(plan, ignoresLocks) || (plan.needsSteps() && !execute.readOnly())) {
      return null;
    }
    Receipt receipt = new Receipt(clock, seed, NOT_CERTIFIED);
    return reads.readEarly(
        request,
        execute,
        plan,
        clock,
        // The snapshot may have another schema, under which the text was planned again.
        (executed, results) ->
            onlyReads(results.plan(), ignoresLocks)
                ? new ServerMessage.Stepped(receipt, executed, null, false, true)
                : null);
  }

  private static boolean onlyReads(Plan plan, boolean ignoresLocks) {
    return !plan.statements().isEmpty()
        && plan.statements().stream()
            .map(Plan.Statement::analyzed)
            .allMatch(each -> onlyReads(each, ignoresLocks));
  }

  private static boolean onlyReads(AnalyzedStatement statement, boolean ignoresLocks) {
    // A DO block may have had a LOCK TABLE, of which its program shows no trace.
    boolean isBlock = statement.program() != null && !statement.returnsRows();
    return !statement.writes()
        && statement.lock() == null
        && (ignoresLocks || !(statement.sharesLock() || isBlock))
        && statement.kind() != StatementKind.SAVEPOINT_CONTROL
        // Only the transaction knows the numbers that it has drawn.
        && !statement.sql().contains(CurrentValueFunctions.GET);
  }
}
