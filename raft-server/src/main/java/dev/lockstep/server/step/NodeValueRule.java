package dev.lockstep.server.step;

import dev.lockstep.protocol.StatementCall;
import dev.lockstep.server.command.StatementCommand;
import dev.lockstep.server.query.Plan;
import dev.lockstep.server.request.Failures;
import dev.lockstep.server.request.RefusedException;
import dev.lockstep.server.transaction.ActiveTransaction;
import dev.lockstep.sql.error.SqlState;
import dev.lockstep.sql.rules.NodeValues;
import java.util.List;

/**
 * A transaction that reads rows together with node-local values can only read. Replicas could not
 * certify that query, and a write that depends on an uncertified read may lose an update. A ranked
 * search is exempt, because the leader can run it again at the commit.
 *
 * <p>The query is a step, so the driver brings it to the next leader, where the rule holds again.
 */
final class NodeValueRule {
  /**
   * The step that stands for a join with system tables. The join itself is not run again when the
   * transaction resumes: its rows change all the time, and it may end other connections.
   */
  static final List<StatementCommand> PLACEHOLDER =
      List.of(new StatementCommand(new StatementCall("SELECT 1"), StatementCommand.Kind.QUERY));

  private static final String VALUES =
      " together with values that differ between nodes (system tables, or a function such as"
          + " cot())";

  private NodeValueRule() {}

  /**
   * Admits a step, and confines the transaction to a snapshot if the step is such a query.
   *
   * @throws RefusedException 0AL01 if the step breaks the rule; the transaction goes on without it
   */
  static void admit(Plan plan, List<StatementCommand> step, ActiveTransaction transaction)
      throws RefusedException {
    boolean confines = plan.nodeValues() == NodeValues.WITH_ROWS;
    if (!confines && !transaction.isConfinedToSnapshot()) {
      return;
    }
    if (plan.rowLock() != null || !transaction.mayGoToSnapshot(step)) {
      throw new RefusedException(
          Failures.statement(
              SqlState.NOT_SUPPORTED,
              confines
                  ? "the query reads "
                      + rowsOf(plan)
                      + VALUES
                      + ", which needs a transaction that has only run plain queries; commit first"
                  : "the transaction has read rows"
                      + VALUES
                      + ", so it can only run plain queries; commit or roll back first"));
    }
    transaction.confineToSnapshot();
  }

  private static String rowsOf(Plan plan) {
    return plan.joinsSystemTables() ? String.join(", ", plan.systemRead().content()) : "rows";
  }
}
