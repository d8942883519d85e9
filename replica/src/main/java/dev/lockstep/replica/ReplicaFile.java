package dev.lockstep.replica;

import dev.lockstep.jdbc.Change;
import dev.lockstep.jdbc.RawConnection;
import dev.lockstep.jdbc.RawResult;
import dev.lockstep.sql.runtime.connection.SqliteVersion;
import dev.lockstep.sql.runtime.connection.SqliteWriter;
import dev.lockstep.sql.runtime.connection.Stepping;
import dev.lockstep.sql.runtime.stored.SqlMode;
import dev.lockstep.sql.runtime.stored.StoredDefinition;
import dev.lockstep.sql.runtime.stored.WrittenTexts;
import dev.lockstep.sql.syntax.text.SqlNames;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The connection that writes the replica's SQLite file. Tables and indexes are defined as in the
 * cluster. The file has no triggers, and enforces neither CHECK constraints nor foreign keys. Each
 * commit also stores the feed position and a checksum of all rows. Confined to the thread that
 * polls the change feed.
 */
final class ReplicaFile implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(ReplicaFile.class);

  static final String STATE = "sqlite_lockstep_replica";

  /**
   * The name of the table that stores {@link #origin}. Its row is inserted after all tables have
   * been copied, and so marks the copy as complete.
   */
  private static final String ORIGIN = "sqlite_lockstep_origin";

  /** The number of bytes after which to commit while copying a table, to keep the WAL small. */
  private static final int COPY_BATCH_BYTES = 4 << 20;

  /**
   * The minimum number of rows for running ANALYZE on a table. Statistics of a smaller table would
   * mislead the query planner once the table grows.
   */
  private static final int ANALYZED_ROWS_MIN = 1_000;

  private static final String OLDEST_TESTED_SQLITE = "3.53.4";

  private final SqliteWriter writer;
  private final Map<String, CopiedTable> tables = new HashMap<>();

  /**
   * Identifies the cluster, feed and schema from which the file was copied; null if the copy is
   * incomplete.
   */
  private String origin;

  private long position;
  private long checksum;

  private ReplicaFile(SqliteWriter writer) {
    this.writer = writer;
  }

  /**
   * Opens the replica's file, which may be empty. The connection always keeps a transaction open,
   * in SQLite's DEFERRED mode.
   */
  static ReplicaFile open(Path path) throws SQLException {
    String version = SqliteVersion.requireSafe();
    if (SqliteVersion.isOlder(version, OLDEST_TESTED_SQLITE)) {
      throw new SQLException(
          "the class path has SQLite "
              + version
              + ": use org.xerial:sqlite-jdbc "
              + OLDEST_TESTED_SQLITE
              + ".0 or newer");
    }
    ReplicaFile file = new ReplicaFile(SqliteWriter.open(path));
    try {
      file.load();
      return file;
    } catch (SQLException | RuntimeException | Error e) {
      file.close();
      throw e;
    }
  }

  private void load() throws SQLException {
    writer.offerAllFunctions();
    writer.offerSequences();
    writer.enforceForeignKeys(false);
    writer.execute("PRAGMA ignore_check_constraints = ON");
    writer.limitTime(() -> Thread.currentThread().isInterrupted());
    writer.createInternalTable("CREATE TABLE IF NOT EXISTS " + STATE + " (position, checksum)");
    writer.createInternalTable("CREATE TABLE IF NOT EXISTS " + ORIGIN + " (origin)");
    RowHashes.createTable(writer);
    readState();
  }

  private void readState() throws SQLException {
    try (ResultSet row = writer.prepare("SELECT * FROM " + STATE + ", " + ORIGIN).executeQuery()) {
      if (row.next()) {
        position = row.getLong("position");
        checksum = row.getLong("checksum");
        origin = row.getString("origin");
      }
    }
    tables.clear();
    for (StoredDefinition table : StoredDefinition.ofTypes(writer.connection(), "table")) {
      tables.put(SqlNames.lower(table.name()), new CopiedTable(writer, table.name()));
    }
    writer.control("BEGIN");
  }

  boolean isCopyOf(String wantedOrigin) {
    return wantedOrigin.equals(origin);
  }

  /** Returns the feed's position as of the last commit. */
  long position() {
    return position;
  }

  /** Returns the names of the tables, in lower case. */
  Set<String> tableNames() {
    return tables.keySet();
  }

  /** Returns a table, or null if the file does not have it. */
  CopiedTable table(String name) {
    return tables.get(SqlNames.lower(name));
  }

  /**
   * Copies the feed's tables from a node into this empty file.
   *
   * @param node a connection with an open read-only transaction
   * @param feedPosition the end position of the feed as that transaction sees it
   */
  void copy(Connection node, FeedSchema schema, String newOrigin, long feedPosition)
      throws SQLException {
    if (schema.standardMode()) {
      SqlMode.markStandard(writer.connection());
    }
    for (StoredDefinition view : schema.settings()) {
      writer.execute(view.sql());
    }
    List<CopiedTable> misdated = new ArrayList<>();
    for (StoredDefinition definition : schema.tables()) {
      writer.execute(definition.sql());
      String written = schema.written().getOrDefault(definition.sql(), definition.sql());
      if (!written.equals(definition.sql())) {
        WrittenTexts.update(writer, WrittenTexts.store(definition.sql(), written));
      }
      CopiedTable table = new CopiedTable(writer, definition.name());
      tables.put(SqlNames.lower(definition.name()), table);
      copyRows(node.unwrap(RawConnection.class), table);
      if (takeClockUse()) {
        misdated.add(table);
      }
    }
    for (StoredDefinition index : schema.indexes()) {
      writer.execute(index.sql());
    }
    for (CopiedTable table : misdated) {
      drop(table);
    }
    // Building the indexes must not count against the first change.
    takeClockUse();
    for (CopiedTable table : tables.values()) {
      analyze(table);
    }
    Stepping.start(writer.prepare("INSERT INTO " + ORIGIN + " VALUES (?)"), newOrigin);
    commit(feedPosition);
    origin = newOrigin;
  }

  private void analyze(CopiedTable table) throws SQLException {
    if (table.countRows(writer.connection()) >= ANALYZED_ROWS_MIN) {
      writer.execute("ANALYZE main." + table.quotedName());
    }
  }

  private void copyRows(RawConnection node, CopiedTable table) throws SQLException {
    try (RawResult rows = node.execute(table.selectAll(), new Object[0], false, 0)) {
      long bytes = 0;
      while (rows.next()) {
        Object[] row = rows.row();
        checksum += table.insert(row);
        bytes += StoredRows.estimateBytes(row);
        if (bytes > COPY_BATCH_BYTES) {
          commit(0);
          bytes = 0;
        }
      }
    }
  }

  /**
   * Gives a table the indexes that a schema change lists. Returns false if its definition has
   * changed too. The caller must first close all read connections.
   */
  boolean redefine(Change change, FeedSchema schema) throws SQLException {
    if (!schema.hasTable(texts(change, "$.sql").get(0))) {
      return false;
    }
    List<String> missing = texts(change, "$.indexes");
    for (StoredDefinition index : StoredDefinition.ofTypes(writer.connection(), "index")) {
      if (SqlNames.same(index.table(), change.table()) && !missing.remove(index.sql())) {
        writer.execute(index.drop());
      }
    }
    for (String index : missing) {
      writer.execute(index);
    }
    takeClockUse();
    if (!missing.isEmpty()) {
      analyze(table(change.table()));
    }
    return true;
  }

  /** Returns the text or the list of texts at a path of a schema change. */
  private List<String> texts(Change change, String path) throws SQLException {
    try (PreparedStatement query =
        writer.connection().prepareStatement("SELECT value FROM temp.json_each(?, ?)")) {
      query.setString(1, change.newRow().json());
      query.setString(2, path);
      List<String> texts = new ArrayList<>();
      try (ResultSet rows = query.executeQuery()) {
        while (rows.next()) {
          texts.add(rows.getString(1));
        }
      }
      return texts;
    }
  }

  void apply(CopiedTable table, Change change, boolean hasTriggers)
      throws SQLException, DamagedCopyException {
    checksum += table.apply(change, hasTriggers);
  }

  /**
   * Whether a write since the last call has computed a value from the clock, as a generated column
   * does from a stored {@code 'now'}. The cluster has computed another value.
   */
  boolean takeClockUse() {
    return !writer.takeClockReaders().isEmpty();
  }

  /**
   * Drops a table from the replica's file. The caller must first close all read connections,
   * because their compiled queries depend on the schema.
   */
  void drop(CopiedTable table) throws SQLException {
    checksum -= table.computeChecksum();
    writer.execute("DROP TABLE " + table.quotedName());
    tables.values().remove(table);
  }

  void commit(long newPosition) throws SQLException {
    Stepping.start(
        writer.prepare("REPLACE INTO " + STATE + " (rowid, position, checksum) VALUES (1, ?, ?)"),
        newPosition,
        checksum);
    writer.control("COMMIT");
    position = newPosition;
    writer.control("BEGIN");
  }

  /** Undoes what was applied since the last commit. */
  void rollback() throws SQLException {
    writer.control("ROLLBACK");
    readState();
  }

  /** Reads the whole file, to check its structure and its checksum. */
  void verify() throws SQLException, DamagedCopyException {
    try (ResultSet row = writer.prepare("PRAGMA integrity_check(1)").executeQuery()) {
      if (row.next() && !row.getString(1).equals("ok")) {
        throw new DamagedCopyException(row.getString(1));
      }
    }
    long sum = 0;
    for (CopiedTable table : tables.values()) {
      sum += table.computeChecksum();
    }
    if (sum != checksum) {
      throw new DamagedCopyException("the rows in the file do not match their checksum");
    }
  }

  /** Counts the rows that a node has in each of the file's tables. */
  Map<String, Long> countRowsAt(Connection node) throws SQLException {
    Map<String, Long> counts = new HashMap<>();
    for (Map.Entry<String, CopiedTable> table : tables.entrySet()) {
      counts.put(table.getKey(), table.getValue().countRows(node));
    }
    return counts;
  }

  void verifyRowCounts(Map<String, Long> expected) throws SQLException, DamagedCopyException {
    Map<String, Long> actual = countRowsAt(writer.connection());
    if (!expected.entrySet().containsAll(actual.entrySet())) {
      throw new DamagedCopyException(
          "the file has the row counts " + actual + ", but the cluster has " + expected);
    }
  }

  @Override
  public void close() {
    try {
      writer.close();
    } catch (SQLException e) {
      LOG.warn("the file of the replica did not close", e);
    }
  }
}
