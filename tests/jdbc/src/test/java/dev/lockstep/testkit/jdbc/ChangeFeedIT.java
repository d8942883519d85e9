package dev.lockstep.testkit.jdbc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.lockstep.jdbc.Change;
import dev.lockstep.jdbc.ChangeFeed;
import dev.lockstep.jdbc.ChangedRow;
import dev.lockstep.jdbc.ChangesMissedException;
import dev.lockstep.server.command.CloseSession;
import dev.lockstep.server.command.TrimFeed;
import dev.lockstep.server.node.LockstepNode;
import dev.lockstep.server.node.NodeConfig;
import dev.lockstep.server.node.runtime.NewCluster;
import dev.lockstep.sql.runtime.feed.Feeds;
import dev.lockstep.testkit.FreePorts;
import dev.lockstep.testkit.LocalCluster;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import org.apache.commons.dbcp2.BasicDataSource;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** {@link ChangeFeed} at one node in the standard SQL mode. */
final class ChangeFeedIT {
  private static final Duration PATIENCE = Duration.ofMinutes(5);
  private static final String PROPERTIES = "?connectTimeout=5m&loginTimeout=5m&failoverTimeout=5m";
  private static final String FEED = "item feed";
  private static final String CREATE_FEED = "CREATE FEED \"item feed\" ON item KEEP 1 HOUR";

  @TempDir static Path directory;
  private static LocalCluster cluster;

  private SqlSession session;
  private Connection connection;
  private long start;

  @BeforeAll
  static void startNode() throws Exception {
    cluster = LocalCluster.start(directory, 1);
  }

  @AfterAll
  static void stopNode() {
    cluster.close();
  }

  @BeforeEach
  void createFeed() throws SQLException {
    session = SqlSession.open(cluster.jdbcUrl() + PROPERTIES);
    connection = session.connection();
    session.run(
        "CREATE TABLE item (id BIGINT PRIMARY KEY, price DECIMAL(15, 2), day DATE, image BLOB)",
        CREATE_FEED);
    start = ChangeFeed.endPosition(connection, FEED);
  }

  @AfterEach
  void dropFeed() throws SQLException {
    session.run("DROP FEED \"item feed\"", "DROP TABLE IF EXISTS item");
    session.close();
  }

  @ParameterizedTest
  @EnumSource(names = {"HIKARI", "DBCP2_SHARED", "C3P0"})
  void valuesArriveExactlyThroughAPool(TestedPool kind) throws Exception {
    session.run(
        "INSERT INTO item VALUES (9007199254740993, 1234567890123.45, '2026-02-28', x'00')");
    try (TestedPool.Pool pool = kind.open(cluster.jdbcUrl() + PROPERTIES);
        Connection pooled = pool.source().getConnection();
        ChangeFeed feed = ChangeFeed.open(pooled, FEED, start)) {
      Change change = feed.poll(PATIENCE).get(0);

      assertThat(change.table()).isEqualTo("item");
      assertThat(Duration.between(change.time(), Instant.now()).toDays()).isZero();
      assertThat(change.oldRow()).isNull();
      ChangedRow row = change.newRow();
      assertThat(row.get("id")).isEqualTo(9007199254740993L);
      assertThat(row.get("price", BigDecimal.class)).isEqualTo("1234567890123.45");
      assertThat(row.get("day", LocalDate.class)).isEqualTo("2026-02-28");
      assertThat(row.get("image")).isEqualTo(new byte[1]);
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2, 3, 7, 8})
  void transactionEndsDoNotDependOnThePageSize(int pageSize) throws SQLException {
    session.run(
        "INSERT INTO item (id) VALUES (1), (2), (3)",
        "BEGIN",
        "UPDATE item SET price = 1 WHERE id = 1",
        "DELETE FROM item WHERE id = 2",
        "COMMIT",
        "ALTER TABLE item ADD COLUMN note TEXT",
        "DROP TABLE item");
    List<Change> changes = new ArrayList<>();
    try (ChangeFeed feed = ChangeFeed.open(connection, FEED, start)) {
      feed.setPageSize(pageSize);
      do {
        List<Change> page = feed.poll(Duration.ZERO);
        assertThat(page).hasSizeBetween(1, pageSize);
        changes.addAll(page);
      } while (feed.hasMore());

      assertThat(feed.poll(Duration.ofMillis(10))).isEmpty();
      assertThat(feed.position()).isEqualTo(ChangeFeed.endPosition(connection, FEED));
    }
    assertThat(changes)
        .map(change -> change.operation() + (change.endsTransaction() ? ";" : ""))
        .containsExactly(
            "INSERT", "INSERT", "INSERT;", "UPDATE", "DELETE;", "SCHEMA;", "TRUNCATE;");
  }

  @Test
  void largeRowsShortenThePageAndHugeValuesAreOmitted() throws SQLException {
    for (int id = 1; id <= 6; id++) {
      session.run(
          "INSERT INTO item (id, image) VALUES (%d, zeroblob(%d))"
              .formatted(id, id < 6 ? 900_000 : 2_000_000));
    }
    try (ChangeFeed feed = ChangeFeed.open(connection, FEED, start)) {
      assertThat(feed.poll(PATIENCE).size()).isEqualTo(5);
      assertThat(feed.hasMore()).isTrue();
      assertThat(feed.poll(PATIENCE).get(0).newRow().isOmitted("image")).isTrue();
    }
  }

  @Test
  void positionOutsideTheFeedIsRefused() throws SQLException {
    assertMissed(() -> ChangeFeed.open(connection, FEED, 0));
    assertMissed(() -> ChangeFeed.open(connection, FEED, start + 1));
    assertThatThrownBy(() -> ChangeFeed.open(connection, "none", 0))
        .hasFieldOrPropertyWithValue("SQLState", "42P01");
  }

  @Test
  void tableIsNoFeedEvenWithAColumnNamedPosition() throws SQLException {
    session.run(
        "ALTER TABLE item ADD COLUMN position INT",
        "INSERT INTO item (id, position) VALUES (1, 7)");

    assertThatThrownBy(() -> ChangeFeed.open(connection, "item", 7))
        .hasMessageContaining("item is not a feed")
        .hasFieldOrPropertyWithValue("SQLState", "42809");
  }

  @Test
  void pollOutlastsTheQueryTimeoutOfAPool() throws SQLException {
    try (BasicDataSource pool = new BasicDataSource()) {
      pool.setUrl(cluster.jdbcUrl() + PROPERTIES);
      pool.setDefaultQueryTimeout(Duration.ofSeconds(2));
      // On a busy machine a single query can exceed the timeout too.
      await()
          .atMost(PATIENCE)
          .ignoreExceptions()
          .until(() -> {
            try (Connection pooled = pool.getConnection();
                ChangeFeed feed = ChangeFeed.open(pooled, FEED, start)) {
              return feed.poll(Duration.ofSeconds(3)).isEmpty();
            }
          });
    }
  }

  @Test
  void onlyAConsumerBehindTheTrimmedPositionGetsAnError() throws SQLException {
    session.run("INSERT INTO item (id) VALUES (1), (2), (3)");
    try (ChangeFeed behind = ChangeFeed.open(connection, FEED, start + 1);
        ChangeFeed justInTime = ChangeFeed.open(connection, FEED, start + 2)) {
      trimTo(start + 2);

      assertMissed(() -> behind.poll(PATIENCE));
      assertThat(justInTime.poll(PATIENCE)).map(Change::position).containsExactly(start + 3);
    }
  }

  /**
   * The shortest retention is an hour, so the node applies a trim in place of closing a session.
   */
  private void trimTo(long position) {
    cluster.tamper(
        "n1",
        command ->
            command instanceof CloseSession
                ? new TrimFeed(command.database(), FEED, position)
                : command);
    try {
      await()
          .atMost(PATIENCE)
          .until(() -> {
            try (SqlSession other = SqlSession.open(cluster.jdbcUrl() + PROPERTIES)) {
              other.run("DELETE FROM item WHERE id = 0");
            }
            return ChangeFeed.startPosition(connection, FEED) == position;
          });
    } finally {
      cluster.tamper("n1", command -> command);
    }
  }

  @Test
  void consumerOfAFeedThatWasCreatedAgainGetsAnError() throws SQLException {
    try (ChangeFeed feed = ChangeFeed.open(connection, FEED, start)) {
      session.run("DROP FEED \"item feed\"", "INSERT INTO item (id) VALUES (1)", CREATE_FEED);

      assertMissed(() -> feed.poll(PATIENCE));
      assertThat(feed.position()).isEqualTo(start);
    }
  }

  @Test
  void consumerOfAFeedThatWasCreatedAgainAtALowerPositionGetsAnError() throws SQLException {
    // A feed's positions are this high if the clock was far ahead when it was created.
    try (SqlSession file = SqlSession.open("jdbc:sqlite:" + cluster.stateFile("n1"))) {
      String storage = Feeds.read(file.connection()).get(0).storage();
      file.run(
          "PRAGMA busy_timeout = 300000", "UPDATE `" + storage + "` SET position = 2 * position");
    }
    try (ChangeFeed feed = ChangeFeed.open(connection, FEED, 2 * start)) {
      session.run("DROP FEED \"item feed\"", CREATE_FEED, "INSERT INTO item (id) VALUES (1)");

      assertThat(feed.poll(Duration.ZERO)).isEmpty();
      assertMissed(() -> feed.poll(Duration.ZERO));
    }
  }

  @Test
  void consumerGetsAnErrorAfterARestore(@TempDir Path restored) throws Exception {
    Path backup = restored.resolve("backup.db");
    try (SqlSession file = SqlSession.open("jdbc:sqlite:" + cluster.stateFile("n1"))) {
      file.run("backup to " + backup);
    }
    session.run("INSERT INTO item (id) VALUES (1)");
    long lostPosition = ChangeFeed.endPosition(connection, FEED);
    List<Integer> ports = FreePorts.find(2);
    NodeConfig.Member member = new NodeConfig.Member("n1", "127.0.0.1", ports.get(0), ports.get(1));
    NodeConfig config = new NodeConfig("restored", "n1", List.of(member), restored.resolve("n1"));
    NewCluster.create(config, target -> Files.copy(backup, target));

    LockstepNode node = LockstepNode.start(config);
    try (SqlSession after =
        SqlSession.open("jdbc:lockstep://127.0.0.1:" + ports.get(1) + "/shop" + PROPERTIES)) {
      after.run("INSERT INTO item (id) VALUES (2), (3)");

      assertMissed(() -> ChangeFeed.open(after.connection(), FEED, lostPosition));
    } finally {
      node.stop();
    }
  }

  private static void assertMissed(ThrowingCallable call) {
    assertThatThrownBy(call)
        .isInstanceOf(ChangesMissedException.class)
        .hasFieldOrPropertyWithValue("SQLState", "72000");
  }

  @Test
  void interruptEndsAPollAndLeavesTheConnectionUsable() throws Exception {
    try (ChangeFeed feed = ChangeFeed.open(connection, FEED, start)) {
      Thread.currentThread().interrupt();
      try {
        // A poll checks for an interrupt before it waits; the query that it then sends does not.
        assertThatThrownBy(() -> session.run("SELECT * FROM item WAIT 1 HOURS"))
            .hasFieldOrPropertyWithValue("SQLState", "57014");
        assertThatThrownBy(() -> feed.poll(PATIENCE))
            .hasFieldOrPropertyWithValue("SQLState", "57014");
      } finally {
        assertThat(Thread.interrupted()).isTrue();
      }
      session.run("INSERT INTO item (id) VALUES (1)");
      assertThat(feed.poll(PATIENCE)).hasSize(1);
    }
  }
}
