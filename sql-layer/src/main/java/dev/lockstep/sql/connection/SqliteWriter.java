package dev.lockstep.sql.connection;

import dev.lockstep.sql.error.SqlErrors;
import dev.lockstep.sql.function.NamedLocks;
import dev.lockstep.sql.function.NextValueFunction;
import dev.lockstep.sql.function.RandomKey;
import dev.lockstep.sql.function.ReplacedFunctions;
import dev.lockstep.sql.function.ReservedNumbers;
import dev.lockstep.sql.function.StatementContext;
import dev.lockstep.sql.function.ValueFunctions;
import dev.lockstep.sql.program.Program;
import dev.lockstep.sql.rows.ChangeCapture;
import dev.lockstep.sql.rules.StoredZoneRules;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.LongToIntFunction;
import org.sqlite.ProgressHandler;
import org.sqlite.SQLiteConnection;
import org.sqlite.SQLiteLimits;

/**
 * The one connection of a node that applies commands. SQLite's functions of time and chance are
 * replaced on it by ones bound to the command, see {@link #beginStatement}.
 *
 * <p>For one thread at a time, except {@link #requestStop}. The caller manages transactions with
 * statements (BEGIN, SAVEPOINT, ROLLBACK TO …), not with JDBC's methods.
 */
public final class SqliteWriter implements ScriptConnection, AutoCloseable {

  /** Statements kept open. One costs some KiB of native memory. */
  static final int STATEMENTS_MAX = 512;

  /** Exists to give the connection a last_insert_rowid and changes; always empty. */
  private static final String ROWID_TABLE = "sqlite_lockstep_rowid";

  /** Rows from the first to the second parameter. */
  private static final String INSERT_FILLER =
      "WITH RECURSIVE n(i) AS (SELECT ?1 UNION ALL SELECT i + 1 FROM n WHERE i < ?2) INSERT INTO "
          + ROWID_TABLE
          + " SELECT i FROM n";

  private final SQLiteConnection connection;
  private final StatementContext context = new StatementContext();
  private final OperationCount operations = new OperationCount();
  private final ChangeCapture capture = new ChangeCapture(this);
  private boolean closed;

  /** Whether it has {@code nextval()}. */
  private boolean offersSequences;

  private boolean refusesVersions;
  private boolean offersValueFunctions;

  /** Whether foreign keys are enforced, as the connection begins. */
  private boolean foreignKeys = true;

  private ReplacedFunctions functions;
  private StatementCache statements;
  private ReusableStatement readRowid;
  private ReusableStatement insertRowid;
  private ReusableStatement deleteRowid;
  private ReusableStatement deleteNoRowid;
  private ReusableStatement readSchemaVersion;
  private ReusableStatement loadSchema;
  private StoredZoneRules places;
  private LongestLiteral literals;

  /** Version of the schema that is committed. */
  private int committedSchema;

  private SqliteWriter(SQLiteConnection connection) {
    this.connection = connection;
  }

  /**
   * Opens or creates the file: WAL, synchronous=NORMAL, foreign keys on, recursive triggers off
   * (SQLite's default). A new file gets the table that {@link #primeLastInsertRowid} needs.
   *
   * @throws SQLException if the file cannot be opened or is not a database
   */
  public static SqliteWriter open(Path file) throws SQLException {
    SqliteWriter writer = new SqliteWriter(Connections.writer(file));
    try {
      writer.prepareOwn();
      return writer;
    } catch (SQLException | RuntimeException | Error failure) {
      writer.close();
      throw failure;
    }
  }

  private void prepareOwn() throws SQLException {
    context.begin(0, 0, 0);
    context.stopWhen(operations::isStopping);
    ProgressHandler.setHandler(connection, OperationCount.BETWEEN_LOOKS, operations);
    functions =
        ReplacedFunctions.register(
            connection, context, ReplacedFunctions.Session.OF_THE_CONNECTION);
    statements = new StatementCache(connection, STATEMENTS_MAX);
    createInternalTable("CREATE TABLE IF NOT EXISTS " + ROWID_TABLE + " (id INTEGER PRIMARY KEY)");
    readRowid = new ReusableStatement(connection, "SELECT last_insert_rowid()");
    insertRowid = new ReusableStatement(connection, "INSERT INTO " + ROWID_TABLE + " VALUES (?)");
    deleteRowid = new ReusableStatement(connection, "DELETE FROM " + ROWID_TABLE);
    deleteNoRowid = new ReusableStatement(connection, "DELETE FROM " + ROWID_TABLE + " WHERE 0");
    readSchemaVersion = new ReusableStatement(connection, "PRAGMA schema_version");
    loadSchema = new ReusableStatement(connection, "SELECT 1 FROM " + ROWID_TABLE + " WHERE 0");
    places = new StoredZoneRules(connection);
    literals = new LongestLiteral(connection);
    committedSchema = schemaVersion();
    readRandomKey();
  }

  /** The connection itself. Statements made on it directly are the caller's to close. */
  public Connection connection() {
    return connection;
  }

  /** Finds out what statements on this writer read and change. */
  public ChangeCapture capture() {
    return capture;
  }

  /**
   * Creates a table of Lockstep's own, whose name begins with {@code sqlite_lockstep_}: SQLite
   * reserves it, so that users can neither create nor drop one.
   */
  public void createInternalTable(String createTable) throws SQLException {
    try (Statement statement = connection.createStatement()) {
      statement.execute("PRAGMA writable_schema = ON");
      try {
        statement.execute(createTable);
      } finally {
        statement.execute("PRAGMA writable_schema = OFF");
      }
    }
  }

  /**
   * An open statement of the bounded cache, parameters cleared. Owned by the writer: the caller
   * does not close it, but closes its result set, and does not keep it beyond the next call of
   * {@code prepare}.
   *
   * @param sql one statement
   */
  @Override
  public PreparedStatement prepare(String sql) throws SQLException {
    return statements.prepare(sql);
  }

  @Override
  public SQLException causeOf(SQLException failure) {
    SQLException fault = context.takeFault();
    return fault == null ? failure : fault;
  }

  /**
   * Has SQLite refuse larger texts, blobs and rows. Only for a query whose failure then counts for
   * nothing; {@link #allowAllValues} must follow before anything else runs, also if this fails.
   */
  public void limitValues(int bytesMax, List<String> queries) throws SQLException {
    // Under the limit SQLite would leave large statistics out, and plan unlike other replicas.
    loadSchema.execute();
    int version = schemaVersion();
    setValueBytesMax(literals.limitFor(bytesMax, queries, version, version == committedSchema));
  }

  /** Takes {@link #limitValues} back. */
  public void allowAllValues() throws SQLException {
    setValueBytesMax(Connections.VALUE_BYTES_MAX);
  }

  private void setValueBytesMax(int bytes) throws SQLException {
    connection.setLimit(SQLiteLimits.SQLITE_LIMIT_LENGTH, bytes);
    context.setValueBytesMax(bytes);
  }

  /** Whether one of the queries sorts rows without a LIMIT. */
  public boolean anySorts(List<String> texts) throws SQLException {
    return Program.anySorts(connection, texts);
  }

  /** Executes a statement without parameters and result. */
  public void execute(String sql) throws SQLException {
    statements.prepare(sql).execute();
  }

  /**
   * Begins or ends a transaction or a savepoint. Neither {@link #requestStop} nor a limit ends
   * that.
   */
  public void control(String sql) throws SQLException {
    operations.setPaused(true);
    try {
      Stepping.start(statements.prepare(sql));
    } finally {
      operations.setPaused(false);
    }
  }

  /**
   * Commits. ANALYZE leaves the schema version as it is, so other connections would go on planning
   * with their old statistics. This raises the version after it, which makes them load the new
   * ones.
   */
  public void commit() throws SQLException {
    if (statements.hasAnalyzed()) {
      operations.setPaused(true);
      try {
        execute("PRAGMA schema_version = " + (schemaVersion() + 1));
      } finally {
        operations.setPaused(false);
      }
    }
    control("COMMIT");
  }

  /**
   * Switches foreign keys. Not inside a transaction: SQLite would ignore it without a word.
   *
   * @throws SQLException if they are not as they should be then
   */
  public void enforceForeignKeys(boolean enforced) throws SQLException {
    if (foreignKeys == enforced) {
      return;
    }
    try (Statement statement = connection.createStatement()) {
      statement.execute("PRAGMA foreign_keys = " + (enforced ? "ON" : "OFF"));
      try (ResultSet now = statement.executeQuery("PRAGMA foreign_keys")) {
        if (!now.next() || now.getBoolean(1) != enforced) {
          throw new SQLException("foreign keys were switched inside a transaction");
        }
      }
    }
    foreignKeys = enforced;
  }

  public boolean enforcesForeignKeys() {
    return foreignKeys;
  }

  /**
   * Binds the functions of time and chance for the statement that follows.
   *
   * @param clockMillis what 'now' is, milliseconds since 1970 UTC; beyond the years 0 to 9999,
   *     where SQLite's dates end, it is the nearest that is not
   * @param seed the command's seed
   * @param statementNumber the statement's place in the command, from 0
   */
  @Override
  public void beginStatement(long clockMillis, long seed, int statementNumber) {
    context.begin(clockMillis, seed, statementNumber);
  }

  @Override
  public void setZone(LongToIntFunction offsets) throws SQLException {
    if (offsets == null || offsets == UNKNOWN_ZONE) {
      context.setZone(offsets);
    } else {
      int version = schemaVersion();
      context.setZone(places.check(offsets, version, version == committedSchema));
    }
  }

  /**
   * Gives the file a key, if it has none, and draws random numbers from the file's from now on. A
   * rollback of what is open takes the key away: {@link #readRandomKey} must follow.
   */
  public void storeRandomKey(RandomKey key) throws SQLException {
    key.store(this);
    readRandomKey();
  }

  /** Draws random numbers from the file's key from now on, if it has one. */
  public void readRandomKey() throws SQLException {
    context.setRandomKey(RandomKey.read(connection));
  }

  /**
   * What {@code last_insert_rowid()}, {@code changes()} and {@code total_changes()} answer from now
   * on. The first two are the connection's own values, so that they are right inside triggers: this
   * primes them if they differ, and statements move them on. Takes time in proportion to the
   * changes.
   */
  @Override
  public void setSession(long lastInsertRowid, long changes, long totalChanges)
      throws SQLException {
    if (lastInsertRowid() != lastInsertRowid || changes() != changes) {
      prime(lastInsertRowid, changes);
    }
    context.setSession(lastInsertRowid, changes, totalChanges - totalChanges());
  }

  /**
   * Gives the connection {@code nextval()}, from {@link NextValueFunction#FORMAT} of the log on.
   * Older entries may hold a transaction that was told that there is no such function, and that is
   * committed only if it is told the same again. Idempotent.
   */
  public void offerSequences() throws SQLException {
    if (!offersSequences) {
      NextValueFunction.register(connection, context, true);
      offersSequences = true;
    }
  }

  /** Adds the {@link ValueFunctions}, from their format of the log on. Idempotent. */
  public void offerValueFunctions() throws SQLException {
    if (!offersValueFunctions) {
      ValueFunctions.register(connection, context);
      offersValueFunctions = true;
    }
  }

  /**
   * Makes {@code sqlite_version()} and its like fail, from {@link SqliteVersion#REFUSED_FORMAT} of
   * the log on. Older entries keep their result. Idempotent.
   */
  public void refuseVersionFunctions() throws SQLException {
    if (!refusesVersions) {
      ReplacedFunctions.refuseVersions(connection);
      refusesVersions = true;
    }
  }

  /** What {@code nextval()} hands out first; at first nothing. */
  public void setNumbers(ReservedNumbers numbers) {
    context.setNumbers(numbers);
  }

  /**
   * What {@code lockstep_lock()} and {@code lockstep_unlock()} do; at first they fail.
   *
   * @return what they have done so far
   */
  public NamedLocks setNamedLocks(NamedLocks locks) {
    NamedLocks former = context.locks();
    context.setLocks(locks);
    return former;
  }

  /** What {@code last_insert_rowid()} answers until the next INSERT. */
  @Override
  public void setLastInsertRowid(long rowid) throws SQLException {
    if (lastInsertRowid() != rowid) {
      primeLastInsertRowid(rowid);
    }
  }

  /**
   * Makes the connection's own {@code last_insert_rowid()} the given value. Touches no user data,
   * but is a write: {@link #changes()} and {@link #totalChanges()} count it.
   */
  public void primeLastInsertRowid(long rowid) throws SQLException {
    prime(rowid, 1);
  }

  /** SQLite counts the rows of a DELETE, and sets the rowid with an INSERT. */
  private void prime(long rowid, long changes) throws SQLException {
    if (changes > 1) {
      long first = rowid >= 1 && rowid < changes ? rowid + 1 : 1;
      try (PreparedStatement filler = connection.prepareStatement(INSERT_FILLER)) {
        filler.setLong(1, first);
        filler.setLong(2, first + changes - 2);
        filler.execute();
      }
    }
    insertRowid.execute(rowid);
    deleteRowid.execute();
    if (changes <= 0) {
      deleteNoRowid.execute();
    }
  }

  /** The rowid of the last row that was inserted on this connection, or that was primed. */
  @Override
  public long lastInsertRowid() throws SQLException {
    return readRowid.queryLong();
  }

  /**
   * The rows that the last INSERT, UPDATE or DELETE changed, without triggers and foreign keys.
   * Other statements leave it as it was, and it is not valid before all rows of a RETURNING
   * statement were read.
   */
  @Override
  public long changes() throws SQLException {
    return connection.getDatabase().changes();
  }

  /** The rows changed since the connection was opened, with triggers and foreign keys. */
  @Override
  public long totalChanges() throws SQLException {
    return connection.getDatabase().total_changes();
  }

  /**
   * Makes the connection read schema and statistics from the file again, and compile all statements
   * anew, as one that has just been opened. Not inside a transaction.
   *
   * <p>After definitions the two could differ, and with them the plans: DROP INDEX deletes the
   * statistics of an index, but the connection keeps the size of the table that it learnt from
   * them; an ANALYZE that is rolled back leaves its statistics loaded; and ANALYZE visits tables in
   * the order of a hash table, which depends on the tables that were there before.
   */
  public void forgetSchema() throws SQLException {
    statements.clear();
    try (Statement statement = connection.createStatement()) {
      statement.execute("PRAGMA writable_schema = RESET");
    }
    committedSchema = schemaVersion();
  }

  /** Whether a statement may write a virtual table, itself or by triggers; it may be wrong. */
  public boolean mayWriteVirtualTable(String sql) throws SQLException {
    try {
      return Program.explain(connection, sql).writesVirtualTable();
    } catch (SQLException failure) {
      if (SqlErrors.classify(failure).isStatementError()) {
        return false;
      }
      throw failure;
    }
  }

  /** SQLite's schema cookie, also of uncommitted DDL. Changes with every DDL statement. */
  public int schemaVersion() throws SQLException {
    return (int) readSchemaVersion.queryLong();
  }

  /** Statements open in the cache. */
  int cachedStatements() {
    return statements.size();
  }

  /**
   * As long as it is requested, statements that take long end with SQLITE_INTERRUPT. For any
   * thread.
   *
   * <p>Not by {@code sqlite3_interrupt}, which holds until no statement is active: an R*Tree keeps
   * one so until the end of a transaction that has written to it, and so even ROLLBACK would fail.
   */
  public void requestStop(boolean requested) {
    operations.requestStop(requested);
  }

  /**
   * Ends statements with SQLITE_INTERRUPT once their time is over. Never for an entry of the log.
   *
   * @param isOver null for no limit
   */
  public void limitTime(BooleanSupplier isOver) {
    operations.setTimeLimit(isOver);
  }

  public boolean isStopRequested() {
    return operations.isStopRequested();
  }

  /**
   * Begins to count anew what statements take while {@link #countOperations} says so. The one that
   * reaches the limit ends with SQLITE_INTERRUPT, and with it the transaction.
   *
   * @param operationsMax of SQLite's machine
   */
  public void limitOperations(long operationsMax) {
    operations.begin(operationsMax);
  }

  @Override
  public void countOperations(boolean counted) {
    operations.setCounting(counted);
  }

  /** What was counted since {@link #limitOperations}, to the thousand. */
  public long operations() {
    return operations.operations();
  }

  /** Whether a statement was ended by the limit since {@link #limitOperations}. */
  public boolean isOverLimit() {
    return operations.isOver();
  }

  /**
   * Makes the connection compile all statements anew, and open virtual tables again. Not inside a
   * transaction. SQLite counts a compiled statement's operations from its last run on, so that only
   * a new one has the same count on all nodes.
   */
  public void forgetStatements() throws SQLException {
    forgetSchema();
  }

  /** Gives back all cached statements and the connection; idempotent. */
  @Override
  public void close() throws SQLException {
    if (closed) {
      return;
    }
    closed = true;
    try {
      if (statements != null) {
        statements.close();
      }
    } finally {
      // Finalizes what is still open, and frees the functions.
      try (connection) {
        ProgressHandler.clearHandler(connection);
      } finally {
        if (functions != null) {
          functions.close();
        }
      }
    }
  }
}
