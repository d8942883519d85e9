package dev.lockstep.sql.runtime.connection;

import dev.lockstep.sql.facts.bytecode.Program;
import dev.lockstep.sql.runtime.FirstFormat;
import dev.lockstep.sql.runtime.failure.SqlErrors;
import dev.lockstep.sql.runtime.function.AccessFunctions;
import dev.lockstep.sql.runtime.function.ConflictFunction;
import dev.lockstep.sql.runtime.function.CurrentValueFunctions;
import dev.lockstep.sql.runtime.function.DateFunction;
import dev.lockstep.sql.runtime.function.FeedFunctions;
import dev.lockstep.sql.runtime.function.ForeignKeysFunction;
import dev.lockstep.sql.runtime.function.FunctionFamilies;
import dev.lockstep.sql.runtime.function.HeldValues;
import dev.lockstep.sql.runtime.function.NamedLocks;
import dev.lockstep.sql.runtime.function.NextValueFunction;
import dev.lockstep.sql.runtime.function.RandomKey;
import dev.lockstep.sql.runtime.function.ReplacedFunctions;
import dev.lockstep.sql.runtime.function.ReservedNumbers;
import dev.lockstep.sql.runtime.function.RolesFunction;
import dev.lockstep.sql.runtime.function.SerialKeyFunction;
import dev.lockstep.sql.runtime.function.SettingFunction;
import dev.lockstep.sql.runtime.function.SkipsFunction;
import dev.lockstep.sql.runtime.function.StatementContext;
import dev.lockstep.sql.runtime.function.TakenNumbers;
import dev.lockstep.sql.runtime.function.ValueFunctions;
import dev.lockstep.sql.runtime.function.ZoneFunctions;
import dev.lockstep.sql.runtime.routine.RoutineProgram;
import dev.lockstep.sql.runtime.stored.InternalTables;
import dev.lockstep.sql.runtime.value.InvalidValueException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.IntPredicate;
import java.util.function.LongToIntFunction;
import org.sqlite.ProgressHandler;
import org.sqlite.SQLiteConnection;
import org.sqlite.SQLiteLimits;

/**
 * The single connection through which a node applies commands. SQLite's time and random functions
 * are replaced with deterministic ones that depend on the command; see {@link #beginStatement}.
 *
 * <p>For one thread at a time, except {@link #requestStop}. The caller manages transactions with
 * statements (BEGIN, SAVEPOINT, ROLLBACK TO …), not with JDBC's methods.
 */
public final class SqliteWriter implements InternalTables.Writer, ScriptConnection, AutoCloseable {

  /** The maximum number of cached prepared statements. Each uses a few KiB of native memory. */
  static final int STATEMENTS_MAX = 512;

  /**
   * The name of an internal table in which dummy rows are inserted and at once deleted. This makes
   * SQLite's {@code last_insert_rowid()} and {@code changes()} return chosen values.
   */
  private static final String ROWID_TABLE = "sqlite_lockstep_rowid";

  /**
   * The SQL that inserts dummy rows with the rowids {@code ?1} to {@code ?2}. Deleting these rows
   * then sets SQLite's {@code changes()} to a chosen count.
   */
  private static final String INSERT_FILLER =
      "WITH RECURSIVE n(i) AS (SELECT ?1 UNION ALL SELECT i + 1 FROM n WHERE i < ?2) INSERT INTO "
          + ROWID_TABLE
          + " SELECT i FROM n";

  private final SQLiteConnection connection;
  private final StatementContext context = new StatementContext();
  private final OperationCount operations = new OperationCount();

  private final RollbackWatch rollbacks = new RollbackWatch();
  private boolean reconfigured;
  private boolean closed;

  /** Whether {@code nextval()} is registered. */
  private boolean offersSequences;

  private long dummyChanges;

  private boolean refusesVersions;
  private boolean offersValueFunctions;

  /** The newest log format that {@link #offerFunctions} was called with. */
  private int functionsFormat;

  /** Whether foreign keys are enforced, as they are on a new connection. */
  private boolean foreignKeys = true;

  /** Whether a switch of {@link #foreignKeys} has failed, and so may have taken effect or not. */
  private boolean foreignKeysInDoubt;

  private final ConflictWatch conflicts = new ConflictWatch();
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

  /** The version of the last committed schema. */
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
    connection.addCommitListener(rollbacks);
    ProgressHandler.setHandler(connection, OperationCount.OPERATIONS_PER_CHECK, operations);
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

  /**
   * Returns the underlying connection. The caller must close any statements that it creates
   * directly.
   */
  @Override
  public Connection connection() {
    return connection;
  }

  /**
   * Creates an internal table, whose name begins with {@code sqlite_lockstep_}. SQLite reserves
   * such names, so users can neither create nor drop these tables.
   */
  @Override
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
   * Returns a cached prepared statement, all of whose parameters must be bound. The writer owns the
   * statement: the caller must close only the result set, and must not use the statement after the
   * next call to {@code prepare}.
   *
   * @param sql one statement
   */
  @Override
  public PreparedStatement prepare(String sql) throws SQLException {
    return conflicts.prepare(sql, statements);
  }

  /** Lets a listener watch the upserts that are prepared from now on. */
  public void watchConflicts(ConflictFunction.Listener listener) throws SQLException {
    conflicts.start(connection, listener);
  }

  /** Ends {@link #watchConflicts}. */
  public void unwatchConflicts() {
    conflicts.stop();
  }

  /** See {@link StatementContext#variableUses}. */
  public long variableUses() {
    return context.variableUses();
  }

  @Override
  public void checkTransaction() throws SQLException {
    rollbacks.check();
  }

  @Override
  public void forgetRollbacks() {
    rollbacks.reset();
  }

  /** See {@link StatementContext#takeClockReaders}. */
  public Set<DateFunction> takeClockReaders() {
    return context.takeClockReaders();
  }

  @Override
  public SQLException causeOf(SQLException failure) {
    SQLException fault = context.takeFault();
    return fault == null ? failure : fault;
  }

  @Override
  public void deferCaptureErrors(boolean defer) {
    context.deferCaptureErrors(defer);
  }

  @Override
  public InvalidValueException captureError() {
    return context.captureError() == null
        ? null
        : InvalidValueException.decode(context.captureError());
  }

  /**
   * Temporarily lowers SQLite's size limit for strings, blobs and rows. Use only if the caller will
   * discard a query's failure instead of treating it as the result. Restore the limit with {@link
   * #allowAllValues} before running other statements, even if this call fails.
   */
  public void limitValues(int bytesMax, List<String> queries) throws SQLException {
    // Load the schema before lowering the size limit. Otherwise SQLite would skip planner
    // statistics that exceed the limit, and choose other query plans than the other replicas.
    loadSchema.execute();
    int version = schemaVersion();
    setValueBytesMax(literals.limitFor(bytesMax, queries, version, version == committedSchema));
  }

  /** Removes the limit set by {@link #limitValues}. */
  public void allowAllValues() throws SQLException {
    setValueBytesMax(StatementContext.VALUE_BYTES_MAX);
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
  @Override
  public void execute(String sql) throws SQLException {
    statements.prepare(sql).execute();
  }

  /**
   * Runs a transaction control statement, such as BEGIN, SAVEPOINT or ROLLBACK. The statement is
   * exempt from {@link #requestStop} and from the time and operation limits.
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
   * Commits the transaction, first incrementing the schema version if ANALYZE has run. ANALYZE does
   * not change that version itself, and other connections reload their planner statistics only when
   * the version changes.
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
   * Turns foreign key enforcement on or off. SQLite silently ignores this inside a transaction.
   *
   * @throws SQLException if the setting did not take effect
   */
  public void enforceForeignKeys(boolean enforced) throws SQLException {
    if (foreignKeys == enforced && !foreignKeysInDoubt) {
      return;
    }
    foreignKeysInDoubt = true;
    // Some statements compile only without foreign keys. A cached one would fail later than a new
    // one, after taking a statement number, and random() would then differ between nodes.
    statements.closeKept();
    try (Statement statement = connection.createStatement()) {
      statement.execute("PRAGMA foreign_keys = " + (enforced ? "ON" : "OFF"));
      try (ResultSet now = statement.executeQuery("PRAGMA foreign_keys")) {
        if (!now.next() || now.getBoolean(1) != enforced) {
          throw new SQLException("foreign keys were switched inside a transaction");
        }
      }
    }
    foreignKeys = enforced;
    foreignKeysInDoubt = false;
  }

  public boolean enforcesForeignKeys() {
    return foreignKeys;
  }

  /**
   * Sets the clock and random seed for the next statement.
   *
   * @param clock the {@code ClockValue} of 'now', clamped to SQLite's years 0 to 9999
   * @param seed the command's seed
   * @param statementNumber the statement's 0-based index in the command
   */
  @Override
  public void beginStatement(long clock, long seed, int statementNumber) {
    context.begin(clock, seed, statementNumber);
  }

  @Override
  public void setSettings(Map<String, String> settings) {
    context.setSettings(settings);
  }

  @Override
  public void setSql(String sql) {
    context.setSql(sql);
  }

  @Override
  public void beginPart(long part) {
    context.beginPart(part);
  }

  @Override
  public boolean mustStop() {
    return operations.mustStop();
  }

  @Override
  @SuppressWarnings("ReferenceEquality")
  public void setZone(LongToIntFunction offsets) throws SQLException {
    if (offsets == null || offsets == UNKNOWN_ZONE) {
      context.setZone(offsets);
    } else {
      int version = schemaVersion();
      context.setZone(places.check(offsets, version, version == committedSchema));
    }
  }

  /**
   * Stores the secret key from which {@code random()} derives its values, unless the database
   * already has one. This connection then uses the stored key. If the transaction is rolled back,
   * call {@link #readRandomKey} to reload the key.
   */
  public void storeRandomKey(RandomKey key) throws SQLException {
    key.store(this);
    readRandomKey();
  }

  /**
   * Loads the secret key from which {@code random()} derives its values, if the database stores
   * one.
   */
  public void readRandomKey() throws SQLException {
    context.setRandomKey(RandomKey.read(connection));
  }

  /**
   * Sets the results of {@code last_insert_rowid()}, {@code changes()} and {@code total_changes()}.
   * The first two are set in SQLite itself, by dummy writes, so that they are correct inside
   * triggers. Takes time proportional to {@code changes}.
   */
  @Override
  public void setSession(long lastInsertRowid, long changes, long totalChanges)
      throws SQLException {
    if (lastInsertRowid() != lastInsertRowid || changes() != changes) {
      prime(lastInsertRowid, changes);
    }
    context.setSession(lastInsertRowid, changes, totalChanges - totalChanges());
  }

  @Override
  public TakenNumbers swapTakenNumbers(TakenNumbers taken) {
    TakenNumbers known = context.taken();
    context.setTaken(taken);
    return known;
  }

  /**
   * Registers the SQL function {@code nextval()}. Idempotent.
   *
   * <p>Do not call before the log's format version has reached {@link FirstFormat#NEXTVAL}. A
   * transaction in an older log entry may have called {@code nextval()} and received "no such
   * function". Replicas replay that transaction, and commit it only if they get the same error.
   */
  public void offerSequences() throws SQLException {
    if (!offersSequences) {
      NextValueFunction.register(connection, context, true);
      offersSequences = true;
    }
  }

  /**
   * Makes the SQL functions of {@link ValueFunctions} available on this connection. Do not call
   * before the cluster has switched to the log format version that introduced them. Idempotent.
   */
  public void offerValueFunctions() throws SQLException {
    if (!offersValueFunctions) {
      ValueFunctions.register(connection, context);
      offersValueFunctions = true;
    }
  }

  /** Registers the value functions and all newer ones, for a file that follows no log. */
  public void offerAllFunctions() throws SQLException {
    offerFunctions(Integer.MAX_VALUE);
  }

  /**
   * Registers the value functions and the {@link FunctionFamilies} as far as a log format has them.
   * An older entry may rely on getting "no such function" for the others. Idempotent.
   */
  public void offerFunctions(int format) throws SQLException {
    int offered = functionsFormat;
    if (format <= offered) {
      return;
    }
    IntPredicate isDue = first -> offered < first && first <= format;
    if (isDue.test(FirstFormat.VALUE_FUNCTIONS)) {
      offerValueFunctions();
    }
    FunctionFamilies.register(connection, isDue);
    if (isDue.test(FirstFormat.CURRVAL)) {
      CurrentValueFunctions.register(connection, context);
    }
    ZoneFunctions.register(connection, context, isDue);
    if (isDue.test(FirstFormat.FOREIGN_KEYS_FUNCTION)) {
      ForeignKeysFunction.register(connection, this::enforcesForeignKeys);
    }
    if (isDue.test(FirstFormat.SESSION_SETTINGS)) {
      SettingFunction.register(connection, context);
    }
    if (isDue.test(FirstFormat.ROLES)) {
      RolesFunction.register(connection, context);
    }
    if (isDue.test(FirstFormat.SERIAL_KEYS)) {
      SerialKeyFunction.register(connection, context);
    }
    if (isDue.test(FirstFormat.HELD_VALUES)) {
      HeldValues.register(connection, context);
    }
    if (isDue.test(FirstFormat.RANGES)) {
      SkipsFunction.register(connection, context);
    }
    if (isDue.test(FirstFormat.OWNERS)) {
      AccessFunctions.register(connection, context);
    }
    functionsFormat = format;
  }

  /**
   * Lets cached statements keep a valid query plan instead of being recompiled.
   *
   * <p>Do not call while the log format limits the number of SQLite bytecode operations per
   * command. Compiling counts towards that limit, so replicas with different cached plans could
   * disagree on whether a command exceeded it.
   */
  public void reusePlans() {
    statements.reusePlans();
  }

  /** Call once the log reaches {@link FirstFormat#SHORT_TRANSACTION_IDS}. Idempotent. */
  public void shortenTransactionIds() {
    context.shortenTransactionIds();
  }

  /** Registers the SQL functions that the triggers of change feeds call ({@link FeedFunctions}). */
  public void offerFeedFunctions() throws SQLException {
    FeedFunctions.register(connection, context);
  }

  /**
   * Prepares for a schema change by discarding the cached statements. Call before running DDL
   * directly on {@link #connection}.
   */
  public void expectDefinition() {
    statements.expectDefinition();
  }

  /**
   * Makes {@code sqlite_version()} and similar functions fail. Call once the log reaches {@link
   * FirstFormat#SQLITE_VERSION_REFUSED}, so that older log entries keep their results. Idempotent.
   */
  public void refuseVersionFunctions() throws SQLException {
    if (!refusesVersions) {
      ReplacedFunctions.refuseVersions(connection);
      refusesVersions = true;
    }
  }

  /**
   * Sets the source of sequence values that were reserved in advance. {@code nextval()} returns
   * these values first, and updates the sequence's table only when none is left. By default no
   * values are reserved.
   */
  public void setNumbers(ReservedNumbers numbers) {
    context.setNumbers(numbers);
  }

  /**
   * Sets the implementation of {@code lockstep_lock()} and {@code lockstep_unlock()}, which fail by
   * default.
   *
   * @return the previous implementation
   */
  public NamedLocks setNamedLocks(NamedLocks locks) {
    NamedLocks former = context.locks();
    context.setLocks(locks);
    return former;
  }

  /** Sets the result of {@code last_insert_rowid()} until the next INSERT. */
  @Override
  public void setLastInsertRowid(long rowid) throws SQLException {
    if (lastInsertRowid() != rowid) {
      primeLastInsertRowid(rowid);
    }
  }

  /**
   * Sets SQLite's {@code last_insert_rowid()} by means of a dummy write. No user data is touched,
   * but {@link #changes()} and {@link #totalChanges()} count the write.
   */
  public void primeLastInsertRowid(long rowid) throws SQLException {
    prime(rowid, 1);
  }

  /**
   * Makes SQLite's {@code last_insert_rowid()} and {@code changes()} return the given values, by
   * inserting and deleting dummy rows.
   */
  private void prime(long rowid, long changes) throws SQLException {
    long before = totalChanges();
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
    dummyChanges += totalChanges() - before;
  }

  /**
   * Returns the rowid last inserted on this connection, or last set by {@link
   * #primeLastInsertRowid}.
   */
  @Override
  public long lastInsertRowid() throws SQLException {
    return readRowid.queryLong();
  }

  /**
   * Returns the number of rows that the last INSERT, UPDATE or DELETE changed, excluding changes by
   * triggers and foreign key actions. Other statements do not affect the count. With RETURNING, the
   * count is valid only after all result rows have been read.
   */
  @Override
  public long changes() throws SQLException {
    return connection.getDatabase().changes();
  }

  /**
   * Returns the number of rows changed since the connection was opened, including changes by
   * triggers and foreign key actions. Rows added to change feeds do not count.
   */
  @Override
  public long totalChanges() throws SQLException {
    return connection.getDatabase().total_changes() - context.capturedChanges();
  }

  /** Returns {@link #totalChanges} without the dummy writes that set session values. */
  public long changedRows() throws SQLException {
    return totalChanges() - dummyChanges;
  }

  /**
   * Reloads the schema and statistics and discards all compiled statements, as if the connection
   * had just been opened. Must be called outside a transaction.
   *
   * <p>After DDL, a long-lived connection could otherwise plan differently from a new one. DROP
   * INDEX leaves the table size learnt from the index's statistics, a rolled-back ANALYZE leaves
   * its statistics loaded, and ANALYZE visits tables in a hash order that depends on earlier
   * tables.
   */
  public void forgetSchema() throws SQLException {
    statements.clear();
    try (Statement statement = connection.createStatement()) {
      statement.execute("PRAGMA writable_schema = RESET");
    }
    reconfigured = false;
    operations.forgetInterrupt();
    committedSchema = schemaVersion();
  }

  /** Notes that a virtual table may keep a new setting in memory, even after a rollback. */
  public void noteReconfigured() {
    reconfigured = true;
  }

  /**
   * Whether SQLite was interrupted since {@link #forgetSchema}. If it was loading the statistics at
   * the time, it reported no error, and now plans with only a part of them.
   */
  public boolean wasInterrupted() {
    return operations.hasInterrupted();
  }

  /** Whether {@link #forgetSchema} is due even if no DDL has run. */
  public boolean needsReload() {
    return reconfigured || wasInterrupted();
  }

  /**
   * Whether a statement or its triggers may write a virtual table; false if it does not compile.
   */
  public boolean mayWriteVirtualTable(String sql) throws SQLException {
    for (String text : RoutineProgram.textsIn(sql)) {
      if (writesVirtualTable(text)) {
        return true;
      }
    }
    return false;
  }

  private boolean writesVirtualTable(String sql) throws SQLException {
    try {
      return Program.explain(connection, sql).writesVirtualTable();
    } catch (SQLException failure) {
      if (SqlErrors.classify(failure).isStatementError()) {
        return false;
      }
      throw failure;
    }
  }

  /**
   * Returns SQLite's schema version, which changes with every DDL statement, even before the
   * commit.
   */
  public int schemaVersion() throws SQLException {
    return (int) readSchemaVersion.queryLong();
  }

  /** Returns the number of cached prepared statements. */
  int cachedStatements() {
    return statements.size();
  }

  /**
   * Sets or clears a stop request. While the request is set, long-running statements are aborted
   * with SQLITE_INTERRUPT. May be called from any thread.
   *
   * <p>This avoids {@code sqlite3_interrupt}, which lasts until no statement is active. An R*Tree
   * keeps a statement active until the writing transaction ends, so even ROLLBACK would fail.
   */
  public void requestStop(boolean requested) {
    operations.requestStop(requested);
  }

  /**
   * Makes running statements fail with SQLITE_INTERRUPT once {@code isOver} returns true. Must not
   * be used while applying a log entry, whose result must not depend on timing.
   *
   * @param isOver tells whether the time is up; null for no limit
   */
  public void limitTime(BooleanSupplier isOver) {
    operations.setTimeLimit(isOver);
  }

  public boolean isStopRequested() {
    return operations.isStopRequested();
  }

  /**
   * Resets the operation count and sets its limit; see {@link #countOperations}. A statement that
   * reaches the limit fails with SQLITE_INTERRUPT, which also ends the transaction.
   *
   * @param operationsMax the limit in SQLite VM operations
   */
  public void limitOperations(long operationsMax) {
    operations.begin(operationsMax);
  }

  @Override
  public void countOperations(boolean counted) {
    operations.setCounting(counted);
  }

  /** Returns the VM operations counted since {@link #limitOperations}, in steps of 1,000. */
  public long operations() {
    return operations.operations();
  }

  /**
   * Whether the limit set by {@link #limitOperations} has been reached, which aborts the running
   * statement.
   */
  public boolean isOverLimit() {
    return operations.isOver();
  }

  /**
   * Discards all compiled statements and reopens virtual tables, so that every node counts the same
   * number of bytecode operations for the next command. SQLite's count for a cached statement would
   * depend on its earlier runs. Must be called outside a transaction.
   */
  public void forgetStatements() throws SQLException {
    forgetSchema();
  }

  /** Closes the cached statements and the connection. Idempotent. */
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
      // Closing the connection finalizes any statements still open, and frees the SQL functions.
      try (connection) {
        ProgressHandler.clearHandler(connection);
        connection.removeCommitListener(rollbacks);
      } finally {
        if (functions != null) {
          functions.close();
        }
      }
    }
  }
}
