package dev.lockstep.server.apply;

import java.util.List;

/** Random statements on a few fed tables, whose small keys make conflicts and cascades frequent. */
final class GeneratedFeeds {
  private static final String TAG = "(k INT PRIMARY KEY, p INT, u UNIQUE) WITHOUT ROWID";

  static final List<String> SCHEMA =
      List.of(
          "CREATE TABLE tree(k INTEGER PRIMARY KEY, p INT REFERENCES tree ON DELETE CASCADE ON"
              + " UPDATE CASCADE, u UNIQUE)",
          "CREATE TABLE leaf(k INT PRIMARY KEY ON CONFLICT REPLACE, p INT REFERENCES tree ON DELETE"
              + " SET NULL ON UPDATE CASCADE, u REAL)",
          "CREATE TABLE tag" + TAG,
          "CREATE FEED everything ON ALL TABLES KEEP 1 DAY",
          "CREATE FEED chosen ON tree, tag KEEP 1 DAY",
          "INSERT INTO tree VALUES (1, NULL, 1), (2, 1, 2), (3, 3, 3), (4, 2, 4)",
          "INSERT INTO leaf SELECT * FROM tree",
          "INSERT INTO tag SELECT * FROM tree");

  private final GeneratedDice dice;

  GeneratedFeeds(GeneratedDice dice) {
    this.dice = dice;
  }

  String any() {
    return dice.percent(20) ? definition() : change();
  }

  private String change() {
    String conflict = dice.pick("", "OR REPLACE ", "OR REPLACE ", "OR IGNORE ", "OR FAIL ");
    return switch (dice.below(8)) {
      case 0, 1, 2 -> "INSERT " + conflict + "INTO " + table() + " VALUES " + row() + ", " + row();
      case 3 ->
          "INSERT INTO " + table() + " VALUES " + row() + " ON CONFLICT DO UPDATE SET u = u + 1";
      case 4 -> "DELETE FROM " + table() + where();
      default ->
          "UPDATE %s%s SET %s = %s%s"
              .formatted(conflict, table(), dice.pick("k", "p", "u"), key(), where());
    };
  }

  private String definition() {
    return switch (dice.below(12)) {
      case 0 -> "ALTER TABLE " + table() + " ALTER COLUMN u TYPE " + dice.pick("TEXT", "REAL");
      case 1 ->
          "CREATE TABLE tag2"
              + TAG
              + "; INSERT INTO tag2 SELECT k, p + 1, u FROM tag; DROP TABLE tag; ALTER TABLE tag2"
              + " RENAME TO tag";
      case 2 -> "ALTER FEED chosen ON " + table() + ", " + table();
      case 3 -> dice.pick("DROP FEED chosen", "CREATE FEED chosen ON leaf KEEP 1 HOUR");
      case 4 -> "DROP TRIGGER IF EXISTS follow" + dice.below(2);
      case 5, 6 ->
          "ALTER TABLE %1$s ALTER COLUMN %2$s TYPE INT USING %3$s - %2$s"
              .formatted(dice.pick("leaf", "tag"), dice.pick("k", "k", "u"), key());
      case 7 ->
          "CREATE TEMP TABLE kept AS SELECT k, p, u FROM tag; DROP TABLE tag; CREATE TABLE tag"
              + TAG
              + "; INSERT INTO tag SELECT * FROM kept";
      case 8 -> "ALTER TABLE " + table() + " ALTER COLUMN u SET DEFAULT " + key();
      default ->
          "CREATE TRIGGER follow%s AFTER %s ON %s BEGIN %s; END"
              .formatted(dice.below(2), dice.pick("INSERT", "UPDATE", "DELETE"), table(), change());
    };
  }

  private String table() {
    return dice.pick("tree", "tree", "leaf", "tag");
  }

  private String row() {
    return "(" + key() + ", " + (dice.percent(40) ? "NULL" : key()) + ", " + key() + ")";
  }

  private String where() {
    return dice.percent(15) ? "" : " WHERE k " + dice.pick("= ", "= ", "> ") + key();
  }

  private String key() {
    return Integer.toString(dice.between(1, 6));
  }
}
