package dev.lockstep.cli.importer.core;

import java.util.List;

/**
 * The last number that an AUTOINCREMENT table has given.
 *
 * @param table its name
 */
public record Counter(String table, long last) {
  /** Statements that let the table count on from there. No counter ever goes back. */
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
