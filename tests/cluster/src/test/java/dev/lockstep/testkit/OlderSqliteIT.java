package dev.lockstep.testkit;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Savepoint;
import java.time.Duration;
import java.util.List;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * An application's build has chosen an older sqlite-jdbc. The node here has the one that Spring
 * Boot chooses, in which a statement that is kept across a definition can give wrong rows.
 */
@Tag("slow")
@Tag("release")
final class OlderSqliteIT {
  private static final String COUNT = "SELECT count(*) FROM job WHERE state = ?";
  private static final String UPDATE = "UPDATE job SET seen = seen + 1 WHERE state = ?";
  private static final String PARTIAL_INDEX =
      "CREATE INDEX open_job ON job(due) WHERE state = 'open'";

  @TempDir static Path directory;
  private static Process node;
  private static String url;
  private Connection connection;

  @BeforeAll
  static void startNode() throws Exception {
    List<Integer> ports = FreePorts.find(2);
    url = "jdbc:lockstep://127.0.0.1:" + ports.get(1) + "/shop";
    node =
        new ProcessBuilder(Program.with("sqlite-jdbc-3.53.4.0.jar").command(start("boot", ports)))
            .redirectErrorStream(true)
            .redirectOutput(directory.resolve("boot.log").toFile())
            .start();
    Awaitility.await()
        .atMost(Duration.ofMinutes(2))
        .ignoreExceptionsInstanceOf(SQLException.class)
        .untilAsserted(() -> DriverManager.getConnection(url).close());
  }

  private static List<String> start(String data, List<Integer> ports) {
    return List.of(
        "start",
        "--cluster=test",
        "--node=n1",
        "--sql-mode=sqlite",
        "--members=n1=127.0.0.1:" + ports.get(0) + ":" + ports.get(1),
        "--data=" + directory.resolve(data));
  }

  @AfterAll
  static void stopNode() throws InterruptedException {
    node.destroyForcibly().waitFor();
  }

  @BeforeEach
  void fillTable() throws SQLException {
    connection = DriverManager.getConnection(url);
    assertThat(run("SELECT sqlite_version() = '3.53.4'")).isEqualTo(1);
    run(
        "DROP TABLE IF EXISTS job;"
            + "CREATE TABLE job(id INTEGER PRIMARY KEY, state TEXT, due INT, seen INT DEFAULT 0);"
            + "WITH RECURSIVE n(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n WHERE i < 100)"
            + " INSERT INTO job(id, state, due) SELECT i, iif(i <= 10, 'open', 'done'), i FROM n");
  }

  @AfterEach
  void disconnect() throws SQLException {
    connection.close();
  }

  @Test
  void readersAreRightAfterANewIndex() throws SQLException {
    assertRight(COUNT);
    run(PARTIAL_INDEX);
    assertRight(COUNT);
  }

  @Test
  void theWriterIsRightAfterANewIndex() throws SQLException {
    assertRight(UPDATE);
    run(PARTIAL_INDEX);
    assertRight(UPDATE);
  }

  @Test
  void aTransactionIsRightAfterItsOwnIndex() throws SQLException {
    connection.setAutoCommit(false);
    assertRight(UPDATE);
    run(PARTIAL_INDEX);
    assertRight(UPDATE);
    connection.commit();
  }

  @Test
  void theWriterIsRightWhenARollbackBringsAnIndexBack() throws SQLException {
    run(PARTIAL_INDEX);
    connection.setAutoCommit(false);
    Savepoint withIndex = connection.setSavepoint();
    run("DROP INDEX open_job");
    assertRight(UPDATE);
    connection.rollback(withIndex);
    assertRight(UPDATE);

    run("DROP INDEX open_job");
    assertRight(UPDATE);
    connection.rollback();
    connection.setAutoCommit(true);
    assertRight(UPDATE);
  }

  @Test
  void readersPlanLikeTheWriterAfterEachAnalyze() throws SQLException {
    // The first row tells which index was used: the two indexes have opposite orders.
    String first = "SELECT id FROM job WHERE due > ? AND seen > ? LIMIT 1";
    run("CREATE INDEX by_due ON job(due); CREATE INDEX by_seen ON job(seen)");
    run("UPDATE job SET due = id, seen = 1000 - id; ANALYZE");
    assertThat(run(first, 90, 500)).isEqualTo(91);

    run("UPDATE job SET due = 1000 + id, seen = 510 - id; ANALYZE");
    long ofReader = run(first, 90, 500);
    connection.setAutoCommit(false);
    run("DELETE FROM job WHERE id = 0");
    assertThat(ofReader).isEqualTo(run(first, 90, 500)).isEqualTo(9);
  }

  @Test
  void aNodeRefusesAnUnsafeVersionAndNamesTheRemedy() throws Exception {
    Program.Result result =
        Program.with("sqlite-jdbc-3.50.3.0.jar").run(directory, start("unsafe", FreePorts.find(2)));

    assertThat(result.exitCode()).as(result.output()).isEqualTo(1);
    assertThat(result.output()).contains("has SQLite 3.50.3").contains("sqlite-jdbc.version");
  }

  /** The first value fits the partial index, and the second must not use that plan. */
  private void assertRight(String sql) throws SQLException {
    assertThat(run(sql, "open")).isEqualTo(10);
    assertThat(run(sql, "done")).isEqualTo(90);
  }

  /** The first value of the result, or the update count. */
  private long run(String sql, Object... values) throws SQLException {
    try (PreparedStatement statement = connection.prepareStatement(sql)) {
      for (int i = 0; i < values.length; i++) {
        statement.setObject(i + 1, values[i]);
      }
      if (!statement.execute()) {
        return statement.getUpdateCount();
      }
      ResultSet rows = statement.getResultSet();
      assertThat(rows.next()).isTrue();
      return rows.getLong(1);
    }
  }
}
