package dev.lockstep.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.testkit.LocalCluster;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Compares searches of inverted indexes with scans, after each of many generated writes. For a
 * longer run, set {@code -Dlockstep.inverted.rounds=50}; {@code -Dlockstep.inverted.seed=N} chooses
 * other cases.
 */
@Tag("slow")
@Tag("release")
final class InvertedIndexIT {
  private static final Duration PATIENCE = Duration.ofMinutes(5);
  private static final int ATTEMPTS_MAX = 40;

  /** The rowid is the key of {@code item}, and hidden in {@code note}. */
  private static final String SCHEMA =
      """
      CREATE TABLE owner (name TEXT PRIMARY KEY);
      CREATE TABLE item (id INTEGER PRIMARY KEY, code INT UNIQUE,
        parent INT REFERENCES item (code) ON UPDATE CASCADE ON DELETE SET NULL,
        name VARCHAR(60), doc JSONB, tags TEXT[], ids INT[],
        owner TEXT REFERENCES owner ON UPDATE CASCADE ON DELETE CASCADE,
        label TEXT GENERATED ALWAYS AS ('of ' || coalesce(parent::text, 'nobody')) STORED);
      CREATE TABLE note (id INT, doc JSONB);
      CREATE INDEX by_doc ON item USING gin (doc);
      CREATE INDEX by_name ON item USING gin (lower(name) gin_trgm_ops);
      CREATE INDEX by_rest ON item USING gin (tags, ids, owner gin_trgm_ops, label gin_trgm_ops);
      CREATE INDEX by_part ON note USING gin ((doc -> 'a') jsonb_path_ops)
      """;

  private static final String COLUMNS = " (id, code, name, doc, tags, ids, owner) ";
  private static final String ROW = "(#, #, <name>, <doc>, <tags>, <ids>, <owner>)";

  private static final String FILL =
      "INSERT INTO owner VALUES ('anna'), ('berta'), ('hanna') ON CONFLICT DO NOTHING;"
          + ("INSERT INTO item" + COLUMNS + "VALUES " + (ROW + ", ").repeat(12) + ROW)
          + " ON CONFLICT DO NOTHING; INSERT INTO note VALUES (#, <doc>), (#, <doc>), (#, <doc>)";

  private static final List<String> WRITES =
      List.of(
          "INSERT OR REPLACE INTO item" + COLUMNS + "VALUES " + ROW + ", " + ROW,
          "INSERT OR IGNORE INTO item" + COLUMNS + "VALUES " + ROW + ", " + ROW,
          "INSERT OR FAIL INTO item" + COLUMNS + "VALUES " + ROW + ", " + ROW + ", " + ROW,
          "INSERT INTO item"
              + (COLUMNS + "VALUES " + ROW)
              + " ON CONFLICT (id) DO UPDATE SET doc = excluded.doc, tags = item.tags || 'x'::text",
          "INSERT INTO note SELECT id, doc FROM item WHERE tags && <tags> LIMIT 3",
          "MERGE INTO note USING item ON note.id = item.id WHEN MATCHED THEN UPDATE SET doc ="
              + " item.doc WHEN NOT MATCHED THEN INSERT VALUES (item.id, item.doc)",
          "UPDATE item SET name = <name>, doc = <doc> WHERE id > #",
          "UPDATE OR ABORT item SET name = upper(name), ids = <ids> WHERE doc @> <doc>",
          "UPDATE item SET tags = <tags> WHERE name ILIKE <pattern> RETURNING id",
          "UPDATE item SET id = id + 100 WHERE id BETWEEN # AND 40",
          "UPDATE item SET parent = code WHERE id < #; UPDATE item SET code = code + 100",
          "UPDATE owner SET name = name || 'nn' WHERE name = <owner>",
          "DELETE FROM owner WHERE name = <owner>",
          "DELETE FROM item WHERE ids && <ids> OR id < #",
          "DELETE FROM note WHERE id < #; VACUUM",
          "TRUNCATE item, note",
          "DO $$ BEGIN UPDATE item SET doc = <doc> WHERE tags @> <tags>;"
              + " BEGIN UPDATE item SET name = <name>; UPDATE item SET code = 1;"
              + " EXCEPTION WHEN unique_violation THEN NULL; END; END $$",
          "BEGIN; UPDATE item SET doc = <doc> WHERE id > #; SAVEPOINT s; DELETE FROM item;"
              + " ROLLBACK TO s; UPDATE item SET name = <name> WHERE doc @> <doc>; COMMIT",
          "BEGIN; DROP INDEX by_doc; UPDATE item SET doc = <doc>; ROLLBACK",
          "ALTER TABLE item ALTER name TYPE TEXT USING name || 'ab';"
              + " ALTER TABLE item ALTER name TYPE VARCHAR(60) USING right(name, 9)",
          "ALTER TABLE item ALTER ids TYPE BIGINT[]; ALTER TABLE item ALTER ids TYPE INT[]",
          "ALTER TABLE note ALTER doc TYPE JSONB USING jsonb_build_object('a', doc -> 'b')",
          "ALTER TABLE item RENAME TO thing; UPDATE thing SET doc = <doc> WHERE id < #;"
              + " ALTER TABLE thing RENAME TO item",
          "ALTER TABLE item RENAME doc TO d; UPDATE item SET d = <doc> WHERE id > #;"
              + " ALTER TABLE item RENAME d TO doc",
          "ALTER INDEX by_name RENAME TO n; ALTER INDEX n RENAME TO by_name",
          "CREATE SCHEMA other; ALTER TABLE note SET SCHEMA other; UPDATE other.note SET doc ="
              + " <doc> WHERE id > #; ALTER TABLE other.note SET SCHEMA public; DROP SCHEMA other",
          "DROP INDEX by_doc; UPDATE item SET doc = <doc> WHERE id < #;"
              + " CREATE INDEX CONCURRENTLY by_doc ON item USING gin (doc)",
          "CREATE TRIGGER meddles BEFORE UPDATE OF code ON item BEGIN UPDATE item SET name ="
              + " 'other' WHERE id = old.id\\; END; UPDATE item SET code = code, name = name; DROP"
              + " TRIGGER meddles",
          "CREATE FEED changes ON item KEEP 1 DAYS; UPDATE item SET ids = <ids> WHERE id > #;"
              + (" INSERT OR REPLACE INTO item"
                  + COLUMNS
                  + "VALUES "
                  + ROW
                  + "; DROP FEED changes"),
          "REINDEX item");

  /** Each is a table, a condition, and the kind of its one value. */
  private static final List<String> SEARCHES =
      List.of(
          "item | doc @> ?::jsonb | <doc>",
          "item | ?::jsonb <@ doc | <doc>",
          "item | doc ?? ? | <key>",
          "item | doc ??| ?::text[] | <tags>",
          "item | doc ??& ?::text[] | <tags>",
          "item | tags @> ?::text[] | <tags>",
          "item | tags && ?::text[] | <tags>",
          "item | ? = ANY (tags) | <key>",
          "item | ids @> ?::int[] | <ids>",
          "item | ?::int[] && ids OR doc @> '{\"a\": 1}' | <ids>",
          "item | name LIKE ? | <pattern>",
          "item | name ILIKE ? AND id > 3 | <pattern>",
          "item | upper(name) LIKE upper(?) | <pattern>",
          "item | owner LIKE '%ann%' AND lower(name) LIKE ? | <pattern>",
          "item | label LIKE '%of 1%' OR label LIKE ? | '%nobody'",
          "note | doc -> 'a' @> ?::jsonb | <part>");

  private final Random random = new Random(Long.getLong("lockstep.inverted.seed", 1));
  private final Set<String> fruitfulSearches = new HashSet<>();
  private final Set<String> indexedSearches = new HashSet<>();

  @TempDir private Path directory;

  @Test
  void searchesFindWhatScansFind() throws Exception {
    try (LocalCluster cluster = LocalCluster.start(directory.resolve("nodes"), 1)) {
      cluster.awaitLeader(PATIENCE);
      String node = cluster.jdbcUrl("n1").replaceAll(".*//|/.*", "");
      try (Connection shop = connect(node + "/shop")) {
        run(shop, SCHEMA);
        for (int round = Integer.getInteger("lockstep.inverted.rounds", 1); round > 0; round--) {
          writeAndCompare(shop);
        }
      }
      assertThat(fruitfulSearches).containsAll(SEARCHES);
      assertThat(indexedSearches).containsAll(SEARCHES);

      String state = directory + "/state.db";
      String plain = directory + "/plain.db";
      ProgramRun.expecting(0, "backup", node, state, "--with-system-tables");
      ProgramRun.expecting(0, "backup", node, plain);
      ProgramRun.expecting(0, "sql", node + "/shop", "-c", "UPDATE item SET doc = NULL");
      ProgramRun.expecting(0, "restore", state, "--into", node + "/shop", "--set-back");
      ProgramRun.expecting(0, "restore", plain, "--into", node + "/copy");
      cluster.kill("n1");
      cluster.start("n1");
      for (String database : List.of("shop", "copy")) {
        try (Connection restored = connect(node + "/" + database)) {
          indexedSearches.clear();
          compare(restored, "the restore of " + database);
          writeAndCompare(restored);
          assertThat(indexedSearches).containsAll(SEARCHES);
        }
      }
    }
  }

  private static Connection connect(String database) throws SQLException {
    return DriverManager.getConnection(
        "jdbc:lockstep://" + database + "?loginTimeout=5m&failoverTimeout=5m");
  }

  private void writeAndCompare(Connection connection) throws SQLException {
    for (String write : WRITES) {
      run(connection, filled(FILL));
      for (int attempt = 1; !succeeds(connection, filled(write)); attempt++) {
        assertThat(attempt).as("attempts at %s", write).isLessThan(ATTEMPTS_MAX);
      }
    }
  }

  /** Compares also after a write that has violated a key. */
  private boolean succeeds(Connection connection, String sql) throws SQLException {
    boolean hasSucceeded = true;
    try {
      run(connection, sql);
    } catch (SQLException e) {
      assertThat(e.getSQLState()).as("%s: %s", sql, e).isIn("23505", "23503");
      hasSucceeded = sql.contains("OR FAIL");
    }
    compare(connection, sql);
    return hasSucceeded;
  }

  private void compare(Connection connection, String after) throws SQLException {
    for (String search : SEARCHES) {
      String[] parts = search.split(" \\| ", -1);
      String query = "SELECT _rowid_ FROM " + parts[0] + " WHERE %s ORDER BY 1";
      String indexed = query.formatted(parts[1]);
      for (int i = 0; i < 2; i++) {
        String literal = filled(parts[2]);
        String value = literal.equals("NULL") ? null : literal.substring(1, literal.length() - 1);
        List<String> scanned =
            rows(connection, query.formatted("(" + parts[1] + ") IS TRUE"), value);
        assertThat(rows(connection, indexed, value))
            .as("%s with %s, after %s", indexed, value, after)
            .isEqualTo(scanned);
        if (!scanned.isEmpty()) {
          fruitfulSearches.add(search);
        }
        if (!indexedSearches.contains(search)
            && rows(connection, "EXPLAIN " + indexed, value).toString().contains("Bitmap Index")) {
          indexedSearches.add(search);
        }
      }
    }
  }

  private String filled(String sql) {
    return Pattern.compile("#|<(\\w+)>")
        .matcher(sql)
        .replaceAll(place -> Matcher.quoteReplacement(valueOf(place.group(1))));
  }

  private String valueOf(String kind) {
    if (kind == null) {
      return Integer.toString(1 + random.nextInt(40));
    }
    String text =
        switch (kind) {
          case "name" -> repeated(7, "", "a", "b", "ab", "AB", "É", "é", "ſ", " ", "*", "[", "😀");
          case "pattern" ->
              "%" + repeated(3, "", "ab", "aba", "B", "é", "s", "*", "[", "😀", "_", "%") + "%";
          case "owner" -> pick("anna", "berta", "hanna");
          case "key" -> pick("a", "b", "x", "a b");
          case "tags" -> "{" + repeated(3, ",", "a", "b", "x", "\"a b\"", "NULL") + "}";
          case "ids" -> "{" + repeated(3, ",", "1", "2", "3", "-1", "NULL") + "}";
          case "part" -> document(1);
          default -> document(2);
        };
    return random.nextInt(20) == 0 ? "NULL" : "'" + text + "'";
  }

  private String document(int depth) {
    return switch (depth == 0 ? 0 : random.nextInt(6)) {
      case 0 -> pick("1", "1.0", "0.00", "0", "\"a\"", "\"1\"", "null", "true", "[]", "{}");
      case 1 -> "[" + document(depth - 1) + ", " + document(depth - 1) + "]";
      case 2 -> "[" + document(depth - 1) + "]";
      case 3 -> "{\"a\": " + document(depth - 1) + ", \"b\": " + document(depth - 1) + "}";
      default -> "{\"" + pick("a", "b") + "\": " + document(depth - 1) + "}";
    };
  }

  private String repeated(int countMax, String separator, String... choices) {
    List<String> parts = new ArrayList<>();
    for (int i = random.nextInt(countMax + 1); i > 0; i--) {
      parts.add(pick(choices));
    }
    return String.join(separator, parts);
  }

  private String pick(String... choices) {
    return choices[random.nextInt(choices.length)];
  }

  /** Runs each statement of a script by itself. A backslash keeps a semicolon from ending one. */
  private static void run(Connection connection, String script) throws SQLException {
    try (Statement statement = connection.createStatement()) {
      for (String sql :
          script.startsWith("DO ") ? new String[] {script} : script.split("(?<!\\\\);")) {
        statement.execute(sql.replace("\\;", ";"));
      }
    }
  }

  private static List<String> rows(Connection connection, String query, String value)
      throws SQLException {
    try (PreparedStatement statement = connection.prepareStatement(query)) {
      statement.setString(1, value);
      List<String> rows = new ArrayList<>();
      try (ResultSet result = statement.executeQuery()) {
        while (result.next()) {
          rows.add(result.getString(1));
        }
      }
      return rows;
    }
  }
}
