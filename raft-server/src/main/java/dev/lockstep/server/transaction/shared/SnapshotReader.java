package dev.lockstep.server.transaction.shared;

import com.google.common.collect.Lists;
import dev.lockstep.protocol.StatementResult;
import dev.lockstep.server.command.CommandResult;
import dev.lockstep.server.command.Digest;
import dev.lockstep.server.command.StatementCommand;
import dev.lockstep.server.execute.RowSink;
import dev.lockstep.server.execute.RowidCheckNeeded;
import dev.lockstep.server.execute.ScriptContext;
import dev.lockstep.server.execute.ScriptFailures;
import dev.lockstep.server.execute.StatementRefused;
import dev.lockstep.server.execute.StatementRunner;
import dev.lockstep.server.execute.StepDigest;
import dev.lockstep.sql.runtime.connection.CacheBudget;
import dev.lockstep.sql.runtime.connection.QueryMemory;
import dev.lockstep.sql.runtime.connection.SqliteReader;
import dev.lockstep.sql.runtime.connection.Stepping;
import dev.lockstep.sql.runtime.error.SqlFailure;
import dev.lockstep.sql.runtime.failure.SqlErrors;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A read-only connection that runs the queries of a transaction on one committed state. For one
 * thread at a time, except {@link #interrupt}.
 */
public final class SnapshotReader implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(SnapshotReader.class);

  private final Path file;
  private final SqliteReader reader;
  private final StepDigest digest = new StepDigest();
  private StatementRunner statements;
  private int schemaVersion;
  private long index;

  /** When this connection was returned to the pool. Guarded by the pool's lock. */
  long unusedSinceNanos;

  /** When the snapshot was taken. */
  public long pinnedNanos;

  SnapshotReader(Path file, CacheBudget caches) throws SQLException {
    this.file = file;
    this.reader = SqliteReader.open(file, caches);
  }

  /** The result of a step's queries, with its digest. */
  public record Answer(CommandResult result, Digest seen) {}

  Path file() {
    return file;
  }

  public SqliteReader connection() {
    return reader;
  }

  /**
   * Begins an SQLite read transaction, so that this connection keeps seeing the data that is
   * committed now.
   */
  void pin(boolean isForOneRequest) throws SQLException {
    pinnedNanos = System.nanoTime();
    if (isForOneRequest) {
      reader.beginOneRequest();
    }
    int version = reader.begin();
    if (statements == null || version != schemaVersion) {
      // Create a new runner, because the old one has cached result columns for the previous schema.
      statements = new StatementRunner(reader);
      schemaVersion = version;
    }
    index = Stepping.queryLong(reader.prepare("SELECT applied_index FROM sqlite_lockstep_state"));
  }

  /** Returns the index of the last log entry that this connection's snapshot includes. */
  public long index() {
    return index;
  }

  public int schemaVersion() {
    return schemaVersion;
  }

  /**
   * Runs the queries of one client request on the snapshot.
   *
   * @param resultBytesMax the maximum size of the returned rows
   * @param sink receives the rows of a result without a size limit
   * @throws SQLException if the query is interrupted or this node has a fault
   */
  public Answer run(
      List<StatementCommand> step,
      ScriptContext script,
      int resultBytesMax,
      RowSink sink,
      QueryMemory room)
      throws SQLException {
    int before = script.statementsRun();
    StatementRunner.Run[] run = {statements.begin(script, resultBytesMax, 0)};
    CommandResult result;
    try {
      statements.sendRowsTo(sink);
      result =
          reader.within(
              room,
              Lists.transform(step, statement -> statement.call().sql()),
              () -> {
                script.setStatementsRun(before);
                run[0] = statements.begin(script, resultBytesMax, 0);
                return runAll(step, run[0]);
              });
    } catch (SQLException e) {
      SqlFailure failure = SqlErrors.classify(e);
      if (!failure.isStatementError()) {
        throw e;
      }
      result = ScriptFailures.failed(failure.error(), run[0]);
    } finally {
      statements.sendRowsTo(RowSink.NOWHERE);
    }
    return new Answer(result, digest.of(result));
  }

  private CommandResult runAll(List<StatementCommand> step, StatementRunner.Run run)
      throws SQLException {
    try {
      List<StatementResult> results = new ArrayList<>(step.size());
      for (StatementCommand statement : step) {
        results.add(statements.run(statement, run));
      }
      return new CommandResult.Executed(results, run.warning());
    } catch (StatementRefused e) {
      return ScriptFailures.failed(e, run);
    } catch (RowidCheckNeeded e) {
      throw new IllegalStateException("a statement that changes rows on a reader", e);
    }
  }

  /** Interrupts current and later queries, until the connection is resumed. Thread-safe. */
  public void interrupt() {
    try {
      reader.interrupt();
    } catch (SQLException e) {
      LOG.warn("a read was not interrupted", e);
    }
  }

  /** Ends the read transaction, which releases the snapshot. Returns false on failure. */
  boolean unpin() {
    try {
      reader.end();
      return true;
    } catch (SQLException e) {
      LOG.debug("a reader did not end its transaction", e);
      return false;
    }
  }

  @Override
  public void close() {
    try {
      reader.close();
    } catch (SQLException e) {
      LOG.warn("a reader did not close", e);
    }
  }
}
