package dev.lockstep.testkit.jdbc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lockstep.testkit.LocalCluster;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A table that others refer to is rebuilt as SQLite's manual tells, and keeps its children. */
@Tag("slow")
final class RebuiltParentIT {
  private static final String REBUILD =
      "CREATE TABLE newer(id INTEGER PRIMARY KEY, name TEXT NOT NULL);"
          + " INSERT INTO newer SELECT id, name FROM artist;"
          + " DROP TABLE artist;"
          + " ALTER TABLE newer RENAME TO artist;";

  @TempDir static Path directory;
  private static LocalCluster cluster;

  private Connection connection;

  @BeforeAll
  static void start() throws Exception {
    cluster = LocalCluster.startInSqliteMode(directory, 3);
    cluster.awaitLeader(Duration.ofMinutes(5));
  }

  @AfterAll
  static void stop() {
    cluster.close();
  }

  @BeforeEach
  void connect() throws SQLException {
    connection = DriverManager.getConnection(cluster.jdbcUrl());
    execute("DROP TABLE IF EXISTS album; DROP TABLE IF EXISTS artist");
    execute("CREATE TABLE artist(id INTEGER PRIMARY KEY, name TEXT)");
    execute(
        "CREATE TABLE album(id INTEGER PRIMARY KEY,"
            + " artist INTEGER REFERENCES artist ON DELETE CASCADE)");
    execute("INSERT INTO artist VALUES (1, 'Nina'), (2, 'Miles')");
    execute("INSERT INTO album VALUES (10, 1), (20, 2), (21, 2)");
  }

  private void execute(String sql) throws SQLException {
    try (Statement statement = connection.createStatement()) {
      statement.execute(sql);
    }
  }

  private void assertRebuilt() throws SQLException {
    try (Connection closed = connection;
        Statement statement = closed.createStatement()) {
      try (ResultSet row = statement.executeQuery("SELECT count(*) FROM album")) {
        assertThat(row.next()).isTrue();
        assertThat(row.getInt(1)).isEqualTo(3);
      }
      assertThatThrownBy(() -> statement.execute("INSERT INTO album VALUES (30, 3)"))
          .isInstanceOfSatisfying(
              SQLException.class, e -> assertThat(e.getSQLState()).isEqualTo("23503"));
    }
  }

  @Test
  void byAlterTableAfterAClaimWhileTheLeaderChanges() throws Exception {
    execute("BEGIN");
    execute(
        "UPDATE artist SET name = gen_random_uuid() WHERE id IN (SELECT id FROM artist LIMIT 1 FOR"
            + " UPDATE SKIP LOCKED)");
    execute("ALTER TABLE artist ADD ref UUID DEFAULT gen_random_uuid()");
    String seen = new SqlSession(connection).query("SELECT * FROM artist");
    String leader = cluster.awaitLeader(Duration.ofMinutes(5));
    cluster.stop(leader);
    execute("COMMIT");
    cluster.start(leader);

    assertThat(new SqlSession(connection).query("SELECT * FROM artist")).isEqualTo(seen);
    assertRebuilt();
  }

  @Test
  void asOneTextThatSwitchesInItsMiddle() throws SQLException {
    execute(REBUILD.replace("DROP", "PRAGMA foreign_keys=OFF; DROP") + " PRAGMA foreign_keys=ON;");

    assertRebuilt();
  }

  @Test
  void asOneText() throws SQLException {
    execute("PRAGMA foreign_keys=OFF; " + REBUILD + " PRAGMA foreign_keys=ON;");
    assertRebuilt();
  }

  @Test
  void preparedStatementBetweenPragmasKeepsItsParameters() throws SQLException {
    try (Connection closed = connection;
        PreparedStatement insert =
            closed.prepareStatement(
                "PRAGMA foreign_keys=OFF; INSERT INTO album VALUES (30, ?); PRAGMA"
                    + " foreign_keys=ON")) {
      insert.setInt(1, 99);
      insert.execute();

      assertThat(new SqlSession(closed).query("SELECT artist FROM album WHERE id = 30"))
          .isEqualTo("99");
    }
  }

  @Test
  void inATransactionWhileTheLeaderChanges() throws Exception {
    execute("PRAGMA foreign_keys = OFF");
    connection.setAutoCommit(false);
    String[] steps = REBUILD.split(";");
    execute(steps[0]);
    String leader = cluster.awaitLeader(Duration.ofMinutes(5));
    cluster.stop(leader);
    for (int i = 1; i < steps.length; i++) {
      execute(steps[i]);
    }
    connection.commit();
    connection.setAutoCommit(true);
    execute("PRAGMA foreign_keys = ON");
    cluster.start(leader);
    assertRebuilt();
  }
}
