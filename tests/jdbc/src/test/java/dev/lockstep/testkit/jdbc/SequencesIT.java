package dev.lockstep.testkit.jdbc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;
import static org.awaitility.Awaitility.await;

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
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Numbers of sequences in transactions that are open at the same time. */
@Tag("slow")
final class SequencesIT {
  private static final Duration PATIENCE = Duration.ofMinutes(2);
  private static final String NEXT = "SELECT nextval('numbers')";
  private static final String IDS = "SELECT id FROM item ORDER BY id";
  private static final String COUNTING =
      "WITH RECURSIVE n (i) AS (VALUES (1) UNION ALL SELECT i + 1 FROM n %s)"
          + " INSERT INTO item SELECT count(*), %d FROM n";
  private static final String SLOW = COUNTING.formatted("WHERE i < 400000", 1);
  private static final String ENDLESS = COUNTING.formatted("", 2);

  @TempDir static Path directory;
  private static LocalCluster nodes;

  private Connection autocommit;
  private Connection first;
  private Connection second;

  @BeforeAll
  static void startNodes() throws Exception {
    nodes = LocalCluster.start(directory, 3);
    nodes.awaitLeader(PATIENCE);
  }

  @AfterAll
  static void stopNodes() {
    nodes.close();
  }

  @BeforeEach
  void connect() throws SQLException {
    autocommit =
        DriverManager.getConnection(nodes.jdbcUrl() + "?isolation=serializable&autosave=always");
    first =
        DriverManager.getConnection(nodes.jdbcUrl() + "?isolation=serializable&autosave=always");
    second =
        DriverManager.getConnection(nodes.jdbcUrl() + "?isolation=serializable&autosave=always");
    first.setAutoCommit(false);
    second.setAutoCommit(false);
    execute(autocommit, "DROP TABLE IF EXISTS item");
    execute(autocommit, "DROP SEQUENCE IF EXISTS numbers");
    execute(autocommit, "CREATE SEQUENCE numbers START WITH 10");
    execute(
        autocommit,
        "CREATE TABLE item (name TEXT, id BIGINT DEFAULT nextval('numbers') PRIMARY KEY)");
  }

  @AfterEach
  void disconnect() throws SQLException {
    first.close();
    second.close();
    autocommit.close();
  }

  private static void execute(Connection connection, String sql) throws SQLException {
    try (Statement statement = connection.createStatement()) {
      statement.execute(sql);
    }
  }

  private static List<Long> numbers(Connection connection, String sql) throws SQLException {
    try (Statement statement = connection.createStatement();
        ResultSet rows = statement.executeQuery(sql)) {
      List<Long> numbers = new ArrayList<>();
      while (rows.next()) {
        numbers.add(rows.getLong(1));
      }
      return numbers;
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        NEXT,
        "SELECT NEXT VALUE FOR numbers",
        "INSERT INTO item (name) VALUES ('a') RETURNING id",
        "INSERT INTO item (id, name) VALUES (nextval('numbers'), 'a') RETURNING id",
        "INSERT INTO item VALUES ('a', NEXT VALUE FOR numbers) RETURNING id",
        "INSERT INTO item DEFAULT VALUES RETURNING id",
        "INSERT INTO item (id) VALUES (0 + nextval('numbers')) RETURNING id",
        "INSERT INTO item (name) SELECT 'a' RETURNING id",
        "INSERT INTO item (name) SELECT value AS numbers FROM json_each('[1]') RETURNING id",
        "INSERT INTO item VALUES (last_insert_rowid(), nextval('numbers')) RETURNING id AS numbers"
      })
  void openTransactionsGetDifferentNumbersAndBothCommit(String sql) throws SQLException {
    assertThat(numbers(first, sql)).containsExactly(10L);
    assertThat(numbers(second, sql)).containsExactly(11L);
    assertThat(numbers(autocommit, sql)).containsExactly(12L);
    assertThat(numbers(first, sql)).containsExactly(13L);
    second.commit();
    first.commit();
    assertThat(numbers(autocommit, NEXT)).containsExactly(14L);
  }

  @Test
  void lockingSubqueryTakesNoNumbers() throws SQLException {
    execute(autocommit, "INSERT INTO item (name) VALUES ('a')");
    String update =
        "UPDATE item SET name = 'b' WHERE id IN"
            + " (SELECT id FROM item WHERE nextval('numbers') > 0 FOR UPDATE)";

    assertThatThrownBy(() -> execute(first, update)).hasMessageContaining("cannot call nextval()");
    assertThat(numbers(first, NEXT)).containsExactly(11L);
  }

  @Test
  void readerOfASequenceStaysOnItsSnapshotWhenAnInsertTakesANumber() throws SQLException {
    execute(autocommit, "CREATE TABLE IF NOT EXISTS unchanged (n INT)");
    String state = "SELECT next_val, (SELECT count(*) FROM unchanged) FROM numbers";
    List<Long> before = numbers(first, state);
    execute(autocommit, "INSERT INTO item (name) VALUES ('a')");

    assertThat(numbers(first, IDS)).isEmpty();
    assertThat(numbers(first, state)).isEqualTo(before);
    first.commit();
  }

  /** A wait would end only when the idle holder lends its rows, which the node counts. */
  private static String turnsLent() throws Exception {
    return nodes.status(nodes.awaitLeader(PATIENCE)).values().get("transactions.turnsLent");
  }

  @Test
  void numbersMakeNobodyWait() throws Exception {
    execute(autocommit, "INSERT INTO item VALUES ('x', 1), ('y', 2)");
    String rows = "INSERT INTO item (name) VALUES ('a'), ('b') RETURNING id";
    String lent = turnsLent();

    assertThat(numbers(first, rows)).containsExactly(10L, 11L);
    assertThat(numbers(second, rows)).containsExactly(12L, 13L);
    execute(first, "INSERT INTO item DEFAULT VALUES");
    execute(second, "INSERT INTO item DEFAULT VALUES");
    execute(first, "UPDATE item SET name = nextval('numbers') WHERE id = 1");
    execute(second, "UPDATE item SET name = nextval('numbers') WHERE id = 2");
    assertThat(numbers(first, "SELECT id FROM item WHERE id = 11")).containsExactly(11L);
    second.commit();
    first.commit();

    assertThat(turnsLent()).isEqualTo(lent);
    assertThat(numbers(autocommit, IDS)).containsExactly(1L, 2L, 10L, 11L, 12L, 13L, 14L, 15L);
    assertThat(numbers(autocommit, "SELECT name FROM item WHERE id < 3 ORDER BY id"))
        .containsExactly(16L, 17L);
  }

  /** A statement without end in the first transaction, for which the log is held. */
  private final class Work implements AutoCloseable {
    private final Statement statement = first.createStatement();
    private final FutureTask<Boolean> running = new FutureTask<>(() -> statement.execute(ENDLESS));

    /** The numbers that were asked for to interrupt it, until the leader had enough of that. */
    private final List<Long> seen = new ArrayList<>();

    Work(String query, List<String> before) throws Exception {
      String leader = nodes.awaitLeader(PATIENCE);
      long enough = counter(leader, "stepsInterrupted") + 3;
      for (String sql : before) {
        execute(first, sql);
      }
      new Thread(running).start();
      await()
          .atMost(PATIENCE)
          .until(() -> {
            seen.addAll(numbers(autocommit, query));
            return counter(leader, "stepsInterrupted") >= enough;
          });
    }

    @Override
    public void close() throws SQLException {
      cancel(statement, running);
      statement.close();
    }
  }

  private static void cancel(Statement statement, Future<?> running) {
    await()
        .atMost(PATIENCE)
        .until(() -> {
          statement.cancel();
          return running.isDone();
        });
  }

  private static List<Long> from(long start, int count) {
    return LongStream.range(start, start + count).boxed().toList();
  }

  @Test
  void numbersComeWhileAnotherTransactionWorksAndLeaveNoGap() throws Exception {
    execute(autocommit, "CREATE SEQUENCE unused START WITH -1 INCREMENT BY -2");
    List<Long> seen = new ArrayList<>();

    try (Work work = new Work(NEXT, List.of());
        Connection fresh =
            DriverManager.getConnection(
                nodes.jdbcUrl() + "?isolation=serializable&autosave=always")) {
      seen.addAll(work.seen);
      for (Connection connection : List.of(autocommit, second, fresh, second, autocommit)) {
        seen.addAll(numbers(connection, NEXT));
      }
      assertThat(numbers(second, "SELECT NEXT VALUE FOR unused")).containsExactly(-1L);
      second.commit();
      assertThat(work.running).isNotDone();
    }
    execute(first, "INSERT INTO item (name) VALUES ('a')");
    first.commit();

    seen.addAll(numbers(autocommit, IDS));
    seen.addAll(numbers(autocommit, "INSERT INTO item (name) VALUES ('b') RETURNING id"));
    assertThat(seen).isEqualTo(from(10, seen.size()));
    assertThat(numbers(autocommit, "SELECT next_val FROM unused")).containsExactly(-3L);
    execute(autocommit, "DROP SEQUENCE unused");
  }

  /** Whether the entries that set numbers aside are applied together is a matter of chance. */
  @RepeatedTest(3)
  void readsGoOnWhileATransactionWorksWithNumbersSetAside() throws Exception {
    try (Work work = new Work(NEXT, List.of())) {
      for (int i = 0; i < 20; i++) {
        numbers(autocommit, NEXT);
        assertThat(numbers(autocommit, IDS)).isEmpty();
      }
      assertThat(work.running).isNotDone();
    }
  }

  @Test
  void tableOfSeveralCountersIsLeftAloneWhileATransactionWorks() throws Exception {
    execute(
        autocommit,
        "CREATE TABLE counters (next_val BIGINT NOT NULL, increment_by BIGINT NOT NULL)");
    execute(autocommit, "INSERT INTO counters VALUES (1, 1), (70, 1)");

    try (Work work = new Work(NEXT, List.of())) {
      numbers(autocommit, NEXT);
      assertThat(work.running).isNotDone();
    }
    first.commit();

    assertThat(numbers(autocommit, "DELETE FROM counters RETURNING next_val"))
        .containsExactlyInAnyOrder(1L, 70L);
    execute(autocommit, "DROP TABLE counters");
  }

  /** The hold begins with the third interruption; the cancel comes at several moments after it. */
  @Test
  void cancelWhileNumbersAreSetAsideLeavesNoGap() throws Exception {
    String leader = nodes.awaitLeader(PATIENCE);
    List<Long> seen = new ArrayList<>();

    for (int millis : new int[] {0, 1, 2, 4, 8, 16}) {
      try (Statement statement = first.createStatement()) {
        long enough = counter(leader, "stepsInterrupted") + 3;
        FutureTask<Boolean> running = new FutureTask<>(() -> statement.execute(ENDLESS));
        new Thread(running).start();
        while (counter(leader, "stepsInterrupted") < enough && !running.isDone()) {
          seen.addAll(numbers(autocommit, NEXT));
        }
        while (!running.isDone()) {
          Thread.sleep(millis);
          statement.cancel();
        }
      }
      first.rollback();
    }

    seen.addAll(numbers(autocommit, "INSERT INTO item (name) VALUES ('a') RETURNING id"));
    assertThat(seen).isEqualTo(from(10, seen.size()));
  }

  @Test
  void nextLeaderRepeatsNoNumberThatCameWhileATransactionWorked() throws Exception {
    List<Long> seen = new ArrayList<>();
    String leader = nodes.awaitLeader(PATIENCE);

    try (Work work = new Work(NEXT, List.of())) {
      seen.addAll(work.seen);
      seen.addAll(numbers(autocommit, NEXT));
      assertThat(work.running).isNotDone();
      // So it cannot give back what is left.
      nodes.partition(leader);
      nodes.kill(leader);
      nodes.awaitLeader(PATIENCE);
      nodes.start(leader);
      nodes.heal(leader);
    }

    seen.addAll(numbers(second, NEXT));
    assertThat(seen).isSorted().doesNotHaveDuplicates();
  }

  /** After its statement was cancelled, the log is held for each of its further steps. */
  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void transactionThatWorksLongSeesNothingOfNumbersThatAreSetAside(boolean readsFirst)
      throws Exception {
    String state = "SELECT next_val FROM numbers";
    execute(autocommit, "CREATE SEQUENCE IF NOT EXISTS other");
    new Work("SELECT nextval('other')", readsFirst ? List.of(SLOW, state) : List.of(SLOW)).close();

    execute(first, "DELETE FROM item WHERE id = 2");
    assertThat(numbers(first, state)).containsExactly(10L);
    execute(first, "UPDATE numbers SET next_val = max(next_val, 500)");
    first.commit();

    assertThat(numbers(autocommit, NEXT)).containsExactly(500L);
  }

  /** The log is held from the first statement on, and the second needs its numbers back. */
  @Test
  void otherSequencesStillGiveNumbersAfterAWorkingTransactionHasReadOne() throws Exception {
    String other = "SELECT nextval('other')";
    execute(autocommit, "CREATE SEQUENCE IF NOT EXISTS other");
    List<Long> seen = new ArrayList<>();
    CountDownLatch hasRead = new CountDownLatch(1);

    try (Statement statement = first.createStatement()) {
      statement.setQueryTimeout((int) PATIENCE.toSeconds());
      FutureTask<Boolean> running =
          new FutureTask<>(() -> {
            // A hold outlasts a pause that is not much longer than the client's last one.
            statement.execute("DELETE FROM item");
            Thread.sleep(100);
            statement.execute(COUNTING.formatted("WHERE i < 1000000", 1));
            Thread.sleep(100);
            assertThat(numbers(first, "SELECT next_val FROM numbers")).containsExactly(10L);
            hasRead.countDown();
            return statement.execute(ENDLESS);
          });
      new Thread(running).start();
      while (!hasRead.await(20, TimeUnit.MILLISECONDS) && !running.isDone()) {
        seen.addAll(numbers(autocommit, other));
      }
      for (int i = 0; i < 10; i++) {
        Thread.sleep(20);
        seen.addAll(numbers(autocommit, other));
      }
      assertThat(running).isNotDone();
      cancel(statement, running);
    }
    first.commit();

    seen.addAll(numbers(autocommit, other));
    assertThat(seen).isEqualTo(from(seen.getFirst(), seen.size()));
    assertThat(numbers(autocommit, NEXT)).containsExactly(10L);
  }

  @Test
  void triggerTakesNumbersOfSeveralSequences() throws SQLException {
    execute(autocommit, "CREATE SEQUENCE down START WITH -1 INCREMENT BY -2");
    execute(
        autocommit,
        "CREATE TRIGGER named AFTER INSERT ON item BEGIN"
            + " UPDATE item SET name = nextval('down') WHERE id = new.id; END");
    String names = "SELECT name FROM item ORDER BY id";

    execute(first, "INSERT INTO item (name) VALUES ('a'), ('b')");
    assertThat(numbers(first, names)).containsExactly(-1L, -3L);
    assertThat(numbers(autocommit, "SELECT nextval('down')")).containsExactly(-5L);
    assertThat(numbers(autocommit, NEXT)).containsExactly(12L);
    first.commit();

    execute(autocommit, "DROP SEQUENCE down");
    assertThat(numbers(autocommit, names)).containsExactly(-1L, -3L);
    assertThat(numbers(autocommit, IDS)).containsExactly(10L, 11L);
  }

  @Test
  void insertGetsBothANumberAndARowid() throws Exception {
    withRowid();
    String lent = turnsLent();

    assertThat(generatedKey(first, "k")).isEqualTo(1);
    assertThat(generatedKey(second, "k")).isEqualTo(2);
    second.commit();
    first.commit();

    assertThat(turnsLent()).isEqualTo(lent);
    assertThat(numbers(autocommit, "SELECT id FROM item ORDER BY k")).containsExactly(10L, 11L);
  }

  private void withRowid() throws SQLException {
    execute(autocommit, "DROP TABLE item");
    execute(
        autocommit,
        "CREATE TABLE item (k INTEGER PRIMARY KEY, name TEXT, id BIGINT DEFAULT"
            + " nextval('numbers'))");
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void longTransactionKeepsItsNumbersAndSeldomRunsAgain(boolean asksFirst) throws Exception {
    String leader = nodes.awaitLeader(PATIENCE);
    long replays = replays(leader);
    List<Long> own = new ArrayList<>();
    List<Long> all = new ArrayList<>();

    for (int i = 0; i < 1_000; i++) {
      String id = asksFirst ? numbers(first, NEXT).get(0).toString() : "nextval('numbers')";
      own.addAll(numbers(first, "INSERT INTO item (id) VALUES (" + id + ") RETURNING id"));
      if (i % 250 == 100) {
        all.addAll(numbers(autocommit, NEXT));
      }
    }
    first.commit();

    all.addAll(own);
    assertThat(all).doesNotHaveDuplicates();
    assertThat(numbers(autocommit, IDS)).isEqualTo(own);
    assertThat(replays(leader) - replays).isLessThan(250);
  }

  private static long replays(String leader) throws Exception {
    return counter(leader, "replays");
  }

  private static long counter(String leader, String name) {
    return Long.parseLong(nodes.status(leader).values().get("transactions." + name));
  }

  @Test
  void nobodySeesANumberTwiceWhileTheLeaderDies() throws Exception {
    Queue<Long> seen = new ConcurrentLinkedQueue<>();
    Queue<Long> committed = new ConcurrentLinkedQueue<>();
    CountDownLatch commits = new CountDownLatch(20);
    ExecutorService threads = Executors.newCachedThreadPool();
    String leader = nodes.awaitLeader(PATIENCE);
    try {
      List<Future<Void>> clients = new ArrayList<>();
      for (Connection connection : List.of(first, second, autocommit)) {
        clients.add(threads.submit(() -> insertInAllWays(connection, seen, committed, commits)));
      }
      assertThat(commits.await(1, TimeUnit.MINUTES)).isTrue();
      nodes.kill(leader);
      try {
        for (Future<Void> client : clients) {
          client.get(1, TimeUnit.MINUTES);
        }
      } finally {
        nodes.start(leader);
      }
    } finally {
      threads.shutdownNow();
    }

    assertThat(seen).doesNotHaveDuplicates();
    assertThat(numbers(autocommit, IDS)).isEqualTo(committed.stream().sorted().toList());
  }

  /** Fails with any 40001: nothing but numbers is shared. */
  private static Void insertInAllWays(
      Connection connection, Queue<Long> seen, Queue<Long> committed, CountDownLatch commits)
      throws SQLException {
    for (int i = 0; i < 30; i++) {
      seen.addAll(numbers(connection, NEXT));
      List<Long> stored = new ArrayList<>();
      for (String rows : List.of("DEFAULT VALUES", "(name) VALUES (1), (2)", "(name) SELECT 3")) {
        stored.addAll(numbers(connection, "INSERT INTO item " + rows + " RETURNING id"));
      }
      seen.addAll(stored);
      if (!connection.getAutoCommit()) {
        connection.commit();
      }
      committed.addAll(stored);
      commits.countDown();
    }
    return null;
  }

  @Test
  void textOfSeveralStatementsGetsItsNumbersToo() throws SQLException {
    execute(first, "INSERT INTO item (id) VALUES (NEXT VALUE FOR numbers);".repeat(2));
    assertThat(numbers(first, IDS)).containsExactly(10L, 11L);
    assertThat(numbers(autocommit, NEXT)).containsExactly(12L);
    first.commit();
  }

  @Test
  void largeStatementGetsAsManyNumbersAsItNeeds() throws SQLException {
    execute(
        first,
        "WITH RECURSIVE n (i) AS (VALUES (1) UNION ALL SELECT i + 1 FROM n WHERE i < 20000)"
            + " INSERT INTO item (name) SELECT i FROM n");
    assertThat(numbers(first, "SELECT max(id) FROM item")).containsExactly(20_009L);
    assertThat(numbers(autocommit, NEXT)).containsExactly(20_010L);
    first.commit();

    assertThat(numbers(autocommit, "SELECT count(*) FROM item")).containsExactly(20_000L);
  }

  @Test
  void numberOfAStatementThatFailsIsUsedUp() throws SQLException {
    execute(autocommit, "INSERT INTO item VALUES ('x', 10)");
    String insert = "INSERT INTO item (name) SELECT 'a' RETURNING id";

    assertThat(stateOf(first, insert)).isEqualTo("23505");
    assertThat(numbers(first, insert)).containsExactly(11L);
    first.commit();
  }

  @ParameterizedTest
  @ValueSource(strings = {NEXT, "INSERT INTO item (name) VALUES ('a') RETURNING id"})
  void sequenceEndsWithAnError(String sql) throws SQLException {
    execute(autocommit, "ALTER SEQUENCE numbers RESTART WITH " + (Long.MAX_VALUE - 2));

    assertThat(numbers(autocommit, sql)).containsExactly(Long.MAX_VALUE - 2);
    assertThat(numbers(first, sql)).containsExactly(Long.MAX_VALUE - 1);
    assertThat(stateOf(first, sql)).isEqualTo("2200H");
    assertThat(stateOf(autocommit, sql)).isEqualTo("2200H");
    first.commit();
  }

  private static String stateOf(Connection connection, String sql) {
    return catchThrowableOfType(SQLException.class, () -> execute(connection, sql)).getSQLState();
  }

  /** A new cluster has not agreed yet on the format that has the function. */
  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void firstMigrationOfANewClusterCanTakeNumbers(boolean autoCommit, @TempDir Path data)
      throws Exception {
    try (LocalCluster fresh = LocalCluster.start(data, 1);
        Connection connection =
            DriverManager.getConnection(
                fresh.jdbcUrl() + "?isolation=serializable&autosave=always")) {
      connection.setAutoCommit(autoCommit);
      execute(connection, "CREATE SEQUENCE numbers");
      execute(connection, "CREATE TABLE item (name TEXT, id BIGINT DEFAULT nextval('numbers'))");
      execute(connection, "INSERT INTO item (name) VALUES ('a'), ('b')");
      connection.setAutoCommit(true);
      assertThat(numbers(connection, IDS)).containsExactly(1L, 2L);
    }
  }

  @Test
  void generatedKeyIsTheNumberAndNotTheRowid() throws SQLException {
    assertThat(generatedKey(first, "id")).isEqualTo(10);
    assertThat(generatedKey(second, "id")).isEqualTo(11);
    second.commit();
    first.commit();
    assertThat(numbers(autocommit, IDS)).containsExactly(10L, 11L);
  }

  private static long generatedKey(Connection connection, String column) throws SQLException {
    try (Statement statement = connection.createStatement()) {
      statement.execute("INSERT INTO item (name) VALUES ('a')", Statement.RETURN_GENERATED_KEYS);
      try (ResultSet keys = statement.getGeneratedKeys()) {
        keys.next();
        return keys.getLong(column);
      }
    }
  }

  @Test
  void transactionThatHasReadTheSequenceThroughAViewCommits() throws SQLException {
    execute(autocommit, "CREATE VIEW upcoming AS SELECT next_val FROM numbers");
    assertThat(numbers(first, "SELECT * FROM upcoming")).containsExactly(10L);
    assertThat(numbers(first, NEXT)).containsExactly(10L);
    execute(first, "INSERT INTO item (name) VALUES ('a')");
    first.commit();
    execute(autocommit, "DROP VIEW upcoming");
    assertThat(numbers(autocommit, IDS)).containsExactly(11L);
  }

  @Test
  void rollbackLeavesAGap() throws SQLException {
    assertThat(numbers(first, NEXT)).containsExactly(10L);
    execute(first, "INSERT INTO item (name) VALUES ('a')");
    first.rollback();
    assertThat(numbers(first, NEXT)).containsExactly(12L);
    assertThat(numbers(autocommit, IDS)).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 5, -1})
  void batchGetsANumberForEachRow(long increment) throws SQLException {
    execute(autocommit, "ALTER SEQUENCE numbers INCREMENT BY " + increment);
    try (PreparedStatement insert =
        first.prepareStatement("INSERT INTO item (id, name) VALUES (nextval('numbers'), ?)")) {
      for (String name : List.of("a", "b", "c")) {
        insert.setString(1, name);
        insert.addBatch();
      }
      insert.executeBatch();
    }
    first.commit();
    assertThat(numbers(autocommit, "SELECT id FROM item ORDER BY name"))
        .containsExactly(10L, 10 + increment, 10 + 2 * increment);
  }

  @Test
  void numbersFollowWhatTheTransactionHasMadeOfTheSequence() throws SQLException {
    assertThat(numbers(first, "INSERT INTO item (name) VALUES ('a'), ('b') RETURNING id"))
        .containsExactly(10L, 11L);
    assertThat(numbers(first, NEXT)).containsExactly(12L);
    first.commit();
    execute(first, "ALTER SEQUENCE numbers RESTART WITH 100");
    assertThat(numbers(first, NEXT)).containsExactly(100L);
    first.commit();
    assertThat(numbers(first, "SELECT next_val FROM numbers")).containsExactly(101L);
    assertThat(numbers(first, NEXT)).containsExactly(101L);
    first.commit();
  }

  @Test
  void rangesAndKeysStayTheSameAtTheNextLeader() throws Exception {
    withRowid();
    assertThat(generatedKey(first, "k")).isEqualTo(1);
    assertThat(numbers(first, "INSERT INTO item (name) VALUES ('b'), ('c') RETURNING id"))
        .containsExactly(11L, 12L);
    assertThat(numbers(first, "UPDATE item SET name = nextval('numbers') RETURNING name"))
        .containsExactly(13L, 14L, 15L);
    String leader = nodes.awaitLeader(PATIENCE);
    nodes.kill(leader);
    try {
      assertThat(numbers(second, NEXT)).containsExactly(16L);
      execute(first, "INSERT INTO item (name) SELECT 'd'");
      first.commit();
    } finally {
      nodes.start(leader);
    }

    assertThat(numbers(autocommit, IDS)).containsExactly(10L, 11L, 12L, 17L);
  }

  @Test
  void numbersStayTheSameAtTheNextLeader() throws Exception {
    assertThat(numbers(first, NEXT)).containsExactly(10L);
    assertThat(numbers(first, "INSERT INTO item (name) VALUES ('a') RETURNING id"))
        .containsExactly(11L);
    String leader = nodes.awaitLeader(PATIENCE);
    nodes.kill(leader);
    try {
      execute(second, "INSERT INTO item (name) VALUES ('b')");
      second.commit();
      first.commit();
    } finally {
      nodes.start(leader);
    }
    assertThat(numbers(autocommit, "SELECT id FROM item ORDER BY name")).containsExactly(11L, 12L);
  }

  @Test
  void longAutocommitWriteSkipsNoNumbers() throws SQLException {
    execute(
        autocommit,
        "WITH RECURSIVE n (i) AS (VALUES (1) UNION ALL SELECT i + 1 FROM n WHERE i < 3) INSERT INTO"
            + " item (name) SELECT i FROM n");

    assertThat(numbers(autocommit, IDS)).containsExactly(10L, 11L, 12L);
  }

  @Test
  void numberIsNotGivenTwiceBesideNewViews() throws Exception {
    FutureTask<Void> views =
        new FutureTask<>(() -> {
          for (int i = 0; i < 30; i++) {
            execute(autocommit, "CREATE VIEW passing AS SELECT 1");
            execute(autocommit, "DROP VIEW passing");
          }
          return null;
        });
    new Thread(views).start();
    List<Long> given = new ArrayList<>();
    do {
      given.addAll(numbers(first, NEXT));
      first.rollback();
    } while (!views.isDone());
    views.get();

    assertThat(given).doesNotHaveDuplicates();
  }
}
