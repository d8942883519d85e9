package dev.lockstep.server.step;

import dev.lockstep.protocol.StatementCall;
import dev.lockstep.server.command.StatementCommand;
import dev.lockstep.server.query.Plan;
import dev.lockstep.server.request.Failures;
import dev.lockstep.server.request.RefusedException;
import dev.lockstep.server.transaction.ActiveTransaction;
import dev.lockstep.sql.pipeline.statement.NodeValues;
import dev.lockstep.sql.runtime.error.SqlState;
import java.util.List;

/**
 * Prevents a transaction from writing after a query that mixes table rows with values that differ
 * between nodes, such as a join with a system table. At commit, replicas cannot rerun such a query
 * to check that its rows are unchanged, so a write based on those rows could cause a lost update. A
 * full-text search ordered by rank is exempt, because the leader can rerun it at commit.
 *
 * <p>The query is recorded in the transaction, so the driver replays it after a failover and the
 * new leader enforces the rule too.
 */
final class NodeValueRule {
  /**
   * A harmless statement that a transaction records in place of a query that joins user tables with
   * system tables. After a failover, this statement is replayed instead of the query. The query
   * itself must not be replayed, because its result changes constantly and it may call a function
   * that terminates other connections.
   */
  static final List<StatementCommand> PLACEHOLDER =
      List.of(new StatementCommand(new StatementCall("SELECT 1"), StatementCommand.Kind.QUERY));

  private static final String VALUES =
      " together with values that differ between nodes (system tables, or a function such as"
          + " cot())";

  private NodeValueRule() {}

  /**
   * Checks that a transaction does not combine writes with a query that replicas cannot validate.
   * Such a query mixes table rows with values that differ between nodes, as a join with a system
   * table does. It is rejected if the transaction has written. Once it has run, the transaction may
   * only read from its snapshot.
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
    if (plan.rowLock() != null || !transaction.statements().mayGoToSnapshot(step)) {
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
