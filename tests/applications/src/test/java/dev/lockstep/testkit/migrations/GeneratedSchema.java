package dev.lockstep.testkit.migrations;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;

/** Generates filled tables that refer to each other at random, and objects that depend on them. */
final class GeneratedSchema {
  private static final List<String> NAMES =
      List.of(
          "account", "Team", "order", "a b", "q\"uote", "it's", "x;y", "größe", "{d}?", "a.b",
          "sqlitex", "--");
  private static final List<String> ACTIONS =
      List.of("CASCADE", "CASCADE", "RESTRICT", "SET NULL", "SET DEFAULT", "NO ACTION");

  private final Random random;
  private final List<String> tables;
  private final List<String> statements = new ArrayList<>();

  private GeneratedSchema(long seed) {
    random = new Random(seed);
    List<String> names = new ArrayList<>(NAMES);
    Collections.shuffle(names, random);
    tables =
        names.stream()
            .limit(2 + random.nextInt(5))
            .map(name -> '"' + name.replace("\"", "\"\"") + '"')
            .toList();
  }

  /** Returns statements that must run with foreign keys off. */
  static List<String> statements(long seed) {
    GeneratedSchema schema = new GeneratedSchema(seed);
    schema.tables.forEach(schema::addTable);
    for (int i = 0; i < 6; i++) {
      schema.addDependent(schema.oneOf(List.of("a", "m", "z")) + i);
    }
    return schema.statements;
  }

  private void addTable(String table) {
    add(
        "CREATE TABLE "
            + table
            + " (id INTEGER PRIMARY KEY, note TEXT, a "
            + key()
            + ", b "
            + key()
            + ")"
            + oneOf(List.of("", "", " WITHOUT ROWID")),
        "INSERT INTO " + table + " VALUES (1, 'one', 1, 2), (2, 'two', 2, 1)");
  }

  private String key() {
    return "INTEGER"
        + oneOf(List.of("", " NOT NULL"))
        + " REFERENCES "
        + oneOf(tables)
        + " ON DELETE "
        + oneOf(ACTIONS)
        + oneOf(List.of("", "", " DEFERRABLE INITIALLY DEFERRED"));
  }

  private void addDependent(String name) {
    String table = oneOf(tables);
    for (String line : dependent().lines().toList()) {
      add(
          line.replace("$name", name)
              .replace("$table", table)
              .replace("$key1", key())
              .replace("$key2", key()));
    }
  }

  /** Returns the statements of an object, one on each line. */
  private String dependent() {
    return oneOf(
        List.of(
            """
            CREATE TABLE $name (a $key1, b $key2, PRIMARY KEY (a, b))
            INSERT INTO $name VALUES (1, 1), (2, 1), (99, 2)
            """,
            """
            CREATE TABLE $name (id INTEGER PRIMARY KEY AUTOINCREMENT)
            INSERT INTO $name DEFAULT VALUES
            CREATE TRIGGER $name_t AFTER DELETE ON $table BEGIN INSERT INTO $name SELECT NULL; END
            """,
            "CREATE TRIGGER $name BEFORE DELETE ON $table BEGIN SELECT raise(ABORT, 'no'); END",
            """
            CREATE VIEW $name AS SELECT id FROM $table
            CREATE VIEW $name_outer AS SELECT id FROM $name
            CREATE TRIGGER $name_t INSTEAD OF DELETE ON $name BEGIN DELETE FROM $table; END
            """,
            """
            CREATE VIRTUAL TABLE $name USING fts5 (note)
            CREATE VIEW $name_found AS SELECT note FROM $name
            INSERT INTO $name SELECT note FROM $table
            CREATE TRIGGER $name_t AFTER DELETE ON $table BEGIN DELETE FROM $name; END
            """,
            """
            CREATE TABLE $name_content (note TEXT)
            CREATE VIRTUAL TABLE $name USING fts5 (note, content = '$name_content')
            """,
            """
            CREATE VIRTUAL TABLE $name USING rtree (id, low, high)
            INSERT INTO $name VALUES (1, 2, 3)
            """,
            """
            CREATE FEED $name ON $table KEEP 1 DAYS
            UPDATE $table SET note = '$name'
            """,
            "CREATE FEED $name ON ALL TABLES KEEP 1 DAYS",
            """
            CREATE SEQUENCE $name
            CREATE TABLE $name_user (id BIGINT DEFAULT nextval('$name'), a $key1)
            INSERT INTO $name_user (a) VALUES (1)
            """,
            """
            CREATE TABLE $name_parent (note TEXT)
            CREATE TABLE $name (a TEXT REFERENCES $name_parent (note), b INTEGER REFERENCES missing)
            """,
            """
            CREATE VIEW $name_source AS SELECT note FROM $table
            CREATE VIRTUAL TABLE $name USING fts4 (content="$name_source")
            CREATE VIRTUAL TABLE $name_terms USING fts4aux ($name)
            CREATE VIEW $name_found AS SELECT note FROM $name
            """,
            """
            CREATE VIEW $name_gone AS SELECT 1 AS id
            CREATE VIEW $name AS SELECT id FROM $name_gone
            DROP VIEW $name_gone
            """));
  }

  private void add(String... more) {
    Collections.addAll(statements, more);
  }

  private String oneOf(List<String> choices) {
    return choices.get(random.nextInt(choices.size()));
  }
}
