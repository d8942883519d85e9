package dev.lockstep.cli.importer.script;

import dev.lockstep.cli.importer.core.ColumnKind;
import dev.lockstep.cli.importer.core.ImportException;
import dev.lockstep.cli.importer.core.ImportSql;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Says another database's dump in SQLite's words. The file is read twice, since it may tell only
 * behind the rows of a table what its key is. For one file and one thread.
 */
abstract class ForeignDump {
  private static final int HEAD_BYTES = 2_000;

  private static final Pattern DECIMALS = Pattern.compile("(?:DECIMAL|NUMERIC)\\(\\d+, ?(\\d+)\\)");

  private final Map<String, List<ForeignColumn>> present;
  private final Map<String, TableDraft> tables = new LinkedHashMap<>();

  /** What cannot be had in SQLite, in a few words each. */
  private final Set<String> leftOut = new TreeSet<>();

  /** In which connections store moments. */
  private final ZoneId zone;

  /**
   * @param connection tells which columns there are, if rows come without their tables
   */
  ForeignDump(Connection connection) throws SQLException {
    this.present = columns(connection);
    String name = connection.getClientInfo("timeZone");
    this.zone = name == null ? ZoneOffset.UTC : ZoneId.of(name);
  }

  /**
   * The dump that a file is, by the comments with which it begins.
   *
   * @param connection tells which columns there are, if rows come without their tables
   * @return null if the file is in SQLite's words
   */
  static ForeignDump of(Path file, Connection connection) throws IOException, SQLException {
    String head;
    try (InputStream in = Files.newInputStream(file)) {
      // The comments are ASCII, whatever the rest is; UTF-16 has zeros between their letters.
      head =
          new String(in.readNBytes(HEAD_BYTES), StandardCharsets.ISO_8859_1)
              .replaceAll("\0|^[^ -~\\s]+", "")
              .strip()
              .toLowerCase(Locale.ROOT);
    }
    if (!head.startsWith("--") && !head.startsWith("/*")) {
      return null;
    }
    if (head.contains("postgresql database dump")) {
      return new PostgresDump(connection);
    }
    boolean isMySql =
        Stream.of("-- mysql dump", "-- mariadb dump", "-- phpmyadmin sql dump")
            .anyMatch(head::contains);
    return isMySql ? new MySqlDump(connection) : null;
  }

  private static Map<String, List<ForeignColumn>> columns(Connection connection)
      throws SQLException {
    Map<String, List<ForeignColumn>> columns = new HashMap<>();
    try (Statement statement = connection.createStatement();
        ResultSet rows =
            statement.executeQuery(
                "SELECT s.name, c.name, c.type, c.hidden > 1 FROM sqlite_schema AS s,"
                    + " pragma_table_xinfo(s.name) AS c WHERE s.type = 'table' AND c.hidden <> 1"
                    + " ORDER BY s.name, c.cid")) {
      while (rows.next()) {
        columns
            .computeIfAbsent(rows.getString(1), name -> new ArrayList<>())
            .add(
                new ForeignColumn(
                    rows.getString(2), ColumnKind.of(rows.getString(3)), rows.getBoolean(4)));
      }
    }
    return columns;
  }

  /** Whether a backslash in a text begins another character, as MySQL has it. */
  abstract boolean escapesByBackslash();

  /**
   * What to execute instead of a statement.
   *
   * @return nothing if it means nothing to SQLite
   * @throws ImportException if it cannot be done without; the message has no place
   */
  abstract List<String> translated(String sql) throws ImportException;

  /** Hears of a comment, and of a routine in another language than SQL. */
  void passedOver(String text) {}

  /** Statements that make what is known only at the end of the file, besides the tables' parts. */
  List<String> otherObjects() {
    return List.of();
  }

  /** What comes first: dumps have their tables in any order. */
  final List<String> begin() {
    return List.of("PRAGMA foreign_keys = OFF");
  }

  /** What comes behind all rows. */
  final List<String> end() {
    List<String> statements = new ArrayList<>(otherObjects());
    for (TableDraft table : tables.values()) {
      statements.addAll(table.finish(leftOut));
    }
    return statements;
  }

  /** For people; empty if nothing was left out. */
  final String remarks() {
    return leftOut.isEmpty() ? "" : "; left out: " + String.join(", ", leftOut);
  }

  final void leaveOut(String what) {
    leftOut.add(what);
  }

  /** What is known of a table. */
  final TableDraft table(String name) {
    return tables.computeIfAbsent(name, TableDraft::new);
  }

  final String create(String name) {
    return table(name).create(leftOut);
  }

  /** An INSERT into a table, with values as SQLite writes them. */
  final List<String> rows(String sql, String table) throws ImportException {
    List<ForeignColumn> columns =
        tables.containsKey(table) ? table(table).columns() : present.getOrDefault(table, List.of());
    return List.of(ForeignRows.inSqlite(sql, columns, zone));
  }

  /**
   * How a column is computed. Its type says to how many decimals, which SQLite does not heed.
   *
   * @param expression in parentheses
   */
  static String computed(String type, String expression) {
    Matcher decimals = DECIMALS.matcher(type);
    return "AS "
        + (decimals.matches()
            ? "(round(" + expression + ", " + decimals.group(1) + "))"
            : expression);
  }

  /** Names in parentheses, without the lengths that MySQL may write behind them. */
  static String columnList(DumpWords words) {
    List<String> columns = new ArrayList<>();
    for (DumpWords column : words.items()) {
      if (column.isNext('(')) {
        columns.add(column.rest());
        continue;
      }
      String name = ImportSql.quoted(column.take());
      if (column.isNext('(')) {
        column.part();
      }
      columns.add((name + " " + column.rest()).strip());
    }
    return "(" + String.join(", ", columns) + ")";
  }
}
