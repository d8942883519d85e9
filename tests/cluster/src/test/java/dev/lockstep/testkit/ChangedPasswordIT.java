package dev.lockstep.testkit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.lockstep.server.command.RenewSession;
import dev.lockstep.server.node.NodeSecurity;
import dev.lockstep.server.node.Secret;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Open connections whose password has changed. They last until the driver must log in again, as
 * after an election. Any pause of this JVM can cause one among three nodes, so there is only one.
 */
final class ChangedPasswordIT {
  private static final Duration PATIENCE = Duration.ofMinutes(5);
  private static final String ADMIN_PASSWORD = "it's secret";

  private static LocalCluster cluster;
  private static Connection admin;

  @BeforeAll
  static void start(@TempDir Path directory) throws Exception {
    NodeSecurity security = new NodeSecurity(null, null, new Secret(ADMIN_PASSWORD), true);
    cluster = LocalCluster.start(directory, 1, config -> config.withSecurity(security));
    admin =
        await()
            .atMost(PATIENCE)
            .ignoreExceptionsInstanceOf(SQLException.class)
            .until(() -> connect("admin", ADMIN_PASSWORD), connection -> true);
    execute(
        admin,
        "CREATE TABLE account (id int PRIMARY KEY, owner text);"
            + " INSERT INTO account VALUES (1, 'ann')");
  }

  @AfterAll
  static void stop() throws SQLException {
    try {
      admin.close();
    } finally {
      cluster.close();
    }
  }

  private static Connection connect(String user, String password) throws SQLException {
    return DriverManager.getConnection(cluster.jdbcUrl(), user, password);
  }

  private static void execute(Connection connection, String sql) throws SQLException {
    try (Statement statement = connection.createStatement()) {
      statement.execute(sql);
    }
  }

  private static String valueOf(Connection connection, String sql) throws SQLException {
    try (Statement statement = connection.createStatement();
        ResultSet row = statement.executeQuery(sql)) {
      return row.next() ? row.getString(1) : null;
    }
  }

  /** Creates a user, connects as that user, and changes the password. */
  private static Connection withOldPassword(String user) throws SQLException {
    execute(admin, "CREATE USER " + user + " PASSWORD 'old'; GRANT ALL ON account TO " + user);
    Connection connection = connect(user, "old");
    execute(admin, "ALTER USER " + user + " PASSWORD 'new'");
    return connection;
  }

  private static void assertWrongPassword(ThrowingCallable call) {
    assertThatThrownBy(call).hasFieldOrPropertyWithValue("SQLState", "28P01");
  }

  @Test
  void connectionsOfADroppedUserStayOutWhenItsNameReturns() throws Exception {
    execute(admin, "CREATE USER twice PASSWORD 'first'; GRANT ALL ON account TO twice");
    try (Connection idle = connect("twice", "first");
        Connection writing = connect("twice", "first");
        Connection fetching = connect("twice", "first");
        Statement cursor = fetching.createStatement()) {
      // Neither of these makes another user.
      execute(admin, "CREATE USER IF NOT EXISTS twice; ALTER USER twice PASSWORD 'second'");
      writing.setAutoCommit(false);
      execute(writing, "UPDATE account SET owner = owner");
      cursor.setFetchSize(1);
      ResultSet rows = cursor.executeQuery("VALUES (1), (2), (3)");
      assertThat(rows.next()).isTrue();

      execute(
          admin,
          "DROP USER twice; CREATE USER twice PASSWORD 'third'; GRANT ALL ON account TO twice");

      assertWrongPassword(() -> execute(idle, "SELECT * FROM account"));
      assertWrongPassword(writing::commit);
      assertWrongPassword(rows::next);
    }
  }

  @Test
  void statementCanBeCancelled() throws Exception {
    String endless =
        "WITH RECURSIVE r(n) AS (SELECT 1 UNION ALL SELECT n FROM r) SELECT count(*) FROM r";
    String running = "SELECT count(*) FROM lockstep.connections WHERE text LIKE 'WITH%'";
    try (ExecutorService thread = Executors.newSingleThreadExecutor();
        Connection connection = withOldPassword("impatient");
        Statement statement = connection.createStatement()) {
      statement.setQueryTimeout((int) PATIENCE.toSeconds());
      Future<Boolean> query = thread.submit(() -> statement.execute(endless));
      await().atMost(PATIENCE).until(() -> valueOf(admin, running).equals("1"));

      statement.cancel();

      assertThatThrownBy(query::get).cause().hasMessageContaining("user request");
    }
  }

  @Test
  @Tag("slow")
  void lockIsRenewed() throws Exception {
    AtomicBoolean renewed = new AtomicBoolean();
    try (Connection connection = withOldPassword("holder")) {
      cluster.tamper(
          "n1",
          command -> {
            renewed.compareAndSet(false, command instanceof RenewSession);
            return command;
          });
      execute(connection, "SELECT pg_advisory_lock(1)");

      await().atMost(PATIENCE).untilTrue(renewed);
    }
  }

  @Test
  void connectionEndsWithItsNode() throws Exception {
    try (Connection connection = withOldPassword("stranded")) {
      connection.setAutoCommit(false);
      execute(connection, "INSERT INTO account VALUES (2, 'bob')");

      cluster.stop("n1");
      cluster.start("n1");

      assertWrongPassword(() -> execute(connection, "INSERT INTO account VALUES (3, 'cy')"));
      assertThat(connection.isValid(0)).isFalse();
      assertThat(valueOf(admin, "SELECT count(*) FROM account")).isEqualTo("1");
    }
  }
}
