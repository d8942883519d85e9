package dev.lockstep.web;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lockstep.testkit.LocalCluster;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An old password cannot undo its reset, although its connections are still open. */
@Tag("slow")
final class PasswordResetIT {
  private static LocalCluster cluster;
  private static WebPort port;
  private static WebClient admin;

  @BeforeAll
  static void start(@TempDir Path directory) throws Exception {
    cluster = TestPorts.startCluster(directory, 1);
    port = TestPorts.open(cluster);
    new WebClient(port.uri()).attempt("CREATE USER admin SUPERUSER PASSWORD 'a'");
    admin = new WebClient(port.uri()).as("admin:a");
  }

  @AfterAll
  static void stop() {
    port.close();
    cluster.close();
  }

  @Test
  void aRememberedTokenCannotUndoAResetMadeElsewhere() throws SQLException {
    admin.run("CREATE USER ann PASSWORD 'old'");
    WebClient old = admin.as("ann:old");
    old.run("SELECT 1");

    try (Connection jdbc = connect("admin", "a")) {
      execute(jdbc, "ALTER USER ann PASSWORD 'new'");
    }

    assertThat(old.stream().error("ALTER USER ann PASSWORD 'old'")).isEqualTo("SQLITE_AUTH 28000");
    assertThat(old.attempt("SELECT 1").status()).isEqualTo(401);
    assertThat(admin.as("ann:new").run("SELECT 1")).isEqualTo("1");
  }

  @Test
  void aTokenEndsWhenItHasChangedItsOwnPassword() {
    admin.run("CREATE USER bob PASSWORD 'old'");
    WebClient old = admin.as("bob:old");

    old.attempt("ALTER USER bob PASSWORD 'new'");

    assertThat(old.attempt("ALTER USER bob PASSWORD 'old'").status()).isEqualTo(401);
  }

  @Test
  void anAdministratorsConnectionSurvivesItsOwnChangesButNoReset() throws SQLException {
    admin.run("CREATE USER chief SUPERUSER PASSWORD 'one'");
    try (Connection chief = connect("chief", "one")) {
      execute(chief, "ALTER USER chief PASSWORD 'two'");
      execute(chief, "BEGIN", "ALTER USER chief PASSWORD 'undone'", "ROLLBACK");
      execute(
          chief,
          "BEGIN",
          "ALTER USER chief PASSWORD 'three'",
          "ALTER USER chief PASSWORD 'four'",
          "COMMIT");
      execute(chief, "CREATE USER clerk");
      connect("chief", "four").close();

      admin.run("ALTER USER chief PASSWORD NULL");

      for (String sql :
          List.of(
              "ALTER USER chief PASSWORD 'one'",
              "CREATE USER spare SUPERUSER PASSWORD 's'",
              "GRANT chief TO clerk")) {
        assertThatThrownBy(() -> execute(chief, sql))
            .hasFieldOrPropertyWithValue("SQLState", "28000");
      }
      execute(chief, "SELECT 1");
    }
  }

  @Test
  void aChangeThatRacesWithTheResetLoses() throws Exception {
    admin.run("CREATE USER eve");
    for (int round = 0; round < 5; round++) {
      admin.run("ALTER USER eve PASSWORD 'old'");
      try (Connection eve = connect("eve", "old")) {
        CompletableFuture<?> reset =
            CompletableFuture.runAsync(() -> admin.run("ALTER USER eve PASSWORD 'new'"));

        assertThatThrownBy(
                () -> {
                  for (boolean wasReset = false; !wasReset; ) {
                    wasReset = reset.isDone();
                    execute(eve, "ALTER USER eve PASSWORD 'old'");
                  }
                })
            .hasMessageStartingWith("the password has changed");
        reset.get();
      }
      connect("eve", "new").close();
    }
  }

  private static Connection connect(String user, String password) throws SQLException {
    return DriverManager.getConnection(cluster.jdbcUrl() + "?loginTimeout=5m", user, password);
  }

  private static void execute(Connection connection, String... statements) throws SQLException {
    try (Statement statement = connection.createStatement()) {
      for (String sql : statements) {
        statement.execute(sql);
      }
    }
  }
}
