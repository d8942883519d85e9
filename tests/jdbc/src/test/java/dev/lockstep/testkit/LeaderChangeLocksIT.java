package dev.lockstep.testkit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.lockstep.server.command.NoteLockHolders;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What a change of the leader does to open transactions and their row locks. */
@Tag("slow")
final class LeaderChangeLocksIT {
  private static final Duration PATIENCE = Duration.ofMinutes(2);
  private static final String LOCK = "SELECT n FROM seat WHERE id = 1 FOR UPDATE";

  @TempDir static Path data;
  private static LocalCluster cluster;

  private final List<Connection> opened = new ArrayList<>();
  private final ExecutorService threads = Executors.newCachedThreadPool();
  private final AtomicBoolean isOver = new AtomicBoolean();

  @BeforeAll
  static void start() throws Exception {
    cluster = LocalCluster.start(data, 3);
    try (Connection connection = DriverManager.getConnection(cluster.jdbcUrl())) {
      run(connection, "CREATE TABLE seat (id INTEGER PRIMARY KEY, n INTEGER)");
      run(connection, "INSERT INTO seat VALUES (1, 0), (2, 0)");
    }
  }

  @AfterAll
  static void stop() {
    cluster.close();
  }

  @AfterEach
  void close() throws SQLException {
    isOver.set(true);
    for (Connection connection : opened) {
      connection.close();
    }
    threads.shutdownNow();
  }

  private Connection connect(boolean autocommit, String properties) throws SQLException {
    opened.add(DriverManager.getConnection(cluster.jdbcUrl() + "?failoverTimeout=2m" + properties));
    opened.getLast().setAutoCommit(autocommit);
    return opened.getLast();
  }

  /** Returns the first value, or -1 if there is none. */
  private static int run(Connection connection, String sql) throws SQLException {
    try (Statement statement = connection.createStatement()) {
      return statement.execute(sql) && statement.getResultSet().next()
          ? statement.getResultSet().getInt(1)
          : -1;
    }
  }

  private static void changeLeader(String how) throws Exception {
    String leader = cluster.awaitLeader(PATIENCE);
    String follower = leader.equals("n1") ? "n2" : "n1";
    if (how.equals("transfer")) {
      await()
          .atMost(PATIENCE)
          .ignoreExceptions()
          .until(() -> {
            cluster.transferLeadership(follower);
            return true;
          });
      return;
    } else if (how.equals("stop")) {
      cluster.stop(leader);
    } else {
      // A node in this process closes its connections one by one, and could write in between.
      cluster.partition(leader);
      cluster.kill(leader);
      cluster.heal(leader);
    }
    cluster.awaitLeader(PATIENCE);
    cluster.start(leader);
  }

  @ParameterizedTest
  @ValueSource(strings = {"transfer", "stop", "kill"})
  void idleHolderKeepsItsRow(String how) throws Exception {
    AtomicBoolean isNoted = new AtomicBoolean();
    for (String id : cluster.running()) {
      cluster.tamper(
          id,
          command -> {
            if (command instanceof NoteLockHolders note && !note.seeds().isEmpty()) {
              isNoted.set(true);
            }
            return command;
          });
    }
    Connection holder = connect(false, "");
    int before = run(holder, LOCK);
    Connection standby = connect(false, "");
    Connection writer = connect(true, "");
    Connection poller = connect(false, "");
    Future<Integer> waiting = threads.submit(() -> run(standby, LOCK));
    Future<?> writing = threads.submit(() -> run(writer, "UPDATE seat SET n = n + 1 WHERE id = 1"));
    Future<Boolean> hasPolled =
        threads.submit(() -> {
          while (!isOver.get() && run(poller, LOCK + " SKIP LOCKED") < 0) {
            poller.rollback();
            Thread.sleep(20);
          }
          return !isOver.get();
        });
    if (how.equals("kill")) {
      await().atMost(PATIENCE).until(isNoted::get);
      run(connect(true, ""), "UPDATE seat SET n = 0 WHERE id = 2");
    }

    changeLeader(how);
    // This write is served only after the new leader has stopped waiting for holders.
    run(connect(true, ""), "UPDATE seat SET n = 0 WHERE id = 2");

    assertThat(holder.isValid(0)).isTrue();
    isOver.set(true);
    assertThat(hasPolled.get()).isFalse();
    assertThat(List.of(waiting, writing)).noneMatch(Future::isDone);
    run(holder, "UPDATE seat SET n = " + (before + 100) + " WHERE id = 1");
    holder.commit();
    assertThat(waiting.get()).isGreaterThanOrEqualTo(before + 100);
    standby.commit();
    writing.get();
    assertThat(run(writer, "SELECT n FROM seat WHERE id = 1")).isEqualTo(before + 101);
  }

  /** The old leader ends the holder first, then a hundred others, and the waiter last. */
  @Test
  void waiterGetsNoRowFromALeaderThatStepsDown() throws Exception {
    Connection holder = connect(false, "");
    run(holder, LOCK);
    for (int i = 0; i < 100; i++) {
      run(connect(false, ""), "INSERT INTO seat VALUES (" + (100 + i) + ", 0)");
    }
    Connection standby = connect(false, "");
    Future<Integer> waiting = threads.submit(() -> run(standby, LOCK));

    changeLeader("transfer");
    run(connect(true, ""), "UPDATE seat SET n = 0 WHERE id = 2");

    assertThat(waiting).isNotDone();
    holder.commit();
    waiting.get();
  }

  @ParameterizedTest
  @ValueSource(strings = {"transfer", "stop"})
  void plannedChangeFailsNoShortTransaction(String how) throws Exception {
    AtomicInteger commits = new AtomicInteger();
    List<Future<?>> clients = new ArrayList<>();
    for (int i = 0; i < 6; i++) {
      Connection client = connect(false, "");
      clients.add(
          threads.submit(() -> {
            while (!isOver.get()) {
              int n = run(client, LOCK);
              Thread.sleep(20);
              run(client, "UPDATE seat SET n = " + (n + 1) + " WHERE id = 1");
              client.commit();
              commits.incrementAndGet();
            }
            return null;
          }));
    }
    await().atMost(PATIENCE).until(() -> commits.get() > 10);

    changeLeader(how);

    isOver.set(true);
    for (Future<?> client : clients) {
      client.get();
    }
  }

  @Test
  void holderLearnsThatItHasLostItsRow() throws Exception {
    Connection holder = connect(false, "&transactionIdleTimeout=2s");
    run(holder, LOCK);

    run(connect(true, ""), "UPDATE seat SET n = n + 1 WHERE id = 1");

    assertThat(holder.isValid(0)).isFalse();
    assertThatThrownBy(() -> run(holder, "SELECT 1"))
        .hasFieldOrPropertyWithValue("SQLState", "25P03");
    holder.rollback();
    assertThat(holder.isValid(0)).isTrue();
  }

  @Test
  void holderThatReturnsTooLateLearnsOfIt() throws Exception {
    Connection holder = connect(false, "");
    run(holder, LOCK);

    PausedClients.during(
        List.of(holder),
        () -> {
          changeLeader("transfer");
          run(connect(false, ""), LOCK);
        });

    assertThat(holder.isValid(0)).isFalse();
    assertThatThrownBy(() -> run(holder, "SET lock_timeout = 1"))
        .hasFieldOrPropertyWithValue("SQLState", "40001");
  }

  @Test
  void holderKeepsItsRowWhileItWaitsForAnAdvisoryLock() throws Exception {
    Connection other = connect(true, "");
    run(other, "SELECT count(*) FROM pg_advisory_lock(1)");
    Connection holder = connect(false, "");
    run(holder, LOCK);
    Future<?> waiting =
        threads.submit(() -> run(holder, "SELECT count(*) FROM pg_advisory_xact_lock(1)"));

    changeLeader("transfer");

    assertThat(run(connect(false, ""), LOCK + " SKIP LOCKED")).isEqualTo(-1);
    run(other, "SELECT count(*) FROM pg_advisory_unlock(1)");
    waiting.get();
    holder.commit();
  }

  @Test
  void holderThatCannotBeResumedLearnsOfIt() throws Exception {
    Connection holder = connect(false, "&failoverScriptSizeMax=1");
    run(holder, LOCK);

    changeLeader("transfer");

    assertThat(holder.isValid(0)).isFalse();
    assertThatThrownBy(holder::commit).hasFieldOrPropertyWithValue("SQLState", "40001");
  }
}
