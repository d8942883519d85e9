package dev.lockstep.sql.rows;

import java.util.List;
import java.util.Map;

/**
 * Columns by whose values rows of a table are claimed. Names are in lower case.
 *
 * @param number its place among the keys of the table, from 1
 * @param indexed whether SQLite finds rows by it without a scan
 */
record Key(String table, int number, List<String> columns, Kind kind, boolean indexed) {
  enum Kind {
    /** The INTEGER PRIMARY KEY. */
    ROWID,
    UNIQUE,
    /** Rows may share its values: it is a foreign key, or the first column of an index. */
    GROUP
  }

  boolean isRowid() {
    return kind == Kind.ROWID;
  }

  boolean isUnique() {
    return kind != Kind.GROUP;
  }

  boolean isAmong(Map<String, ?> values) {
    return columns.stream().anyMatch(values::containsKey);
  }

  /** Null unless all its columns are known, and at most one is numbered. */
  List<Operand> operandsIn(Map<String, Operand> known) {
    List<Operand> values = columns.stream().map(known::get).toList();
    return values.contains(null) || values.stream().filter(Operand::isNumbered).count() > 1
        ? null
        : values;
  }

  /** A query of the greatest value of its first column; 0 if there is none. */
  String greatest() {
    return "SELECT ifnull(max("
        + KeyedInsert.quoted(columns.get(0))
        + "), 0) FROM "
        + KeyedInsert.quoted(table);
  }

  /** A query of these columns of its table, with a parameter for each of its own. */
  String query(List<String> results) {
    return "SELECT "
        + String.join(", ", results.stream().map(KeyedInsert::quoted).toList())
        + " FROM "
        + KeyedInsert.quoted(table)
        + " WHERE "
        + String.join(" = ? AND ", columns.stream().map(KeyedInsert::quoted).toList())
        + " = ?";
  }
}
