package dev.lockstep.sql.standard;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A table's definition, for changes that SQLite has no words for.
 *
 * @param name as it was declared
 * @param sql the statement that makes the table as it is now
 */
record TableDefinition(String name, String sql) {
  /** What stands before the columns. */
  String beginning() {
    Words words = Words.of(sql);
    return sql.substring(0, words.tokens().get(open(words)).start());
  }

  /** The definition from the columns on, with one more constraint. */
  String with(String constraint) {
    Words words = Words.of(sql);
    int open = open(words);
    int close = words.tokens().get(words.close(open)).start();
    return sql.substring(words.tokens().get(open).start(), close)
        + ", "
        + constraint
        + sql.substring(close);
  }

  /** Index of the parenthesis before the columns. */
  static int open(Words words) {
    int open = 0;
    while (!words.isSymbol(open, '(')) {
      open++;
    }
    return open;
  }

  /**
   * Statements that write another definition, which must fit the table's rows as they are stored:
   * then SQLite's manual allows it (sqlite.org/lang_altertable.html, "Making Other Kinds Of Table
   * Schema Changes").
   */
  List<String> replacedBy(String changed) {
    return List.of(
        "PRAGMA writable_schema = ON",
        "UPDATE sqlite_schema SET sql = CASE sql WHEN "
            + Words.string(sql)
            + " THEN "
            + Words.string(changed)
            + " ELSE "
            + alteredMeanwhile()
            + " END WHERE type = 'table' AND name = "
            + Words.string(name),
        "PRAGMA writable_schema = RESET");
  }

  /**
   * A statement that fails if the table or something that belongs to it was altered meanwhile.
   *
   * @param check a table with one column, which gets no row
   * @param others the definitions of its indexes and triggers
   */
  String requireUnchanged(String check, List<String> others) {
    String known =
        Stream.concat(Stream.of(sql), others.stream())
            .map(Words::string)
            .collect(Collectors.joining(", "));
    return "INSERT INTO "
        + check
        + " SELECT "
        + alteredMeanwhile()
        + " FROM sqlite_schema WHERE tbl_name = "
        + Words.string(name)
        + " COLLATE NOCASE AND sql NOT IN ("
        + known
        + ")";
  }

  /** An expression that fails, for statements that find another definition than this. */
  String alteredMeanwhile() {
    return error("table " + name + " was altered meanwhile; try again");
  }

  /** An expression that fails with a message. */
  static String error(String message) {
    return "lockstep_error(" + Words.string(message) + ")";
  }
}
