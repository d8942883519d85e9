package dev.lockstep.testkit.jdbc;

import static dev.lockstep.testkit.jdbc.Clients.run;
import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.testkit.LocalCluster;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Autocommit upserts beside an open transaction that has drawn a key. */
@Tag("slow")
final class UpsertKeysIT {
  @TempDir static Path directory;
  private static LocalCluster cluster;
  private final Clients clients = new Clients(cluster);

  @BeforeAll
  static void startNodes() throws Exception {
    cluster = LocalCluster.start(directory, 1);
  }

  @AfterAll
  static void stopNodes() {
    cluster.close();
  }

  @AfterEach
  void disconnect() throws SQLException {
    clients.close();
  }

  private Connection open;

  /** The table has the row 1, and the open transaction the key 2. */
  @BeforeEach
  void drawAKey() throws SQLException {
    clients.autocommit(
        """
        DROP TABLE IF EXISTS tag;
        CREATE TABLE tag (id INTEGER PRIMARY KEY, name TEXT UNIQUE, uses INT DEFAULT 0);
        INSERT INTO tag (name) VALUES ('old')\
        """);
    open = clients.begin();
    assertThat(run(open, "INSERT INTO tag (name) VALUES ('open') RETURNING id"))
        .containsExactly("2");
  }

  @Test
  void ownReturningClauseGivesTheGeneratedKeys() throws SQLException {
    String upsert =
        "INSERT INTO tag (name) VALUES (?) ON CONFLICT (name) DO UPDATE SET uses = uses + 1"
            + " RETURNING uses";
    try (PreparedStatement statement =
        open.prepareStatement(upsert, Statement.RETURN_GENERATED_KEYS)) {
      statement.setString(1, "old");
      assertThat(statement.executeUpdate()).isEqualTo(1);
      assertThat(generatedUses(statement)).containsExactly(1);

      statement.addBatch();
      statement.addBatch();
      assertThat(statement.executeBatch()).containsExactly(1, 1);
      assertThat(generatedUses(statement)).containsExactly(2, 3);
    }
    open.commit();
  }

  private static List<Integer> generatedUses(Statement statement) throws SQLException {
    List<Integer> uses = new ArrayList<>();
    try (ResultSet keys = statement.getGeneratedKeys()) {
      while (keys.next()) {
        uses.add(keys.getInt("uses"));
      }
    }
    return uses;
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "INSERT INTO tag (name) VALUES (?) ON CONFLICT (name) DO UPDATE SET uses = uses + 1",
        "INSERT INTO tag (id, name) VALUES (NULL, ?) ON CONFLICT DO NOTHING",
        "INSERT OR IGNORE INTO tag (name) VALUES (?)",
        "INSERT OR REPLACE INTO tag (name) VALUES (?)",
        "REPLACE INTO tag (name) VALUES (?)"
      })
  void aNewRowGetsAnotherKey(String sql) throws SQLException {
    List<String> keys = write(sql, 1, "new");
    open.commit();

    assertThat(clients.autocommit("SELECT name FROM tag ORDER BY id"))
        .containsExactly("old", "open", "new");
    assertThat(clients.autocommit("SELECT id FROM tag WHERE name = 'new'")).isEqualTo(keys);
  }

  @Test
  void aLargeBatchKeepsTheKeysThatItReturns() throws SQLException {
    try (PreparedStatement batch =
        open.prepareStatement(
            "INSERT INTO tag (uses) VALUES (?)", Statement.RETURN_GENERATED_KEYS)) {
      for (int key = 3; key <= 5_000; key++) {
        batch.setInt(1, key);
        batch.addBatch();
      }
      batch.executeBatch();
    }

    assertThat(write("REPLACE INTO tag (name) VALUES (?)", 1, "new")).containsExactly("5001");
    open.commit();

    assertThat(clients.autocommit("SELECT count(*) FROM tag WHERE id = uses"))
        .containsExactly("4998");
  }

  @Test
  void anUpdatedOrIgnoredRowKeepsItsKey() throws SQLException {
    String upsert = "INSERT INTO tag (name) VALUES (?) ON CONFLICT (name) DO UPDATE SET uses = ?";

    assertThat(write(upsert, 1, "old", 7)).containsExactly("1");
    assertThat(write("INSERT OR IGNORE INTO tag (name) VALUES (?)", 0, "old")).isEmpty();
    open.commit();

    assertThat(clients.autocommit("SELECT id || name || uses FROM tag ORDER BY id"))
        .containsExactly("1old7", "2open0");
  }

  /** Writes in autocommit mode, and returns the generated keys. */
  private static List<String> write(String sql, int count, Object... values) throws SQLException {
    try (Connection connection = DriverManager.getConnection(cluster.jdbcUrl());
        PreparedStatement statement =
            connection.prepareStatement(sql, Statement.RETURN_GENERATED_KEYS)) {
      for (int i = 0; i < values.length; i++) {
        statement.setObject(i + 1, values[i]);
      }
      assertThat(statement.executeUpdate()).isEqualTo(count);
      return Clients.firstColumn(statement.getGeneratedKeys());
    }
  }
}
