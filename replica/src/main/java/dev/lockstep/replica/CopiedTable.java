package dev.lockstep.replica;

import dev.lockstep.jdbc.Change;
import dev.lockstep.jdbc.ChangedRow;
import dev.lockstep.sql.runtime.connection.SqliteWriter;
import dev.lockstep.sql.runtime.connection.Stepping;
import dev.lockstep.sql.syntax.text.SqlNames;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Writes the rows of one table in the replica's file. Generated columns are left to SQLite. */
final class CopiedTable {
  static final String ROWID = "_rowid_";

  private final SqliteWriter writer;
  private final String quotedName;
  private final List<String> columns = new ArrayList<>();
  private final List<String> keyColumns = new ArrayList<>();
  private final String select;
  private final String selectByKey;
  private final String insert;
  private final String update;
  private final String delete;

  /** Null if the table has a primary key. */
  private final RowHashes hashes;

  CopiedTable(SqliteWriter writer, String name) throws SQLException {
    this.writer = writer;
    this.quotedName = SqlNames.quoted(name);
    try (ResultSet column =
        writer.prepare("PRAGMA table_info(" + quotedName + ")").executeQuery()) {
      while (column.next()) {
        columns.add(column.getString("name"));
        if (column.getInt("pk") > 0) {
          keyColumns.add(column.getString("name"));
        }
      }
    }
    this.hashes = keyColumns.isEmpty() ? new RowHashes(writer, name) : null;
    String byKey = " WHERE " + join(hashes == null ? keyColumns : List.of(ROWID), " = ?", " AND ");
    String parameters = String.join(", ", Collections.nCopies(columns.size(), "?"));
    this.select = "SELECT " + join(columns, "", ", ") + " FROM main." + quotedName;
    this.selectByKey = select + byKey;
    // OR ABORT overrides the table's ON CONFLICT clause. A conflict means that the copy differs
    // from the cluster, and must not be resolved silently.
    this.insert = "INSERT OR ABORT INTO " + quotedName + " VALUES (" + parameters + ")";
    this.update = "UPDATE OR ABORT " + quotedName + " SET " + join(columns, " = ?", ", ") + byKey;
    this.delete = "DELETE FROM " + quotedName + byKey;
  }

  private static String join(List<String> names, String suffix, String separator) {
    return names.stream()
        .map(name -> SqlNames.quoted(name) + suffix)
        .collect(Collectors.joining(separator));
  }

  String quotedName() {
    return quotedName;
  }

  /** Returns the query for all rows, in the order in which the table stores them. */
  String selectAll() {
    return select + " NOT INDEXED";
  }

  /**
   * Inserts a row. Returns the row's hash, which the caller adds to the checksum of the replica's
   * file.
   */
  long insert(Object[] row) throws SQLException {
    Stepping.start(writer.prepare(insert), row);
    if (hashes != null) {
      hashes.add(
          row, Stepping.queryLong(writer.prepare("SELECT max(" + ROWID + ") FROM " + quotedName)));
    }
    return StoredRows.hash(row);
  }

  /**
   * Whether a change from the feed has all the values needed to apply it. The new row, if any, must
   * be complete. The old row, if any, must have a complete primary key without NULLs, or be
   * complete if the table has no key.
   */
  boolean canApply(Change change) throws SQLException {
    if (change.oldRow() != null) {
      if (hashes != null && change.oldRow().hasOmittedValues()) {
        return false;
      }
      for (String column : keyColumns) {
        if (change.oldRow().isOmitted(column) || change.oldRow().get(column) == null) {
          return false;
        }
      }
    }
    return change.newRow() == null || !change.newRow().hasOmittedValues();
  }

  /**
   * Applies an insert, update or delete. Returns the amount to add to the checksum of the replica's
   * file.
   *
   * @param hasTriggers whether the table has triggers in the cluster. If so, the change's old row
   *     is not compared with the stored row, because a trigger may have modified the row in between
   */
  long apply(Change change, boolean hasTriggers) throws SQLException, DamagedCopyException {
    ChangedRow old = change.oldRow();
    if (old == null) {
      return insert(values(change.newRow(), columns));
    }
    Object[] key = hashes == null ? values(old, keyColumns) : rowidOf(values(old, columns));
    Object[] stored = find(key);
    boolean comparable = !hasTriggers && !old.hasOmittedValues();
    if (stored == null || (comparable && !Arrays.deepEquals(stored, values(old, columns)))) {
      throw new DamagedCopyException(
          "table " + quotedName + " lacks the row that position " + change.position() + " changes");
    }
    if (hashes != null) {
      hashes.remove(stored, (Long) key[0]);
    }
    if (change.newRow() == null) {
      Stepping.start(writer.prepare(delete), key);
      return -StoredRows.hash(stored);
    }
    Object[] row = values(change.newRow(), columns);
    if (hashes != null) {
      hashes.add(row, (Long) key[0]);
    }
    Stepping.start(
        writer.prepare(update), Stream.concat(Arrays.stream(row), Arrays.stream(key)).toArray());
    return StoredRows.hash(row) - StoredRows.hash(stored);
  }

  private static Object[] values(ChangedRow row, List<String> names) throws SQLException {
    Object[] values = new Object[names.size()];
    for (int i = 0; i < values.length; i++) {
      values[i] = row.get(names.get(i));
    }
    return values;
  }

  /** Returns the rowid of the first row with these values as a key. It is 0 if there is none. */
  private Object[] rowidOf(Object[] row) throws SQLException {
    long rowid = hashes.next(row, 0);
    while (rowid != 0 && !Arrays.deepEquals(row, find(new Object[] {rowid}))) {
      rowid = hashes.next(row, rowid);
    }
    return new Object[] {rowid};
  }

  /** Returns the row with a key, or null unless there is exactly one. */
  private Object[] find(Object[] key) throws SQLException {
    PreparedStatement query = writer.prepare(selectByKey);
    try {
      Object[] row = Stepping.start(query, key) ? StoredRows.current(query, columns.size()) : null;
      return row != null && Stepping.next(query) ? null : row;
    } finally {
      Stepping.reset(query);
    }
  }

  /** Returns the sum of the hashes of all rows. */
  long computeChecksum() throws SQLException {
    PreparedStatement query = writer.prepare(selectAll());
    try {
      long sum = 0;
      for (boolean onRow = Stepping.start(query); onRow; onRow = Stepping.next(query)) {
        sum += StoredRows.hash(StoredRows.current(query, columns.size()));
      }
      return sum;
    } finally {
      Stepping.reset(query);
    }
  }

  /**
   * Counts the table's rows over the given connection, which may be to the replica's file or to a
   * cluster node.
   */
  long countRows(Connection connection) throws SQLException {
    try (Statement statement = connection.createStatement();
        ResultSet row = statement.executeQuery("SELECT count(*) FROM " + quotedName)) {
      row.next();
      return row.getLong(1);
    }
  }
}
