package dev.lockstep.server.step;

import dev.lockstep.protocol.Limits;
import dev.lockstep.protocol.RowReader;
import dev.lockstep.protocol.StatementCall;
import dev.lockstep.protocol.StatementResult;
import dev.lockstep.server.command.CommandResult;
import dev.lockstep.server.command.StatementCommand;
import dev.lockstep.server.request.Failures;
import dev.lockstep.server.request.RefusedException;
import dev.lockstep.server.sequence.SerialInserts;
import dev.lockstep.server.transaction.ActiveTransaction;
import dev.lockstep.server.transaction.script.RowChoice;
import dev.lockstep.server.transaction.script.StepOutcome;
import dev.lockstep.server.transaction.script.StepOutcome.Recorded;
import dev.lockstep.server.transaction.script.StepRequest;
import dev.lockstep.server.transaction.state.LockWaitException;
import dev.lockstep.server.transaction.state.TransactionLostException;
import dev.lockstep.sql.pipeline.statement.ColumnInfo;
import dev.lockstep.sql.pipeline.statement.RowLock;
import dev.lockstep.sql.runtime.error.SqlState;
import dev.lockstep.sql.runtime.routine.RoutineProgram;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/**
 * Runs a write that picks its rows with a FOR UPDATE subquery (a {@link
 * dev.lockstep.sql.pipeline.statement.LockingWrite}). The subquery runs first and locks the rows,
 * and then the write changes them. If the write waits for a lock or is refused, the subquery is
 * taken back: the next leader would not repeat it, and {@code random()} depends on the number of
 * earlier statements.
 */
final class LockingWriteSteps {
  private LockingWriteSteps() {}

  /**
   * Runs the locking subquery and then the write. Returns the write's result, or the subquery's
   * result if the subquery fails.
   */
  static StepOutcome take(
      StepRequest request, RowLock lock, SerialInserts serial, ActiveTransaction transaction)
      throws TransactionLostException, LockWaitException, RefusedException, SQLException {
    StatementCommand write = request.statements().getFirst();
    if (write.call().parameterRows().size() > 1) {
      throw new RefusedException(
          Failures.statement(
              SqlState.NOT_SUPPORTED, "a statement with FOR UPDATE cannot be a batch"));
    }
    Object[] given = write.call().parameterRows().get(0);
    StatementCall subquery =
        call(lock.query(Map.of()), Arrays.copyOf(given, lock.write().queryParameterCount()));
    StatementCommand query =
        new StatementCommand(
                subquery,
                StatementCommand.Kind.QUERY,
                StatementCommand.Rows.RESULT,
                0,
                write.session())
            .withPlain(write.plain());
    StepOutcome locked =
        transaction
            .statements()
            .run(request.with(List.of(query), request.form(), request.choice()));
    if (!(locked instanceof Recorded)
        || !(locked.result() instanceof CommandResult.Executed executed)) {
      return locked;
    }
    StepOutcome result = null;
    try {
      StatementCommand ofRows = withRows(write, lock, serial, executed.results().get(0).rows());
      result =
          transaction
              .statements()
              .run(
                  request.with(List.of(ofRows), new StepRequest.Plain(), new RowChoice(List.of())));
      return result;
    } finally {
      if (!(result instanceof Recorded)) {
        transaction.statements().forgetLastQuery();
      }
    }
  }

  /** Returns the write with the rows that its subquery has found in place of the subquery. */
  private static StatementCommand withRows(
      StatementCommand write, RowLock lock, SerialInserts serial, StatementResult.RowSet found)
      throws TransactionLostException, LockWaitException, RefusedException, SQLException {
    List<ColumnInfo> columns =
        found.columns().stream()
            .map(column -> new ColumnInfo(column.label(), column.table(), column.declaredType()))
            .toList();
    List<Object[]> rows = new ArrayList<>();
    RowReader row = new RowReader(found.batch(), columns.size());
    while (row.next()) {
      rows.add(IntStream.range(0, columns.size()).mapToObj(row::value).toArray());
    }
    List<Object> parameters = new ArrayList<>(Arrays.asList(write.call().parameterRows().get(0)));
    String sql = lock.write().withRows(columns, rows, parameters);
    if (parameters.size() > Limits.PARAMETERS_MAX) {
      throw new RefusedException(
          Failures.statement(
              SqlState.PROGRAM_LIMIT_EXCEEDED,
              "the subquery with FOR UPDATE returns too many values; give it a LIMIT"));
    }
    sql = serial.rewriteWithRows(sql);
    if (write.isProgram()) {
      sql = RoutineProgram.parse(write.call().sql()).withAnswer(sql, parameters.size()).text();
    }
    return write.withCall(call(sql, parameters.toArray()));
  }

  private static StatementCall call(String sql, Object[] parameters) {
    return new StatementCall(sql, List.<Object[]>of(parameters));
  }
}
