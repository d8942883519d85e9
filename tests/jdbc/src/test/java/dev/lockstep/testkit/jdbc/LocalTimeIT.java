package dev.lockstep.testkit.jdbc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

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
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code localtime} is the time of the connection's zone, whatever runs the statement where. */
@Tag("slow")
final class LocalTimeIT {
  private static final Duration PATIENCE = Duration.ofMinutes(5);
  @TempDir static Path directory;
  private static LocalCluster cluster;

  @BeforeAll
  static void start() throws Exception {
    cluster = LocalCluster.startInSqliteMode(directory, 3);
    cluster.awaitLeader(PATIENCE);
    try (Connection connection = connect("");
        Statement statement = connection.createStatement()) {
      statement.execute(
          "CREATE TABLE visit(id INTEGER PRIMARY KEY, at DEFAULT (datetime('now', 'localtime')),"
              + " utc DEFAULT CURRENT_TIMESTAMP)");
      statement.execute("CREATE TABLE note(at)");
      statement.execute(
          "CREATE TRIGGER noted AFTER INSERT ON note BEGIN"
              + " UPDATE note SET at = datetime(at, 'localtime') WHERE rowid = new.rowid; END");
    }
  }

  @AfterAll
  static void stop() {
    cluster.close();
  }

  private static Connection connect(String properties) throws SQLException {
    return DriverManager.getConnection(cluster.jdbcUrl() + "?" + properties);
  }

  private static String text(Statement statement, String query) throws SQLException {
    try (ResultSet rows = statement.executeQuery(query)) {
      StringBuilder text = new StringBuilder();
      while (rows.next()) {
        text.append(text.isEmpty() ? "" : " ").append(rows.getString(1));
      }
      return text.toString();
    }
  }

  /** Kolkata is always 5:30 h ahead, so that any day will do. */
  @Test
  void defaultsAndTransactionsHaveItThroughALostLeader() throws Exception {
    try (Connection connection = connect("timeZone=Asia/Kolkata");
        Statement statement = connection.createStatement()) {
      statement.execute("DELETE FROM visit");
      statement.execute("INSERT INTO visit(id) VALUES (1)");
      connection.setAutoCommit(false);
      statement.execute("INSERT INTO visit(id) VALUES (2)");
      String before = text(statement, "SELECT datetime('2026-01-01', 'localtime')");
      cluster.stop(cluster.awaitLeader(PATIENCE));
      statement.execute("INSERT INTO visit(id) VALUES (3)");
      connection.commit();

      assertThat(before).isEqualTo("2026-01-01 05:30:00");
      assertThat(text(statement, "SELECT round((julianday(at) - julianday(utc)) * 48) FROM visit"))
          .isEqualTo("11.0 11.0 11.0");
    } finally {
      for (String node : new String[] {"n1", "n2", "n3"}) {
        if (!cluster.running().contains(node)) {
          cluster.start(node);
        }
      }
    }
    assertAlike();
  }

  private static void assertAlike() {
    await()
        .atMost(PATIENCE)
        .until(() ->
            cluster.running().stream().map(id -> cluster.status(id).digest()).distinct().count()
                == 1);
  }

  @Test
  void triggersAndParametersHaveIt() throws SQLException {
    try (Connection connection = connect("timeZone=Europe/Berlin");
        Statement statement = connection.createStatement();
        PreparedStatement insert =
            connection.prepareStatement("INSERT INTO note VALUES (datetime(?, ?))")) {
      statement.execute("DELETE FROM note");
      statement.execute("INSERT INTO note VALUES ('2026-07-01 12:00:00')");
      insert.setString(1, "2026-01-01 12:00:00");
      insert.setString(2, "utc");
      insert.addBatch();
      insert.setString(1, "2026-01-01 12:00:00");
      insert.setString(2, "localtime");
      insert.addBatch();
      insert.executeBatch();

      assertThat(text(statement, "SELECT at FROM note ORDER BY rowid"))
          .isEqualTo("2026-07-01 14:00:00 2026-01-01 12:00:00 2026-01-01 14:00:00");
    }
  }

  @Test
  void allNodesReadAlike() throws SQLException {
    for (String target : new String[] {"primary", "preferFollower"}) {
      try (Connection connection =
              connect("timeZone=America/New_York&readOnly=true&targetServerType=" + target);
          Statement statement = connection.createStatement()) {
        String query = "SELECT datetime('2026-07-01 12:00:00', 'localtime')";
        assertThat(text(statement, query)).as(target).isEqualTo("2026-07-01 08:00:00");
        connection.setAutoCommit(false);
        assertThat(text(statement, query)).as(target).isEqualTo("2026-07-01 08:00:00");
      }
    }
  }

  @Test
  void withoutAZoneItIsUtc() throws SQLException {
    for (String properties : new String[] {"", "timeZone=Europe/Berlin&localtime=UTC"}) {
      try (Connection connection = connect(properties);
          Statement statement = connection.createStatement()) {
        assertThat(text(statement, "SELECT datetime('2026-07-01 12:00:00', 'localtime')"))
            .as(properties)
            .isEqualTo("2026-07-01 12:00:00");
      }
    }
    assertThatThrownBy(() -> connect("timeZone=Berlin")).hasMessageContaining("Europe/Berlin");
  }

  @Test
  void noIndexDependsOnTheZoneOfWhoWrites() throws SQLException {
    try (Connection connection = connect("timeZone=Europe/Berlin");
        Statement statement = connection.createStatement()) {
      statement.execute("CREATE TABLE shown(at, how)");
      statement.execute("CREATE INDEX shown_at ON shown(datetime(at, how))");
      String insert = "INSERT INTO shown VALUES ('2026-07-01', 'localtime')";

      assertThatThrownBy(() -> statement.execute(insert)).hasMessageContaining("only be UTC");
      statement.execute("INSERT INTO shown VALUES ('2026-07-01', '+1 day')");
      statement.execute("DROP TABLE shown");
    }
  }
}
