package dev.lockstep.server.compare;

import static org.assertj.core.api.Assertions.assertThat;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Set;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class EntryEffectsTest {
  private static final String SCHEMA =
      """
      CREATE TABLE t (id INTEGER PRIMARY KEY, v, computed AS (v || ''));
      INSERT INTO t VALUES (1, 'a'), (2, 'b');
      CREATE TABLE w (k PRIMARY KEY, v) WITHOUT ROWID;
      CREATE TABLE "odd "" 😀_data" (rowid, oid, _rowid_);
      CREATE VIRTUAL TABLE f USING fts5 (body);
      CREATE VIEW door AS SELECT 1 AS v;
      CREATE TRIGGER through INSTEAD OF INSERT ON door BEGIN INSERT INTO w VALUES (1, new.v); END
      """;

  @ParameterizedTest
  @ValueSource(
      strings = {
        "INSERT INTO t VALUES (3, #)",
        "UPDATE t SET v = # WHERE id = 2",
        "DELETE FROM t WHERE id = #",
        "INSERT INTO door VALUES (#)",
        "INSERT INTO f VALUES (#)",
        "INSERT INTO \"odd \"\" 😀_data\" VALUES (0, 0, #)",
        "CREATE TABLE n AS SELECT # AS v",
        "CREATE VIEW n AS SELECT #",
        "CREATE TABLE n (v); INSERT INTO n VALUES (#); DROP TABLE t; ALTER TABLE n RENAME TO t",
        "WITH RECURSIVE n(i) AS (SELECT 3 UNION ALL SELECT i + 1 FROM n WHERE i < 60000) INSERT"
            + " INTO t SELECT i, iif(i = 59000, #, 0) FROM n"
      })
  void hashDiffersExactlyIfTheChangesDo(String script) throws SQLException {
    assertThat(hash(script.replace('#', '1')))
        .isEqualTo(hash(script.replace('#', '1')))
        .isNotEqualTo(hash(script.replace('#', '2')));
  }

  private static long hash(String script) throws SQLException {
    try (Connection connection = DriverManager.getConnection("jdbc:sqlite::memory:");
        Statement statement = connection.createStatement()) {
      statement.executeUpdate(SCHEMA);
      connection.setAutoCommit(false);
      try (EntryEffects effects = new EntryEffects(connection, script.startsWith("CREATE"))) {
        statement.executeUpdate(script);
        effects.addUnhookedTables(Set.of(script.split(";")));
        return effects.hash();
      }
    }
  }
}
