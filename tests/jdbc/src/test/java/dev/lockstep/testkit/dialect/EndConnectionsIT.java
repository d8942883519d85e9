package dev.lockstep.testkit.dialect;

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
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The functions that cancel statements and end connections exist in the standard mode. */
final class EndConnectionsIT {
  private static final String PATIENCE = "?failoverTimeout=5m";

  @Test
  void functionsNeedNoSystemTableInTheirQuery(@TempDir Path data) throws Exception {
    try (LocalCluster cluster = LocalCluster.start(data, 1);
        Connection operator = DriverManager.getConnection(cluster.jdbcUrl() + PATIENCE);
        Connection other =
            DriverManager.getConnection(cluster.jdbcUrl() + PATIENCE + "&ApplicationName=other")) {
      String id =
          select(
              other,
              "SELECT connection_id FROM lockstep.connections WHERE application = ?",
              "other");

      assertThat(
              List.of(
                  select(operator, "SELECT lockstep_cancel(?)", "n1/9999"),
                  select(operator, "SELECT lockstep_terminate(?)", id)))
          .containsExactly("0", "1");
    }
  }

  @Test
  void functionsWorkBesidePostgresSyntaxAndTables(@TempDir Path data) throws Exception {
    try (LocalCluster cluster = LocalCluster.start(data, 1);
        Connection operator = DriverManager.getConnection(cluster.jdbcUrl() + PATIENCE);
        Connection other =
            DriverManager.getConnection(cluster.jdbcUrl() + PATIENCE + "&ApplicationName=other");
        Statement statement = operator.createStatement()) {
      statement.execute("CREATE TABLE banned (name TEXT)");
      statement.execute("INSERT INTO banned VALUES ('OTHER')");
      assertThat(select(other, "SELECT ?", "connected")).isEqualTo("connected");

      assertThat(select(operator, "SELECT lockstep_cancel(?::text)", "n1/9999")).isEqualTo("0");
      assertThat(
              select(
                  operator,
                  "SELECT lockstep_terminate(connection_id) FROM lockstep.connections"
                      + " JOIN banned ON application ILIKE name WHERE name = ?",
                  "OTHER"))
          .isEqualTo("1");
      assertThatThrownBy(() -> statement.execute("CREATE VIEW v AS SELECT lockstep_cancel('n1/1')"))
          .hasMessageContaining("cannot be part of a definition");
      assertThatThrownBy(() -> statement.execute("UPDATE banned SET name = lockstep_cancel(name)"))
          .hasMessageContaining("a write cannot use them");
    }
  }

  private static String select(Connection connection, String sql, String parameter)
      throws SQLException {
    try (PreparedStatement query = connection.prepareStatement(sql)) {
      query.setString(1, parameter);
      try (ResultSet row = query.executeQuery()) {
        assertThat(row.next()).isTrue();
        return row.getString(1);
      }
    }
  }
}
