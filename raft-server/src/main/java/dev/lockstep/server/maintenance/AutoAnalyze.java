package dev.lockstep.server.maintenance;

import dev.lockstep.protocol.SessionId;
import dev.lockstep.protocol.StatementCall;
import dev.lockstep.server.command.CloseSession;
import dev.lockstep.server.command.CommandResult;
import dev.lockstep.server.command.ExecuteCommand;
import dev.lockstep.server.command.OpenSession;
import dev.lockstep.server.command.StatementCommand;
import dev.lockstep.server.command.StatementCommand.Kind;
import dev.lockstep.server.command.StatementCommand.Rows;
import dev.lockstep.server.request.ServedDatabase;
import dev.lockstep.server.request.ServingGate;
import dev.lockstep.server.thread.DaemonThreads;
import dev.lockstep.sql.file.TableStatistics;
import dev.lockstep.sql.runtime.connection.SqliteReader;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the query planner's statistics current while this node is the leader and {@code
 * auto_analyze} is on. Measures each table on a read-only connection, and proposes new statistics
 * if the stored ones are far off. The log entry contains the values, so every replica stores the
 * same statistics without a scan. An ANALYZE with a limit would instead estimate them from each
 * replica's own b-trees.
 *
 * <p>Tables are measured on a dedicated thread. Small ones share an entry, because each entry makes
 * the replicas reload the schema. Thread-safe.
 */
public final class AutoAnalyze implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(AutoAnalyze.class);

  /**
   * The pause after measuring and storing, as a multiple of the time that they took. Limits the
   * load to 2% of one core, and normally of the write connection.
   */
  private static final int REST_FACTOR = 50;

  /** Any more of an entry's time is probably a wait for other writes, and earns no pause. */
  private static final long ENTRY_NANOS_MAX = TimeUnit.SECONDS.toNanos(2);

  /** After this time, no further table is measured for the same entry. */
  private static final long GROUP_NANOS = TimeUnit.MILLISECONDS.toNanos(50);

  private static final int GROUP_TABLES_MAX = 32;

  private static final long STOP_SECONDS = 5;
  private static final long INTERRUPT_MILLIS = 10;

  private final ServedDatabase database;
  private final ExecutorService thread =
      DaemonThreads.endingWhenIdle("lockstep-analyze", new LinkedBlockingQueue<>());

  /**
   * Completes when the most recent tables have been measured and any log entry with their
   * statistics has been applied or has failed.
   */
  private CompletableFuture<?> work = CompletableFuture.completedFuture(null);

  /** The table that was measured last; empty between two rounds over all tables. */
  private volatile String lastTable = "";

  /**
   * The log index of the database's last change, recorded when the latest pass over all tables
   * began. No new pass starts until that index changes; -1 forces another pass.
   */
  private volatile long roundIndex = -1;

  private volatile long restsUntilNanos = System.nanoTime();

  /**
   * The SQLite connection that is computing a table's statistics, or null. Guarded by {@code this},
   * like {@link #work}.
   */
  private SqliteReader measuring;

  private long measuringSinceNanos;

  public AutoAnalyze(ServedDatabase database) {
    this.database = database;
  }

  /** Starts measuring the next tables if they are due. Call periodically; does not block. */
  public synchronized void sweep(long nanoTime) {
    if (database.replica().storage().walLimit().isTooOld(measuringSinceNanos)) {
      try {
        interrupt();
      } catch (SQLException e) {
        LOG.warn("the scan for statistics was not interrupted", e);
      }
    }
    if (thread.isShutdown() || !work.isDone() || nanoTime - restsUntilNanos < 0 || !isWanted()) {
      return;
    }
    if (lastTable.isEmpty()) {
      long changeIndex = database.replica().lastChangeIndex();
      if (changeIndex == roundIndex) {
        return;
      }
      roundIndex = changeIndex;
    }
    work =
        CompletableFuture.supplyAsync(this::measureNext, thread)
            .thenCompose(statistics ->
                statistics.isEmpty() || !isWanted()
                    ? CompletableFuture.completedFuture(null)
                    : propose(statistics));
  }

  private boolean isWanted() {
    return database.replica().settings().autoAnalyze()
        && database.leads()
        && ServingGate.isOpen(database)
        && database.unavailable() == null
        && database.fullDisk().isEmpty();
  }

  /** Measures the next tables, and returns the statistics that differ much from the stored ones. */
  private List<TableStatistics> measureNext() {
    long begun = System.nanoTime();
    List<TableStatistics> changed = new ArrayList<>();
    try (SqliteReader reader = SqliteReader.open(database.replica().currentFile())) {
      setMeasuring(reader);
      try {
        measureGroup(reader.connection(), changed);
      } finally {
        setMeasuring(null);
      }
    } catch (SQLException | RuntimeException e) {
      // The usual causes are harmless: the table or an index was just dropped, or the node is
      // stopping.
      LOG.info("table {} was not analyzed: {}", lastTable, e.toString());
    } finally {
      rest(System.nanoTime() - begun);
    }
    return changed;
  }

  private void measureGroup(Connection connection, List<TableStatistics> changed)
      throws SQLException {
    String table = TableStatistics.tableAfter(lastTable, connection);
    long deadline = System.nanoTime() + GROUP_NANOS;
    for (; table != null; table = TableStatistics.tableAfter(table, connection)) {
      lastTable = table;
      TableStatistics statistics = TableStatistics.measure(table, connection);
      if (statistics.differMuchFromStored(connection)) {
        changed.add(statistics);
      }
      if (changed.size() == GROUP_TABLES_MAX || System.nanoTime() - deadline > 0) {
        return;
      }
    }
    lastTable = "";
  }

  private void rest(long workedNanos) {
    long now = System.nanoTime();
    long left = Math.max(0, restsUntilNanos - now);
    restsUntilNanos = now + left + REST_FACTOR * workedNanos;
  }

  private synchronized void setMeasuring(SqliteReader reader) {
    measuring = reader;
    measuringSinceNanos = System.nanoTime();
  }

  /**
   * Proposes a log entry that stores the statistics, using a temporary session. On failure, the
   * next pass over the tables retries.
   */
  private CompletableFuture<Object> propose(List<TableStatistics> statistics) {
    long begun = System.nanoTime();
    List<String> tables = statistics.stream().map(TableStatistics::table).toList();
    List<StatementCommand> definitions =
        statistics.stream()
            .flatMap(table -> table.definitions().stream())
            .distinct()
            .map(sql -> new StatementCommand(new StatementCall(sql), Kind.DEFINITION, Rows.NONE, 0))
            .toList();
    SessionId session = SessionId.random();
    String name = database.name();
    long term = database.log().status().term();
    long now = database.clockMillis();
    BackgroundProposal write =
        new BackgroundProposal(
            new ExecuteCommand(name, session, 1, now, database.nextSeed(), false, definitions));
    database.log().propose(term, new BackgroundProposal(new OpenSession(name, session, now)));
    database.log().propose(term, write);
    database.log().propose(term, new BackgroundProposal(new CloseSession(name, session, now)));
    return write
        .outcome()
        .whenComplete((outcome, never) -> {
          rest(Math.min(System.nanoTime() - begun, ENTRY_NANOS_MAX));
          if (outcome instanceof CommandResult.Executed) {
            LOG.info("the tables {} have new statistics", tables);
          } else {
            LOG.info("the statistics of {} were not stored: {}", tables, outcome);
            roundIndex = -1;
          }
        });
  }

  /**
   * Interrupts the computation of statistics, and waits up to a few seconds for it to stop.
   * Idempotent.
   */
  @Override
  public void close() {
    synchronized (this) {
      thread.shutdown();
    }
    long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(STOP_SECONDS);
    try {
      // Interrupt repeatedly, because SQLite ignores an interrupt that arrives between two
      // statements.
      do {
        interrupt();
      } while (!thread.awaitTermination(INTERRUPT_MILLIS, TimeUnit.MILLISECONDS)
          && System.nanoTime() - deadline < 0);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } catch (SQLException e) {
      LOG.warn("the analysis of a table was not interrupted", e);
    }
  }

  private synchronized void interrupt() throws SQLException {
    if (measuring != null) {
      measuring.interrupt();
    }
  }
}
