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
 * Prevents a transaction from writing after it has run a query that mixes table rows with
 * node-specific values, such as a join with a system table. Replicas cannot validate such a query,
 * so a write based on its result could cause a lost update. A ranked full-text search is exempt,
 * because the leader can rerun it at commit.
 *
 * <p>The query is recorded in the transaction, so the driver replays it after a failover and the
 * new leader enforces the rule too.
 */
final class NodeValueRule {
  /**
   * A no-op statement that stands in for a join of user tables with system tables. The transaction
   * records the no-op, so that the join is not replayed after a failover. The join's rows change
   * constantly, and running it may terminate other connections.
   */
  static final List<StatementCommand> PLACEHOLDER =
      List.of(new StatementCommand(new StatementCall("SELECT 1"), StatementCommand.Kind.QUERY));

  private static final String VALUES =
      " together with values that differ between nodes (system tables, or a function such as"
          + " cot())";

  private NodeValueRule() {}

  /**
   * Enforces the rule for queries that mix table rows with node-specific values, such as a join
   * with a system table. Such a query is rejected if the transaction has written. After such a
   * query, the transaction may only read its snapshot.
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
