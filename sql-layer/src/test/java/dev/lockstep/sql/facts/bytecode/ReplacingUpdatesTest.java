package dev.lockstep.sql.facts.bytecode;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.sql.runtime.connection.Connections;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class ReplacingUpdatesTest {
  private static final List<String> WRITES =
      List.of(
          "UPDATE OR REPLACE t SET u = 1 WHERE id = 2",
          "UPDATE t SET u = 1 WHERE id = 2",
          "UPDATE OR ABORT t SET u = 3 WHERE id = 2",
          "UPDATE t SET v = 1",
          "INSERT INTO firing VALUES (1)",
          "REPLACE INTO t VALUES (2, NULL, 1, 0)",
          "INSERT INTO t VALUES (2, 1, 2, 0) ON CONFLICT (id) DO UPDATE SET u = 3",
          "DELETE FROM t");

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          REFERENCES t ON DELETE SET NULL     | INSERT ON child  | 3
          REFERENCES t ON DELETE SET DEFAULT  | INSERT ON child  | 3
          REFERENCES child ON DELETE SET NULL | INSERT ON child  | 3
          INT                                 | DELETE ON child  | 3
          REFERENCES t ON DELETE CASCADE      | INSERT ON child  | 0
          INT                                 | DELETE ON t      | 0
          INT                                 | UPDATE OF u ON t | 0
          """)
  void findsTheWritesThatCorruptAnIndex(String parent, String event, int corrupting)
      throws SQLException {
    for (String option : List.of("", "WITHOUT ROWID")) {
      String schema =
          """
          CREATE TABLE t (id INTEGER PRIMARY KEY, p %s, u UNIQUE ON CONFLICT REPLACE, v) %s;
          CREATE INDEX by_p ON t (p);
          CREATE TABLE child (id INTEGER PRIMARY KEY REFERENCES t ON DELETE CASCADE);
          CREATE TABLE firing (x);
          INSERT INTO t VALUES (1, NULL, 1, 0);
          INSERT INTO child VALUES (1);
          INSERT INTO t VALUES (2, 1, 2, 0);
          CREATE TRIGGER detaching AFTER %s BEGIN UPDATE t SET p = NULL; END;
          CREATE TRIGGER fired AFTER INSERT ON firing BEGIN UPDATE t SET u = 1 WHERE id = 2; END;
          PRAGMA foreign_keys = ON;
          """
              .formatted(parent, option, event);
      int found = 0;
      for (String write : WRITES) {
        found += corrupts(schema, write) ? 1 : 0;
      }
      assertThat(found).isEqualTo(corrupting);
    }
  }

  /** Runs the write, and asserts that its effect on the indexes was foreseen. */
  private static boolean corrupts(String schema, String write) throws SQLException {
    try (Connection connection = Connections.memory();
        Statement statement = connection.createStatement()) {
      statement.executeUpdate(schema);
      String endangered = Program.explain(connection, write).endangeredTable(connection);
      statement.execute(write);
      try (ResultSet check = statement.executeQuery("PRAGMA integrity_check")) {
        assertThat(endangered)
            .as(schema + write)
            .isEqualTo(check.getString(1).equals("ok") ? null : "t");
      }
      return endangered != null;
    }
  }
}
