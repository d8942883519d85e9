package dev.lockstep.server.compare;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.hash.Hasher;
import com.google.common.hash.Hashing;
import dev.lockstep.protocol.Limits;
import dev.lockstep.server.command.Command;
import dev.lockstep.server.command.Digest;
import dev.lockstep.server.state.StateConnection;
import dev.lockstep.sql.runtime.FirstFormat;
import dev.lockstep.sql.runtime.connection.SqliteReader;
import dev.lockstep.sql.runtime.failure.SqlErrors;
import dev.lockstep.sql.runtime.function.RandomKey;
import dev.lockstep.sql.runtime.stored.AccessTable;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Path;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.ResultSetMetaData;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;

/**
 * Reads a database snapshot in a canonical order, for comparing replicas: the schema, then the
 * tables by name, each in key order. Storage classes matter: 1, 1.0 and '1' differ. Derived data is
 * skipped: indexes, virtual columns, virtual tables and the inverted indexes of FTS.
 *
 * <p>Not thread-safe, except for {@link #interrupt}.
 */
final class ContentReader implements AutoCloseable {
  /** The pseudo table name for the schema, which sorts before all nonempty table names. */
  private static final String SCHEMA = "\u0001schema";

  private static final String SCHEMA_ROWS =
      "SELECT type, name, tbl_name, sql FROM sqlite_schema ORDER BY type, name, tbl_name";

  private static final String TABLES =
      "SELECT name, wr FROM pragma_table_list WHERE schema = 'main' AND name <>"
          + " 'sqlite_schema' AND (type = 'table' OR type = 'shadow' AND name NOT LIKE '%\\_data'"
          + " ESCAPE '\\' AND name NOT LIKE '%\\_idx' ESCAPE '\\' AND name NOT LIKE '%\\_segments'"
          + " ESCAPE '\\' AND name NOT LIKE '%\\_segdir' ESCAPE '\\' AND name NOT LIKE '%\\_stat'"
          + " ESCAPE '\\')";

  private static final List<String> ROWID_NAMES = List.of("rowid", "oid", "_rowid_");

  /**
   * The tables that contain secrets. Their rows are compared, but only their keys are displayed.
   */
  private static final Set<String> WITH_SECRETS = Set.of(AccessTable.TABLE, RandomKey.TABLE);

  private static final int VALUE_CHARS_MAX = 64;
  private static final int ROW_CHARS_MAX = 4_000;
  private static final int UNLIMITED = Integer.MAX_VALUE;

  /** The value of {@code hidden} in {@code table_xinfo} for a virtual generated column. */
  private static final int VIRTUAL = 2;

  private final SqliteReader reader;

  /** The agreed format in this snapshot; 0 until needed. */
  private int format;

  private String unreadable = "";

  /** Whether each table is WITHOUT ROWID, by name in UTF-8, as SQLite sorts. Null until needed. */
  private NavigableMap<byte[], Boolean> tables;

  private ContentReader(SqliteReader reader) {
    this.reader = reader;
  }

  /** Opens a reader on a snapshot of the file's last committed state. */
  static ContentReader pin(Path file) throws SQLException {
    SqliteReader reader = SqliteReader.open(file);
    try {
      reader.begin();
      return new ContentReader(reader);
    } catch (SQLException | RuntimeException | Error e) {
      try (reader) {
        throw e;
      }
    }
  }

  /**
   * A table with the queries that scan it in key order.
   *
   * @param rows the query for the rows after a given key; it returns the key columns first
   * @param keyColumns the number of key columns; 0 if rows are addressed by their offset
   */
  private record Table(String name, String all, String rows, int keyColumns) {}

  /**
   * Hashes rows starting at {@code from}, continuing into the following tables until roughly the
   * row or byte limit is reached.
   */
  ContentPart slice(ContentPosition from, int rowsMax, int bytesMax) throws SQLException {
    Hasher hasher = Hashing.murmur3_128().newHasher();
    ContentPosition place = from;
    int rows = 0;
    long bytes = 0;
    while (true) {
      Run run = new Run(Math.max(1, rowsMax - rows), Math.max(1, bytesMax - bytes), false);
      ContentPart part = readOrSkip(run, place);
      rows += part.rows();
      // Count 100 extra bytes per table, so that a long series of empty tables also reaches
      // bytesMax and ends the loop.
      bytes += run.values.bytes() + 100;
      hasher.putLong(part.digest().high()).putLong(part.digest().low());
      if (part.next().length == 0 || rows >= rowsMax || bytes >= bytesMax) {
        return new ContentPart(part.table(), rows, digestOf(hasher), part.next(), "");
      }
      place = ContentPosition.decode(part.next());
    }
  }

  /** An SQL error is the same on all replicas, and must not hide the following tables. */
  private ContentPart readOrSkip(Run run, ContentPosition place) throws SQLException {
    try {
      return run.read(place);
    } catch (SQLException e) {
      if (!SqlErrors.classify(e).isStatementError()
          || format() < FirstFormat.STORED_COLUMNS_COMPARED) {
        throw e;
      }
      String table = new String(tables().ceilingKey(place.table().getBytes(UTF_8)), UTF_8);
      unreadable = "table " + table + ": " + SqlErrors.classify(e).error().message();
      return new ContentPart(table, 0, Digest.ZERO, placeAfter(table), "");
    }
  }

  /** Names the last table that a slice has passed over, and the cause; empty if there is none. */
  String unreadable() {
    return unreadable;
  }

  private int format() throws SQLException {
    if (format == 0) {
      boolean isState = tables().containsKey("sqlite_lockstep_state".getBytes(UTF_8));
      format = isState ? StateConnection.readFormat(reader.connection()) : Command.FORMAT_VERSION;
    }
    return format;
  }

  private byte[] placeAfter(String table) throws SQLException {
    byte[] following = tables().higherKey(table.getBytes(UTF_8));
    return following == null
        ? new byte[0]
        : ContentPosition.beginningOf(new String(following, UTF_8)).encode();
  }

  /**
   * Hashes rows from a position, within one table.
   *
   * @param rowsMax the maximum number of rows; 0 to limit only the bytes
   * @param text whether to include the last row in human-readable form
   */
  ContentPart part(ContentPosition from, int rowsMax, int bytesMax, boolean text)
      throws SQLException {
    return new Run(rowsMax == 0 ? UNLIMITED : rowsMax, bytesMax, text).read(from);
  }

  /** A single scan that hashes a range of one table's rows. */
  private final class Run {
    private final int rowsMax;
    private final long bytesMax;
    private final boolean text;
    private final Hasher hasher = Hashing.murmur3_128().newHasher();
    private final RowHasher values = new RowHasher(hasher);
    private int rows;
    private String lastRow = "";

    Run(int rowsMax, long bytesMax, boolean text) {
      this.rowsMax = rowsMax;
      this.bytesMax = bytesMax;
      this.text = text;
    }

    ContentPart read(ContentPosition from) throws SQLException {
      Table table = tableAt(from);
      if (table == null) {
        return new ContentPart("", 0, digestOf(hasher), new byte[0], "");
      }
      hasher.putUnencodedChars(table.name());
      boolean fromKey = table.name().equals(from.table()) && fits(table, from.key());
      byte[] next = readRows(table, fromKey ? from.key() : new Object[0]);
      if (next == null) {
        next = placeAfter(table.name());
      }
      String name = table.name().equals(SCHEMA) ? "sqlite_schema" : table.name();
      return new ContentPart(name, rows, digestOf(hasher), next, lastRow);
    }

    /**
     * Hashes the rows after the given key, up to this scan's limits.
     *
     * @return the encoded position after the last row read, or null if the table is exhausted
     */
    private byte[] readRows(Table table, Object[] key) throws SQLException {
      boolean numbered = table.keyColumns() == 0;
      long number = numbered && key.length == 1 ? (Long) key[0] : 0;
      try (PreparedStatement statement =
          reader.connection().prepareStatement(key.length == 0 ? table.all() : table.rows())) {
        for (int i = 0; i < key.length; i++) {
          statement.setObject(i + 1, key[i]);
        }
        try (ResultSet row = statement.executeQuery()) {
          int columns = row.getMetaData().getColumnCount();
          while (row.next()) {
            values.addRow(statement, columns);
            rows++;
            if (rows >= rowsMax || values.bytes() >= bytesMax || rows == Limits.ROWS_MAX) {
              Object[] keyOfRow =
                  numbered ? new Object[] {number + rows} : keyOf(row, table.keyColumns());
              byte[] next = new ContentPosition(table.name(), keyOfRow).encode();
              if (next != null) {
                if (text) {
                  int shown = WITH_SECRETS.contains(table.name()) ? table.keyColumns() : columns;
                  lastRow = textOf(row, shown, table.keyColumns());
                }
                return next;
              }
              // The scan cannot stop at this row, because its key is too large to encode as the
              // position to resume from. Continue with the next row.
            }
          }
        }
      }
      return null;
    }
  }

  private static Object[] keyOf(ResultSet row, int keyColumns) throws SQLException {
    Object[] key = new Object[keyColumns];
    for (int i = 0; i < keyColumns; i++) {
      Object value = row.getObject(i + 1);
      key[i] = value instanceof Integer small ? Long.valueOf(small) : value;
    }
    return key;
  }

  private static boolean fits(Table table, Object[] key) {
    if (table.keyColumns() == 0) {
      return key.length == 1 && key[0] instanceof Long;
    }
    return key.length == table.keyColumns();
  }

  /** Returns the table that a position refers to, or the next table if that table was dropped. */
  private Table tableAt(ContentPosition place) throws SQLException {
    if (place.table().isEmpty() || place.table().equals(SCHEMA)) {
      return new Table(SCHEMA, SCHEMA_ROWS, numbered(SCHEMA_ROWS), 0);
    }
    Map.Entry<byte[], Boolean> first = tables().ceilingEntry(place.table().getBytes(UTF_8));
    return first == null ? null : table(new String(first.getKey(), UTF_8), first.getValue());
  }

  private NavigableMap<byte[], Boolean> tables() throws SQLException {
    if (tables == null) {
      NavigableMap<byte[], Boolean> all = new TreeMap<>(Arrays::compareUnsigned);
      try (PreparedStatement statement = reader.connection().prepareStatement(TABLES);
          ResultSet row = statement.executeQuery()) {
        while (row.next()) {
          all.put(row.getString(1).getBytes(UTF_8), row.getBoolean(2));
        }
      }
      tables = all;
    }
    return tables;
  }

  private Table table(String found, boolean withoutRowid) throws SQLException {
    List<String> key = new ArrayList<>();
    List<String> names = new ArrayList<>();
    columns(found, key, names);
    String values = format() < FirstFormat.STORED_COLUMNS_COMPARED ? "*" : storedColumns(found);
    if (!withoutRowid) {
      key.clear();
      ROWID_NAMES.stream()
          .filter(candidate -> names.stream().noneMatch(candidate::equalsIgnoreCase))
          .findFirst()
          .ifPresent(key::add);
    }
    String from = "FROM " + quoted(found) + " NOT INDEXED";
    if (key.isEmpty()) {
      // The rowid cannot be selected, because the table has columns named rowid, oid and _rowid_.
      // Use a plain table scan, which returns the rows in rowid order.
      String scan = "SELECT " + values + " " + from;
      return new Table(found, scan, numbered(scan), 0);
    }
    String columns =
        String.join(", ", key.stream().map(each -> withoutRowid ? quoted(each) : each).toList());
    String select = "SELECT " + columns + ", " + values + " FROM " + quoted(found);
    String marks = String.join(", ", key.stream().map(each -> "?").toList());
    String order = " ORDER BY " + columns;
    return new Table(
        found,
        select + order,
        select + " WHERE (" + columns + ") > (" + marks + ")" + order,
        key.size());
  }

  private void columns(String table, List<String> key, List<String> names) throws SQLException {
    try (PreparedStatement statement =
        reader
            .connection()
            .prepareStatement("SELECT name, pk FROM pragma_table_xinfo(?) ORDER BY pk")) {
      statement.setString(1, table);
      try (ResultSet row = statement.executeQuery()) {
        while (row.next()) {
          names.add(row.getString(1));
          if (row.getInt(2) > 0) {
            key.add(row.getString(1));
          }
        }
      }
    }
  }

  private String storedColumns(String table) throws SQLException {
    List<String> stored = new ArrayList<>();
    String sql =
        "SELECT name FROM pragma_table_xinfo(?) WHERE hidden <> " + VIRTUAL + " ORDER BY cid";
    try (PreparedStatement statement = reader.connection().prepareStatement(sql)) {
      statement.setString(1, table);
      try (ResultSet row = statement.executeQuery()) {
        while (row.next()) {
          stored.add(quoted(row.getString(1)));
        }
      }
    }
    return String.join(", ", stored);
  }

  private static String numbered(String query) {
    return query + " LIMIT -1 OFFSET ?";
  }

  private static String quoted(String name) {
    return '"' + name.replace("\"", "\"\"") + '"';
  }

  private static String textOf(ResultSet row, int columns, int keyColumns) throws SQLException {
    ResultSetMetaData meta = row.getMetaData();
    StringBuilder text = new StringBuilder();
    for (int i = 1; i <= columns && text.length() < ROW_CHARS_MAX; i++) {
      if (i > 1) {
        text.append(i == keyColumns + 1 ? ": " : ", ");
      }
      text.append(meta.getColumnLabel(i)).append('=').append(textOf(row, i));
    }
    return text.toString();
  }

  private static String textOf(ResultSet row, int column) throws SQLException {
    Object value = row.getObject(column);
    if (value == null) {
      return "NULL";
    }
    if (value instanceof byte[] blob) {
      String hex = HexFormat.of().formatHex(blob, 0, Math.min(blob.length, VALUE_CHARS_MAX / 2));
      return "x'"
          + hex
          + (hex.length() < 2 * blob.length ? "…' of " + blob.length + " bytes" : "'");
    }
    if (value instanceof String string) {
      return string.length() <= VALUE_CHARS_MAX
          ? "'" + string + "'"
          : "'" + string.substring(0, VALUE_CHARS_MAX) + "…' of " + string.length() + " characters";
    }
    return String.valueOf(value);
  }

  private static Digest digestOf(Hasher hasher) {
    ByteBuffer bytes = ByteBuffer.wrap(hasher.hash().asBytes()).order(ByteOrder.LITTLE_ENDIAN);
    return new Digest(bytes.getLong(), bytes.getLong());
  }

  /** Interrupts the running read. May be called by any thread. */
  void interrupt() {
    try {
      reader.interrupt();
    } catch (SQLException e) {
      throw new IllegalStateException("a reader cannot be interrupted", e);
    }
  }

  @Override
  public void close() throws SQLException {
    reader.close();
  }
}
