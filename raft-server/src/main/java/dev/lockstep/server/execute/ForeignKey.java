package dev.lockstep.server.execute;

import dev.lockstep.server.command.Violation;
import dev.lockstep.sql.runtime.stored.StoredDefinition;
import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.syntax.text.Words;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.StringJoiner;

/**
 * A stored foreign key, with the conditions that find its violations.
 *
 * @param ordinal its 0-based position among the foreign keys in the child's definition
 * @param parent in lower case
 */
record ForeignKey(
    StoredDefinition definition,
    int ordinal,
    String parent,
    List<String> columns,
    List<String> parentColumns,
    boolean restrictsDeletion,
    boolean isDeferred) {
  private static final String COLUMNS =
      "SELECT f.seq, lower(f.`table`), f.`from`, coalesce(f.`to`, (SELECT name FROM"
          + " temp.pragma_table_info(f.`table`, 'main') WHERE pk = f.seq + 1), ''), f.on_delete"
          + " FROM temp.pragma_foreign_key_list(?, 'main') AS f ORDER BY f.id DESC, f.seq";

  /** Returns the foreign keys that a table declares. */
  static List<ForeignKey> of(StoredDefinition table, Connection connection) throws SQLException {
    List<ForeignKey> keys = new ArrayList<>();
    try (PreparedStatement query = connection.prepareStatement(COLUMNS)) {
      query.setString(1, table.name());
      try (ResultSet row = query.executeQuery()) {
        while (row.next()) {
          if (row.getInt(1) == 0) {
            keys.add(
                new ForeignKey(
                    table,
                    keys.size(),
                    row.getString(2),
                    new ArrayList<>(),
                    new ArrayList<>(),
                    row.getString(5).equals("RESTRICT"),
                    isDeferred(table.sql(), keys.size())));
          }
          keys.get(keys.size() - 1).columns.add(row.getString(3));
          keys.get(keys.size() - 1).parentColumns.add(row.getString(4));
        }
      }
    }
    return keys;
  }

  /** No PRAGMA tells this. The clause belongs to the latest REFERENCES before it. */
  private static boolean isDeferred(String createTable, int ordinal) {
    Words words = Words.of(SqlNames.lower(createTable).contains("deferred") ? createTable : "");
    int current = -1;
    for (int i = 1; i < words.size(); i++) {
      current += words.are(i, "REFERENCES") ? 1 : 0;
      if (current == ordinal && words.are(i, "DEFERRABLE", "INITIALLY", "DEFERRED")) {
        return !words.are(i - 1, "NOT");
      }
    }
    return false;
  }

  /** Returns the name of the referring table, in lower case. */
  String child() {
    return SqlNames.lower(definition.name());
  }

  boolean refersToItsTable() {
    return parent.equals(child());
  }

  Violation.Key violated(boolean byParent) {
    return new Violation.Key(definition, ordinal, byParent);
  }

  /**
   * Returns the condition that a row, which goes by the child's name, refers to no parent. As in
   * SQLite's own check, the child's affinity is dropped, so that the parent's index always serves.
   */
  String isOrphan() {
    String row = Words.name(child());
    StringJoiner condition = new StringJoiner(" AND ");
    columns.forEach(column -> condition.add(row + "." + Words.name(column) + " NOT NULL"));
    return condition
        + " AND NOT EXISTS (SELECT 1 FROM main.%s AS lockstep_parent WHERE %s)"
            .formatted(Words.name(parent), joins("+" + row));
  }

  /** Returns the query for the rowids of the children of the parent with a given rowid. */
  String children() {
    return ("SELECT lockstep_child._rowid_ FROM main.%s AS lockstep_parent, main.%s AS"
            + " lockstep_child WHERE lockstep_parent._rowid_ = ? AND %s")
        .formatted(Words.name(parent), Words.name(child()), joins("lockstep_child"));
  }

  private String joins(String childRow) {
    StringJoiner condition = new StringJoiner(" AND ");
    for (int i = 0; i < columns.size(); i++) {
      condition.add(
          "lockstep_parent.%s = %s.%s"
              .formatted(Words.name(parentColumns.get(i)), childRow, Words.name(columns.get(i))));
    }
    return condition.toString();
  }
}
