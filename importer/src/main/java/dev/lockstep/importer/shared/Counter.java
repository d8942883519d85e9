package dev.lockstep.importer.shared;

import java.util.List;

/** The AUTOINCREMENT counter of a table: the last key that the table has generated. */
public record Counter(String table, long last) {
  /** Statements that raise the table's counter to this value. They never lower it. */
  public List<String> statements() {
    String name = "'" + table.replace("'", "''") + "'";
    return List.of(
        "UPDATE sqlite_sequence SET seq = max(seq, " + last + ") WHERE name = " + name,
        "INSERT INTO sqlite_sequence(name, seq) SELECT "
            + name
            + ", "
            + last
            + " WHERE NOT EXISTS (SELECT 1 FROM sqlite_sequence WHERE name = "
            + name
            + ")");
  }
}
