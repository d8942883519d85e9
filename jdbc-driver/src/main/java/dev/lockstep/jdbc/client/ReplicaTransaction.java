package dev.lockstep.jdbc.client;

import dev.lockstep.jdbc.error.DriverSqlState;
import dev.lockstep.jdbc.spi.LocalReplica.Snapshot;
import dev.lockstep.protocol.Expectation;
import dev.lockstep.protocol.GeneratedKeys;
import dev.lockstep.protocol.RowBatch;
import dev.lockstep.protocol.ServerMessage.Rows;
import dev.lockstep.protocol.StatementCall;
import dev.lockstep.protocol.StatementResult.RowSet;
import dev.lockstep.protocol.WireWriter;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * A read-only transaction that runs on a snapshot of the local replica. It records its queries and
 * their results. If a later query needs a cluster node, the recorded queries are replayed there and
 * must return the same rows. Guarded by the client's lock.
 */
final class ReplicaTransaction {
  /**
   * The memory limit for the recorded queries and results. A transaction that exceeds it is moved
   * from the local replica to a cluster node.
   */
  private static final int BYTES_MAX = 16 << 20;

  private record Step(ExecutionRequest request, RowSet rows) {}

  private final Snapshot snapshot;
  private final List<Step> steps = new ArrayList<>();
  private long bytes;

  ReplicaTransaction(Snapshot snapshot) {
    this.snapshot = snapshot;
  }

  Snapshot snapshot() {
    return snapshot;
  }

  boolean isEmpty() {
    return steps.isEmpty();
  }

  boolean isFull() {
    return bytes > BYTES_MAX;
  }

  String firstSql() {
    return steps.get(0).request().text();
  }

  void record(ExecutionRequest request, Execution execution) {
    RowSet rows = execution.results().get(0).rows();
    steps.add(new Step(request, rows));
    bytes +=
        rows.batch().byteCount()
            + WireWriter.sizeOf(request.calls().get(0)::encode, Integer.MAX_VALUE);
  }

  /**
   * Moves this transaction to a cluster node by rerunning its queries in the transaction {@code
   * remote}. Any failure rolls {@code remote} back.
   *
   * @param position the feed's position in the local snapshot
   * @throws SQLException 40001 if the feed has moved, and a query returns different rows than it
   *     did on the replica, ignoring row order
   */
  void replay(
      ClusterClient client, Transaction remote, boolean follower, String feed, long position)
      throws SQLException {
    try {
      for (Step step : steps) {
        // The same data can give other rows, as with ties under ORDER BY and LIMIT.
        if (!hasRows(
                client, client.transactions().step(remote, step.request(), follower), step.rows())
            && !hasRow(
                client.transactions().step(remote, ifFeedEndsAt(feed, position), follower))) {
          throw DriverSqlState.TRANSACTION_LOST.exception(
              "the read-only transaction had to move from the replica to a node, and rows that it"
                  + " has read have changed; run it again");
        }
      }
    } catch (SQLException e) {
      client.endTransaction(e);
      if (DriverSqlState.TRANSACTION_LOST.code().equals(e.getSQLState())) {
        remote.lostTo(e);
      }
      throw e;
    }
  }

  private static ExecutionRequest ifFeedEndsAt(String feed, long position) {
    String name = "main.\"" + feed.replace("\"", "\"\"") + '"';
    String sql = "SELECT 1 WHERE (SELECT max(position) FROM " + name + ") = ?";
    StatementCall call = new StatementCall(sql, List.<Object[]>of(new Object[] {position}));
    return new ExecutionRequest(true, Expectation.ROWS, GeneratedKeys.NONE, 0, 0, 0, List.of(call));
  }

  private static boolean hasRow(Execution execution) {
    return execution.results().get(0).rows().batch().rowCount() > 0;
  }

  private static boolean hasRows(ClusterClient client, Execution execution, RowSet expected)
      throws SQLException {
    RowSet rows = execution.results().get(0).rows();
    RowBatch all = rows.batch();
    Cursor cursor = execution.cursorOf(rows);
    for (boolean more = cursor != null; more; ) {
      if (all.byteCount() > expected.batch().byteCount()) {
        client.closeCursor(cursor);
        return false;
      }
      Rows next = client.fetch(cursor, 0);
      all = all.followedBy(next.batch());
      more = !next.last();
    }
    int columns = rows.columns().size();
    return rows.columns().equals(expected.columns())
        && countRows(all, columns).equals(countRows(expected.batch(), columns));
  }

  /** Returns how often each row occurs. */
  private static Map<RowBatch, Integer> countRows(RowBatch batch, int columns) {
    Map<RowBatch, Integer> counts = new HashMap<>();
    for (RowBatch rest = batch; rest.rowCount() > 0; ) {
      RowBatch row = rest.first(1, columns);
      counts.merge(row, 1, Integer::sum);
      rest = rest.after(row);
    }
    return counts;
  }
}
