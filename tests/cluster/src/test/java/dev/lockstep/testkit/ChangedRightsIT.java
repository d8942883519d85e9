package dev.lockstep.testkit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.SQLTransactionRollbackException;
import java.sql.Statement;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** An administrator changes rights and the schema while a user is at work. */
@Tag("slow")
final class ChangedRightsIT {
  private static final String COPY = "UPDATE note SET v = (SELECT v FROM secret)";

  @TempDir private Path directory;
  private LocalCluster cluster;
  private Connection admin;
  private Connection clerk;

  private void start(LocalCluster started) throws Exception {
    cluster = started;
    try (Connection first = DriverManager.getConnection(cluster.jdbcUrl())) {
      run(first, "CREATE USER admin PASSWORD 'a' SUPERUSER");
    }
    admin = DriverManager.getConnection(cluster.jdbcUrl(), "admin", "a");
    run(
        admin,
        "CREATE USER clerk PASSWORD 'c'",
        "CREATE TABLE note AS SELECT 'empty' AS v",
        "CREATE TABLE secret AS SELECT 'old' AS v",
        "GRANT ALL ON note TO clerk",
        "GRANT ALL ON secret TO clerk");
    clerk = DriverManager.getConnection(cluster.jdbcUrl(), "clerk", "c");
  }

  @AfterEach
  void stop() throws Exception {
    try (LocalCluster nodes = cluster;
        Connection first = admin) {
      clerk.close();
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"SELECT v FROM note", "COMMIT"})
  void writeDoesNotRunAgainOnDataThatItsUserMayNoLongerRead(String next) throws Exception {
    start(LocalCluster.start(directory, 1));
    run(clerk, "BEGIN", COPY);
    run(admin, "REVOKE SELECT ON secret FROM clerk", "UPDATE secret SET v = 'new'");

    assertThatThrownBy(() -> run(clerk, next)).isInstanceOf(SQLTransactionRollbackException.class);
    assertThat(note()).isEqualTo("empty");
  }

  @Test
  void transactionSurvivesTheLossOfARightThatItHasNotUsed() throws Exception {
    start(LocalCluster.start(directory, 1));
    run(clerk, "BEGIN", COPY);
    run(admin, "REVOKE DELETE ON secret FROM clerk");
    run(clerk, "COMMIT");

    assertThat(note()).isEqualTo("old");
  }

  @Test
  void openTransactionDoesNotUndoADemotion() throws Exception {
    start(LocalCluster.start(directory, 1));
    run(admin, "ALTER USER clerk SUPERUSER");
    run(clerk, "BEGIN", "ALTER USER clerk SUPERUSER");
    run(admin, "ALTER USER clerk NOSUPERUSER");

    assertThatThrownBy(() -> run(clerk, "COMMIT"))
        .isInstanceOf(SQLTransactionRollbackException.class);
  }

  /** Only SQLite's kind lets a view outlive its table. */
  @Test
  void brokenViewDoesNotKeepUsersFromOtherTables() throws Exception {
    start(LocalCluster.startInSqliteMode(directory, 1));
    run(
        admin,
        "CREATE TABLE gone (v)",
        "CREATE VIEW broken AS SELECT * FROM gone",
        "CREATE VIEW whole AS SELECT 1",
        "DROP TABLE gone");
    run(clerk, COPY);

    assertThat(note()).isEqualTo("old");
  }

  private String note() throws SQLException {
    try (Statement statement = admin.createStatement();
        ResultSet row = statement.executeQuery("SELECT v FROM note")) {
      assertThat(row.next()).isTrue();
      return row.getString(1);
    }
  }

  private static void run(Connection connection, String... texts) throws SQLException {
    try (Statement statement = connection.createStatement()) {
      for (String text : texts) {
        statement.execute(text);
      }
    }
  }
}
