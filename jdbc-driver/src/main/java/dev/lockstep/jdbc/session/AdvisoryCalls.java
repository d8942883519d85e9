package dev.lockstep.jdbc.session;

import dev.lockstep.jdbc.client.AdvisoryLocks;
import dev.lockstep.jdbc.client.ClusterClient;
import dev.lockstep.jdbc.client.Cursor;
import dev.lockstep.jdbc.client.Execution;
import dev.lockstep.jdbc.client.ExecutionRequest;
import dev.lockstep.jdbc.error.DriverSqlState;
import dev.lockstep.jdbc.session.SessionStatement.Call;
import dev.lockstep.jdbc.session.SessionStatement.Fragment;
import dev.lockstep.jdbc.session.SessionStatement.Function;
import dev.lockstep.jdbc.session.SessionStatement.RowCalls;
import dev.lockstep.jdbc.text.SqlText;
import dev.lockstep.jdbc.text.StatementTexts;
import dev.lockstep.protocol.Advisory;
import dev.lockstep.protocol.BoundType;
import dev.lockstep.protocol.Column;
import dev.lockstep.protocol.Expectation;
import dev.lockstep.protocol.RowReader;
import dev.lockstep.protocol.ServerMessage.Rows;
import dev.lockstep.protocol.StatementCall;
import dev.lockstep.protocol.StatementResult.RowSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import java.util.StringJoiner;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/** Executes the advisory functions of one statement. */
final class AdvisoryCalls {
  private static final StatementCall BEGIN = new StatementCall("SELECT 1");

  /** Makes the rest of a transaction at READ COMMITTED certified. */
  private static final StatementCall CERTIFY = new StatementCall("SELECT 1 FOR SHARE");

  private static final int FETCH_SIZE = 100;

  private final SessionTransactions transactions;
  private final ClusterClient client;
  private final AdvisoryLocks locks;
  private final ExecutionRequest request;
  private final List<String> warnings;
  private final long begunNanos = System.nanoTime();

  /**
   * Begins a statement.
   *
   * @param request has the session's statement timeout
   */
  AdvisoryCalls(
      SessionTransactions transactions,
      ClusterClient client,
      ExecutionRequest request,
      List<String> warnings) {
    this.transactions = transactions;
    this.client = client;
    this.locks = client.advisoryLocks();
    this.request = request;
    this.warnings = warnings;
  }

  /** Returns a boolean, or an empty text for no result. A key that is NULL gives null. */
  Object call(Function function, List<Object> arguments) throws SQLException {
    if (arguments.contains(null)) {
      return null;
    } else if (function == Function.PG_ADVISORY_UNLOCK_ALL) {
      locks.unlockAll();
      return "";
    }
    String number = arguments.stream().map(String::valueOf).collect(Collectors.joining(","));
    String key = function.isShared() ? number + Advisory.SHARED : number;
    if (function.unlocksOne()) {
      boolean wasHeld = locks.unlock(key);
      if (!wasHeld) {
        warnings.add(
            "you don't own a lock of type "
                + (function.isShared() ? "Share" : "Exclusive")
                + "Lock");
      }
      return wasHeld;
    } else if (function.returnsBoolean()) {
      return take(key, function.endsWithTransaction(), 0);
    }
    int limit = transactions.session().changed().lockTimeoutMillis();
    if (!take(key, function.endsWithTransaction(), limit == 0 ? AdvisoryLocks.NO_LIMIT : limit)) {
      throw DriverSqlState.LOCK_NOT_AVAILABLE.exception(
          "canceling statement due to lock timeout: another session has the advisory lock "
              + number);
    }
    return "";
  }

  private boolean take(String key, boolean endsWithTransaction, int waitMillis)
      throws SQLException {
    try {
      if (!locks.lock(key, endsWithTransaction, waitMillis, timeoutMillisLeft())) {
        return false;
      }
    } catch (SQLException e) {
      // A deadlock has ended the transaction, and the others wait for its locks.
      transactions.session().followConflict();
      throw e;
    }
    boolean begins =
        endsWithTransaction && transactions.isTransactional() && !client.isInTransaction();
    try {
      if (!locks.areChecked() && (begins || client.isInTransaction())) {
        firstRow(CERTIFY);
      } else if (begins) {
        firstRow(BEGIN);
      }
      return true;
    } catch (SQLException e) {
      if (!endsWithTransaction && !client.isClosed()) {
        locks.unlock(key);
      }
      throw e;
    }
  }

  private int timeoutMillisLeft() throws SQLException {
    long left =
        request.timeoutMillis() - TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - begunNanos);
    if (request.timeoutMillis() > 0 && left <= 0) {
      throw DriverSqlState.timeout("canceling statement due to statement timeout", null);
    }
    return (int) Math.max(0, left);
  }

  private Object[] firstRow(StatementCall query) throws SQLException {
    return transactions.send(request.with(Expectation.ROWS, query)).firstRow();
  }

  /** Runs the query at a node, and makes the calls row by row until the result is complete. */
  Execution select(RowCalls select) throws SQLException {
    List<StatementCall> pieces = piecesOf(select);
    long rowsMax = request.maxRows() == 0 ? Long.MAX_VALUE : request.maxRows();
    if (select.limit() >= 0) {
      rowsMax = Math.min(rowsMax, limitOf(pieces.get(select.limit())));
    }
    Execution keyed =
        transactions.send(
            request
                .with(Expectation.ROWS, joined(select.query().stream().map(pieces::get).toList()))
                .limited(FETCH_SIZE, 0, request.timeoutMillis()));
    RowSet first = keyed.results().get(0).rows();
    List<Column> sent = first.columns();
    Cursor cursor = keyed.cursorOf(first);
    List<Object[]> result = new ArrayList<>();
    try {
      RowReader reader = new RowReader(first.batch(), sent.size());
      while (result.size() < rowsMax) {
        if (reader.next()) {
          addRow(select, sent, reader, result);
        } else if (cursor == null) {
          break;
        } else {
          Rows more = client.fetch(cursor, FETCH_SIZE);
          reader = new RowReader(more.batch(), sent.size());
          cursor = more.last() ? null : cursor;
        }
      }
    } finally {
      if (cursor != null) {
        client.closeCursor(cursor);
      }
    }
    if (!keyed.warning().isEmpty()) {
      warnings.add(keyed.warning());
    }
    return Execution.ofRows(request, columnsOf(select, sent), result, String.join("; ", warnings));
  }

  private void addRow(RowCalls select, List<Column> sent, RowReader reader, List<Object[]> result)
      throws SQLException {
    List<Object> row = new ArrayList<>();
    Iterator<Call> calls = select.calls().iterator();
    for (int i = 0; i < sent.size(); ) {
      if (!isKey(sent.get(i))) {
        row.add(reader.value(i++));
        continue;
      }
      Call call = calls.next();
      List<Object> arguments = new ArrayList<>();
      while (arguments.size() < call.arguments().size()) {
        arguments.add(reader.value(i++));
      }
      Object value = call(call.function(), arguments);
      if (!select.filters()) {
        row.add(call.cell(value));
      } else if (!Objects.equals(value, true)) {
        return;
      }
    }
    result.add(row.toArray());
  }

  private static List<Column> columnsOf(RowCalls select, List<Column> sent) {
    List<Column> columns = new ArrayList<>();
    Iterator<Call> calls = select.calls().iterator();
    for (int i = 0; i < sent.size(); ) {
      if (!isKey(sent.get(i))) {
        columns.add(sent.get(i++));
        continue;
      }
      Call call = calls.next();
      i += call.arguments().size();
      if (!select.filters()) {
        columns.add(call.column());
      }
    }
    return columns;
  }

  private static boolean isKey(Column column) {
    return column.label().equals(RowCallsParser.KEY_LABEL);
  }

  /** Returns the pieces as they are sent, each with its own parameters. */
  private List<StatementCall> piecesOf(RowCalls select) throws SQLException {
    StatementCall whole = request.calls().get(0);
    List<StatementCall> written =
        StatementTexts.shareOut(whole, select.pieces().stream().map(Fragment::written).toList());
    if (written == null
        || !SqlText.parameterNames(whole.sql()).stream().allMatch(Objects::isNull)) {
      throw DriverSqlState.PARAMETER_MISSING.exception(
          "each parameter of a query with advisory locks needs its own ? and value");
    }
    List<StatementCall> sent = new ArrayList<>();
    for (int i = 0; i < written.size(); i++) {
      sent.add(written.get(i).withSql(select.pieces().get(i).sent()));
    }
    return sent;
  }

  private static StatementCall joined(List<StatementCall> pieces) {
    StringJoiner sql = new StringJoiner(" ");
    List<Object> values = new ArrayList<>();
    List<BoundType> types = new ArrayList<>();
    for (StatementCall piece : pieces) {
      sql.add(piece.sql());
      values.addAll(Arrays.asList(piece.parameterRows().get(0)));
      types.addAll(piece.types());
      types.addAll(Collections.nCopies(values.size() - types.size(), BoundType.NONE));
    }
    return new StatementCall(sql.toString(), List.<Object[]>of(values.toArray()), types);
  }

  private long limitOf(StatementCall count) throws SQLException {
    Object limit =
        count.sql().matches("\\d{1,18}")
            ? Long.valueOf(count.sql())
            : firstRow(count.withSql("SELECT CAST(" + count.sql() + " AS BIGINT)"))[0];
    if (limit instanceof Long rows && rows < 0) {
      throw DriverSqlState.INVALID_ARGUMENT.exception("LIMIT must not be negative");
    }
    return limit == null ? Long.MAX_VALUE : (Long) limit;
  }
}
