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
 * Forbids writes in a transaction that has queried table rows together with values that differ
 * between nodes. Replicas could not validate that query, and a write based on an unvalidated read
 * may cause a lost update. A ranked search is exempt, because the leader can rerun it at commit.
 *
 * <p>The query is recorded in the transaction, so the driver replays it after a failover and the
 * new leader enforces the rule too.
 */
final class NodeValueRule {
  /**
   * A no-op that is recorded in the transaction in place of a query that joins user tables with
   * system tables. Such a query is not replayed after a failover, because its rows change
   * constantly and it may terminate other connections.
   */
  static final List<StatementCommand> PLACEHOLDER =
      List.of(new StatementCommand(new StatementCall("SELECT 1"), StatementCommand.Kind.QUERY));

  private static final String VALUES =
      " together with values that differ between nodes (system tables, or a function such as"
          + " cot())";

  private NodeValueRule() {}

  /**
   * Checks that a transaction does not both write and run a query that combines table rows with
   * values that differ between nodes. If this request is such a query, restricts the transaction to
   * queries on its snapshot.
   *
   * @throws RefusedException with SQLSTATE 0AL01 if the request breaks this rule; the transaction
   *     stays open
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
