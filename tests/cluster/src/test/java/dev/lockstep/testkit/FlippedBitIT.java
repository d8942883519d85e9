package dev.lockstep.testkit;

import static dev.lockstep.testkit.VoidedWriteIT.outcome;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.lockstep.server.node.CheckOptions;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** With {@code confirm_all_writes}, a wrong value in the leader's file loses no commit. */
@Tag("slow")
final class FlippedBitIT {
  private static final Duration PATIENCE = Duration.ofMinutes(3);

  @TempDir private Path directory;
  private LocalCluster cluster;
  private String url;

  @BeforeEach
  void start() throws Exception {
    // The periodic comparison must not find the bit first.
    cluster =
        LocalCluster.start(
            directory,
            3,
            config -> config.withChecks(CheckOptions.of(Integer.MAX_VALUE, Integer.MAX_VALUE)));
    url = cluster.jdbcUrl();
    cluster.awaitLeader(PATIENCE);
    run("CREATE TABLE customer (id INTEGER PRIMARY KEY, iban TEXT); CREATE TABLE payment (id INT)");
    run("INSERT INTO customer VALUES (1, 'IBAN' || 399000)");
    run("ALTER DATABASE SET confirm_all_writes = on");
  }

  @AfterEach
  void stop() {
    cluster.close();
  }

  @Test
  void commitThatReadTheWrongValueStaysOrIsRefused() throws Exception {
    await().atMost(PATIENCE).until(() -> status("n1", "setting.confirmAllWrites").equals("on"));
    Path file = cluster.stateFile("n1");
    cluster.stop("n1");
    flipBit(file);
    cluster.start("n1");
    await().atMost(PATIENCE).ignoreExceptions().until(this::makeFirstNodeLead);

    int acknowledged = 0;
    try (Connection connection = DriverManager.getConnection(url + SteadyWriters.PATIENT);
        Statement statement = connection.createStatement()) {
      connection.setTransactionIsolation(Connection.TRANSACTION_SERIALIZABLE);
      connection.setAutoCommit(false);
      statement.execute("SELECT iban FROM customer WHERE id = 1");
      statement.execute("INSERT INTO payment VALUES (1)");
      connection.commit();
      acknowledged++;
    } catch (SQLException e) {
      assertThat(e.getSQLState()).isIn("58000", "40001");
    }
    String copy = outcome(url, "INSERT INTO payment SELECT id FROM customer WHERE iban LIKE '%1'");
    assertThat(copy).matches("(?s)ok|58000.*");

    // The sound members have exactly what was acknowledged.
    cluster.stop("n1");
    assertThat(payments()).isEqualTo(acknowledged);
  }

  @Test
  void everyFormOfWriteIsConfirmedUntilTheSettingIsOff() throws Exception {
    run("ALTER DATABASE SET auto_analyze = off");
    List<Write> writes =
        List.of(
            () -> run("INSERT INTO payment VALUES (1)"),
            () -> run("DO $$ BEGIN INSERT INTO payment VALUES (2); END $$"),
            this::commitTransaction);
    String leader = cluster.awaitLeader(PATIENCE);
    for (Write write : writes) {
      long before = number(leader, "entries.confirmed");
      write.run();
      await().atMost(PATIENCE).until(() -> number(leader, "entries.confirmed") > before);
    }
    assertThat(payments()).isEqualTo(3);

    run("ALTER DATABASE SET confirm_all_writes = off");
    long before = number(leader, "entries.confirmed");
    run("INSERT INTO payment VALUES (4)");

    assertThat(number(leader, "entries.confirmed")).isEqualTo(before);
    assertThat(status(leader, "setting.confirmAllWrites")).isEqualTo("off");
  }

  private interface Write {
    void run() throws Exception;
  }

  private void commitTransaction() throws SQLException {
    try (Connection connection = DriverManager.getConnection(url + SteadyWriters.PATIENT);
        Statement statement = connection.createStatement()) {
      connection.setAutoCommit(false);
      statement.execute("INSERT INTO payment VALUES (3)");
      connection.commit();
    }
  }

  private static void flipBit(Path file) throws IOException {
    String content = Files.readString(file, StandardCharsets.ISO_8859_1);
    assertThat(content.contains("IBAN399000")).isTrue();
    Files.writeString(
        file, content.replace("IBAN399000", "IBAN399001"), StandardCharsets.ISO_8859_1);
  }

  private boolean makeFirstNodeLead() throws Exception {
    String leader = cluster.awaitLeader(PATIENCE);
    if (!leader.equals("n1")) {
      cluster.transferLeadership("n1");
    }
    return leader.equals("n1");
  }

  private int payments() throws SQLException {
    try (Connection connection = DriverManager.getConnection(url + SteadyWriters.PATIENT);
        Statement statement = connection.createStatement();
        ResultSet row = statement.executeQuery("SELECT count(*) FROM payment")) {
      row.next();
      return row.getInt(1);
    }
  }

  private void run(String sql) throws Exception {
    assertThat(outcome(url, sql)).isEqualTo("ok");
  }

  private String status(String id, String key) {
    return cluster.status(id).values().getOrDefault(key, "");
  }

  private long number(String id, String key) {
    return Long.parseLong("0" + status(id, key));
  }
}
