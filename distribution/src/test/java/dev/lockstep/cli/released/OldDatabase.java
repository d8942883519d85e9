package dev.lockstep.cli.released;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertAll;

import dev.lockstep.server.node.admin.AdminClient;
import java.io.IOException;
import java.net.URI;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** A running database with the content of a released file, however that has come back. */
record OldDatabase(ReleasedFile file, String url) {
  private static final String IN_UTC = "options=-c%20TimeZone=UTC";
  private static final String IN_TOKYO = "options=-c%20TimeZone=Asia/Tokyo";

  /** Waits until the leader has agreed on today's format, and has migrated all definitions. */
  void awaitMigration() {
    await()
        .atMost(ReleasedFile.PATIENCE)
        .pollInterval(Duration.ofMillis(20))
        .until(() -> Stream.of(url.split("/", -1)[2].split(",")).anyMatch(this::hasMigrated));
  }

  private boolean hasMigrated(String node) {
    URI address = URI.create("//" + node);
    String name = url.substring(url.lastIndexOf('/') + 1);
    try (AdminClient client =
        AdminClient.open(address.getHost(), address.getPort(), name, 5_000).client()) {
      return "true".equals(client.status().get("definitions.migrated"));
    } catch (IOException down) {
      return false;
    }
  }

  /** Connects in UTC. The checks visit other zones, which the guard allows only with a dialect. */
  Connection connect() throws SQLException {
    return file.has("sqlite") ? connectPlainly() : connect(IN_UTC + "&dialect=postgresql15");
  }

  /** Connects with the plain URL, as a program in UTC. */
  private Connection connectPlainly() throws SQLException {
    return file.has("sqlite") ? DriverManager.getConnection(url) : connect(IN_UTC);
  }

  Connection connect(String properties) throws SQLException {
    return DriverManager.getConnection(url + "?" + properties);
  }

  /** Runs the checks of the file's scripts, which change rows. */
  void verifyObjects(Connection connection, UnaryOperator<String> spelling)
      throws IOException, SQLException {
    assertAll(
        file.checks().stream()
            .map(check -> () -> check.withSql(spelling.apply(check.sql())).verify(connection)));
    assertThat(Check.run(connection, "PRAGMA integrity_check")).containsExactly("ok");
  }

  void verifyObjects() throws IOException, SQLException {
    try (Connection connection = connect()) {
      verifyObjects(connection, UnaryOperator.identity());
    }
  }

  /** Checks what the migration has made of definitions that were written without a dialect. */
  void verifyMigratedDefinitions() throws IOException, SQLException {
    if (file.has("plain")) {
      try (Connection connection = connect()) {
        assertAll(Check.allOf("migrated").stream().map(check -> () -> check.verify(connection)));
      }
    }
  }

  /** Checks the kind and both guards, and ends the guards. */
  void verifyKindAndGuards() throws SQLException {
    try (Connection connection = connectPlainly()) {
      assertThat(connection.getClientInfo("sqlMode"))
          .isEqualTo(file.has("sqlite") ? "sqlite" : "standard");
      assertThat(connection.getTransactionIsolation())
          .isEqualTo(Connection.TRANSACTION_SERIALIZABLE);
      if (!file.has("sqlite")) {
        verifyGuardOnTimestamps(connection);
        verifyGuardOnIsolation(connection);
      }
    }
  }

  private void verifyGuardOnTimestamps(Connection admin) throws SQLException {
    if (!file.hasTimestamps()) {
      connect(IN_TOKYO).close();
      Check.run(admin, "CREATE TABLE later (made TIMESTAMP)");
    } else {
      assertThatThrownBy(() -> connect(IN_TOKYO).close())
          .hasFieldOrPropertyWithValue("SQLState", "55000")
          .hasMessageContaining("timestamps = local");
      connect(IN_TOKYO + "&dialect=postgresql15").close();
      Check.run(admin, "ALTER DATABASE SET timestamps = local");
    }
    connect(IN_TOKYO).close();
  }

  private void verifyGuardOnIsolation(Connection admin) throws SQLException {
    assertThat(isolationWith(IN_UTC)).containsExactly("serializable");
    assertThat(isolationWith("dialect=postgresql15")).containsExactly("read committed");
    Check.run(admin, "ALTER DATABASE RESET default_transaction_isolation");
    assertThat(isolationWith(IN_UTC)).containsExactly("read committed");
  }

  private List<String> isolationWith(String properties) throws SQLException {
    try (Connection connection = connect(properties)) {
      return Check.run(connection, "SHOW transaction_isolation");
    }
  }
}
