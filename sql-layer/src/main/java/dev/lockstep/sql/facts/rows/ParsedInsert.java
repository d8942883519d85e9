package dev.lockstep.sql.facts.rows;

import dev.lockstep.sql.facts.rows.Schema.Row;
import dev.lockstep.sql.runtime.stored.InternalTables;
import dev.lockstep.sql.syntax.text.SqlTokens;
import java.sql.SQLException;
import java.util.List;

/**
 * An INSERT together with the definition of its table.
 *
 * @param defaults the name and the default expression of each column that can be given a value
 * @param given the columns for which the INSERT supplies values, with the rowid under its declared
 *     name
 */
record ParsedInsert(
    InsertText text, Table table, boolean autoincrement, List<Row> defaults, List<String> given) {
  private static final String DEFINITION =
      "SELECT sql FROM sqlite_schema WHERE type = 'table' AND rootpage > 0 AND lower(name) = ?";
  private static final String TRIGGERS =
      "SELECT sql FROM sqlite_schema WHERE type = 'trigger' AND lower(tbl_name) = ?"
          // These do no more than the actions of foreign keys.
          + " AND name NOT GLOB '"
          + InternalTables.DERIVED_PREFIX
          + "*'";

  /**
   * Looks up the INSERT's table. Returns null if a trigger may fire or the table has an ON CONFLICT
   * clause, because the INSERT then has effects that its SQL does not show.
   */
  static ParsedInsert of(InsertText text, Schema schema) throws SQLException {
    List<Row> found = schema.query(DEFINITION, text.table);
    if (found.isEmpty()
        || text.table.startsWith("sqlite_")
        || hasWord(found.get(0).text(0), "CONFLICT")
        || schema.query(TRIGGERS, text.table).stream()
            .anyMatch(trigger -> text.mayChangeStoredRows() || firesOnInsert(trigger.text(0)))) {
      return null;
    }
    return read(text, schema);
  }

  /** Looks up the INSERT's table. Returns null unless its key is AUTOINCREMENT. */
  static ParsedInsert withCounter(InsertText text, Schema schema) throws SQLException {
    return schema.query(DEFINITION, text.table).isEmpty()
            || !schema.table(text.table).autoincrements
        ? null
        : read(text, schema);
  }

  private static ParsedInsert read(InsertText text, Schema schema) throws SQLException {
    Table table = schema.table(text.table);
    List<Row> defaults =
        schema.query("SELECT name, ifnull(dflt_value, '') FROM pragma_table_info(?)", table.name);
    List<String> given =
        text.columns == null
            ? defaults.stream().map(row -> row.text(0)).toList()
            : text.columns.stream()
                .map(name -> table.columns.contains(name) ? name : table.rowidName)
                .toList();
    return new ParsedInsert(text, table, table.autoincrements, defaults, given);
  }

  private static boolean firesOnInsert(String trigger) {
    return SqlTokens.of(trigger).stream()
        .takeWhile(token -> !token.isWord(trigger, "ON"))
        .anyMatch(token -> token.isWord(trigger, "INSERT"));
  }

  static boolean hasWord(String sql, String word) {
    return SqlTokens.of(sql).stream().anyMatch(token -> token.isWord(sql, word));
  }

  /** Whether the table has an INTEGER PRIMARY KEY, and the INSERT names it at most once. */
  boolean hasRowidKey() {
    return table.rowidIsDeclared && keyPlace() == given.lastIndexOf(table.rowidName);
  }

  /** Returns the key's position among the given columns, or -1 if the INSERT omits the key. */
  int keyPlace() {
    return given.indexOf(table.rowidName);
  }

  /**
   * Returns an SQL expression for the greatest key so far. SQLite generates the next higher key.
   */
  String greatestKey() {
    String stored =
        "(SELECT ifnull(max(%s), 0) FROM main.%s)"
            .formatted(Table.quoted(table.rowidName), Table.quoted(table.name));
    if (!autoincrement) {
      return stored;
    }
    return "max("
        + stored
        + ", (SELECT ifnull(max(CAST(seq AS INTEGER)), 0) FROM main.sqlite_sequence"
        + " WHERE lower(name) = '"
        + table.name.replace("'", "''")
        + "'))";
  }

  /** Splits a single-row INSERT where its key belongs, without the key that it may have. */
  InsertText.Gap keyGap() {
    return keyPlace() < 0 ? text.gapFor(table.rowidName) : text.gapAt(keyOfFirstRow());
  }

  /** Whether the first row of VALUES omits the key, or has the literal NULL for it. */
  boolean omitsKey() {
    return keyPlace() < 0 || keyOfFirstRow().isNull();
  }

  InsertText.Value keyOfFirstRow() {
    return text.rows.get(0).get(keyPlace());
  }
}
