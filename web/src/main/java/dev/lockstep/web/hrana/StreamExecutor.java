package dev.lockstep.web.hrana;

import dev.lockstep.jdbc.RawConnection;
import dev.lockstep.jdbc.RawResult;
import dev.lockstep.sql.runtime.error.SqlState;
import dev.lockstep.sql.runtime.value.StoredTypeName;
import dev.lockstep.web.server.HttpException;
import dev.lockstep.web.server.MemoryLease;
import java.io.IOException;
import java.sql.SQLException;
import java.util.Arrays;
import java.util.List;

/**
 * Executes the statements of one HTTP request in the client's session (a Hrana "stream"). Confined
 * to the request's thread.
 */
final class StreamExecutor {
  private static final StatementText ROLLBACK = StatementText.of("ROLLBACK");

  private final HranaStream stream;
  private final RequestCancellation cancellation;
  private final MemoryLease memory;
  private final TimestampFormat timestamps;

  StreamExecutor(
      HranaStream stream,
      RequestCancellation cancellation,
      MemoryLease memory,
      TimestampFormat timestamps) {
    this.stream = stream;
    this.cancellation = cancellation;
    this.memory = memory;
    this.timestamps = timestamps;
  }

  HranaStream stream() {
    return stream;
  }

  void execute(HranaStatement statement, ResultSink sink) throws SQLException, IOException {
    StatementText text = single(statement.sql());
    Object[] values = statement.arguments().bind(raw(), text.sql());
    boolean wantsRowid = text.verb() == StatementText.Verb.INSERT;
    execute(text, values, wantsRowid, statement.rowsMax(), sink);
  }

  /**
   * Executes a script up to its first error. Unlike a script run through JDBC, the earlier
   * statements are not rolled back.
   */
  Warnings sequence(SqlReference script) throws SQLException, IOException {
    Warnings warnings = new Warnings();
    try (MemoryLease lease = memory.newLease()) {
      for (String sql : split(script, lease)) {
        execute(StatementText.of(sql), new Object[0], false, 0, warnings);
      }
    }
    return warnings;
  }

  StatementDescription describe(SqlReference sql) throws SQLException {
    StatementText text = single(sql);
    cancellation.beginStatement(raw());
    try {
      RawConnection.Description description = raw().describe(text.sql());
      return new StatementDescription(
          StatementParameters.of(raw(), text.sql()).namesByPosition(),
          description.columns(),
          text.verb() == StatementText.Verb.EXPLAIN,
          !description.writes());
    } catch (SQLException e) {
      stream.connection().recordFailure(e);
      throw e;
    } finally {
      cancellation.endStatement();
    }
  }

  void rollBackIfOpen() throws SQLException {
    if (!stream.isAutocommit()) {
      stream.connection().control(ROLLBACK);
    }
  }

  private StatementText single(SqlReference sql) throws SQLException {
    try (MemoryLease lease = memory.newLease()) {
      List<String> statements = split(sql, lease);
      if (statements.size() != 1) {
        throw new SQLException(
            "one statement is expected, but the text has " + statements.size(),
            SqlState.SYNTAX_ERROR.code());
      }
      return StatementText.of(statements.get(0));
    }
  }

  private List<String> split(SqlReference sql, MemoryLease lease) throws SQLException {
    try {
      return StatementText.split(sql.resolve(stream), lease);
    } catch (HttpException e) {
      throw HranaError.outOfMemory(e);
    }
  }

  private void execute(
      StatementText text, Object[] values, boolean wantsRowid, long rowsMax, ResultSink sink)
      throws SQLException, IOException {
    StreamConnection connection = stream.connection();
    if (text.has(StatementText.Trait.WAIT) && stream.isAutocommit()) {
      stream.markWaiting();
    }
    if (text.verb() != StatementText.Verb.ROLLBACK) {
      cancellation.beginStatement(raw());
    }
    try {
      if (text.controlsTransaction()) {
        connection.control(text);
        sink.columns(List.of());
        sink.end(0, null);
        return;
      }
      // For a write, fetch all RETURNING rows, because counting them gives the number of affected
      // rows.
      long fetchedMax = text.changesRows() || rowsMax == HranaStatement.ALL_ROWS ? 0 : rowsMax;
      boolean readsRowid = wantsRowid && connection.mayReadRowid(text);
      boolean wantsKeys = readsRowid && text.has(StatementText.Trait.VALUES);
      RawResult result = connection.execute(text, values, wantsKeys, fetchedMax);
      try (result) {
        long count = deliver(text, result, rowsMax, sink);
        long rowid = readsRowid ? InsertedRowid.of(text, result, count, raw()) : InsertedRowid.NONE;
        sink.end(text.changesRows() ? count : 0, wantsRowid ? rowid : null);
      } catch (SQLException e) {
        throw text.changesRows() ? resultOfWriteLost(e) : e;
      }
    } catch (SQLException e) {
      connection.recordFailure(e);
      throw e;
    } finally {
      cancellation.endStatement();
    }
  }

  /** Returns the number of rows that the statement has changed or returned. */
  private long deliver(StatementText text, RawResult result, long rowsMax, ResultSink sink)
      throws SQLException, IOException {
    List<RawResult.Column> columns = result.hasGeneratedKeys() ? List.of() : result.columns();
    sink.columns(columns);
    long count =
        columns.isEmpty() ? result.updateCount() : deliverRows(text, result, rowsMax, sink);
    if (text.changesRows()) {
      stream.connection().recordWrite(text, count);
    }
    if (!result.warning().isEmpty()) {
      sink.warning(result.warning());
    }
    return count;
  }

  /**
   * Reads the whole result, but passes only its first {@code rowsMax} rows to {@code sink}. Returns
   * the number of rows read.
   */
  private long deliverRows(StatementText text, RawResult result, long rowsMax, ResultSink sink)
      throws SQLException, IOException {
    ResultRows rows = ResultRows.of(raw(), result, stream.options(), timestamps);
    long count = 0;
    long chargedBytes = 0;
    try (MemoryLease lease = memory.newLease()) {
      while (result.next()) {
        if (!text.changesRows()) {
          cancellation.check();
        }
        // Reserve memory for the driver's buffered rows and for one decoded row, which may be
        // equally large.
        long heldBytes = 2L * result.bufferedBytes();
        if (heldBytes > chargedBytes) {
          lease.take(heldBytes - chargedBytes);
          chargedBytes = heldBytes;
        }
        if (count++ < rowsMax) {
          Object[] row = rows.current();
          if (text.has(StatementText.Trait.TABLE_INFO)) {
            showTypeNames(row);
          }
          sink.row(row);
        }
      }
      return count;
    } catch (HttpException e) {
      throw HranaError.outOfMemory(e);
    }
  }

  /** Replaces stored type names with the user's, since HTTP has no other metadata of tables. */
  private static void showTypeNames(Object[] row) {
    Arrays.setAll(row, i -> row[i] instanceof String text ? StoredTypeName.shown(text) : row[i]);
  }

  /**
   * Returns the error for a successful write whose result could not be delivered. Clients assume
   * that a failed statement had no effect, so an open transaction is rolled back; in autocommit
   * mode, the error states that the write was applied.
   */
  private SQLException resultOfWriteLost(SQLException cause) throws SQLException {
    stream.connection().recordFailure(cause);
    if (stream.isAutocommit()) {
      return new SQLException(
          "the write was applied, but its result is lost: " + cause.getMessage(),
          SqlState.APPLIED_RESULT_LOST.code(),
          cause);
    }
    raw().abortTransaction(cause);
    return new SQLException(
        "the transaction was rolled back: " + cause.getMessage(), cause.getSQLState(), cause);
  }

  private RawConnection raw() {
    return stream.connection().raw();
  }
}
