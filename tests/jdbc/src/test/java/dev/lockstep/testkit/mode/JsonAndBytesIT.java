package dev.lockstep.testkit.mode;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.testkit.LocalCluster;
import java.nio.file.Path;
import java.sql.SQLException;
import java.sql.Statement;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What the scripts for JSON, BYTEA and CITEXT cannot ask PostgreSQL, such as older columns. */
@Tag("slow")
final class JsonAndBytesIT {
  private static LocalCluster cluster;
  private static TypedSession sql;

  @BeforeAll
  static void start(@TempDir Path directory) throws Exception {
    cluster = LocalCluster.startInSqliteMode(directory, 1);
    sql = TypedSession.open(cluster.jdbcUrl());
    // SQLite's mode declares these columns as 0.2.0 did.
    sql.run("CREATE TABLE old (id INT, d JSONB, b BYTEA, c CITEXT, t TEXT)");
    sql.run("INSERT INTO old VALUES (1, jsonb('{\"a\":1}'), '\\x41', 'A', '{}')");
    sql.run("CREATE INDEX old_t ON old (json(t) ->> 'a')");
    sql.run("ALTER DATABASE SET sql_mode = standard");
    sql.close();
    sql = TypedSession.open(cluster.jdbcUrl());
    sql.run("SELECT * FROM old");
  }

  @AfterAll
  static void stop() throws SQLException {
    try {
      sql.close();
    } finally {
      cluster.close();
    }
  }

  @Test
  void olderColumnsKeepTheirValuesUntilTheyAreConverted() throws SQLException {
    sql.run("INSERT INTO old (id, d) VALUES (2, 'no JSON')");
    sql.run("ALTER TABLE old ALTER id TYPE BIGINT");
    assertThat(sql.run("SELECT d FROM old WHERE id = 2")).containsExactly("no JSON");
    assertThat(
            sql.run("SELECT d || '{\"b\":2}', d @> '{}', length(b), c = 'a' FROM old WHERE id = 1"))
        .containsExactly("{\"a\": 1, \"b\": 2} true 4 false");
    sql.assertRefused("22P02", "ALTER TABLE old ALTER d TYPE JSONB")
        .hasMessageContaining("no JSON");

    sql.run("DELETE FROM old WHERE id = 2");
    sql.run("CREATE INDEX old_d ON old ((d ->> 'a'))");
    sql.run("ALTER TABLE old ALTER d TYPE JSONB, ALTER b TYPE BYTEA, ALTER c TYPE CITEXT");

    assertThat(sql.run("SELECT d, length(b), c = 'a' FROM old"))
        .containsExactly("{\"a\": 1} 1 true");
    assertThat(sql.run("SELECT sql FROM sqlite_schema WHERE name = 'old'").get(0))
        .contains("d JSONB, b BYTEA, c CITEXT, t");
    assertThat(plan("SELECT * FROM old WHERE d ->> 'a' = '1'")).contains("old_d");
    assertThat(plan("SELECT * FROM old WHERE t::jsonb ->> 'a' = '1'")).contains("old_t");
  }

  @Test
  void boundValuesTakeTheTypesOfTheirPlaces() throws SQLException {
    sql.run("CREATE TABLE bound (d JSONB, b BYTEA, c CITEXT UNIQUE)");
    sql.run("INSERT INTO bound VALUES (?, ?, ?)", "{\"a\":1}", new byte[] {0}, "Zoë");
    sql.run(
        "UPDATE bound SET d = jsonb_set(d || ?, ?::text[], ?) - ? WHERE d ?? ?",
        "{\"b\":2}",
        "{c}",
        "[3,4]",
        "a",
        "a");

    assertThat(
            sql.run(
                "SELECT d, d ->> ? FROM bound WHERE ? <@ d AND b = ? AND c = ?",
                "c",
                "{}",
                new byte[] {0},
                "ZOË"))
        .containsExactly("{\"b\": 2, \"c\": [3, 4]} [3, 4]");
    assertThat(sql.run("SELECT jsonb_build_array(?, ?, ?::boolean)", "1", 1, true))
        .containsExactly("[\"1\", 1, true]");
    assertThat(plan("SELECT * FROM bound WHERE c = 'x'")).contains("SEARCH");
    sql.run("INSERT INTO bound (c) VALUES (?)", "Élodie");
    sql.assertRefused("23505", "INSERT INTO bound (c) VALUES (?)", "élodie");
    assertThat(sql.run("SELECT c FROM bound WHERE c = ?::citext", "éLODIE"))
        .containsExactly("Élodie");
    sql.assertRefused("54000", "UPDATE bound SET d = ?", "[".repeat(100_000));
  }

  @Test
  void sqlitesFunctionsKeepTheirPaths() throws SQLException {
    sql.run("CREATE TABLE mixed AS SELECT '{\"a\":[1]}'::jsonb AS d");
    sql.run("UPDATE mixed SET d = jsonb_set(d, '$.b', d -> 'a') || json_object('c', '[2]'::jsonb)");

    assertThat(sql.run("SELECT d, d ->> '$.b[0]', e.value FROM mixed, jsonb_each(d, '$.c') e"))
        .containsExactly("{\"a\": [1], \"b\": [1], \"c\": [2]} 1 2");
  }

  @Test
  void hashesAndRandomBytesAreByteStrings() throws SQLException {
    sql.run("CREATE TABLE token (id INT, t TEXT DEFAULT encode(gen_random_bytes(4), 'hex'))");

    assertThat(
            sql.run(
                "INSERT INTO token (id) VALUES (1) RETURNING length(t), digest('', 'md5')::text"))
        .containsExactly("8 \\xd41d8cd98f00b204e9800998ecf8427e");
  }

  @Test
  void misspeltTypeWarnsAndKeepsItsValues() throws SQLException {
    try (Statement statement = sql.connection().createStatement()) {
      statement.execute("CREATE TABLE typo (e varchr(10))");
      assertThat(statement.getWarnings().getMessage()).contains("did you mean VARCHAR?");
    }
    assertThat(sql.run("INSERT INTO typo VALUES ('007') RETURNING e")).containsExactly("007");
  }

  private static String plan(String query) throws SQLException {
    return sql.run("EXPLAIN QUERY PLAN " + query).toString();
  }
}
