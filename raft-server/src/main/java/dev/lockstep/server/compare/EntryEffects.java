package dev.lockstep.server.compare;

import com.google.common.base.CharMatcher;
import com.google.common.hash.Hasher;
import com.google.common.hash.Hashing;
import dev.lockstep.sql.facts.bytecode.Program;
import dev.lockstep.sql.runtime.failure.SqlErrors;
import dev.lockstep.sql.syntax.text.SqlNames;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.sqlite.SQLiteConnection;
import org.sqlite.SQLiteUpdateListener;

/**
 * Hashes the rows and definitions that one log entry changes, before they are committed. SQLite's
 * update hook names the rows. It misses the rows of {@code CREATE TABLE … AS} and of tables WITHOUT
 * ROWID, so these tables can only be hashed as a whole. Confined to the thread that holds the
 * writer.
 */
public final class EntryEffects implements AutoCloseable {
  /** Beyond this many changed rows of a table, all between the first and the last are hashed. */
  static final int ROWIDS_MAX = 50_000;

  /** The suffixes of full-text indexes, whose layout depends on SQLite's version. */
  private static final Set<String> INDEX_SUFFIXES =
      Set.of("_data", "_idx", "_segments", "_segdir", "_stat");

  private final SQLiteConnection connection;
  private final SQLiteUpdateListener hook = (type, database, table, rowid) -> changed(table, rowid);
  private final Map<String, Rowids> changed = new TreeMap<>();
  private final Set<String> whole = new TreeSet<>();
  private final Hasher hasher = Hashing.murmur3_128().newHasher();

  /** Null if the entry has no DDL. */
  private final Map<String, String> definitionsBefore;

  private static final class Rowids {
    final Set<Long> each = new TreeSet<>();
    long least = Long.MAX_VALUE;
    long greatest = Long.MIN_VALUE;
  }

  /**
   * Starts to watch the writer.
   *
   * @param defines whether the entry contains DDL
   */
  public EntryEffects(Connection writer, boolean defines) throws SQLException {
    connection = (SQLiteConnection) writer;
    definitionsBefore = defines ? definitions() : null;
    connection.addUpdateListener(hook);
  }

  private void changed(String table, long rowid) {
    if (isInternal(table)) {
      return;
    }
    Rowids rowids = changed.computeIfAbsent(table, name -> new Rowids());
    rowids.least = Math.min(rowids.least, rowid);
    rowids.greatest = Math.max(rowids.greatest, rowid);
    if (rowids.each.size() <= ROWIDS_MAX) {
      rowids.each.add(rowid);
    }
  }

  /**
   * Includes the tables whose changes the hook misses, which costs a scan of each.
   *
   * @param writes the statements that have changed rows
   */
  public void addUnhookedTables(Set<String> writes) throws SQLException {
    for (String sql : writes) {
      whole.addAll(writtenWithoutRowid(sql));
    }
    if (definitionsBefore != null) {
      whole.addAll(createdTables());
    }
  }

  /** Returns the hash. Call once, after the entry has run. */
  public long hash() throws SQLException {
    if (definitionsBefore != null) {
      hashRows(
          "SELECT type, name, sql FROM sqlite_schema WHERE name NOT GLOB 'sqlite_*' ORDER BY 1, 2");
    }
    if (changed.keySet().stream().anyMatch(table -> !CharMatcher.ascii().matchesAllOf(table))) {
      Set<String> tables = definitions().keySet();
      if (changed.keySet().retainAll(tables)) {
        // The hook garbles a name with a character beyond U+FFFF.
        tables.stream()
            .filter(name -> name.codePoints().count() < name.length())
            .forEach(whole::add);
      }
    }
    for (String table : whole) {
      hashTable(table, null);
    }
    changed.keySet().removeAll(whole);
    for (Map.Entry<String, Rowids> table : changed.entrySet()) {
      hashTable(table.getKey(), table.getValue());
    }
    return hasher.hash().asLong();
  }

  /** Returns the new tables. A rebuild may have renamed its copy to any name that was in use. */
  private Set<String> createdTables() throws SQLException {
    Map<String, String> now = definitions();
    boolean mayHaveRenamed = !now.keySet().containsAll(changed.keySet());
    now.entrySet().removeAll(definitionsBefore.entrySet());
    if (!mayHaveRenamed) {
      now.keySet().removeAll(definitionsBefore.keySet());
    }
    return now.keySet();
  }

  private Map<String, String> definitions() throws SQLException {
    Map<String, String> definitions = new HashMap<>();
    try (Statement statement = connection.createStatement();
        ResultSet row =
            statement.executeQuery(
                "SELECT name, sql FROM sqlite_schema WHERE type = 'table' AND rootpage > 0")) {
      while (row.next()) {
        definitions.put(row.getString(1), row.getString(2));
      }
    }
    return definitions;
  }

  private List<String> writtenWithoutRowid(String sql) throws SQLException {
    try {
      return texts(
          "SELECT name FROM sqlite_schema AS s WHERE type = 'table' AND rootpage IN (SELECT value"
              + " FROM temp.json_each(?)) AND EXISTS (SELECT 1 FROM"
              + " temp.pragma_index_info(s.name))",
          Program.explain(connection, sql).writtenRoots().toString());
    } catch (SQLException e) {
      throwIfFault(e);
      return List.of();
    }
  }

  /** Hashes the stored columns of some rows, or of all if {@code rowids} is null. */
  private void hashTable(String table, Rowids rowids) throws SQLException {
    if (isInternal(table) || isFullTextIndex(table)) {
      return;
    }
    hasher.putUnencodedChars(table);
    try {
      List<String> columns =
          texts("SELECT lower(name) FROM temp.pragma_table_xinfo(?) WHERE hidden <> 2", table);
      String values = columns.stream().map(SqlNames::quoted).collect(Collectors.joining(", "));
      String from = " FROM main." + SqlNames.quoted(table);
      String rowid =
          Stream.of("_rowid_", "rowid", "oid")
              .filter(name -> !columns.contains(name))
              .findFirst()
              .orElse(null);
      if (rowids == null || rowid == null) {
        hashRows("SELECT " + values + from + " NOT INDEXED");
        return;
      }
      String condition =
          rowids.each.size() > ROWIDS_MAX
              ? " BETWEEN " + rowids.least + " AND " + rowids.greatest
              : rowids.each.stream()
                  .map(String::valueOf)
                  .collect(Collectors.joining(",", " IN (", ")"));
      // The condition also stands for the deleted rows.
      hasher.putUnencodedChars(condition);
      hashRows(
          "SELECT " + rowid + ", " + values + from + " WHERE " + rowid + condition + " ORDER BY 1");
    } catch (SQLException e) {
      throwIfFault(e);
    }
  }

  /** An SQL error, as for a table that the entry has dropped, is the same on all members. */
  private static void throwIfFault(SQLException e) throws SQLException {
    if (!SqlErrors.classify(e).isStatementError()) {
      throw e;
    }
  }

  private static boolean isInternal(String table) {
    return table.startsWith("sqlite_");
  }

  private boolean isFullTextIndex(String table) throws SQLException {
    int end = Math.max(0, table.lastIndexOf('_'));
    return INDEX_SUFFIXES.contains(table.substring(end))
        && !texts(
                "SELECT name FROM sqlite_schema WHERE name = ? AND type = 'table' AND rootpage = 0",
                table.substring(0, end))
            .isEmpty();
  }

  private void hashRows(String query) throws SQLException {
    RowHasher rows = new RowHasher(hasher);
    try (PreparedStatement statement = connection.prepareStatement(query);
        ResultSet row = statement.executeQuery()) {
      int columns = row.getMetaData().getColumnCount();
      while (row.next()) {
        rows.addRow(statement, columns);
      }
    }
  }

  private List<String> texts(String query, String parameter) throws SQLException {
    List<String> texts = new ArrayList<>();
    try (PreparedStatement statement = connection.prepareStatement(query)) {
      statement.setString(1, parameter);
      try (ResultSet row = statement.executeQuery()) {
        while (row.next()) {
          texts.add(row.getString(1));
        }
      }
    }
    return texts;
  }

  @Override
  public void close() {
    connection.removeUpdateListener(hook);
  }
}
