package dev.lockstep.jdbc;

import dev.lockstep.jdbc.client.Execution;
import dev.lockstep.jdbc.result.LockstepResultSet;
import dev.lockstep.jdbc.result.RowStream;
import dev.lockstep.jdbc.value.MomentFormat;
import dev.lockstep.protocol.Column;
import dev.lockstep.protocol.RowBatch;
import dev.lockstep.protocol.RowReader;
import dev.lockstep.protocol.StatementResult;
import dev.lockstep.protocol.StatementResult.RowSet;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;

/**
 * The results of a statement's last execution, which the application iterates with {@code
 * getMoreResults}. Closing releases all of them, including results that were never visited.
 */
final class Results {
  static final Results NONE = new Results(null, List.of());

  private static final RowSet NO_KEYS =
      new RowSet(true, List.of(new Column("GENERATED_KEY", "", "")), RowBatch.EMPTY, 0);

  private final LockstepStatement statement;
  private final List<Execution> executions;

  /**
   * The result sets and update counts that the application can iterate, all of the first execution.
   */
  private final List<StatementResult> visible;

  private final List<LockstepResultSet> open = new ArrayList<>();

  /** The index of the current result in {@code visible}, or the list's size after the last. */
  private int index;

  private LockstepResultSet current;
  private LockstepResultSet keys;

  /** Creates the results of a single execution. */
  Results(LockstepStatement statement, Execution execution) {
    this(statement, List.of(execution), execution.results());
  }

  /**
   * Creates the results of a batch. Only its generated keys are available, because {@code
   * executeBatch} returns the update counts itself.
   */
  Results(LockstepStatement statement, List<Execution> executions) {
    this(statement, executions, List.of());
  }

  private Results(
      LockstepStatement statement, List<Execution> executions, List<StatementResult> visible) {
    this.statement = statement;
    this.executions = executions;
    this.visible = visible;
  }

  /** Moves to the first result and returns whether it is a result set. */
  boolean first(int fetchSize) {
    return show(fetchSize);
  }

  /** Moves to the next result and returns whether it is a result set. */
  boolean next(int fetchSize, boolean closeCurrent, boolean closeAll) throws SQLException {
    if (closeAll) {
      closeAll();
    } else if (closeCurrent && current != null) {
      LockstepResultSet former = current;
      current = null;
      former.close();
    }
    if (index < visible.size()) {
      index++;
    }
    return show(fetchSize);
  }

  private boolean show(int fetchSize) {
    current = null;
    if (index < visible.size() && hasRows(visible.get(index))) {
      RowSet rows = visible.get(index).rows();
      current = statement.resultSet(rows, executions.get(0), fetchSize, index);
      open.add(current);
    }
    return current != null;
  }

  private static boolean hasRows(StatementResult result) {
    return result.rows() != null && !result.rows().generatedKeys();
  }

  ResultSet resultSet() {
    return current;
  }

  /** Returns the current update count, or -1 for a result set or after the last result. */
  long updateCount() {
    if (current != null || index >= visible.size()) {
      return -1;
    }
    StatementResult result = visible.get(index);
    if (hasRows(result)) {
      return -1;
    }
    long sum = 0;
    for (long count : result.updateCounts()) {
      sum += count;
    }
    return sum;
  }

  /** Returns the generated keys of all results, or an empty result set if there are none. */
  ResultSet generatedKeys(int fetchSize) throws SQLException {
    if (keys != null && !keys.isClosed()) {
      return keys;
    }
    List<RowSet> sets = new ArrayList<>();
    List<Execution> from = new ArrayList<>();
    for (Execution execution : executions) {
      for (StatementResult result : execution.results()) {
        if (result.rows() != null && result.rows().generatedKeys()) {
          sets.add(result.rows());
          from.add(execution);
        }
      }
    }
    if (sets.size() == 1) {
      keys = statement.resultSet(sets.get(0), from.get(0), fetchSize, 0);
    } else if (sets.isEmpty()) {
      // The statement generated no keys or was never executed.
      return new LockstepResultSet(
          null, new RowStream(NO_KEYS, null, null), 0, MomentFormat.text(ZoneOffset.UTC));
    } else {
      keys = statement.resultSet(merged(sets, from, fetchSize), null, fetchSize, 0);
    }
    open.add(keys);
    return keys;
  }

  /**
   * Concatenates the generated keys of several statements into one row set. The row set takes its
   * columns from the first statement.
   */
  private RowSet merged(List<RowSet> sets, List<Execution> from, int fetchSize)
      throws SQLException {
    List<Column> columns = sets.get(0).columns();
    List<Object[]> rows = new ArrayList<>();
    for (int i = 0; i < sets.size(); i++) {
      RowSet set = sets.get(i);
      RowStream stream = new RowStream(set, from.get(i).cursorOf(set), statement);
      while (stream.next(fetchSize)) {
        RowReader row = stream.row();
        Object[] values = new Object[columns.size()];
        for (int column = 0; column < Math.min(values.length, set.columns().size()); column++) {
          values[column] = row.value(column);
        }
        rows.add(values);
      }
    }
    return new RowSet(true, columns, RowBatch.of(rows), 0);
  }

  /** Returns whether all result sets handed out are closed and no further results remain. */
  boolean areAllClosed(LockstepResultSet closing) {
    return index + 1 >= visible.size()
        && open.stream().allMatch(result -> result == closing || result.isClosed());
  }

  /** Closes all result sets, and the server-side cursors that supply their rows. */
  void close() throws SQLException {
    closeAll();
    // Also close the server-side cursors of results that the application never moved to.
    for (int i = index + 1; i < visible.size(); i++) {
      RowSet rows = visible.get(i).rows();
      if (rows != null && rows.cursor() != 0) {
        statement.lockstepConnection().client().closeCursor(executions.get(0).cursorOf(rows));
      }
    }
    index = visible.size();
  }

  private void closeAll() throws SQLException {
    current = null;
    if (open.isEmpty()) {
      return;
    }
    List<LockstepResultSet> all = new ArrayList<>(open);
    open.clear();
    for (LockstepResultSet result : all) {
      result.close();
    }
  }
}
