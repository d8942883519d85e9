package dev.lockstep.server.query;

import dev.lockstep.protocol.Column;
import dev.lockstep.protocol.Limits;
import dev.lockstep.protocol.ProtocolException;
import dev.lockstep.protocol.RowBatch;
import dev.lockstep.protocol.ServerMessage;
import dev.lockstep.protocol.StatementCall;
import dev.lockstep.protocol.StatementResult;
import dev.lockstep.protocol.WireWriter;
import dev.lockstep.server.execute.RowEncoder;
import dev.lockstep.server.request.Failures;
import dev.lockstep.server.request.RefusedException;
import dev.lockstep.server.request.ServedDatabase;
import dev.lockstep.server.transaction.ActiveTransaction;
import dev.lockstep.server.transaction.state.TransactionLostException;
import dev.lockstep.sql.pipeline.statement.ColumnInfo;
import dev.lockstep.sql.runtime.connection.SqliteReader;
import dev.lockstep.sql.runtime.connection.Stepping;
import dev.lockstep.sql.runtime.error.SqlFailure;
import dev.lockstep.sql.runtime.error.SqlState;
import dev.lockstep.sql.runtime.failure.SqlErrors;
import dev.lockstep.sql.runtime.system.SystemContent;
import dev.lockstep.sql.runtime.system.SystemRead;
import dev.lockstep.sql.runtime.system.SystemTable;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs a query of system tables, or of other values that differ between nodes, on behalf of a
 * read-write transaction. A query that also reads the user's tables runs on the transaction's
 * snapshot, and any other on a separate read-only connection. Any thread may {@link #interrupt} the
 * latter; the transaction interrupts the former.
 */
public final class SystemQuery {
  private static final Logger LOG = LoggerFactory.getLogger(SystemQuery.class);

  private static final String COMMITTED_ONLY = "Note: The plan sees only what is committed.";

  private final ServedDatabase database;
  private final SystemContent system;
  private final ClientTraits traits;
  private SqliteReader running;
  private boolean interrupted;

  public SystemQuery(ServedDatabase database, SystemContent system, ClientTraits traits) {
    this.database = database;
    this.system = system;
    this.traits = traits;
  }

  /**
   * Runs the query and returns all its rows. Blocks.
   *
   * @throws RefusedException if the query fails
   */
  public ServerMessage.Executed run(Plan plan, long maxRows, ActiveTransaction transaction)
      throws RefusedException, SQLException, TransactionLostException {
    if (plan.joinsSystemTables()) {
      return transaction.onSnapshot(reader -> runOnSnapshot(reader, plan, maxRows, transaction));
    }
    try (SqliteReader reader = SqliteReader.open(database.replica().currentFile())) {
      start(reader);
      try {
        return runOn(reader, plan, maxRows, transaction);
      } finally {
        finish();
      }
    } catch (SQLException e) {
      throw refusal(e);
    }
  }

  private ServerMessage.Executed runOnSnapshot(
      SqliteReader reader, Plan plan, long maxRows, ActiveTransaction transaction)
      throws RefusedException, SQLException {
    ServerMessage.Executed executed;
    try {
      executed = runOn(reader, plan, maxRows, transaction);
    } catch (RefusedException | RuntimeException e) {
      reader.hideSystem();
      throw e;
    }
    reader.hideSystem();
    return executed;
  }

  private ServerMessage.Executed runOn(
      SqliteReader reader, Plan plan, long maxRows, ActiveTransaction transaction)
      throws RefusedException, SQLException {
    Plan.Statement statement = plan.statements().get(0);
    showSystem(reader, statement.analyzed().systemRead());
    try {
      PinnedState state = PinnedState.of(database, reader, 0);
      traits.session(plan.settings()).applyTo(reader);
      StatementCall call = statement.toRun(reader, transaction.room(), List.of(COMMITTED_ONLY));
      StatementResult result =
          reader.within(
              transaction.room(),
              List.of(call.sql()),
              () ->
                  read(
                      reader,
                      call,
                      statement.analyzed().columns(),
                      maxRows,
                      transaction.resultBytesMax()));
      return new ServerMessage.Executed(state.index(), false, List.of(result));
    } catch (SQLException e) {
      throw refusal(e);
    }
  }

  private void showSystem(SqliteReader reader, SystemRead read)
      throws RefusedException, SQLException {
    if (read == null) {
      return;
    }
    try {
      reader.begin();
      for (SystemTable table : read.shadowed()) {
        requireInSnapshot(reader, table.sqlName());
      }
      reader.showSystem(read.tables(), system);
    } catch (SQLException e) {
      if (SqlErrors.classify(e).kind() == SqlFailure.Kind.INTERRUPTED) {
        // SQLite ends the snapshot when it is interrupted while it fills a table.
        throw e;
      }
      throw refusal(e);
    }
  }

  /**
   * Fails if the user's table or view is newer than the snapshot. Its name would find the system
   * table instead.
   */
  private static void requireInSnapshot(SqliteReader reader, String name)
      throws RefusedException, SQLException {
    PreparedStatement lookup =
        reader.prepare(
            "SELECT 1 FROM main.sqlite_schema"
                + " WHERE type IN ('table', 'view') AND name = ? COLLATE NOCASE");
    boolean exists = Stepping.start(lookup, name);
    Stepping.reset(lookup);
    if (!exists) {
      throw new RefusedException(
          Failures.statement(SqlState.UNDEFINED_TABLE, "no such table: main." + name));
    }
  }

  /** Returns the client's error for a failed or cancelled query, and rethrows a fault. */
  private static RefusedException refusal(SQLException e) throws SQLException {
    SqlFailure failure = SqlErrors.classify(e);
    return switch (failure.kind()) {
      case STATEMENT, INTERRUPTED -> new RefusedException(Failures.statement(failure.error(), 0));
      default -> throw e;
    };
  }

  private static StatementResult read(
      SqliteReader reader, StatementCall call, List<ColumnInfo> known, long maxRows, int bytesMax)
      throws SQLException, RefusedException {
    PreparedStatement query = reader.prepare(call.sql());
    boolean onRow = Stepping.start(query, call.parameterRows().get(0));
    try {
      List<Column> columns = QueryCursor.columns(query, known);
      WireWriter out = new WireWriter(1 << 10, bytesMax);
      int count = 0;
      while (onRow) {
        RowEncoder.encodeRow(query, columns.size(), out);
        count++;
        onRow = count != maxRows && count < Limits.ROWS_MAX && Stepping.next(query);
      }
      RowBatch batch = new RowBatch(count, out.buffer(), 0, out.size());
      return StatementResult.ofRows(new StatementResult.RowSet(false, columns, batch, 0));
    } catch (ProtocolException e) {
      throw new RefusedException(
          Failures.statement(
              SqlState.PROGRAM_LIMIT_EXCEEDED, "the result is too large for a transaction"));
    } finally {
      Stepping.reset(query);
    }
  }

  private synchronized void start(SqliteReader reader) throws SQLException {
    running = reader;
    if (interrupted) {
      reader.interrupt();
    }
  }

  private synchronized void finish() {
    running = null;
  }

  /** Ends the query in progress, if there is one. */
  public synchronized void interrupt() {
    interrupted = true;
    if (running != null) {
      try {
        running.interrupt();
      } catch (SQLException e) {
        LOG.warn("a query of system tables was not interrupted", e);
      }
    }
  }
}
