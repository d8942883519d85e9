package dev.lockstep.replica;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.jdbc.spi.RemoteReason;
import dev.lockstep.testkit.LocalCluster;
import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.Properties;
import java.util.concurrent.Callable;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;

/** What the tests do with connections that have a replica. */
final class Replicas {
  static final Duration PATIENCE = Duration.ofMinutes(3);

  private Replicas() {}

  static ConditionFactory patiently() {
    return Awaitility.await()
        .atMost(PATIENCE)
        .pollDelay(Duration.ZERO)
        .pollInterval(Duration.ofMillis(20))
        .pollInSameThread()
        .dontCatchUncaughtExceptions();
  }

  /** Returns a URL without a replica, to which properties can be appended with {@code &}. */
  static String url(LocalCluster cluster) {
    return cluster.jdbcUrl() + "?connectTimeout=3m&loginTimeout=3m&failoverTimeout=3m";
  }

  /**
   * Returns the URL of a replica of the feed {@code catalog}, which closes with its last
   * connection.
   */
  static String url(String plainUrl, Path directory) {
    return plainUrl
        + "&replicaFeed=catalog&replicaIdleTimeout=0&maxStaleness=10m&replica="
        + directory;
  }

  /** Connects, with pairs of names and values that override the URL's properties. */
  static Connection connect(String url, String... overrides) throws SQLException {
    Properties properties = new Properties();
    for (int i = 0; i < overrides.length; i += 2) {
      properties.setProperty(overrides[i], overrides[i + 1]);
    }
    return DriverManager.getConnection(url, properties);
  }

  static ReplicaStatus status(Connection connection) throws SQLException {
    return ReplicaStatus.of(connection).orElseThrow();
  }

  static void execute(Connection connection, String... statements) throws SQLException {
    try (Statement statement = connection.createStatement()) {
      for (String sql : statements) {
        statement.execute(sql);
      }
    }
  }

  /** Returns each row as its values, separated by bars. */
  static List<String> rows(Connection connection, String sql) throws SQLException {
    try (Statement statement = connection.createStatement();
        ResultSet row = statement.executeQuery(sql)) {
      List<String> rows = new ArrayList<>();
      while (row.next()) {
        List<String> values = new ArrayList<>();
        for (int i = 1; i <= row.getMetaData().getColumnCount(); i++) {
          values.add(text(row.getObject(i)));
        }
        rows.add(String.join("|", values));
      }
      return rows;
    }
  }

  static String text(Object value) {
    return value instanceof byte[] blob
        ? "x" + HexFormat.of().formatHex(blob)
        : String.valueOf(value);
  }

  static List<String> localRows(Connection connection, String sql) {
    return locally(connection, () -> rows(connection, sql));
  }

  /** Repeats a read until the replica answers, since a slow machine may send any read to a node. */
  static <T> T locally(Connection connection, Callable<T> read) {
    return patiently()
        .until(
            () -> {
              long before = status(connection).localReads();
              T result = read.call();
              return status(connection).localReads() > before
                  ? Optional.of(result)
                  : Optional.<T>empty();
            },
            Optional::isPresent)
        .orElseThrow();
  }

  /** Runs a query that must go to a node for the given reason. */
  static List<String> remoteRows(Connection connection, RemoteReason reason, String sql)
      throws SQLException {
    long before = status(connection).remoteReads().get(reason);
    List<String> rows = rows(connection, sql);
    assertThat(status(connection).remoteReads()).as(sql).containsEntry(reason, before + 1);
    return rows;
  }

  /** Starts a class in a process that has Spring Boot's sqlite-jdbc. */
  static Process startProcess(Class<?> main, Path output, String... arguments) throws IOException {
    return startProcess(List.of(), main, output, arguments);
  }

  /** Starts such a process through a wrapper, which gets the Java command as its arguments. */
  static Process startProcess(List<String> wrapper, Class<?> main, Path output, String... arguments)
      throws IOException {
    Path sqlite = Path.of("target/other-versions/sqlite-jdbc-3.53.4.0.jar");
    assertThat(sqlite).exists();
    List<String> command = new ArrayList<>(wrapper);
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.addAll(List.of("-Xmx256m", "-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "-cp"));
    command.add(sqlite + File.pathSeparator + System.getProperty("java.class.path"));
    command.add("-Dorg.sqlite.tmpdir=" + output.getParent());
    command.add(main.getName());
    command.addAll(List.of(arguments));
    return new ProcessBuilder(command)
        .redirectErrorStream(true)
        .redirectOutput(output.toFile())
        .start();
  }
}
