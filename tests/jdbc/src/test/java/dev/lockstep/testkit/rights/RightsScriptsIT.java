package dev.lockstep.testkit.rights;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.testkit.LocalCluster;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Runs scripts whose lines are {@code user> statement}. After {@code =>} follow the statement's
 * rows or its SQLSTATE. A digit after a user's name stands for a further connection.
 */
final class RightsScriptsIT {
  private static final String PASSWORD = "long-enough";

  private final Map<String, Connection> connections = new HashMap<>();
  private LocalCluster cluster;

  @AfterEach
  void stop() throws SQLException {
    for (Connection connection : connections.values()) {
      connection.close();
    }
    cluster.close();
  }

  @ParameterizedTest
  @ValueSource(strings = {"owners", "tenants", "transactions", "sqlite-mode"})
  void eachStatementHasItsOutcome(String script, @TempDir Path directory) throws Exception {
    cluster =
        script.equals("sqlite-mode")
            ? LocalCluster.startInSqliteMode(directory, 1)
            : LocalCluster.start(directory, 1);
    try (Connection first = DriverManager.getConnection(cluster.jdbcUrl())) {
      run(first, "CREATE USER boss SUPERUSER PASSWORD '%s'".formatted(PASSWORD));
    }
    for (String user : List.of("ann", "bob", "migrations")) {
      run(connection("boss"), "CREATE USER %s PASSWORD '%s'".formatted(user, PASSWORD));
    }
    run(connection("boss"), "GRANT CREATE TO migrations");

    List<String> differences = new ArrayList<>();
    for (String line : linesOf(script)) {
      String[] parts = line.split("> ", 2);
      String[] step = parts[1].split(" => ", 2);
      try {
        String rows = run(connection(parts[0]), step[0]);
        if (step.length > 1 && !step[1].equals(rows)) {
          differences.add(line + " gives " + rows);
        }
      } catch (SQLException e) {
        if (step.length == 1 || !step[1].equals(e.getSQLState())) {
          differences.add(line + " fails with " + e.getSQLState() + ": " + e.getMessage());
        }
      }
    }
    assertThat(String.join("\n", differences)).isEmpty();
  }

  private static List<String> linesOf(String script) throws IOException {
    try (InputStream in = RightsScriptsIT.class.getResourceAsStream(script + ".txt")) {
      return new String(in.readAllBytes(), UTF_8)
          .replaceAll("\n +", " ")
          .lines()
          .filter(line -> !line.isEmpty() && !line.startsWith("--"))
          .toList();
    }
  }

  private Connection connection(String name) throws SQLException {
    if (!connections.containsKey(name)) {
      connections.put(
          name,
          DriverManager.getConnection(cluster.jdbcUrl(), name.replaceAll("\\d", ""), PASSWORD));
    }
    return connections.get(name);
  }

  private static String run(Connection connection, String sql) throws SQLException {
    try (Statement statement = connection.createStatement()) {
      StringJoiner rows = new StringJoiner(", ").setEmptyValue("nothing");
      ResultSet row = statement.execute(sql) ? statement.getResultSet() : null;
      while (row != null && row.next()) {
        StringJoiner values = new StringJoiner(" ");
        for (int i = 1; i <= row.getMetaData().getColumnCount(); i++) {
          values.add(row.getString(i));
        }
        rows.add(values.toString());
      }
      return rows.toString();
    }
  }
}
