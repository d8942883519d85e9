package dev.lockstep.calcite.written;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.sql.runtime.error.StatementException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The reader of a view cannot tell whether it hides rows. Each statement runs on each kind of view,
 * with and without the hidden rows, and on a table that has the view's rows.
 */
final class HiddenRowsTest {
  private static final String TABLES =
      """
      CREATE TABLE memo (id INTEGER PRIMARY KEY, tenant INT, body TEXT, mail TEXT);
      CREATE INDEX memo_body ON memo (body);
      CREATE TABLE member (tenant INT, name TEXT, PRIMARY KEY (tenant, name));
      CREATE TABLE guess (id INTEGER PRIMARY KEY, word TEXT UNIQUE, hits INT);
      CREATE TABLE shown (id INTEGER PRIMARY KEY, body TEXT, n INT);
      INSERT INTO memo VALUES (1, 1, '10', 'a'), (2, 2, 'secret', 'b'), (3, 1, '30', 'c');
      INSERT INTO member VALUES (1, 'me'), (2, 'other');
      INSERT INTO guess VALUES (1, '10', 0), (2, 'secret', 0), (10, '30', 0);
      INSERT INTO shown VALUES (1, '10', 10), (3, '30', 30)
      """;

  /** All show the same rows. {@code num(x)} stands for an expression that fails for a word. */
  private static final List<String> VIEWS =
      """
      SELECT id, body, num(body) AS n FROM memo WHERE tenant = 1
      SELECT id, body, num(body) AS n FROM memo JOIN member USING (tenant) WHERE +name = 'me'
      SELECT id, body, num(body) AS n FROM memo m WHERE EXISTS (SELECT 1 FROM member WHERE tenant = m.tenant AND name = 'me')
      SELECT id, body, num(body) AS n FROM memo m WHERE NOT EXISTS (SELECT 1 FROM member WHERE tenant = m.tenant AND name <> 'me')
      SELECT id, body, num(body) AS n FROM memo WHERE tenant IN (SELECT tenant FROM member WHERE name = 'me')
      SELECT id, body, num(body) AS n FROM memo m LEFT JOIN member o ON o.tenant = m.tenant AND name <> 'me' WHERE name IS NULL
      SELECT id, body, num(body) AS n FROM memo WHERE tenant = 1 AND +id < 3 UNION ALL SELECT id, body, num(body) FROM memo WHERE tenant = 1 AND +id = 3
      SELECT id, body, num(body) AS n FROM memo WHERE tenant = 1 GROUP BY body, id
      SELECT id, body, num(body) AS n FROM memo GROUP BY body, id HAVING max(tenant) = 1
      SELECT DISTINCT id, body, num(body) AS n FROM memo WHERE tenant = 1
      SELECT id, body, num(body) * count(*) OVER (PARTITION BY body) AS n FROM memo WHERE tenant = 1
      SELECT id, body, num(body) AS n FROM (SELECT id, body FROM memo EXCEPT SELECT id, body FROM memo WHERE tenant <> 1) AS rest
      SELECT * FROM v1
      """
          .lines()
          .toList();

  private static final List<String> QUERIES =
      """
      SELECT id FROM $v WHERE body > '' AND num(body) > 0
      SELECT * FROM $v WHERE body > '' AND n > 10
      SELECT id FROM $v WHERE body = 'secret' AND num(body) > 0 OR body = '10'
      SELECT id FROM $v WHERE body > '' AND abs(-9223372036854775802 - length(body)) > 0
      SELECT id FROM $v WHERE body > '' AND EXISTS (SELECT 1 FROM guess WHERE guess.id = num(body))
      SELECT id FROM $v WHERE id IN (1, 3) AND id <> num('3')
      SELECT body, count(*) FROM $v WHERE body > '' GROUP BY body HAVING num(body) > 10
      SELECT * FROM (SELECT num(body) AS k, body FROM $v) AS s WHERE body > '' AND k > 10
      SELECT * FROM (SELECT body FROM $v GROUP BY body) AS s WHERE body > '' AND num(body) > 10
      WITH c (b) AS (SELECT body FROM $v) SELECT * FROM c WHERE b > '' AND num(b) > 10
      SELECT b FROM (SELECT body AS b FROM $v UNION ALL SELECT '5') AS s WHERE b > '' AND num(b) > 0
      SELECT (SELECT max(id) FROM $v WHERE body >= word AND num(body) > 0) FROM guess
      SELECT id FROM guess WHERE word IN (SELECT body FROM $v WHERE body > '' AND num(body) > 0)
      SELECT * FROM guess g JOIN $v v ON v.body = g.word AND num(v.body) > 10
      SELECT * FROM guess JOIN $v v USING (id) WHERE body > '' AND num(body) > 0
      SELECT * FROM guess g JOIN $v v ON g.id = num(v.body) WHERE body > ''
      SELECT * FROM (SELECT id AS n FROM guess) AS g JOIN $v v USING (n) WHERE body > ''
      SELECT * FROM guess g LEFT JOIN $v v ON v.body = g.word AND num(v.body) > 10
      SELECT * FROM $v v LEFT JOIN guess g ON g.id = v.id AND num(v.body) > 0 WHERE body > '' AND hits = 0
      SELECT * FROM guess g LEFT JOIN $v v ON body > '' AND n > 10 WHERE v.id > 0
      SELECT * FROM $v v FULL JOIN guess g ON g.id = v.id WHERE body > '' AND num(body) > 0
      SELECT g.id FROM guess g LEFT JOIN ($v v JOIN member m ON num(body) > m.tenant AND body > '') ON v.id = g.id
      SELECT v.id FROM $v v, json_each(v.body) AS j WHERE body > ''
      SELECT a.id FROM $v a JOIN $v b ON a.body = b.body WHERE num(a.body) + num(b.body) > 20
      SELECT * FROM $v v, (SELECT 1 AS one) WHERE body > '' AND num(body) > 10
      UPDATE guess SET hits = 0 FROM $v v WHERE v.id = guess.id AND body > '' AND num(body) > 0 RETURNING guess.id
      DELETE FROM guess WHERE id IN (SELECT id + 99 FROM $v WHERE body > '' AND num(body) > 0) RETURNING id
      INSERT INTO guess SELECT id, body, 0 FROM $v WHERE id = 1 OR body > 'a' AND num(body) > 0 ON CONFLICT DO NOTHING RETURNING id
      """
          .lines()
          .toList();

  /** Each has a value that fails without any row of the view, so the plan decides if it does. */
  private static final List<String> WITH_INVALID_VALUE =
      """
      SELECT id FROM $v WHERE body = 'secret' AND id + 0 > num('x' || '')
      SELECT id FROM $v WHERE body = 'secret' AND (SELECT max(num(word)) FROM guess) > 0
      SELECT id FROM $v WHERE body = 'secret' AND id + 0 > num('x' || CURRENT_DATE)
      SELECT (SELECT max(id) FROM $v WHERE body = 'secret' AND id + 0 > num(g.word)) FROM guess g
      SELECT v.id FROM member m, $v v WHERE v.id = 2 AND m.tenant = v.id AND v.id + 0 IN (SELECT num(word) FROM guess)
      SELECT v.id FROM $v v, (SELECT * FROM member WHERE (SELECT max(num(word)) FROM guess) > 0) AS m WHERE body = 'secret' AND m.tenant = v.id
      SELECT v.id FROM (SELECT * FROM guess WHERE num(word) > 0) AS g JOIN $v v ON g.id = v.id + 0 WHERE v.id + g.hits = 2
      SELECT v.id FROM (SELECT * FROM guess WHERE num(word) > 0) AS g CROSS JOIN member m, $v v WHERE v.id = 2 AND g.word = v.body
      SELECT v.id FROM $v v FULL JOIN member m ON m.tenant = v.id WHERE body = 'secret' AND v.id + 0 IN (SELECT num(word) FROM guess)
      SELECT g.id FROM guess g LEFT JOIN $v v ON body = 'secret' AND v.id + 0 IN (SELECT num(word) FROM guess) AND num(body) > 0
      SELECT id FROM $v WHERE body = 'secret' AND id + 0 IN (SELECT num(word) FROM guess)
      SELECT id FROM $v WHERE body = 'secret' AND CASE WHEN id > 0 THEN num('x' || '') END > 0
      SELECT g.id FROM guess g LEFT JOIN (SELECT id FROM $v WHERE body = 'secret' AND id + 0 > num('x' || '')) AS s ON s.id + 0 > 0
      SELECT g.id FROM guess g, $v v WHERE g.id = 2 AND v.body = g.word AND v.id + 0 > num(g.word)
      SELECT g.id FROM $v v, guess g WHERE v.id = 2 AND g.word = v.body AND num(g.word) > 0
      SELECT g.id FROM $v v, (SELECT * FROM guess WHERE num(word) > 0) AS g WHERE v.id = 2 AND g.word = v.body
      """
          .lines()
          .toList();

  private static final List<String> IN_STANDARD_MODE =
      """
      SELECT id FROM $v WHERE body > '' AND tell(body)
      SELECT id FROM $v WHERE body > '' AND 1 / (length(body) - 6) = 0
      SELECT id FROM $v WHERE body > '' AND 'x' ~ CASE WHEN body = 'secret' THEN '(' ELSE 'x' END
      SELECT id FROM $v WHERE body > '' AND (SELECT word FROM guess WHERE length(body) > 2) IS NULL
      SELECT id FROM $v WHERE body > '' AND id = ANY (ARRAY[num(body), 1])
      SELECT id, g FROM $v, generate_series(29, num(body)) AS g WHERE body > ''
      SELECT body, count(*) FROM $v WHERE body > '' AND num(body) > 0 GROUP BY ROLLUP (body)
      SELECT * FROM guess g, LATERAL (SELECT body FROM $v WHERE body >= word AND num(body) > 0 LIMIT 2) AS s
      SELECT * FROM over_$v
      DELETE FROM guess USING $v v WHERE v.id + 99 = guess.id AND body > '' AND num(body) > 0 RETURNING guess.id
      """
          .lines()
          .toList();

  private static final List<String> IN_SQLITE_MODE =
      """
      SELECT num(body) AS k FROM $v WHERE body > '' AND k > 10
      SELECT id FROM (SELECT id, body, 1 AS k, num(body) AS k FROM $v) WHERE body > '' AND "k:1" > 10
      WITH c AS (SELECT num(body)) SELECT id FROM $v WHERE body > '' AND id < (SELECT * FROM c)
      SELECT id FROM '$v' WHERE body > '' AND body LIKE '%' ESCAPE substr(body, 2)
      SELECT id FROM $v WHERE body = 'secret' AND body MATCH 'x'
      """
          .lines()
          .toList();

  @TempDir Path directory;

  private boolean isStandard;

  private Database open(boolean inStandardMode) throws Exception {
    isStandard = inStandardMode;
    Path file = directory.resolve("db");
    Database db = isStandard ? Database.inStandardMode(file) : new Database(file);
    db.run(TABLES);
    for (int i = 0; i < VIEWS.size(); i++) {
      db.run(spelled("CREATE VIEW v" + i + " AS " + VIEWS.get(i)));
    }
    return db;
  }

  private String spelled(String sql) {
    return sql.replaceAll(
        "num\\(([^()]*)\\)", isStandard ? "CAST($1 AS INT)" : "json_extract($1, '\\$')");
  }

  private static List<String> views() {
    List<String> names = new ArrayList<>();
    VIEWS.forEach(_ -> names.add("v" + names.size()));
    return names;
  }

  /** Returns the sorted rows, or the error. */
  private static String outcome(String lowered, Database db) {
    try {
      return db.queryFile(lowered).stream().sorted().toList().toString();
    } catch (SQLException e) {
      return e.getMessage();
    }
  }

  private String lowered(String sql, Database db) throws StatementException, SQLException {
    return db.analyze(spelled(sql)).statements().getFirst().sql();
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void changeNoOutcome(boolean inStandardMode) throws Exception {
    try (Database db = open(inStandardMode)) {
      if (isStandard) {
        db.run(
            """
            CREATE FUNCTION tell(x TEXT) RETURNS BOOLEAN LANGUAGE plpgsql AS
            $$ BEGIN IF x > 'a' THEN RAISE EXCEPTION '%', x; END IF; RETURN TRUE; END $$
            """);
        String over = "CREATE VIEW over_$v AS SELECT * FROM $v WHERE body > '' AND num(body) > 10";
        db.run(spelled(over.replace("$v", "shown")));
        for (String view : views()) {
          db.run(spelled(over.replace("$v", view)));
        }
      }
      assertThat(db.migrations()).isEmpty();
      List<String> queries = new ArrayList<>(QUERIES);
      queries.addAll(WITH_INVALID_VALUE);
      queries.addAll(isStandard ? IN_STANDARD_MODE : IN_SQLITE_MODE);
      SoftAssertions all = new SoftAssertions();
      Map<String, String> withHiddenRows = new LinkedHashMap<>();
      for (String query : queries) {
        String ofTable = outcome(lowered(query.replace("$v", "shown"), db), db);
        for (String view : views()) {
          String lowered = lowered(query.replace("$v", view), db);
          String outcome = outcome(lowered, db);
          withHiddenRows.put(lowered, outcome);
          if (!isStandard && view.equals("v2")) {
            // A text passes the stage again after its triggers have been folded in.
            all.assertThat(lowered(lowered, db)).isEqualTo(lowered);
          }
          if (!WITH_INVALID_VALUE.contains(query)) {
            all.assertThat(outcome).as("%s", lowered).isEqualTo(ofTable);
          }
        }
      }
      db.run("DELETE FROM memo WHERE tenant <> 1");
      withHiddenRows.forEach((lowered, outcome) ->
          all.assertThat(outcome).as("%s", lowered).isEqualTo(outcome(lowered, db)));
      all.assertAll();
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void meetNoConditionOfAChangeOfTheView(boolean inStandardMode) throws Exception {
    try (Database db = open(inStandardMode)) {
      for (String view : views()) {
        db.run(
            """
            CREATE TRIGGER u$v INSTEAD OF UPDATE ON $v BEGIN UPDATE guess SET hits = hits + 1; END;
            CREATE TRIGGER d$v INSTEAD OF DELETE ON $v BEGIN UPDATE guess SET hits = hits + 1; END
            """
                .replace("$v", view));
        db.run(spelled("UPDATE " + view + " SET id = 0 WHERE body > '' AND num(body) > 10"));
        db.run(spelled("DELETE FROM " + view + " WHERE body > '' AND n > 10"));
      }
      assertThat(db.query("SELECT DISTINCT hits FROM guess"))
          .containsExactly(2 * VIEWS.size() + "");
    }
  }

  @Test
  void areKeptFromAViewOfTheLastRelease() throws Exception {
    try (Database db = open(true)) {
      String view = "CREATE VIEW old AS SELECT id FROM v1 WHERE body > '' AND %s > 10";
      db.plant(
          view.formatted("CAST(lockstep_cast(body, 'INTEGER') AS LOCKSTEP_INTEGER(32))"),
          view.formatted("body::int"),
          "POSTGRESQL");
      assertThat(db.migrations()).containsExactly("ALTER VIEW \"old\" MIGRATE");

      db.run(db.migrations().getFirst());

      assertThat(db.migrations()).isEmpty();
      assertThat(db.query("SELECT id FROM old")).containsExactly("3");
    }
  }

  @Test
  void costNoIndex() throws Exception {
    try (Database db = open(true)) {
      db.run("CREATE INDEX memo_mail ON memo (md5(mail))");
      db.run("CREATE INDEX memo_lower ON memo (lower(mail)) WHERE tenant = 1");
      db.run("CREATE VIEW mails AS SELECT id, mail AS address FROM memo WHERE tenant = 1");
      List<String> lookups =
          new ArrayList<>(
              List.of(
                  "SELECT id FROM mails WHERE md5(address) = md5(?)",
                  "SELECT id FROM mails WHERE lower(address) = lower(?)",
                  "SELECT * FROM guess g JOIN v0 ON v0.id = num(word) WHERE g.id = ?",
                  "SELECT * FROM guess g LEFT JOIN v0 ON v0.id = g.hits AND n > 0",
                  "SELECT * FROM guess g LEFT JOIN v2 ON v2.id = g.hits AND n > 0"));
      for (String view : List.of("v0", "v1", "v2", "v12")) {
        """
        SELECT * FROM $v WHERE id = ? AND n > 0
        SELECT * FROM $v WHERE id = ANY (?)
        SELECT * FROM unnest(CAST(? AS INT[])) AS wanted JOIN $v ON id = wanted
        SELECT * FROM $v WHERE body BETWEEN md5(?) AND md5(?) AND n > 0
        SELECT * FROM $v WHERE body LIKE 'a%' AND n > 0
        SELECT * FROM guess g JOIN $v v ON v.id = g.id WHERE g.id = ? AND n > 0
        SELECT * FROM guess g JOIN $v v ON v.id = g.hits WHERE g.word = ? AND n > 0
        """
            .lines()
            .forEach(query -> lookups.add(query.replace("$v", view)));
      }
      SoftAssertions all = new SoftAssertions();
      for (String lookup : lookups) {
        all.assertThat(db.queryFile("EXPLAIN QUERY PLAN " + lowered(lookup, db)))
            .as("%s", lookup)
            .anyMatch(step -> step.matches(".*SEARCH (memo|m) USING (?!AUTOMATIC).*"))
            .noneMatch(step -> step.matches(".*SCAN (memo|m)\\b.*"));
      }
      all.assertAll();
    }
  }

  @Test
  void leaveAStatementWithoutRiskAsItIs() throws Exception {
    try (Database db = open(true)) {
      String query = "SELECT * FROM v1 JOIN guess ON word = body WHERE v1.id > ? ORDER BY 1";
      assertThat(lowered(query, db)).doesNotContain("lockstep_", "OFFSET");
    }
  }
}
