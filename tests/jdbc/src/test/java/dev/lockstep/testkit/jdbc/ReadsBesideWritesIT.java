package dev.lockstep.testkit.jdbc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lockstep.server.command.Command;
import dev.lockstep.server.command.ExecuteCommand;
import dev.lockstep.server.command.TransactionCommand;
import dev.lockstep.testkit.LocalCluster;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Linearizable reads at a node that has committed writes in hand and does not get them applied. */
@Tag("slow")
final class ReadsBesideWritesIT {
  private static final Duration PATIENCE = Duration.ofMinutes(2);

  /** Less than the time after which the driver would take a waiting read to another node. */
  private static final long PASSING_MILLIS_MAX = 4_000;

  /** A read that passes by mistake has many chances to do so in this time. */
  private static final long WAITING_MILLIS = 100;

  private static final String SCHEMA =
      """
      DROP VIEW IF EXISTS shown; DROP TABLE IF EXISTS child; DROP TABLE IF EXISTS large;
      DROP TABLE IF EXISTS other; DROP TABLE IF EXISTS audit; DROP TABLE IF EXISTS notes;
      DROP TABLE IF EXISTS counted; DROP SEQUENCE IF EXISTS numbers; DROP FEED IF EXISTS audits;
      CREATE TABLE large (id INTEGER PRIMARY KEY, n INTEGER);
      CREATE TABLE child (id INTEGER REFERENCES large ON DELETE CASCADE);
      CREATE TABLE other (n INTEGER);
      CREATE TABLE audit (n INTEGER);
      CREATE TABLE counted (id INTEGER PRIMARY KEY AUTOINCREMENT);
      CREATE VIRTUAL TABLE notes USING fts5(body);
      CREATE SEQUENCE numbers;
      CREATE FEED audits ON audit KEEP 1 DAY;
      CREATE VIEW shown AS SELECT n FROM large;
      CREATE TRIGGER noted AFTER UPDATE ON large BEGIN INSERT INTO audit VALUES (new.n); END;
      INSERT INTO large VALUES (1, 1); INSERT INTO child VALUES (1); INSERT INTO other VALUES (7)
      """;

  private static final String SLOW_WRITE =
      "INSERT INTO audit WITH RECURSIVE n(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n"
          + " WHERE i < 2000000) SELECT max(i) FROM n";

  @TempDir static Path directory;
  private static LocalCluster cluster;

  private final ExecutorService threads = Executors.newCachedThreadPool();
  private final CompletableFuture<Void> stalled = new CompletableFuture<>();
  private final CompletableFuture<Void> applyAgain = new CompletableFuture<>();
  private String leader;
  private String follower;
  private Connection writer;
  private Connection reader;

  @BeforeAll
  static void start() throws Exception {
    // A stalled follower that wins an election would answer no write.
    cluster = LocalCluster.start(directory, 3, config -> config.withElectionTimeoutMillis(10_000));
  }

  @BeforeEach
  void findRoles() throws Exception {
    leader = cluster.awaitLeader(PATIENCE);
    follower = cluster.running().stream().filter(id -> !id.equals(leader)).findAny().orElseThrow();
  }

  @AfterAll
  static void stop() {
    cluster.close();
  }

  @AfterEach
  void release() throws SQLException {
    applyAgain.complete(null);
    threads.shutdown();
    reader.close();
    writer.close();
  }

  /** From now on the node stops applying at the first write, until {@link #applyAgain}. */
  private void stall(String node) throws SQLException {
    writer = DriverManager.getConnection(cluster.jdbcUrl(leader));
    writer.setNetworkTimeout(threads, (int) PATIENCE.toMillis());
    write(SCHEMA);
    String properties = node.equals(leader) ? "" : "&targetServerType=any&readOnly=true";
    reader =
        DriverManager.getConnection(cluster.jdbcUrl(node) + "?isolation=serializable" + properties);
    assertThat(read("SELECT n FROM other")).isEqualTo(7);
    cluster.tamper(
        node,
        command -> {
          if (isWriteOfClient(command)) {
            stalled.complete(null);
            applyAgain.join();
          }
          return command;
        });
  }

  /** Before a long write, the leader sets numbers of sequences aside by a write of its own. */
  private static boolean isWriteOfClient(Command command) {
    return command instanceof TransactionCommand
        || (command instanceof ExecuteCommand execute
            && !execute.statements().get(0).call().sql().matches("(?s)UPDATE \\S*numbers.*"));
  }

  private boolean write(String sql) throws SQLException {
    try (Statement statement = writer.createStatement()) {
      return statement.execute(sql);
    }
  }

  private long read(String sql) throws SQLException {
    try (Statement statement = reader.createStatement();
        ResultSet rows = statement.executeQuery(sql)) {
      assertThat(rows.next()).isTrue();
      return rows.getLong(1);
    }
  }

  private void assertPasses(String query, long expected) throws Exception {
    Future<Long> result = threads.submit(() -> read(query));
    assertThat(result.get(PASSING_MILLIS_MAX, TimeUnit.MILLISECONDS)).isEqualTo(expected);
  }

  private void assertWaits(String query, long expected) throws Exception {
    Future<Long> result = threads.submit(() -> read(query));
    assertThatThrownBy(() -> result.get(WAITING_MILLIS, TimeUnit.MILLISECONDS))
        .isInstanceOf(TimeoutException.class);
    applyAgain.complete(null);
    assertThat(result.get()).isEqualTo(expected);
  }

  @Test
  void leaderAnswersReadOfOtherTableAndThenWaitsForWrittenOne() throws Exception {
    stall(leader);
    Future<?> update = threads.submit(() -> write("UPDATE large SET n = 2"));
    stalled.get();

    assertPasses("SELECT n FROM other", 7);
    assertWaits("SELECT n FROM large", 2);
    update.get();
  }

  @Test
  void writeBehindLongOneStaysOutOfTheLogSoThatItsTableCanBeRead() throws Exception {
    try (Connection second = DriverManager.getConnection(cluster.jdbcUrl(leader));
        Statement statement = second.createStatement()) {
      // Open the connection's session before the leader stalls.
      statement.execute("PRAGMA application_id = 1");
      stall(leader);
      Future<?> slow = threads.submit(() -> write(SLOW_WRITE));
      stalled.get();
      Future<?> small = threads.submit(() -> statement.execute("INSERT INTO other VALUES (8)"));
      assertThatThrownBy(() -> small.get(WAITING_MILLIS, TimeUnit.MILLISECONDS))
          .isInstanceOf(TimeoutException.class);

      assertPasses("SELECT max(n) FROM other", 7);

      applyAgain.complete(null);
      slow.get();
      small.get();
      assertThat(read("SELECT max(n) FROM other")).isEqualTo(8);
    }
  }

  @Test
  void followerAnswersReadOfTableThatIsBeingIndexed() throws Exception {
    stall(follower);
    write("CREATE INDEX by_n ON large (n)");
    write("UPDATE other SET n = 8");

    assertPasses("SELECT n FROM shown", 1);
    assertWaits("SELECT n FROM other", 8);
  }

  @Test
  void readThatHasPassedDoesNotHideLaterWriteToItsTable() throws Exception {
    stall(follower);
    write("UPDATE large SET n = 2");
    assertPasses("SELECT n FROM other", 7);

    write("UPDATE other SET n = 8");

    assertWaits("SELECT n FROM other", 8);
  }

  @ParameterizedTest
  @ValueSource(strings = {SLOW_WRITE, "UPDATE large SET n = 2", "CREATE INDEX i ON audit (n)"})
  void readOfFeedWaitsForWriteToFedTable(String write) throws Exception {
    stall(follower);
    write(write);

    assertWaits("SELECT count(*) FROM audits WHERE op <> 'start'", 1);
  }

  @Test
  void everyStepOfTransactionCounts() throws Exception {
    stall(follower);
    writer.setAutoCommit(false);
    write("INSERT INTO audit VALUES (1)");
    write("UPDATE other SET n = 8");
    writer.commit();

    assertPasses("SELECT n FROM large", 1);
    assertWaits("SELECT n FROM other", 8);
  }

  @Test
  void transactionWaitsBecauseItsLaterTablesAreUnknown() throws Exception {
    stall(follower);
    write("UPDATE large SET n = 2");
    reader.setAutoCommit(false);

    assertWaits("SELECT n FROM other", 7);
    assertThat(read("SELECT n FROM large")).isEqualTo(2);
  }

  @Test
  void otherTablesAndProgressCanBeReadWhileAMigrationIsApplied() throws Exception {
    stall(leader);
    writer.setAutoCommit(false);
    write("ALTER TABLE large ADD COLUMN m INTEGER");
    write("UPDATE large SET m = (SELECT n FROM other), n = 2");
    write("ALTER TABLE large ALTER COLUMN m TYPE TEXT");
    write("ALTER TABLE large ALTER COLUMN m SET DEFAULT 'none'");
    Future<?> commit = threads.submit(() -> write("COMMIT"));
    stalled.get();

    assertPasses("SELECT n FROM other", 7);
    assertPasses("SELECT count(*) FROM child", 1);
    assertPasses("SELECT count(commit_percent) FROM lockstep.transactions WHERE runs > 0", 1);
    assertWaits("SELECT n FROM shown", 2);
    commit.get();
  }

  @Test
  void newUniqueKeyMakesReplaceCascade() throws Exception {
    stall(follower);
    write("CREATE UNIQUE INDEX by_n ON large (n)");
    assertPasses("SELECT count(*) FROM child", 1);

    write("INSERT OR REPLACE INTO large (n) VALUES (1)");

    assertWaits("SELECT count(*) FROM child", 0);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          UPDATE large SET n = 2 | SELECT n FROM shown | 2
          UPDATE large SET n = 2 | SELECT count(*) FROM audit | 1
          UPDATE large SET n = 2 | SELECT (SELECT max(n) FROM LARGE) FROM other | 2
          DELETE FROM large | SELECT count(*) FROM child | 0
          DELETE FROM other | SELECT count(*) FROM other | 0
          INSERT INTO counted VALUES (5) | SELECT max(seq) FROM sqlite_sequence | 5
          INSERT INTO notes VALUES ('a') | SELECT count(*) FROM notes | 1
          INSERT INTO notes VALUES ('a') | SELECT count(*) FROM notes_content | 1
          INSERT INTO other VALUES (nextval('numbers')) | SELECT count(*) FROM numbers | 1
          CREATE INDEX i ON other (n) | SELECT count(*) FROM sqlite_schema WHERE name = 'i' | 1
          CREATE INDEX i ON other (n) | SELECT count(*) FROM pragma_index_list('other') | 1
          DROP VIEW shown; CREATE VIEW shown AS SELECT 3 AS n | SELECT n FROM shown | 3
          PRAGMA user_version = 4 | PRAGMA user_version | 4
          UPDATE large SET n = 2 | SELECT 1 + 0 * changes() | 1
          UPDATE large SET n = 2 | SELECT count(*) > 0 FROM lockstep.nodes | 1
          """)
  void readWaitsForWhatMayChangeIt(String write, String query, long expected) throws Exception {
    stall(follower);
    write(write);

    assertWaits(query, expected);
  }
}
