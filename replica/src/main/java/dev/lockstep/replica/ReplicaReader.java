package dev.lockstep.replica;

import dev.lockstep.jdbc.spi.RemoteReason;
import dev.lockstep.sql.catalog.ClientOptions;
import dev.lockstep.sql.catalog.Schema;
import dev.lockstep.sql.legacy.schema.SchemaReader;
import dev.lockstep.sql.pipeline.StatementCompiler;
import dev.lockstep.sql.runtime.connection.SqliteReader;
import dev.lockstep.sql.runtime.connection.Stepping;
import java.nio.file.Path;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.sqlite.ProgressHandler;
import org.sqlite.SQLiteErrorCode;

/**
 * A pooled read-only connection to the replica's file. One caller uses it at a time, but the thread
 * that polls the feed may close it at any moment.
 */
final class ReplicaReader {
  private static final Logger LOG = LoggerFactory.getLogger(ReplicaReader.class);

  /**
   * A special version number, meaning that a commit to the file is in progress. A snapshot taken
   * during a commit is never reused.
   */
  static final long CHANGING = -1;

  // The maximum result size of a query on the replica. Local queries are limited in both size and
  // time, so they need no support for paging, query timeouts or cancellation.
  private static final int RESULT_BYTES_MAX = 1 << 20;
  private static final long QUERY_NANOS_MAX = TimeUnit.MILLISECONDS.toNanos(50);

  private static final int OPERATIONS_PER_TIME_CHECK = 1_000;

  /** Each search path has a compiler, and an application may have a schema for each tenant. */
  private static final int COMPILERS_MAX = 16;

  private final SqliteReader sqlite;
  private final Map<ClientOptions, StatementCompiler> compilers = new HashMap<>();
  private long pinnedVersion = CHANGING;
  private boolean closed;
  private boolean querying;
  private long queryStartNanos;

  private ReplicaReader(SqliteReader sqlite) {
    this.sqlite = sqlite;
  }

  static ReplicaReader open(Path file) throws SQLException {
    ReplicaReader reader = new ReplicaReader(SqliteReader.open(file));
    try (Statement statement = reader.sqlite.connection().createStatement()) {
      // Keep temporary data for sorting in memory; the query time limit bounds its size. A failed
      // write to a temporary file would end the read transaction, and would be mistaken for
      // corruption of the replica's file.
      statement.execute("PRAGMA temp_store = MEMORY");
      ProgressHandler.setHandler(
          reader.sqlite.connection(), OPERATIONS_PER_TIME_CHECK, reader.new TimeLimit());
      return reader;
    } catch (SQLException | RuntimeException | Error e) {
      reader.close();
      throw e;
    }
  }

  private final class TimeLimit extends ProgressHandler {
    @Override
    protected int progress() {
      return querying && System.nanoTime() - queryStartNanos > QUERY_NANOS_MAX ? 1 : 0;
    }
  }

  /**
   * Starts a read transaction, so that later queries see one snapshot of the replica's file. An
   * open read transaction is kept if the file has not changed since it began.
   *
   * @param version the file's current version, or {@code CHANGING} during a commit
   */
  synchronized void pin(long version) throws SQLException {
    if (!closed) {
      unpinUnless(version);
      sqlite.begin();
      pinnedVersion = version;
    }
  }

  /**
   * Ends the read transaction if its snapshot is out of date.
   *
   * @param version the current version of the replica's file; {@code CHANGING} always ends the
   *     transaction
   */
  synchronized void unpinUnless(long version) throws SQLException {
    if (!closed && (version == CHANGING || version != pinnedVersion)) {
      pinnedVersion = CHANGING;
      sqlite.end();
    }
  }

  /** Returns the feed's position in the pinned snapshot, or 0 if that is unknown. */
  synchronized long position() {
    try {
      return closed
          ? 0
          : Stepping.queryLong(sqlite.prepare("SELECT position FROM " + ReplicaFile.STATE));
    } catch (SQLException e) {
      LOG.debug("the position of a snapshot cannot be read", e);
      return 0;
    }
  }

  synchronized Schema schema() throws SQLException, RemoteReadException {
    checkOpen();
    return new SchemaReader().read(sqlite.connection());
  }

  synchronized Optional<LocalQuery> compile(String sql, ClientOptions options)
      throws SQLException, RemoteReadException {
    checkOpen();
    if (!compilers.containsKey(options)) {
      if (compilers.size() >= COMPILERS_MAX) {
        compilers.clear();
      }
      compilers.put(options, new StatementCompiler(sqlite.connection(), options));
    }
    return LocalQuery.compile(sql, sqlite.connection(), compilers.get(options));
  }

  synchronized List<Object[]> read(LocalQuery query, Object[] parameters, long rowsMax)
      throws SQLException, RemoteReadException {
    checkOpen();
    Object[] values = query.convert(parameters);
    PreparedStatement statement = sqlite.prepare(query.sql(values));
    queryStartNanos = System.nanoTime();
    if (query.isBackingOff(queryStartNanos)) {
      throw new RemoteReadException(RemoteReason.LIMIT);
    }
    querying = true;
    try {
      return Stepping.start(statement, values) ? readRows(query, statement, rowsMax) : List.of();
    } catch (SQLException e) {
      if (e.getErrorCode() == SQLiteErrorCode.SQLITE_INTERRUPT.code) {
        throw query.exceededLimit();
      }
      throw e;
    } finally {
      querying = false;
      Stepping.reset(statement);
    }
  }

  private static List<Object[]> readRows(
      LocalQuery query, PreparedStatement statement, long rowsMax)
      throws SQLException, RemoteReadException {
    List<Object[]> rows = new ArrayList<>();
    long bytes = 0;
    do {
      Object[] row = StoredRows.current(statement, query.columns().size());
      bytes += StoredRows.estimateBytes(row);
      if (bytes > RESULT_BYTES_MAX) {
        throw query.exceededLimit();
      }
      rows.add(row);
    } while (rows.size() != rowsMax && Stepping.next(statement));
    return rows;
  }

  private void checkOpen() throws RemoteReadException {
    if (closed) {
      throw new RemoteReadException(RemoteReason.NOT_READY);
    }
  }

  /** Closes the connection after its running query. Idempotent. */
  synchronized void close() {
    closed = true;
    try {
      sqlite.close();
    } catch (SQLException e) {
      LOG.warn("a reader of the replica did not close", e);
    }
  }
}
