package dev.lockstep.testkit.postgres;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.testkit.LocalCluster;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What the scripts cannot show: JDBC's methods, rights and large schemas. */
@Tag("slow")
final class HintsAndInformationIT {
  @TempDir private Path directory;
  private LocalCluster node;
  private Connection connection;
  private Statement statement;

  @BeforeEach
  void start() throws Exception {
    node = LocalCluster.start(directory, 1);
    connection = DriverManager.getConnection(node.jdbcUrl());
    statement = connection.createStatement();
    statement.execute("CREATE TABLE item (name TEXT)");
  }

  @AfterEach
  void stop() throws SQLException {
    try {
      connection.close();
    } finally {
      node.close();
    }
  }

  @Test
  void hintRunsLikeAnyStatementWithoutRows() throws SQLException {
    for (boolean autoCommit : List.of(true, false)) {
      connection.setAutoCommit(autoCommit);
      assertThat(statement.executeUpdate("SET lock_timeout = 0")).isZero();
      statement.addBatch("CREATE EXTENSION IF NOT EXISTS pgcrypto");
      statement.addBatch("INSERT INTO item VALUES ('a')");
      assertThat(statement.executeBatch()).containsExactly(Statement.SUCCESS_NO_INFO, 1);
    }
    connection.commit();
    connection.setReadOnly(true);
    try (PreparedStatement set = connection.prepareStatement("SET LOCAL work_mem = '1MB'")) {
      assertThat(set.execute()).isFalse();
    }
    assertThat(value(connection, "SELECT count(*) FROM item")).isEqualTo("[2]");
  }

  @Test
  void localSettingLetsOthersWrite() throws SQLException {
    statement.execute("CREATE TABLE other (n INT)");
    connection.setAutoCommit(false);
    statement.execute("SET LOCAL lock_timeout = 0");
    statement.execute("INSERT INTO item VALUES ('a')");
    try (Connection second = DriverManager.getConnection(node.jdbcUrl())) {
      assertThat(value(second, "INSERT INTO other VALUES (1)")).isEqualTo("1 changed");
    }
    connection.commit();
  }

  @Test
  void userWithoutRightsReadsTheSchemaButNoRows() throws SQLException {
    statement.execute("CREATE USER boss PASSWORD 'long enough' SUPERUSER");
    try (Connection boss = DriverManager.getConnection(node.jdbcUrl(), "boss", "long enough")) {
      assertThat(value(boss, "CREATE USER guest PASSWORD 'long enough'")).isEqualTo("done");
    }
    try (Connection guest = DriverManager.getConnection(node.jdbcUrl(), "guest", "long enough")) {
      assertThat(value(guest, "SET TIME ZONE 'UTC'")).isEqualTo("done");
      assertThat(
              value(
                  guest,
                  "SELECT table_name FROM information_schema.tables WHERE table_schema = 'public'"))
          .isEqualTo("[]");
      assertThat(value(guest, "SELECT tablename FROM pg_tables")).isEqualTo("[item]");
      assertThat(value(guest, "SELECT name FROM information_schema.tables, item"))
          .isEqualTo("42501");
    }
  }

  @Test
  void preparedQueryFollowsALargeSchema() throws SQLException {
    String columns =
        IntStream.range(0, 100)
            .mapToObj(i -> "column_" + i + " TEXT")
            .collect(Collectors.joining(", "));
    try (PreparedStatement query =
        connection.prepareStatement(
            "SELECT * FROM information_schema.columns WHERE table_name = ? AND ordinal_position"
                + " = ?")) {
      query.setString(1, "wide_7");
      query.setInt(2, 10);
      assertThat(query.executeQuery().next()).isFalse();
      for (int i = 0; i < 30; i++) {
        statement.execute("CREATE TABLE wide_" + i + " (" + columns + ")");
      }
      ResultSet row = query.executeQuery();
      assertThat(row.next()).isTrue();
      assertThat(row.getString("column_name")).isEqualTo("column_9");
    }
  }

  private static String value(Connection on, String sql) {
    return Answer.of(on, sql).value();
  }
}
