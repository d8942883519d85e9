package dev.lockstep.cli.importer.script;

import dev.lockstep.cli.importer.core.ColumnKind;
import dev.lockstep.cli.importer.core.Counter;
import dev.lockstep.cli.importer.core.ImportSql;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A table of another database, as its dump tells of it in several statements. What SQLite does not
 * understand of it is left out, and named.
 */
final class TableDraft {
  /**
   * A column.
   *
   * @param type in SQLite's words
   * @param certain what SQLite has, too: NOT NULL, or nothing
   * @param doubtful what it may not know, such as a default; empty if there is nothing
   */
  record Column(String name, String type, String certain, String doubtful) {}

  private final String name;
  private final Map<String, Column> columns = new LinkedHashMap<>();

  /** Constraints, by themselves so that none is there twice when a file is read again. */
  private final Map<String, String> constraints = new LinkedHashMap<>();

  private final Map<String, String> indexes = new LinkedHashMap<>();

  /** Names of columns that SQLite computes. */
  private final Set<String> generated = new HashSet<>();

  private String key = "";

  /** The column whose values are counted; null if there is none. */
  private String counted;

  private long last;

  TableDraft(String name) {
    this.name = name;
  }

  void add(Column column) {
    columns.put(column.name(), column);
  }

  /** The columns as {@link #create} has made them, in their order. */
  List<ForeignColumn> columns() {
    return columns.values().stream()
        .map(
            column ->
                new ForeignColumn(
                    column.name(), ColumnKind.of(column.type()), generated.contains(column.name())))
        .toList();
  }

  /**
   * Sets the primary key.
   *
   * @param columnList in parentheses
   */
  void key(String columnList) {
    key = columnList;
  }

  /**
   * Adds a constraint.
   *
   * @param sql with its name, if it has one
   */
  void constrain(String sql) {
    constraints.put(sql, sql);
  }

  /**
   * Adds an index.
   *
   * @param indexed the columns in parentheses, and what follows them
   */
  void index(boolean isUnique, String indexName, String indexed) {
    indexes.put(
        indexName,
        "CREATE "
            + (isUnique ? "UNIQUE " : "")
            + "INDEX "
            + ImportSql.quoted(indexName)
            + " ON "
            + ImportSql.quoted(name)
            + " "
            + indexed);
  }

  /** Has SQLite count the values of a column. */
  void count(String column) {
    counted = column;
  }

  /** The last number that was given. */
  void last(long number) {
    last = number;
  }

  /**
   * How SQLite makes the table.
   *
   * @param leftOut takes the names of what it does not understand
   */
  String create(Set<String> leftOut) {
    List<String> parts = new ArrayList<>();
    for (Column column : columns.values()) {
      String quoted = ImportSql.quoted(column.name());
      if (isCounted() && column.name().equals(counted)) {
        parts.add(quoted + " INTEGER PRIMARY KEY AUTOINCREMENT");
        continue;
      }
      String plain = quoted + " " + column.type();
      boolean isKnown =
          column.doubtful().isEmpty()
              || accepts(column, plain + " " + column.doubtful(), insertOfDefaults());
      parts.add(
          Stream.of(plain, column.certain(), isKnown ? column.doubtful() : "")
              .filter(part -> !part.isEmpty())
              .collect(Collectors.joining(" ")));
      if (isKnown && column.doubtful().startsWith("AS ")) {
        generated.add(column.name());
      }
      if (!isKnown) {
        leftOut.add(column.doubtful() + " of " + name + "." + column.name());
      }
    }
    if (counted != null && !isCounted()) {
      leftOut.add("the numbering of " + name + "." + counted);
    }
    if (!isCounted() && !key.isEmpty()) {
      parts.add("PRIMARY KEY " + key);
    }
    for (String constraint : constraints.values()) {
      if (accepts(null, constraint)) {
        parts.add(constraint);
      } else {
        leftOut.add(constraint + " of " + name);
      }
    }
    return "CREATE TABLE " + ImportSql.quoted(name) + " (\n  " + String.join(",\n  ", parts) + ")";
  }

  /** What follows when the rows are there. */
  List<String> finish(Set<String> leftOut) {
    List<String> statements = new ArrayList<>();
    for (Map.Entry<String, String> index : indexes.entrySet()) {
      if (accepts(null, "", index.getValue())) {
        statements.add(index.getValue());
      } else {
        leftOut.add("index " + index.getKey());
      }
    }
    if (isCounted() && last > 0) {
      statements.addAll(new Counter(name, last).statements());
    }
    return statements;
  }

  /** Only this shows whether SQLite has the functions of a default. */
  private String insertOfDefaults() {
    return "INSERT INTO " + ImportSql.quoted(name) + " DEFAULT VALUES";
  }

  /** Whether SQLite itself can count: it does so for a key of one column. */
  private boolean isCounted() {
    return counted != null && key.equals("(" + ImportSql.quoted(counted) + ")");
  }

  /**
   * Whether SQLite understands a part of the table.
   *
   * @param column the one that the part defines; null if it defines none
   * @param later statements for the table that is made so
   */
  private boolean accepts(Column column, String part, String... later) {
    List<String> parts = new ArrayList<>();
    for (Column other : columns.values()) {
      if (!other.equals(column)) {
        parts.add(ImportSql.quoted(other.name()));
      }
    }
    if (!part.isEmpty()) {
      parts.add(part);
    }
    try (Connection memory = DriverManager.getConnection("jdbc:sqlite::memory:");
        Statement statement = memory.createStatement()) {
      statement.execute(
          "CREATE TABLE " + ImportSql.quoted(name) + " (" + String.join(", ", parts) + ")");
      for (String sql : later) {
        statement.execute(sql);
      }
      return true;
    } catch (SQLException e) {
      return false;
    }
  }
}
