package dev.lockstep.server.state;

import dev.lockstep.protocol.History;
import dev.lockstep.server.command.Digest;
import dev.lockstep.sql.facts.rows.ChangeCapture;
import dev.lockstep.sql.facts.rows.KeyDigests;
import dev.lockstep.sql.runtime.FirstFormat;
import dev.lockstep.sql.runtime.access.RightsMigration;
import dev.lockstep.sql.runtime.connection.ReusableStatement;
import dev.lockstep.sql.runtime.connection.SqliteWriter;
import dev.lockstep.sql.runtime.failure.SqlErrors;
import dev.lockstep.sql.runtime.feed.FeedCapture;
import dev.lockstep.sql.runtime.function.RandomKey;
import dev.lockstep.sql.runtime.index.IndexBuilds;
import dev.lockstep.sql.runtime.index.InvertedIndexes;
import dev.lockstep.sql.runtime.stored.AccessTable;
import dev.lockstep.sql.runtime.stored.SqlMode;
import dev.lockstep.sql.runtime.stored.TableDigests;
import dev.lockstep.sql.runtime.trigger.RowEvents;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * The SQLite write connection to a replica's database file, with methods to begin and end
 * transactions. Statements on Lockstep's internal tables are prepared once and kept apart from the
 * users' statements. Not thread-safe.
 */
public final class StateConnection implements SchemaAccess, AutoCloseable {
  /**
   * The format of a file to which nothing has been applied, because an old log is replayed by its
   * rules. The first command of a new log raises it.
   */
  static final int FIRST_FORMAT = 1;

  private static final String LOCK_TABLE =
      "CREATE TABLE IF NOT EXISTS sqlite_lockstep_lock(name TEXT PRIMARY KEY,"
          + " session BLOB NOT NULL, opened INTEGER NOT NULL, count INTEGER NOT NULL)"
          + " WITHOUT ROWID";

  private static final List<String> TABLES =
      List.of(
          "CREATE TABLE sqlite_lockstep_state("
              + "id INTEGER PRIMARY KEY CHECK (id = 1), format INTEGER NOT NULL,"
              + " cluster TEXT NOT NULL, name TEXT NOT NULL, applied_index INTEGER NOT NULL,"
              + " applied_term INTEGER NOT NULL, clock INTEGER NOT NULL, digest BLOB NOT NULL,"
              + " cluster_id TEXT NOT NULL DEFAULT '', members_index INTEGER NOT NULL DEFAULT 0)",
          "CREATE TABLE sqlite_lockstep_session("
              + "opened INTEGER PRIMARY KEY, id BLOB NOT NULL, last_used INTEGER NOT NULL,"
              + " last_sequence INTEGER NOT NULL, last_index INTEGER NOT NULL,"
              + " last_insert_rowid INTEGER NOT NULL, changes INTEGER NOT NULL,"
              + " total_changes INTEGER NOT NULL, last_result BLOB)",
          LOCK_TABLE,
          "CREATE TABLE sqlite_lockstep_member("
              + "place INTEGER PRIMARY KEY, id TEXT NOT NULL, host TEXT NOT NULL,"
              + " raft_port INTEGER NOT NULL, client_port INTEGER NOT NULL, role INTEGER NOT NULL,"
              + " incarnation TEXT NOT NULL)",
          AccessTable.CREATE_TABLE);

  private static final String BEGIN = "BEGIN IMMEDIATE";
  private static final String ROLLBACK = "ROLLBACK";
  private static final String SAVEPOINT = "SAVEPOINT sqlite_lockstep_command";
  private static final String ROLLBACK_TO_SAVEPOINT = "ROLLBACK TO sqlite_lockstep_command";
  private static final String RELEASE_SAVEPOINT = "RELEASE sqlite_lockstep_command";
  private static final String MARK = "SAVEPOINT sqlite_lockstep_mark";
  private static final String ROLLBACK_TO_MARK = "ROLLBACK TO sqlite_lockstep_mark";
  private static final String RELEASE_MARK = "RELEASE sqlite_lockstep_mark";

  private final SqliteWriter writer;
  private final ChangeCapture capture;
  private final ReusableStatement writeApplied;
  private final StoredSessions sessions;
  private final FeedCapture feeds;
  private final IndexBuilds indexBuilds;
  private final InvertedIndexes invertedIndexes;
  private final RowEvents rowEvents;
  private boolean schemaTouched;

  /** Whether {@link #loadSchema} is due. */
  private boolean isSchemaForgotten;

  /** The cached result of {@link #schemaDigest}, or 0. */
  private int schemaDigest;

  /** The cached result of {@link #tableDigests}, or null. */
  private Set<Integer> tableDigests;

  /** The log format version that the cluster has agreed on, as of the last commit. */
  private int committedFormat;

  /**
   * The log format version that the cluster has agreed on, including a change by the open SQLite
   * transaction.
   */
  private int format;

  private StateConnection(SqliteWriter writer) throws SQLException {
    this.writer = writer;
    capture = new ChangeCapture(writer);
    writeApplied =
        prepare(
            "UPDATE sqlite_lockstep_state SET applied_index = ?, applied_term = ?, clock = ?,"
                + " digest = ? WHERE id = 1");
    sessions = new StoredSessions(this);
    format = readFormat();
    formatCommitted();
    feeds = FeedCapture.install(writer);
    indexBuilds = IndexBuilds.install(writer);
    invertedIndexes = new InvertedIndexes(writer);
    invertedIndexes.install();
    rowEvents = new RowEvents(writer);
    if (hasAgreedOn(FirstFormat.PROGRAMS)) {
      rowEvents.install();
    }
  }

  private void formatCommitted() throws SQLException {
    committedFormat = format;
    if (hasAgreedOn(FirstFormat.NEXTVAL)) {
      writer.offerSequences();
    }
    writer.offerFunctions(format);
    if (hasAgreedOn(FirstFormat.SQLITE_VERSION_REFUSED)) {
      writer.refuseVersionFunctions();
    }
    if (hasAgreedOn(FirstFormat.PLAN_REUSE)) {
      writer.reusePlans();
    }
    if (hasAgreedOn(FirstFormat.SHORT_TRANSACTION_IDS)) {
      writer.shortenTransactionIds();
    }
  }

  /**
   * Creates Lockstep's internal tables in the file, recording that no log entry has been applied.
   */
  public static void create(Path file, String clusterId, String database) throws SQLException {
    try (SqliteWriter writer = SqliteWriter.open(file);
        Statement statement = writer.connection().createStatement()) {
      statement.execute("BEGIN IMMEDIATE");
      for (String table : TABLES) {
        writer.createInternalTable(table);
      }
      try (PreparedStatement row =
          writer
              .connection()
              .prepareStatement(
                  "INSERT INTO sqlite_lockstep_state(id, format, cluster, name, applied_index,"
                      + " applied_term, clock, digest) VALUES (1, ?, ?, ?, 0, 0, 0, ?)")) {
        row.setInt(1, FIRST_FORMAT);
        row.setString(2, clusterId);
        row.setString(3, database);
        row.setBytes(4, bytesOf(Digest.ZERO));
        row.execute();
      }
      statement.execute("COMMIT");
    }
  }

  /**
   * Opens the writing connection to a replica's database file.
   *
   * @throws NewerFormatException if the file's format is too new for this version
   * @throws StateException if the file belongs to another cluster or database
   */
  public static StateConnection open(Path file, StateOptions options) throws SQLException {
    SqliteWriter writer = SqliteWriter.open(file);
    try {
      check(writer, file, options);
      // Files created by early builds lack the tables for locks and users.
      writer.createInternalTable(LOCK_TABLE);
      writer.createInternalTable(AccessTable.CREATE_TABLE);
      try (Statement statement = writer.connection().createStatement()) {
        // Disable automatic checkpoints, which cost two fsyncs each. WalCheckpoints runs
        // checkpoints in the background instead.
        statement.execute("PRAGMA wal_autocheckpoint = 0");
        statement.execute("PRAGMA journal_size_limit = " + WalCheckpoints.FILE_BYTES_MAX);
      }
      return new StateConnection(writer);
    } catch (SQLException | RuntimeException | Error e) {
      try (writer) {
        throw e;
      }
    }
  }

  private static void check(SqliteWriter writer, Path file, StateOptions options)
      throws SQLException {
    try (Statement statement = writer.connection().createStatement()) {
      try (ResultSet tables =
          statement.executeQuery(
              "SELECT count(*) FROM sqlite_schema WHERE name = 'sqlite_lockstep_state'")) {
        if (!tables.next() || tables.getInt(1) == 0) {
          throw new StateException(file + " is a SQLite database, but not one of Lockstep");
        }
      }
      try (ResultSet row = statement.executeQuery("SELECT * FROM sqlite_lockstep_state")) {
        if (!row.next()) {
          throw new StateException(file + " does not say what it holds");
        }
        NewerFormatException.check(file.toString(), row.getInt("format"), options.formatMax());
        expect(file, "cluster", row.getString("cluster"), options.clusterId());
        expect(file, "database", row.getString("name"), options.database());
      }
    }
  }

  private static void expect(Path file, String what, String found, String expected) {
    if (!found.equals(expected)) {
      throw new StateException(
          file + " belongs to " + what + " " + found + ", not to " + what + " " + expected);
    }
  }

  public SqliteWriter writer() {
    return writer;
  }

  /** Returns the object that records which rows the writer's statements read and change. */
  public ChangeCapture capture() {
    return capture;
  }

  public StoredSessions sessions() {
    return sessions;
  }

  public FeedCapture feeds() {
    return feeds;
  }

  public IndexBuilds indexBuilds() {
    return indexBuilds;
  }

  public InvertedIndexes invertedIndexes() {
    return invertedIndexes;
  }

  public RowEvents rowEvents() {
    return rowEvents;
  }

  public StoredCluster cluster() {
    return new StoredCluster(writer);
  }

  public StoredSchema schema() {
    return new StoredSchema(writer);
  }

  public void begin() throws SQLException {
    begin(true);
  }

  /**
   * Begins a write transaction.
   *
   * @param foreignKeys whether foreign keys are enforced during the transaction
   */
  public void begin(boolean foreignKeys) throws SQLException {
    if (writer.wasInterrupted()) {
      // The interrupt came after the last transaction, perhaps during its reload of the schema.
      forgetSchema();
    }
    loadSchema();
    writer.enforceForeignKeys(foreignKeys);
    writer.control(BEGIN);
    writer.forgetRollbacks();
  }

  public void commit() throws SQLException {
    writer.commit();
    formatCommitted();
    forgetSchema();
    loadSchema();
  }

  /**
   * Rolls back the open transaction, unless SQLite has already rolled it back. The next {@link
   * #begin} loads the schema, because a dry run of DDL is followed by its entry, which forgets it.
   */
  public void rollback() throws SQLException {
    undoing();
    format = committedFormat;
    try {
      writer.control(ROLLBACK);
    } catch (SQLException e) {
      if (inTransaction()) {
        throw e;
      }
    }
    writer.forgetRollbacks();
    forgetSchema();
  }

  /**
   * Marks the schema as changed. Call before any statement that may change the schema or the query
   * planner's statistics.
   */
  @Override
  public void defining() {
    schemaTouched = true;
    schemaDigest = 0;
    tableDigests = null;
    feeds.forgetTriggers();
  }

  /** Returns the {@link SqlMode#schemaDigest}, including the open transaction's schema changes. */
  public int schemaDigest() throws SQLException {
    if (schemaDigest == 0) {
      schemaDigest = SqlMode.schemaDigest(writer.connection());
    }
    return schemaDigest;
  }

  /**
   * Returns all {@link KeyDigests} and {@link TableDigests}, including the open transaction's
   * schema changes.
   */
  public Set<Integer> tableDigests() throws SQLException {
    if (tableDigests == null) {
      Set<Integer> all = new HashSet<>(KeyDigests.ofAllTables(writer.connection()));
      all.addAll(TableDigests.ofAllTables(writer.connection()).values());
      tableDigests = all;
    }
    return tableDigests;
  }

  /**
   * Clears the cached schema information if the open transaction may have changed the schema. Call
   * on every rollback, since a rollback may undo that change.
   */
  public void undoing() {
    if (schemaTouched) {
      schemaDigest = 0;
      tableDigests = null;
      feeds.forgetSchema();
    }
  }

  @Override
  public boolean isBeingDefined() {
    return schemaTouched;
  }

  /**
   * Makes SQLite reload the schema after an interrupt, and after DDL or ANALYZE, even if it was
   * rolled back. Otherwise the cached schema and statistics could differ from those in the file.
   * This node could then choose other query plans, and return rows in another order, than a node
   * that has just restarted.
   */
  private void forgetSchema() throws SQLException {
    if (schemaTouched || writer.needsReload()) {
      writer.forgetSchema();
      schemaTouched = false;
      isSchemaForgotten = true;
    }
  }

  /** Also reads the key of random numbers again, which the last transaction may have written. */
  private void loadSchema() throws SQLException {
    if (isSchemaForgotten) {
      writer.readRandomKey();
      isSchemaForgotten = false;
    }
  }

  /**
   * Returns whether a transaction is open, by attempting a BEGIN. SQLite ends a transaction on its
   * own after INSERT OR ROLLBACK, RAISE(ROLLBACK), an interrupt or a severe error, and sqlite-jdbc
   * does not report that.
   */
  public boolean inTransaction() throws SQLException {
    try {
      writer.control(BEGIN);
    } catch (SQLException e) {
      if (!SqlErrors.classify(e).isStatementError()) {
        throw e;
      }
      return true;
    }
    writer.control(ROLLBACK);
    return false;
  }

  /** Begins a savepoint. Savepoints may be nested. */
  public void savepoint() throws SQLException {
    writer.checkTransaction();
    writer.control(SAVEPOINT);
  }

  public void releaseSavepoint() throws SQLException {
    writer.control(RELEASE_SAVEPOINT);
  }

  /**
   * Rolls back to the innermost {@link #savepoint} and releases it.
   *
   * @return false if the savepoint no longer exists, because SQLite has already rolled back the
   *     whole transaction
   */
  public boolean rollbackToSavepoint() throws SQLException {
    return undo(ROLLBACK_TO_SAVEPOINT, RELEASE_SAVEPOINT);
  }

  /** Begins a savepoint with a name of its own, which no {@link #savepoint} can hide. */
  public void mark() throws SQLException {
    writer.control(MARK);
  }

  public void releaseMark() throws SQLException {
    writer.checkTransaction();
    writer.control(RELEASE_MARK);
  }

  /** Like {@link #rollbackToSavepoint}, for the {@link #mark}. */
  public boolean rollbackToMark() throws SQLException {
    return undo(ROLLBACK_TO_MARK, RELEASE_MARK);
  }

  private boolean undo(String rollback, String release) throws SQLException {
    undoing();
    try {
      writer.control(rollback);
    } catch (SQLException e) {
      if (inTransaction()) {
        throw e;
      }
      return false;
    }
    writer.control(release);
    return true;
  }

  public AppliedState readApplied() throws SQLException {
    return readApplied(writer.connection());
  }

  /** Reads the position of any state file, such as a base backup. */
  public static AppliedState readApplied(Connection connection) throws SQLException {
    try (Statement statement = connection.createStatement();
        ResultSet row =
            statement.executeQuery(
                "SELECT applied_index, applied_term, clock, digest FROM sqlite_lockstep_state")) {
      if (!row.next()) {
        throw new SQLException("sqlite_lockstep_state is empty");
      }
      ByteBuffer digest = ByteBuffer.wrap(row.getBytes(4));
      return new AppliedState(
          row.getLong(1),
          row.getLong(2),
          row.getLong(3),
          new Digest(digest.getLong(), digest.getLong()));
    }
  }

  public void writeApplied(AppliedState state) throws SQLException {
    writer.checkTransaction();
    PreparedStatement statement = writeApplied.open();
    statement.setLong(1, state.index());
    statement.setLong(2, state.term());
    statement.setLong(3, state.clockMillis());
    statement.setBytes(4, bytesOf(state.digest()));
    int rows = statement.executeUpdate();
    if (rows != 1) {
      throw new ReplicaFault("sqlite_lockstep_state has " + rows + " rows instead of 1");
    }
  }

  /**
   * Returns whether the cluster agreed on at least this format before the log entry being applied.
   * Code whose result differs between formats must check this method, which gives the same answer
   * on all replicas at the same entry.
   */
  @Override
  public boolean hasAgreedOn(int wanted) {
    return format >= wanted;
  }

  /** Reads from the database the log format version that the cluster has agreed on. */
  public int readFormat() throws SQLException {
    return readFormat(writer.connection());
  }

  /** Reads the agreed log format as this connection sees it. */
  public static int readFormat(Connection connection) throws SQLException {
    try (Statement statement = connection.createStatement();
        ResultSet row = statement.executeQuery("SELECT format FROM sqlite_lockstep_state")) {
      return row.next() ? row.getInt(1) : FIRST_FORMAT;
    }
  }

  /**
   * Stores the log format version that the cluster has agreed on, unless the stored version is
   * higher.
   *
   * @param key the key from which SQL functions generate random numbers from now on; ignored if
   *     null or if a key is already stored
   */
  public void raiseFormat(int agreed, RandomKey key) throws SQLException {
    try (PreparedStatement state =
        writer
            .connection()
            .prepareStatement("UPDATE sqlite_lockstep_state SET format = max(format, ?)")) {
      state.setInt(1, agreed);
      state.execute();
    }
    if (format < FirstFormat.PROGRAMS && agreed >= FirstFormat.PROGRAMS) {
      defining();
      rowEvents.install();
    }
    if (agreed >= FirstFormat.OWNERS && RightsMigration.run(writer.connection())) {
      defining();
    }
    format = Math.max(format, agreed);
    if (key != null) {
      defining();
      writer.storeRandomKey(key);
    }
  }

  /** Stores the database's history. Needs the format {@link FirstFormat#HISTORIES}. */
  public void recordHistory(History history) throws SQLException {
    defining();
    StoredHistory.write(writer, history);
  }

  @Override
  public boolean schemaUsesSession() throws SQLException {
    return schema().usesSession();
  }

  @Override
  public String referringToShadowTable() throws SQLException {
    return schema().referringToShadowTable();
  }

  @Override
  public void close() throws SQLException {
    writer.close();
  }

  ReusableStatement prepare(String sql) throws SQLException {
    return new ReusableStatement(writer.connection(), sql);
  }

  private static byte[] bytesOf(Digest digest) {
    return bytesOf(digest.high(), digest.low());
  }

  static byte[] bytesOf(long high, long low) {
    return ByteBuffer.allocate(16).putLong(high).putLong(low).array();
  }
}
