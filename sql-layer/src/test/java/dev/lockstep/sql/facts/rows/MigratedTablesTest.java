package dev.lockstep.sql.facts.rows;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.sql.runtime.connection.Connections;
import dev.lockstep.sql.syntax.text.StatementSplitter;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class MigratedTablesTest {
  private static final String SCHEMA =
      """
      CREATE TABLE parent (id INTEGER PRIMARY KEY, n);
      CREATE TABLE child (id REFERENCES parent ON DELETE CASCADE);
      CREATE TABLE audit (n);
      CREATE TABLE other (n);
      CREATE VIEW below AS SELECT n FROM other;
      CREATE VIEW above AS SELECT n FROM below;
      CREATE TRIGGER noted AFTER DELETE ON child BEGIN INSERT INTO audit VALUES (1); END;
      CREATE VIRTUAL TABLE box USING rtree(id, low, high);
      """;

  private static MigratedTables start() throws SQLException {
    try (Connection connection = Connections.memory();
        Statement statement = connection.createStatement()) {
      statement.executeUpdate(SCHEMA);
      return MigratedTables.of(connection);
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '~',
      textBlock =
          """
          ALTER TABLE main."Parent" ADD m REFERENCES other | parent
          UPDATE parent SET n = replace((SELECT n FROM other), 1, 2) | parent
          UPDATE OR REPLACE parent SET id = 1 | parent child audit
          WITH c AS (SELECT 1) DELETE FROM 'parent' | parent child audit
          DROP TABLE IF EXISTS parent | parent child audit
          ALTER TABLE parent RENAME TO p; DELETE FROM p | p parent child audit
          SAVEPOINT s; DROP TRIGGER noted; ROLLBACK TO s; DELETE FROM child | child audit
          CREATE TRIGGER t INSERT ON audit BEGIN DELETE FROM other; END; DELETE FROM child \
            | child audit other below above
          UPDATE sqlite_schema SET sql = concat(rtrim(sql, ')'), \
            ', a REFERENCES audit ON DELETE SET NULL)') WHERE name = 'parent'; DELETE FROM audit \
            | audit parent child
          DROP VIEW below | below above
          CREATE UNIQUE INDEX i ON other (n) | i
          DELETE FROM box | box box_node box_parent box_rowid
          UPDATE sqlite_schema SET sql = 'CREATE TABLE parent (id UNIQUE ON CONFLICT REPLACE)' \
            WHERE name = 'parent' | parent child audit
          """)
  void findsWhatAScriptMayChange(String script, String expected) throws SQLException {
    MigratedTables tables = start();

    assertThat(StatementSplitter.split(script)).allMatch(tables::add);

    assertThat(tables.changed()).containsExactlyInAnyOrder(expected.split(" "));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "VACUUM",
        "DROP FEED f",
        "UPDATE sqlite_schema SET sql = rtrim(sql, ')') || ' ON UPDATE CASCADE)' WHERE name ="
            + " 'child'",
        "DELETE FROM sqlite_lockstep_access",
        "CREATE TABLE sqlite_lockstep_mode (problem)",
        "DELETE FROM sqlite_schema WHERE name = 'other'",
        "UPDATE sqlite_schema SET sql = replace(sql, 'a', 'b')",
        "UPDATE sqlite_schema SET sql = upper(sql) WHERE name = 'other' OR rootpage = 2"
      })
  void givesUpWhereAnyQueryMayBeAffected(String sql) throws SQLException {
    assertThat(start().add(sql)).isFalse();
  }
}
