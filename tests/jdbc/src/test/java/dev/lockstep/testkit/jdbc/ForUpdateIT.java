package dev.lockstep.testkit.jdbc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import dev.lockstep.testkit.LocalCluster;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** SELECT … FOR UPDATE as queues, schedulers and JPA use it. */
@Tag("slow")
final class ForUpdateIT {
  private static final int JOBS = 60;
  private static final Duration PATIENCE = Duration.ofMinutes(5);

  @TempDir static Path directory;
  private static LocalCluster nodes;
  private static ExecutorService threads;

  @BeforeAll
  static void startNodes() throws Exception {
    nodes = LocalCluster.start(directory, 3);
    threads = Executors.newCachedThreadPool();
  }

  @AfterAll
  static void stopNodes() {
    threads.shutdownNow();
    nodes.close();
  }

  @BeforeEach
  void makeJobs() throws SQLException {
    try (Connection connection =
            DriverManager.getConnection(
                nodes.jdbcUrl() + "?isolation=serializable&autosave=always");
        Statement statement = connection.createStatement()) {
      statement.execute("DROP TABLE IF EXISTS job");
      statement.execute("CREATE TABLE job (id INTEGER PRIMARY KEY, state TEXT DEFAULT 'new')");
      try (PreparedStatement insert =
          connection.prepareStatement("INSERT INTO job (id) VALUES (?)")) {
        for (int i = 1; i <= JOBS; i++) {
          insert.setInt(1, i);
          insert.addBatch();
        }
        insert.executeBatch();
      }
    }
  }

  private static Connection transaction() throws SQLException {
    Connection connection =
        DriverManager.getConnection(nodes.jdbcUrl() + "?isolation=serializable&autosave=always");
    connection.setAutoCommit(false);
    return connection;
  }

  private static String state(Connection connection, String sql) throws SQLException {
    try (Statement statement = connection.createStatement();
        ResultSet row = statement.executeQuery(sql)) {
      return row.next() ? row.getString(1) : null;
    }
  }

  @Test
  void skipLockedPassesARowWhoseKeyHasANulCharacter() throws SQLException {
    String query = "SELECT hex(id) FROM job ORDER BY id LIMIT 1 FOR UPDATE SKIP LOCKED";
    try (Connection holder = transaction();
        Connection other = transaction();
        Statement statement = holder.createStatement()) {
      statement.execute(
          "DROP TABLE job; CREATE TABLE job (id TEXT PRIMARY KEY) WITHOUT ROWID;"
              + " INSERT INTO job VALUES ('a' || char(0) || 'b'), ('c')");
      holder.commit();

      assertThat(state(holder, query)).isEqualTo("610062");
      assertThat(state(other, query)).isEqualTo("63");
    }
  }

  @Test
  void whoWaitsForARowSeesWhatItsHolderHasMadeOfIt() throws Exception {
    String query = "SELECT state FROM job WHERE id = 1 FOR UPDATE";
    try (Connection holder = transaction();
        Connection other = transaction();
        Statement update = holder.createStatement()) {
      assertThat(state(holder, query)).isEqualTo("new");
      Future<String> waiting = threads.submit(() -> state(other, query));
      assertThat(state(holder, "SELECT state FROM job WHERE id = 2 FOR UPDATE")).isEqualTo("new");
      SQLException refused =
          catchThrowableOfType(
              SQLException.class,
              () -> {
                try (Connection third = transaction()) {
                  state(third, query + " NOWAIT");
                }
              });
      assertThat(refused.getSQLState()).isEqualTo("55P03");
      assertThat(waiting.isDone()).isFalse();
      update.execute("UPDATE job SET state = 'done' WHERE id = 1");
      holder.commit();
      assertThat(waiting.get(PATIENCE.toSeconds(), TimeUnit.SECONDS)).isEqualTo("done");
      other.commit();
    }
  }

  /**
   * A wait would end only when the idle holder lends its rows, which the node counts. The node
   * learns from transactions that begin with the same text, so no other test has this one.
   */
  @Test
  void consumersNeitherWaitForEachOtherNorLoseTheirJobsToAProducer() throws Exception {
    String next =
        "SELECT id FROM job own WHERE state = 'new' ORDER BY id LIMIT 1 FOR UPDATE SKIP LOCKED";
    String leader = nodes.awaitLeader(PATIENCE);
    String lent = nodes.status(leader).values().get("transactions.turnsLent");
    try (Connection first = transaction();
        Connection second = transaction();
        Connection producer = transaction()) {
      assertThat(state(first, next)).isEqualTo("1");
      finish(first, 1);
      assertThat(state(second, next)).isEqualTo("2");
      assertThat(state(first, next)).isEqualTo("3");
      try (Statement statement = producer.createStatement()) {
        statement.execute("INSERT INTO job (id) VALUES (0)");
      }
      producer.commit();
      finish(second, 2);
      finish(first, 3);
      second.commit();
      first.commit();
      assertThat(state(first, next)).isEqualTo("0");
    }
    assertThat(nodes.status(leader).values()).containsEntry("transactions.turnsLent", lent);
  }

  /**
   * A wait would show in the node's count of revoked locks. Transactions that begin with the same
   * text run concurrently once earlier ones have committed without conflict.
   */
  @ParameterizedTest
  @ValueSource(strings = {"FOR UPDATE", "FOR UPDATE NOWAIT"})
  void locksOfDifferentRowsDoNotWaitForEachOther(String lock) throws Exception {
    String leader = nodes.awaitLeader(PATIENCE);
    try (Connection first = transaction();
        Connection second = transaction()) {
      for (int job = 3; job <= JOBS; job++) {
        lockAndFinish(first, lock, job);
        first.commit();
      }
      String lent = nodes.status(leader).values().get("transactions.turnsLent");

      lockAndFinish(first, lock, 1);
      lockAndFinish(second, lock, 2);
      second.commit();
      first.commit();

      assertThat(nodes.status(leader).values()).containsEntry("transactions.turnsLent", lent);
    }
  }

  private static void lockAndFinish(Connection connection, String lock, int job)
      throws SQLException {
    try (PreparedStatement query =
        connection.prepareStatement("SELECT state FROM job one WHERE id = ? " + lock)) {
      query.setInt(1, job);
      try (ResultSet row = query.executeQuery()) {
        assertThat(row.next()).isTrue();
      }
    }
    finish(connection, job);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "UPDATE job SET state = 'done' WHERE id = 1",
        "UPDATE job AS j SET state = 'done' WHERE j.id IN (0, 1) RETURNING state",
        "UPDATE job SET state = 'done' WHERE id < 2",
        "UPDATE job SET state = 'done' WHERE state = 'new' RETURNING id ORDER BY id LIMIT 1",
        "DELETE FROM job WHERE id > 0 ORDER BY id LIMIT 1;",
        "DELETE FROM job WHERE id = 1"
      })
  void rowThatAnotherTransactionHasChangedCountsAsLocked(String change) throws Exception {
    String first = "SELECT id FROM job k ORDER BY id LIMIT 1 FOR UPDATE ";
    String leader = nodes.awaitLeader(PATIENCE);
    String lent = nodes.status(leader).values().get("transactions.turnsLent");
    try (Connection holder = transaction();
        Connection other = transaction();
        Statement statement = holder.createStatement()) {
      statement.execute(change);
      statement.execute("UPDATE job SET state = 'done' WHERE id = 2 AND state = 'old'");

      assertThat(stateOfFailure(other, first + "NOWAIT")).isEqualTo("55P03");
      assertThat(state(other, first + "SKIP LOCKED")).isEqualTo("2");
      assertThat(nodes.status(leader).values()).containsEntry("transactions.turnsLent", lent);

      holder.rollback();
      assertThat(state(holder, "SELECT 1")).isEqualTo("1");
      assertThat(state(other, first + "NOWAIT")).isEqualTo("1");
      other.commit();
    }
  }

  @Test
  void changeThatHasFailedOrFoundNothingLocksNothing() throws SQLException {
    try (Connection holder = transaction();
        Connection other = transaction();
        Statement own = holder.createStatement();
        Connection autocommit =
            DriverManager.getConnection(
                nodes.jdbcUrl() + "?isolation=serializable&autosave=always");
        Statement foreign = autocommit.createStatement()) {
      own.execute("UPDATE job SET state = 'done' WHERE id = 3");
      assertThat(stateOfFailure(holder, "UPDATE job SET id = 2 WHERE id = 1 RETURNING id"))
          .isEqualTo("23505");
      own.execute("DELETE FROM job WHERE id = 500");
      foreign.execute("INSERT INTO job (id) VALUES (500)");

      assertThat(state(other, "SELECT id FROM job WHERE id = 1 FOR UPDATE SKIP LOCKED"))
          .isEqualTo("1");
      assertThat(state(other, "SELECT id FROM job WHERE id = 500 FOR UPDATE NOWAIT"))
          .isEqualTo("500");
    }
  }

  @Test
  void changedRowStaysLockedWhenItsFormerHolderEnds() throws SQLException {
    String first = "SELECT id FROM job ORDER BY id LIMIT 1 FOR UPDATE SKIP LOCKED";
    try (Connection holder = transaction();
        Connection changer = transaction();
        Connection other = transaction()) {
      assertThat(state(holder, first)).isEqualTo("1");
      finish(changer, 1);
      assertThat(state(other, first)).isEqualTo("2");
      other.rollback();
      holder.rollback();

      assertThat(state(other, first)).isEqualTo("2");
    }
  }

  private static String stateOfFailure(Connection connection, String sql) {
    return catchThrowableOfType(SQLException.class, () -> state(connection, sql)).getSQLState();
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "WITHOUT ROWID"})
  void changesOfABatchAreFoundByAnyKey(String option) throws Exception {
    try (Connection holder = transaction();
        Connection other = transaction();
        Statement statement = holder.createStatement()) {
      statement.execute("DROP TABLE IF EXISTS task");
      statement.execute("CREATE TABLE task (name TEXT PRIMARY KEY, n INT UNIQUE, state) " + option);
      statement.execute("INSERT INTO task (name, n) VALUES ('a', 1), ('b', 2), ('c', 3)");
      holder.commit();
      try (PreparedStatement update =
          holder.prepareStatement("UPDATE task SET state = ? WHERE n = ?")) {
        for (int n = 1; n <= 2; n++) {
          update.setString(1, "done");
          update.setInt(2, n);
          update.addBatch();
        }
        update.executeBatch();
      }

      assertThat(state(other, "SELECT name FROM task ORDER BY n LIMIT 1 FOR UPDATE SKIP LOCKED"))
          .isEqualTo("c");
      holder.commit();
      other.commit();
    }
  }

  @Test
  void consumersThatFinishTheirJobsWithAListDoNotWaitForEachOther() throws Exception {
    String leader = nodes.awaitLeader(PATIENCE);
    String lent = nodes.status(leader).values().get("transactions.turnsLent");
    try (Connection first = transaction();
        Connection second = transaction()) {
      for (Connection consumer : List.of(first, second, first, second)) {
        try (Statement statement = consumer.createStatement();
            PreparedStatement update =
                consumer.prepareStatement("UPDATE job SET state = 'done' WHERE id IN (?, ?)")) {
          List<Integer> jobs = take(statement, 2);
          update.setInt(1, jobs.get(0));
          update.setInt(2, jobs.get(1));
          assertThat(update.executeUpdate()).isEqualTo(2);
        }
      }
      second.commit();
      first.commit();

      assertThat(state(first, "SELECT count(*) FROM job WHERE state = 'done'")).isEqualTo("8");
    }
    assertThat(nodes.status(leader).values()).containsEntry("transactions.turnsLent", lent);
  }

  @Test
  void ownRowIsFoundAgainUnderAnotherRowid() throws SQLException {
    try (Connection consumer = transaction();
        Connection other =
            DriverManager.getConnection(
                nodes.jdbcUrl() + "?isolation=serializable&autosave=always");
        Statement own = consumer.createStatement();
        Statement foreign = other.createStatement()) {
      own.execute("INSERT INTO job (state) VALUES ('mine')");
      assertThat(
              state(consumer, "SELECT state FROM job WHERE state = 'mine' FOR UPDATE SKIP LOCKED"))
          .isEqualTo("mine");
      foreign.execute("INSERT INTO job (state) VALUES ('other')");
      consumer.commit();
      assertThat(state(other, "SELECT count(*) FROM job WHERE state <> 'new'")).isEqualTo("2");
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"LIMIT 1 OFFSET 1", "LIMIT 1, 1", "LIMIT 1, /* limit */ 1"})
  void offsetCountsOnce(String limit) throws SQLException {
    try (Connection consumer = transaction()) {
      assertThat(
              state(
                  consumer, "SELECT id FROM job ORDER BY id " + limit + " FOR UPDATE SKIP LOCKED"))
          .isEqualTo("2");
    }
  }

  private static void finish(Connection connection, int job) throws SQLException {
    try (Statement statement = connection.createStatement()) {
      assertThat(statement.executeUpdate("UPDATE job SET state = 'done' WHERE id = " + job))
          .isOne();
    }
  }

  @Test
  void consumersGetEachRowOnce() throws Exception {
    assertThat(consumeBy(3, 1, new CountDownLatch(0))).hasSize(JOBS).doesNotHaveDuplicates();
  }

  @Test
  void consumersShareAThousandRowsWhileTheLeaderDies() throws Exception {
    try (Connection connection =
            DriverManager.getConnection(
                nodes.jdbcUrl() + "?isolation=serializable&autosave=always");
        Statement statement = connection.createStatement()) {
      statement.execute(
          "WITH RECURSIVE n (id) AS (VALUES (61) UNION ALL SELECT id + 1 FROM n WHERE id < 1000)"
              + " INSERT INTO job (id) SELECT id FROM n");
    }
    CountDownLatch commits = new CountDownLatch(30);
    Future<List<Integer>> done = threads.submit(() -> consumeBy(2, 10, commits));
    assertThat(commits.await(PATIENCE.toSeconds(), TimeUnit.SECONDS)).isTrue();
    String leader = nodes.awaitLeader(PATIENCE);
    nodes.kill(leader);
    try {
      assertThat(done.get(PATIENCE.toSeconds(), TimeUnit.SECONDS))
          .hasSize(1000)
          .doesNotHaveDuplicates();
    } finally {
      nodes.start(leader);
    }
  }

  /** The jobs of all consumers, whose work was committed. */
  private static List<Integer> consumeBy(int consumers, int atOnce, CountDownLatch commits)
      throws Exception {
    List<Future<List<Integer>>> all = new ArrayList<>();
    for (int i = 0; i < consumers; i++) {
      all.add(threads.submit(() -> consume(atOnce, commits)));
    }
    List<Integer> done = new ArrayList<>();
    for (Future<List<Integer>> consumer : all) {
      List<Integer> own = consumer.get(PATIENCE.toSeconds(), TimeUnit.SECONDS);
      assertThat(own).isNotEmpty();
      done.addAll(own);
    }
    return done;
  }

  private static List<Integer> consume(int atOnce, CountDownLatch commits) throws SQLException {
    List<Integer> done = new ArrayList<>();
    try (Connection connection = transaction();
        Statement statement = connection.createStatement()) {
      while (true) {
        List<Integer> taken = take(statement, atOnce);
        for (int id : taken) {
          statement.addBatch("UPDATE job SET state = 'done' WHERE id = " + id);
        }
        try {
          statement.executeBatch();
          connection.commit();
        } catch (SQLException e) {
          // The locks were lost with the leader, and another consumer has taken the jobs first.
          assertThat(e.getSQLState()).isEqualTo("40001");
          connection.rollback();
          continue;
        }
        if (taken.isEmpty()) {
          return done;
        }
        done.addAll(taken);
        commits.countDown();
      }
    }
  }

  private static List<Integer> take(Statement statement, int atMost) throws SQLException {
    List<Integer> taken = new ArrayList<>();
    try (ResultSet rows =
        statement.executeQuery(
            "SELECT id FROM job WHERE state = 'new' ORDER BY id LIMIT "
                + atMost
                + " FOR UPDATE SKIP LOCKED")) {
      while (rows.next()) {
        taken.add(rows.getInt(1));
      }
    }
    return taken;
  }

  @Test
  void returnedRowIsTheLockedOneIfASequenceFillsTheKey() throws SQLException {
    try (Connection holder = transaction();
        Connection other = transaction();
        Statement statement = holder.createStatement()) {
      statement.execute(
          "DROP TABLE job; CREATE SEQUENCE job_ids; CREATE TABLE job"
              + " (id BIGINT PRIMARY KEY DEFAULT nextval('job_ids'), name TEXT UNIQUE, body TEXT);"
              + " INSERT INTO job (id, name) VALUES (1, 'b'), (2, 'a')");
      holder.commit();
      assertThat(state(holder, "SELECT name FROM job LIMIT 1 FOR UPDATE")).isEqualTo("a");
      assertThat(state(other, "SELECT j.name FROM job j LEFT JOIN job ON 0 FOR UPDATE SKIP LOCKED"))
          .isEqualTo("b");
    }
  }

  @Test
  void skipLockedPassesARowThatWasChangedBeforeANewIndex() throws SQLException {
    try (Connection holder = transaction();
        Connection other = transaction();
        Connection migration =
            DriverManager.getConnection(
                nodes.jdbcUrl() + "?isolation=serializable&autosave=always");
        Statement statement = migration.createStatement()) {
      finish(holder, 1);
      statement.execute("CREATE INDEX job_state ON job (state)");
      assertThat(state(other, "SELECT id FROM job ORDER BY id LIMIT 1 FOR UPDATE SKIP LOCKED"))
          .isEqualTo("2");
    }
  }
}
