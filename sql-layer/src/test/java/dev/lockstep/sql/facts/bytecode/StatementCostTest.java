package dev.lockstep.sql.facts.bytecode;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.sql.facts.bytecode.StatementCost.Loops;
import dev.lockstep.sql.pipeline.StatementAnalyzer;
import dev.lockstep.sql.runtime.connection.SqliteWriter;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What the compiled program tells of a write's time and memory. Checks each new SQLite. */
final class StatementCostTest {
  @TempDir private static Path directory;
  private static SqliteWriter writer;
  private static StatementAnalyzer analyzer;

  @BeforeAll
  static void open() throws SQLException {
    writer = SqliteWriter.open(directory.resolve("data.db"));
    for (String definition :
        List.of(
            "CREATE TABLE customer(id INTEGER PRIMARY KEY AUTOINCREMENT, mail TEXT UNIQUE, town"
                + " TEXT, since TEXT DEFAULT CURRENT_TIMESTAMP)",
            "CREATE TABLE bill(id INTEGER PRIMARY KEY, customer INT REFERENCES customer, body"
                + " TEXT)",
            "CREATE TABLE audited(n INT)",
            "CREATE TABLE walked(n INT)",
            "CREATE VIRTUAL TABLE note USING fts5(body)",
            "CREATE TABLE ticket(id INTEGER PRIMARY KEY AUTOINCREMENT)",
            "CREATE TRIGGER own AFTER INSERT ON ticket BEGIN INSERT INTO customer(mail) VALUES"
                + " (new.id); END",
            "CREATE TABLE serial (next_val BIGINT NOT NULL, increment_by BIGINT NOT NULL)",
            "CREATE TRIGGER issued AFTER UPDATE ON serial BEGIN INSERT INTO audited VALUES (1);"
                + " END",
            "CREATE TRIGGER audit AFTER INSERT ON audited BEGIN INSERT INTO bill VALUES (NULL,"
                + " new.n, ''); END",
            "CREATE TRIGGER walk AFTER INSERT ON walked BEGIN SELECT max(x) FROM (WITH RECURSIVE"
                + " i(x) AS (SELECT 1 UNION SELECT x + 1 FROM i) SELECT x FROM i); END")) {
      writer.execute(definition);
    }
    analyzer = StatementAnalyzer.open(directory.resolve("data.db"));
  }

  @AfterAll
  static void close() throws SQLException {
    analyzer.close();
    writer.close();
  }

  private static StatementCost costOf(String sql) throws Exception {
    return analyzer.analyze(sql).statements().get(0).cost();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      value = {
        "NONE; INSERT INTO customer(mail) VALUES (?)",
        "NONE; INSERT INTO customer(mail) VALUES (?) RETURNING id",
        "NONE; INSERT INTO bill VALUES (?, ?, ?), (?, ?, ?)",
        "NONE; INSERT INTO customer(mail) VALUES (?) ON CONFLICT (mail) DO UPDATE SET town = ?",
        "NONE; INSERT INTO audited VALUES (?)",
        "NONE; UPDATE customer SET town = ? WHERE mail = ?",
        "NONE; UPDATE bill SET body = ? WHERE id IN (?, ?, ?)",
        "NONE; DELETE FROM bill WHERE id = ?",
        "NONE; INSERT INTO ticket VALUES (NULL)",
        "NONE; SELECT nextval('serial')",
        "NONE; INSERT INTO audited VALUES (nextval('serial'))",
        "OVER_ROWS; INSERT INTO note(note) VALUES ('rebuild')",
        "OVER_ROWS; INSERT INTO audited SELECT count(*) FROM sqlite_sequence a, sqlite_sequence b",
        "OVER_ROWS; DELETE FROM customer WHERE id = ?",
        "OVER_ROWS; DELETE FROM audited",
        "OVER_ROWS; UPDATE customer SET town = ? WHERE town = ?",
        "OVER_ROWS; UPDATE bill SET body = (SELECT count(*) FROM customer) WHERE id = 1",
        "OVER_ROWS; INSERT INTO audited SELECT value FROM json_each(?)",
        "OVER_ROWS; INSERT INTO audited SELECT rank() OVER (ORDER BY town) FROM customer",
        "OVER_ROWS; INSERT INTO audited SELECT b.id FROM customer c LEFT JOIN bill b ON b.body ="
            + " c.town",
        "OVER_ROWS; WITH v(x) AS (VALUES (1), (2), (3)) INSERT INTO audited SELECT count(*) FROM v"
            + " a, v b, v c, v d, v e, v f, v g, v h",
        "OVER_ROWS; CREATE INDEX by_town ON customer(town)",
        "OVER_ROWS; ANALYZE",
        "RECURSIVE; INSERT INTO walked VALUES (1)",
        "RECURSIVE; INSERT INTO audited WITH i(x) AS (SELECT 1 UNION ALL SELECT x + 1 FROM i ORDER"
            + " BY 1) SELECT x FROM i",
        "RECURSIVE; CREATE TABLE t AS WITH RECURSIVE i(x) AS (SELECT 1 UNION ALL SELECT x FROM i)"
            + " SELECT x FROM i"
      })
  void loopsAreFound(Loops expected, String sql) throws Exception {
    assertThat(costOf(sql).loops()).isEqualTo(expected);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      value = {
        "0; INSERT INTO customer(mail) VALUES (?)",
        "0; INSERT INTO bill VALUES (?, ?, datetime('now'))",
        "1; UPDATE bill SET body = ? WHERE id = ?",
        "2; UPDATE bill SET body = body || ? WHERE id = ?",
        "3; INSERT INTO bill VALUES (1, NULL, hex(randomblob(?)) || ?)"
      })
  void largeValuesAreCounted(int expected, String sql) throws Exception {
    assertThat(costOf(sql).largeValues()).isEqualTo(expected);
  }
}
