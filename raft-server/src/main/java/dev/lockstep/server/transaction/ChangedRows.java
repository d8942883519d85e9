package dev.lockstep.server.transaction;

import dev.lockstep.protocol.RowReader;
import dev.lockstep.protocol.StatementCall;
import dev.lockstep.protocol.StatementResult;
import dev.lockstep.server.command.CommandResult;
import dev.lockstep.server.command.StatementCommand;
import dev.lockstep.server.command.StatementCommand.Kind;
import dev.lockstep.server.command.StatementCommand.Rows;
import dev.lockstep.server.command.TransactionCommand.Step;
import dev.lockstep.server.execute.Dissolved;
import dev.lockstep.server.execute.Interrupted;
import dev.lockstep.server.execute.Script;
import dev.lockstep.server.execute.ScriptRunner;
import dev.lockstep.server.execute.StatementRunner;
import dev.lockstep.sql.RowLock;
import dev.lockstep.sql.rows.RowChange;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Finds the rows that a transaction has updated or deleted, so that they count as locked. That is
 * done only when another one asks for rows of the table with FOR UPDATE, by running the conditions
 * once on the state which that one sees. Guarded by the writer's lock.
 */
final class ChangedRows {
  /** Rows of one transaction, and executions of its statements that are looked at. */
  private static final int ROWS_MAX = 10_000;

  /** How many of its steps were looked at, by table. */
  private final Map<String, Integer> stepsSeen = new HashMap<>(0);

  /** The steps that are known to have changed nothing. */
  private final BitSet inVain = new BitSet(0);

  private int rowsLeft = ROWS_MAX;

  /**
   * A step has run. Its condition may hold for rows that it has not changed: if it has failed, or
   * for rows that come later.
   */
  void took(int step, CommandResult result) {
    inVain.set(step, !(result instanceof CommandResult.Executed executed && hasChanged(executed)));
  }

  private static boolean hasChanged(CommandResult.Executed executed) {
    for (StatementResult result : executed.results()) {
      for (long count : result.updateCounts()) {
        if (count > 0) {
          return true;
        }
      }
    }
    return false;
  }

  /** The rows of the key's table that the steps have changed since this was asked last. */
  List<RowLocks.Row> findNew(List<Step> steps, RowLock.Key key, ScriptRunner runner, Script script)
      throws Dissolved, Interrupted {
    List<RowLocks.Row> rows = new ArrayList<>();
    int left = rowsLeft;
    for (int i = stepsSeen.getOrDefault(key.table(), 0); i < steps.size(); i++) {
      for (StatementCommand statement : steps.get(i).statements()) {
        StatementCommand query = left > 0 && !inVain.get(i) ? queryOf(statement, key, left) : null;
        if (query != null) {
          List<RowLocks.Row> found = rowsOf(runner.runStep(List.of(query), script.aside()), key);
          left -= Math.max(found.size(), query.call().parameterRows().size());
          rows.addAll(found);
        }
      }
    }
    // Not earlier: what is interrupted is begun again.
    stepsSeen.put(key.table(), steps.size());
    rowsLeft = left;
    return rows;
  }

  /** Null if it changes no rows of the table, or does not tell which. */
  private static StatementCommand queryOf(
      StatementCommand statement, RowLock.Key key, int rowsMax) {
    String sql = statement.call().sql();
    RowChange change =
        statement.kind() != Kind.CHANGE || StatementRunner.mayInsert(sql)
            ? null
            : RowChange.of(sql);
    if (change == null || !change.table().equals(key.table())) {
      return null;
    }
    List<Object[]> parameters =
        statement.call().parameterRows().stream().limit(rowsMax).map(change::parameters).toList();
    return new StatementCommand(
        new StatementCall(change.query(key.unqualified()), parameters),
        Kind.QUERY,
        Rows.RESULT,
        rowsMax,
        statement.zone());
  }

  /** None if the query has failed, as under another schema. */
  private static List<RowLocks.Row> rowsOf(CommandResult result, RowLock.Key key) {
    List<RowLocks.Row> rows = new ArrayList<>();
    if (result instanceof CommandResult.Executed executed) {
      RowReader row = new RowReader(executed.results().get(0).rows().batch(), 1);
      while (row.next()) {
        if (row.value(0) != null) {
          rows.add(new RowLocks.Row(key.table(), row.value(0)));
        }
      }
    }
    return rows;
  }
}
