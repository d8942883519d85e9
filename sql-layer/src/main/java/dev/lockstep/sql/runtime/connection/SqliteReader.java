package dev.lockstep.sql.runtime.connection;

import dev.lockstep.sql.facts.bytecode.Program;
import dev.lockstep.sql.runtime.failure.SqlErrors;
import dev.lockstep.sql.runtime.function.RandomKey;
import dev.lockstep.sql.runtime.function.ReplacedFunctions;
import dev.lockstep.sql.runtime.function.StatementContext;
import dev.lockstep.sql.runtime.function.TakenNumbers;
import dev.lockstep.sql.runtime.system.SystemContent;
import dev.lockstep.sql.runtime.system.SystemSchema;
import dev.lockstep.sql.runtime.system.SystemTable;
import dev.lockstep.sql.runtime.value.ClockValue;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongToIntFunction;
import org.sqlite.SQLiteConnection;
import org.sqlite.SQLiteErrorCode;
import org.sqlite.SQLiteException;
import org.sqlite.SQLiteLimits;

/**
 * A read-only connection to a node's database file. By default it uses the wall clock in UTC and
 * fresh random numbers; 'now' is fixed from one {@link #prepare} to the next. Session functions
 * return the values given to {@link #setSession}.
 *
 * <p>Call {@code begin()}, prepare, read the rows, then call {@code end()}. Only within a snapshot
 * is a statement sure to keep the columns it was prepared with.
 *
 * <p>Not thread-safe, except for {@link #interrupt()}.
 */
public final class SqliteReader implements ScriptConnection, AutoCloseable {
  /** The argument of {@link #useClock} for the current time. */
  public static final long SYSTEM_CLOCK = 0;

  /** The maximum number of prepared statements that each reader caches. */
  static final int STATEMENTS_MAX = 64;

  /**
   * The secret key from which {@code random()} is generated in statements that are never replayed.
   * Each such statement gets its own seed.
   */
  private static final RandomKey OWN_KEY = RandomKey.draw();

  private static final AtomicLong OWN_SEEDS = new AtomicLong();

  private final SQLiteConnection connection;
  private final ReaderCache cache;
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

  /** The schema version of the pinned snapshot. */
  private int schemaVersion;

  /**
   * The schema version of the previous snapshot, or {@code Long.MIN_VALUE} before the first. When
   * the version changes, the reader clears its statement cache and reloads the database's secret
   * key for {@code random()}.
   */
  private long loadedSchemaVersion = Long.MIN_VALUE;

  /** Whether an interrupt may have cut the loading of the statistics short. SQLite hides that. */
  private boolean loadWasInterrupted;

  /** The attached system schema; null until a query needs it. */
  private SystemSchema system;

  private int valueBytesMax = QueryMemory.VALUE_BYTES_MAX;
  private boolean showsSystem;
  private long clock = SYSTEM_CLOCK;

  private SqliteReader(SQLiteConnection connection, CacheBudget caches) {
    this.connection = connection;
    this.cache = new ReaderCache(connection, caches);
  }

  /** Opens an existing database file read-only, with {@code PRAGMA query_only} set. */
  public static SqliteReader open(Path file) throws SQLException {
    return open(file, CacheBudget.none());
  }

  /** Opens a reader whose page cache may grow by a part of {@code caches}. */
  public static SqliteReader open(Path file, CacheBudget caches) throws SQLException {
    SqliteReader reader = new SqliteReader(Connections.reader(file), caches);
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
    statements.reusePlans();
    begin = new ReusableStatement(connection, "BEGIN");
    end = new ReusableStatement(connection, "ROLLBACK");
    readSchemaVersion = new ReusableStatement(connection, "PRAGMA schema_version");
    places = new StoredZoneRules(connection);
    literals = new LongestLiteral(connection);
  }

  /**
   * Returns the underlying connection. The caller must close any statements that it creates
   * directly.
   */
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
      // BEGIN alone does not take a snapshot; SQLite takes the snapshot at the first read.
      long startNanos = System.nanoTime();
      pinned((int) readSchemaVersion.queryLong(), startNanos);
    }
    return schemaVersion;
  }

  /**
   * Opens a snapshot for a single request. Unlike {@link #begin}, it holds the snapshot by leaving
   * a query unfinished, which saves the two statements that start and end a transaction. The
   * drawback is that an {@link #interrupt} stays in effect until {@link #end}, even after {@link
   * #resume}.
   */
  public void beginOneRequest() throws SQLException {
    if (!pinned) {
      long startNanos = System.nanoTime();
      pinned((int) readSchemaVersion.startLong(), startNanos);
    }
  }

  private void pinned(int version, long startNanos) throws SQLException {
    cache.began(System.nanoTime() - startNanos);
    schemaVersion = version;
    if (version != loadedSchemaVersion || loadWasInterrupted) {
      loadSchema();
      loadedSchemaVersion = version;
    }
    cache.adjust();
    pinned = true;
  }

  /** Whether snapshots have become so slow to begin that a pool should replace this reader. */
  public boolean isWorn() {
    return cache.isWorn();
  }

  private void loadSchema() throws SQLException {
    statements.clear();
    try (Statement statement = connection.createStatement()) {
      if (loadWasInterrupted) {
        statement.execute("PRAGMA writable_schema = RESET");
      }
      // Reading the key runs a query. As a side effect, SQLite loads the new schema, which must
      // happen before other statements are prepared.
      context.setRandomKey(RandomKey.read(connection));
    } finally {
      loadWasInterrupted = wasInterrupted;
    }
  }

  /** Releases the snapshot; result sets that are still open will fail. Idempotent. */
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
   * Makes the given system tables available to queries: attaches the {@code lockstep} schema and
   * fills the tables that are not filled yet. A snapshot must be open. Even if this call fails, the
   * reader must be closed after its snapshot instead of being reused.
   */
  public void showSystem(Set<SystemTable> tables, SystemContent content) throws SQLException {
    showsSystem = true;
    try (Statement statement = connection.createStatement()) {
      statement.execute("PRAGMA query_only = OFF");
      if (system == null) {
        system = SystemSchema.attach(connection, content);
      }
      system.createTables();
      for (SystemTable table : tables) {
        system.fill(table, content);
      }
      statement.execute("PRAGMA query_only = ON");
    }
  }

  /** Drops the system tables, so that other queries can use the snapshot. */
  public void hideSystem() throws SQLException {
    if (system != null) {
      resume();
      try (Statement statement = connection.createStatement()) {
        statement.execute("PRAGMA query_only = OFF");
        system.dropTables();
        statement.execute("PRAGMA query_only = ON");
      }
    }
  }

  /** Whether {@link #showSystem} was ever called on this reader, even without success. */
  public boolean showsSystem() {
    return showsSystem;
  }

  /** Sets the time that statements see from now on, unless {@link #fixClock} gives another. */
  public void useClock(long value) {
    clock = value;
  }

  /** Returns the time that a statement would see. */
  public long clock() {
    return clock == SYSTEM_CLOCK ? ClockValue.now() : clock;
  }

  /** Gives the next statement on the {@link #connection} the current time and a new random seed. */
  public void beginStatement() {
    context.begin(OWN_KEY, clock(), OWN_SEEDS.getAndIncrement(), 0);
  }

  /**
   * Returns a cached prepared statement like {@link SqliteWriter#prepare}. Also sets the
   * statement's clock to the current time and picks a new random seed.
   */
  @Override
  public PreparedStatement prepare(String sql) throws SQLException {
    beginStatement();
    if (IntegrityChecks.mayBeIn(sql)) {
      IntegrityChecks.refreshFullTextTables(connection);
    }
    return statements.prepare(sql);
  }

  /**
   * Runs queries for {@code within}, which calls it again if they need more memory. A failed run
   * must therefore leave no side effects.
   */
  public interface Attempt<T, E extends Exception> {
    T run() throws SQLException, E;
  }

  /**
   * Runs {@code attempt} under the memory budget {@code room}. If a query meets a value that is too
   * big, enlarges the budget and runs {@code attempt} again. A snapshot must be open. The budget
   * does not cover rows fetched after this method returns.
   *
   * @param texts the SQL of the queries
   * @throws SQLException SQLITE_INTERRUPT if the budget aborts the queries
   */
  @SuppressWarnings("ReferenceEquality")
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
      // SQLite sorts as much at once as the cache holds, and the forecast expects the least size.
      cache.shrink();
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

  /** Returns {@code bytes}, or more if a literal of the query or of the schema needs it. */
  public int valueLimitFor(int bytes, String query) throws SQLException {
    return bytes == QueryMemory.VALUE_BYTES_MAX
        ? bytes
        : literals.limitFor(bytes, List.of(query), begin(), true);
  }

  /**
   * Runs {@code work} once, with no text, blob or row larger than {@code bytes}.
   *
   * @param bytes a result of {@link #valueLimitFor}
   */
  public <T, E extends Exception> T withValuesUpTo(int bytes, Attempt<T, E> work)
      throws SQLException, E {
    int before = valueBytesMax;
    if (bytes >= before) {
      return work.run();
    }
    try {
      limitValues(bytes);
      return work.run();
    } finally {
      limitValues(before);
    }
  }

  private void limitValues(int bytes) throws SQLException {
    valueBytesMax = bytes;
    connection.setLimit(SQLiteLimits.SQLITE_LIMIT_LENGTH, bytes);
    context.setValueBytesMax(bytes);
  }

  /**
   * Fixes the clock and random seed for statements run directly on the {@link #connection}, until
   * the next {@link #prepare}.
   *
   * @param statementNumber distinguishes statements that share a clock and seed
   */
  public void fixClock(long clock, long seed, int statementNumber) {
    context.begin(clock, seed, statementNumber);
  }

  @Override
  public void setSession(long lastInsertRowid, long changes, long totalChanges) {
    context.setSession(lastInsertRowid, changes, totalChanges);
  }

  @Override
  public TakenNumbers swapTakenNumbers(TakenNumbers taken) {
    TakenNumbers known = context.taken();
    context.setTaken(taken);
    return known;
  }

  /** Overrides the clock and random seed of the most recently prepared statement. */
  @Override
  public void beginStatement(long clock, long seed, int statementNumber) {
    context.begin(clock, seed, statementNumber);
  }

  /**
   * Sets the client's time zone for the following queries. Clients share readers, so call this for
   * each new client, after opening the snapshot.
   */
  @Override
  @SuppressWarnings("ReferenceEquality")
  public void setZone(LongToIntFunction offsets) throws SQLException {
    context.setZone(
        offsets == null || offsets == UNKNOWN_ZONE
            ? offsets
            : places.check(offsets, begin(), true));
  }

  @Override
  public void setSettings(Map<String, String> settings) {
    context.setSettings(settings);
  }

  @Override
  public void beginPart(long part) {
    context.beginPart(part);
  }

  @Override
  public boolean mustStop() {
    return progress.isInterrupted();
  }

  @Override
  public void setLastInsertRowid(long lastInsertRowid) {
    context.setSession(lastInsertRowid, context.changes(), context.totalChanges());
  }

  /** Returns 0, because a reader never inserts. */
  @Override
  public long lastInsertRowid() {
    return 0;
  }

  /** Returns 0, because a reader never writes. */
  @Override
  public long changes() {
    return 0;
  }

  /** Returns 0, because a reader never writes. */
  @Override
  public long totalChanges() {
    return 0;
  }

  /**
   * Aborts the running statement with SQLITE_INTERRUPT, and any later long-running statement until
   * {@link #resume} or {@link #end}. May be called from any thread.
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

  /**
   * Lets statements run again after an {@link #interrupt}. Call this before the next request
   * becomes cancellable, or it could erase an interrupt meant for that request.
   */
  public void resume() {
    progress.setInterrupted(false);
  }

  /** Closes the cached statements and the connection. Idempotent. */
  @Override
  public void close() throws SQLException {
    synchronized (closing) {
      if (closed) {
        return;
      }
      closed = true;
    }
    cache.close();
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
