package dev.lockstep.testkit;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Savepoint;
import java.sql.Statement;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A job on three nodes, between whose statements a small transaction commits. The leader's counters
 * show that the job neither takes the writer for itself nor runs its statements again.
 */
@Tag("slow")
final class LongJobIT {
  private static final Duration PATIENCE = Duration.ofMinutes(2);
  private static final int ITEMS = 20_000;
  private static final int LINES = 300;

  @TempDir Path directory;
  private LocalCluster cluster;
  private Connection admin;
  private Connection small;
  private Connection job;
  private int lines;
  private int smallWrites;

  @BeforeEach
  void start() throws Exception {
    cluster = LocalCluster.start(directory, 3);
    admin = connect(true);
    run(admin, "CREATE TABLE small (id INT PRIMARY KEY, n INT)");
    run(admin, "INSERT INTO small VALUES (1, 0), (2, 0)");
    run(admin, "CREATE TABLE report (line INT PRIMARY KEY)");
    run(admin, "CREATE TABLE item (id INT PRIMARY KEY, rank INT)");
    run(admin, "CREATE INDEX ON item (rank)");
    run(admin, "INSERT INTO item SELECT i, 0 FROM generate_series(1, " + ITEMS + ") i");
    run(admin, "CREATE TABLE orders (code TEXT PRIMARY KEY, total INT)");
    run(admin, "CREATE TABLE part (code TEXT PRIMARY KEY, orders TEXT REFERENCES orders)");
    small = connect(false);
    job = connect(false);
  }

  @AfterEach
  void stop() throws SQLException {
    try (LocalCluster nodes = cluster;
        Connection first = admin;
        Connection second = small) {
      job.close();
    }
  }

  private Connection connect(boolean autoCommit) throws SQLException {
    Connection connection =
        DriverManager.getConnection(cluster.jdbcUrl() + "?failoverTimeout=2m&loginTimeout=2m");
    connection.setAutoCommit(autoCommit);
    return connection;
  }

  @Test
  void neitherALargeUpdateNorManyStatementsNorNewStatisticsStopOthers() throws Exception {
    run(job, "UPDATE item SET rank = 1 + id * 7919 % 100003");
    addLines();
    run(admin, "ANALYZE small");
    addLines();

    assertReplaysAtMost(0);
    commitAndCheck();
  }

  @Test
  void jobContinuesBesideOthersAtTheNextLeader() throws Exception {
    run(job, "UPDATE item SET rank = 1 + id * 7919 % 100003");
    addLines();
    Savepoint before = job.setSavepoint();
    run(job, "DELETE FROM report");
    job.rollback(before);

    cluster.kill(cluster.awaitLeader(PATIENCE));
    commitSmallWrite();
    assertThat(number(job, "SELECT count(*) FROM report")).isEqualTo(LINES);
    long byResuming = counter("replayedSteps");
    addLines();

    assertReplaysAtMost(byResuming);
    commitAndCheck();
  }

  @Test
  void eachOrderReplaysOnlyItsOwnStatements() throws Exception {
    int orders = 100;
    for (int i = 0; i < orders; i++) {
      Savepoint before = job.setSavepoint();
      run(job, "INSERT INTO orders VALUES (?, 0)", "o" + i);
      commitSmallWrite();
      run(job, "INSERT INTO part VALUES (?, ?)", "p" + i, "o" + i);
      run(job, "UPDATE orders SET total = total + 1 WHERE code = ?", "o" + i);
      if (i % 2 == 0) {
        job.rollback(before);
      }
      job.releaseSavepoint(before);
    }

    assertReplaysAtMost(3 * orders);
    job.commit();
    assertThat(number(admin, "SELECT sum(total) FROM orders JOIN part ON orders = orders.code"))
        .isEqualTo(orders / 2);
  }

  private void addLines() throws SQLException {
    for (int i = 0; i < LINES; i++) {
      run(job, "INSERT INTO report VALUES (?)", ++lines);
      if (i % 10 == 0) {
        commitSmallWrite();
      }
    }
  }

  private void commitSmallWrite() throws SQLException {
    run(small, "UPDATE small SET n = n + 1 WHERE id = 1");
    small.commit();
    smallWrites++;
  }

  /** On a busy machine even a small transaction can count as long, and run its statement again. */
  private void assertReplaysAtMost(long steps) {
    assertThat(counter("replayedSteps")).isLessThanOrEqualTo(steps + smallWrites);
  }

  private void commitAndCheck() throws SQLException {
    job.commit();
    assertThat(number(admin, "SELECT count(*) FROM report")).isEqualTo(lines);
    assertThat(number(admin, "SELECT count(*) FROM item WHERE rank > 0")).isEqualTo(ITEMS);
    assertThat(number(admin, "SELECT n FROM small WHERE id = 1")).isEqualTo(smallWrites);
  }

  private long counter(String name) {
    String leader = cluster.awaitLeader(PATIENCE);
    return Long.parseLong(cluster.status(leader).values().get("transactions." + name));
  }

  private static void run(Connection connection, String sql, Object... parameters)
      throws SQLException {
    try (PreparedStatement statement = connection.prepareStatement(sql)) {
      for (int i = 0; i < parameters.length; i++) {
        statement.setObject(i + 1, parameters[i]);
      }
      statement.execute();
    }
  }

  private static long number(Connection connection, String sql) throws SQLException {
    try (Statement statement = connection.createStatement();
        ResultSet row = statement.executeQuery(sql)) {
      row.next();
      return row.getLong(1);
    }
  }
}
