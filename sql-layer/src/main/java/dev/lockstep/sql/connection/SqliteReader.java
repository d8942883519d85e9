package dev.lockstep.sql.connection;

import dev.lockstep.sql.error.SqlErrors;
import dev.lockstep.sql.function.RandomKey;
import dev.lockstep.sql.function.ReplacedFunctions;
import dev.lockstep.sql.function.StatementContext;
import dev.lockstep.sql.program.Program;
import dev.lockstep.sql.rules.StoredZoneRules;
import dev.lockstep.sql.system.SystemContent;
import dev.lockstep.sql.system.SystemSchema;
import dev.lockstep.sql.system.SystemTable;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongToIntFunction;
import org.sqlite.SQLiteConnection;
import org.sqlite.SQLiteErrorCode;
import org.sqlite.SQLiteException;
import org.sqlite.SQLiteLimits;

/**
 * A read-only connection to a node's file. Time and chance are real (the time zone is UTC); 'now'
 * stands still from one {@link #prepare} to the next. The functions of the session answer what
 * {@link #setSession} said.
 *
 * <p>Reads go {@code begin()}, {@code prepare(…)}, rows, {@code end()}: only inside a snapshot is
 * it certain that a statement has the columns it was prepared with.
 *
 * <p>For one thread at a time, except {@link #interrupt()}.
 */
public final class SqliteReader implements ScriptConnection, AutoCloseable {
  /** Statements kept open on each of a node's readers. */
  static final int STATEMENTS_MAX = 64;

  /** For statements whose random numbers nobody must draw again: each has a seed of its own. */
  private static final RandomKey OWN_KEY = RandomKey.draw();

  private static final AtomicLong OWN_SEEDS = new AtomicLong();

  private final SQLiteConnection connection;
  private final StatementContext context = new StatementContext();
  private final ReaderProgress progress = new ReaderProgress();
  private final Object closing = new Object();
  private boolean closed;
  private ReplacedFunctions functions;
  private StatementCache statements;
  private ReusableStatement begin;
  private ReusableStatement end;
  private ReusableStatement readSchemaVersion;
  private StoredZoneRules places;
  private LongestLiteral literals;
  private boolean inTransaction;
  private boolean pinned;
  private volatile boolean wasInterrupted;

  /** Of the state that is pinned. */
  private int schemaVersion;

  /** The schema of the kept statements and of the file's key; at first none. */
  private long loadedSchemaVersion = Long.MIN_VALUE;

  /** Null until a query has read it. */
  private SystemSchema system;

  private SqliteReader(SQLiteConnection connection) {
    this.connection = connection;
  }

  /** Opens the file, which must exist, read-only and with query_only. */
  public static SqliteReader open(Path file) throws SQLException {
    SqliteReader reader = new SqliteReader(Connections.reader(file));
    try {
      reader.prepareOwn();
      return reader;
    } catch (SQLException | RuntimeException | Error failure) {
      reader.close();
      throw failure;
    }
  }

  private void prepareOwn() throws SQLException {
    progress.install(connection);
    context.stopWhen(progress::isInterrupted);
    functions =
        ReplacedFunctions.register(connection, context, ReplacedFunctions.Session.OF_THE_CLIENT);
    statements = new StatementCache(connection, STATEMENTS_MAX);
    begin = new ReusableStatement(connection, "BEGIN");
    end = new ReusableStatement(connection, "ROLLBACK");
    readSchemaVersion = new ReusableStatement(connection, "PRAGMA schema_version");
    places = new StoredZoneRules(connection);
    literals = new LongestLiteral(connection);
  }

  /** The connection itself. Statements made on it directly are the caller's to close. */
  public Connection connection() {
    return connection;
  }

  /**
   * Pins the last committed state: all statements until {@link #end} see it. Idempotent.
   *
   * @return the schema version of that state
   */
  public int begin() throws SQLException {
    if (!pinned) {
      if (!inTransaction) {
        begin.execute();
        inTransaction = true;
      }
      // BEGIN alone pins nothing; the first read does.
      pinned((int) readSchemaVersion.queryLong());
    }
    return schemaVersion;
  }

  /**
   * As {@link #begin}, two statements cheaper: a query that stays on its row holds the state. But
   * an {@link #interrupt} then stays in force until {@link #end}, in spite of {@link #resume}.
   */
  public void beginOneRequest() throws SQLException {
    if (!pinned) {
      pinned((int) readSchemaVersion.startLong());
    }
  }

  private void pinned(int version) throws SQLException {
    schemaVersion = version;
    if (version != loadedSchemaVersion) {
      statements.clear();
      // This query also makes SQLite load the new schema, before any statement is prepared with it.
      context.setRandomKey(RandomKey.read(connection));
      loadedSchemaVersion = version;
    }
    pinned = true;
  }

  /** Lets the pinned state go; result sets still open end in an error. Idempotent. */
  public void end() throws SQLException {
    resume();
    wasInterrupted = false;
    pinned = false;
    if (inTransaction) {
      inTransaction = false;
      end.execute();
    } else {
      readSchemaVersion.reset();
    }
  }

  /**
   * Makes the schema {@code lockstep} known to the statements that are prepared from here on, with
   * these tables filled, unless they were before. To be called inside a snapshot. The reader is not
   * to be used for others afterwards, also if this fails: it is to be closed.
   */
  public void showSystem(Set<SystemTable> tables, SystemContent content) throws SQLException {
    try (Statement statement = connection.createStatement()) {
      statement.execute("PRAGMA query_only = OFF");
      if (system == null) {
        system = SystemSchema.attach(connection, content);
      }
      for (SystemTable table : tables) {
        system.fill(table, content);
      }
      statement.execute("PRAGMA query_only = ON");
    }
  }

  /** Whether the schema {@code lockstep} is known here, so that no other schema is to be seen. */
  public boolean showsSystem() {
    return system != null;
  }

  /** As {@link SqliteWriter#prepare}; sets the clock to the wall time and draws a new seed. */
  @Override
  public PreparedStatement prepare(String sql) throws SQLException {
    context.begin(OWN_KEY, System.currentTimeMillis(), OWN_SEEDS.getAndIncrement(), 0);
    return statements.prepare(sql);
  }

  /** Runs queries from their beginning; if it fails, it leaves nothing behind. */
  public interface Attempt<T, E extends Exception> {
    T run() throws SQLException, E;
  }

  /**
   * Runs queries with values no larger than the room allows, and again in a wider room if they turn
   * out to have larger ones. To be called inside a snapshot. Rows that are taken after the return
   * may have any size.
   *
   * @param texts of the queries
   * @throws SQLException SQLITE_INTERRUPT if the room ends them
   */
  public <T, E extends Exception> T within(
      QueryMemory room, List<String> texts, Attempt<T, E> attempt) throws SQLException, E {
    if (room == QueryMemory.UNCOUNTED) {
      return attempt.run();
    }
    while (true) {
      int bytesMax = room.valueBytesMax();
      try {
        return attemptWithin(room, bytesMax, texts, attempt);
      } catch (SQLException e) {
        if (bytesMax == QueryMemory.VALUE_BYTES_MAX || !SqlErrors.isTooBig(e)) {
          throw e;
        }
      }
      if (!room.holdSort(0) || !room.widen()) {
        throw new SQLiteException("interrupted", SQLiteErrorCode.SQLITE_INTERRUPT);
      }
    }
  }

  private <T, E extends Exception> T attemptWithin(
      QueryMemory room, int bytesMax, List<String> texts, Attempt<T, E> attempt)
      throws SQLException, E {
    boolean followed = bytesMax > QueryMemory.SMALL_BYTES && Program.anySorts(connection, texts);
    if (followed) {
      long pageBytes = Stepping.queryLong(statements.prepare("PRAGMA page_size"));
      progress.follow(connection, new SortForecast(pageBytes), room);
    }
    try {
      limitValues(literals.limitFor(bytesMax, texts, begin(), true));
      return attempt.run();
    } finally {
      limitValues(QueryMemory.VALUE_BYTES_MAX);
      if (followed) {
        progress.install(connection);
      }
    }
  }

  private void limitValues(int bytes) throws SQLException {
    connection.setLimit(SQLiteLimits.SQLITE_LIMIT_LENGTH, bytes);
    context.setValueBytesMax(bytes);
  }

  /**
   * Fixes time and chance for the statements that follow, until the next {@link #prepare}: those
   * made on the {@link #connection} itself.
   *
   * @param statementNumber what tells apart the statements that share clock and seed
   */
  public void fixClock(long clockMillis, long seed, int statementNumber) {
    context.begin(clockMillis, seed, statementNumber);
  }

  /** What the three functions of the session answer from now on. */
  @Override
  public void setSession(long lastInsertRowid, long changes, long totalChanges) {
    context.setSession(lastInsertRowid, changes, totalChanges);
  }

  /** Binds time and chance for the statement that was prepared last, in place of real ones. */
  @Override
  public void beginStatement(long clockMillis, long seed, int statementNumber) {
    context.begin(clockMillis, seed, statementNumber);
  }

  /** To be called inside a snapshot, and before each use of the reader for another client. */
  @Override
  public void setZone(LongToIntFunction offsets) throws SQLException {
    context.setZone(
        offsets == null || offsets == UNKNOWN_ZONE
            ? offsets
            : places.check(offsets, begin(), true));
  }

  @Override
  public void setLastInsertRowid(long lastInsertRowid) {
    context.setSession(lastInsertRowid, context.changes(), context.totalChanges());
  }

  /** 0: nothing is inserted here. */
  @Override
  public long lastInsertRowid() {
    return 0;
  }

  /** 0: nothing is changed here. */
  @Override
  public long changes() {
    return 0;
  }

  /** 0: nothing is changed here. */
  @Override
  public long totalChanges() {
    return 0;
  }

  /**
   * Ends what the connection is doing with SQLITE_INTERRUPT, and whatever takes long on it until
   * {@link #resume} or {@link #end}. For any thread.
   */
  public void interrupt() throws SQLException {
    synchronized (closing) {
      if (!closed) {
        wasInterrupted = true;
        progress.setInterrupted(true);
        connection.getDatabase().interrupt();
      }
    }
  }

  /** Whether there was an {@link #interrupt} since the last {@link #end}. */
  public boolean wasInterrupted() {
    return wasInterrupted;
  }

  /** Takes an {@link #interrupt} back. To be called before others can interrupt the next work. */
  public void resume() {
    progress.setInterrupted(false);
  }

  /** Gives back all cached statements and the connection; idempotent. */
  @Override
  public void close() throws SQLException {
    synchronized (closing) {
      if (closed) {
        return;
      }
      closed = true;
    }
    try {
      if (statements != null) {
        statements.close();
      }
      ReaderProgress.remove(connection);
    } finally {
      try {
        connection.close();
      } finally {
        if (functions != null) {
          functions.close();
        }
      }
    }
  }
}
