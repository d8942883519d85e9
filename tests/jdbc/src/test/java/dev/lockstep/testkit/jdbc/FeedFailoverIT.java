package dev.lockstep.testkit.jdbc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.lockstep.jdbc.Change;
import dev.lockstep.jdbc.ChangeFeed;
import dev.lockstep.server.command.ExecuteCommand;
import dev.lockstep.testkit.LocalCluster;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Consumers of a feed while nodes are killed, stopped, cut off or stalled. {@code
 * -Dlockstep.feed.kills=200} kills more leaders.
 */
@Tag("slow")
final class FeedFailoverIT {
  private static final int KILLS = Integer.getInteger("lockstep.feed.kills", 3);
  private static final Duration PATIENCE = Duration.ofMinutes(5);
  private static final String FEED = "events";
  private static final String ANY_NODE = "&targetServerType=any&readOnly=true";
  private static final String INSERT_THREE = "INSERT INTO event VALUES (?1), (?1 + 1), (?1 + 2)";

  @TempDir static Path directory;
  private static LocalCluster cluster;

  private final ExecutorService threads = Executors.newCachedThreadPool();
  private final List<SqlSession> sessions = new ArrayList<>();
  private SqlSession writer;
  private long start;

  @BeforeAll
  static void startNodes() throws Exception {
    cluster = LocalCluster.start(directory, 3);
    await()
        .atMost(PATIENCE)
        .until(() ->
            cluster.running().stream()
                .map(id -> cluster.status(id).values())
                .allMatch(status -> status.get("format").equals(status.get("format.agreed"))));
  }

  @AfterAll
  static void stopNodes() {
    cluster.close();
  }

  private SqlSession connect(String url, String properties) throws SQLException {
    SqlSession session =
        SqlSession.open(url + "?connectTimeout=5m&loginTimeout=5m&failoverTimeout=5m" + properties);
    sessions.add(session);
    return session;
  }

  @BeforeEach
  void createFeed() throws SQLException {
    writer = connect(cluster.jdbcUrl(), "");
    writer.run("CREATE TABLE event (n INTEGER)", "CREATE FEED events ON event KEEP 1 DAY");
    start = ChangeFeed.endPosition(writer.connection(), FEED);
    long created =
        cluster.running().stream()
            .mapToLong(id -> cluster.status(id).appliedIndex())
            .max()
            .orElseThrow();
    await()
        .atMost(PATIENCE)
        .until(() ->
            cluster.running().stream()
                .allMatch(id -> cluster.status(id).appliedIndex() >= created));
  }

  @AfterEach
  void dropFeed() throws SQLException {
    writer.run("DROP FEED events", "DROP TABLE event");
    for (SqlSession session : sessions) {
      session.close();
    }
    threads.shutdown();
  }

  private static <T> T result(Future<T> future) throws Exception {
    return future.get(PATIENCE.toSeconds(), TimeUnit.SECONDS);
  }

  @Test
  @Timeout(value = 1, unit = TimeUnit.HOURS)
  void consumersLoseAndRepeatNothingWhileLeadersAreKilled() throws Exception {
    AtomicBoolean stop = new AtomicBoolean();
    AtomicLong written = new AtomicLong();
    Future<?> writing = threads.submit(() -> write(written, stop));
    List<Future<List<Long>>> consumers = new ArrayList<>();
    for (String properties : List.of("", ANY_NODE, ANY_NODE + "&readConsistency=local")) {
      Connection connection = connect(cluster.jdbcUrl(), properties).connection();
      Random random = new Random(consumers.size());
      consumers.add(threads.submit(() -> consume(connection, random)));
    }

    for (int kill = 0; kill < KILLS && !writing.isDone(); kill++) {
      long before = written.get();
      await()
          .atMost(PATIENCE)
          .pollInterval(Duration.ofMillis(10))
          .until(() -> written.get() > before + 30 || writing.isDone());
      String leader = cluster.awaitLeader(PATIENCE);
      cluster.kill(leader);
      cluster.awaitLeader(PATIENCE);
      cluster.start(leader);
    }
    stop.set(true);
    result(writing);
    writer.run("DELETE FROM event WHERE n = 0");

    for (Future<List<Long>> consumer : consumers) {
      assertThat(result(consumer)).hasSize((int) written.get()).isEqualTo(result(consumers.get(0)));
    }
  }

  /** Inserts the numbers from 0, three in each transaction. */
  private Void write(AtomicLong written, AtomicBoolean stop) throws SQLException {
    try (PreparedStatement insert = writer.connection().prepareStatement(INSERT_THREE)) {
      while (!stop.get()) {
        insert.setLong(1, written.get());
        written.addAndGet(insert.executeUpdate());
      }
    }
    return null;
  }

  /** Checks all changes up to the first delete, and returns their positions. Restarts often. */
  private List<Long> consume(Connection connection, Random random) throws SQLException {
    List<Long> positions = new ArrayList<>();
    long position = start;
    while (true) {
      try (ChangeFeed feed = ChangeFeed.open(connection, FEED, position)) {
        feed.setPageSize(1 + random.nextInt(20));
        for (int polls = random.nextInt(20); polls >= 0; polls--) {
          for (Change change : feed.poll(PATIENCE)) {
            if (change.operation() == Change.Operation.DELETE) {
              return positions;
            }
            assertThat(change.newRow().get("n")).isEqualTo((long) positions.size());
            positions.add(change.position());
            assertThat(change.endsTransaction()).isEqualTo(positions.size() % 3 == 0);
          }
        }
        position = feed.position();
      }
    }
  }

  @ParameterizedTest
  @CsvSource({"true, true", "true, false", "false, false"})
  void waitContinuesElsewhereIfItsNodeStopsOrIsCutOff(boolean atLeader, boolean stops)
      throws Exception {
    SqlSession reader =
        atLeader ? connect(cluster.jdbcUrl(), "") : connect(cluster.jdbcUrl(follower()), ANY_NODE);
    Future<String> found =
        threads.submit(
            () -> reader.query("SELECT op FROM events WHERE position > ? WAIT 1 HOUR", start));
    String node =
        await()
            .atMost(PATIENCE)
            .until(FeedFailoverIT::nodesWithWaits, ids -> !ids.isEmpty())
            .get(0);

    if (stops) {
      cluster.stop(node);
    } else {
      cluster.partition(node);
    }
    try {
      writer.run("INSERT INTO event VALUES (1)");
      assertThat(result(found)).isEqualTo("insert");
    } finally {
      cluster.heal(node);
      if (stops) {
        cluster.start(node);
      }
    }
  }

  private static List<String> nodesWithWaits() {
    return cluster.running().stream()
        .filter(id -> !cluster.status(id).values().get("waits.parked").equals("0"))
        .toList();
  }

  private static String follower() {
    String leader = cluster.awaitLeader(PATIENCE);
    return cluster.running().stream().filter(id -> !id.equals(leader)).findFirst().orElseThrow();
  }

  @Test
  void followerThatIsApplyingAWriteLetsNoReadOfTheFeedPass() throws Exception {
    String follower = follower();
    SqlSession reader = connect(cluster.jdbcUrl(follower), ANY_NODE);
    String sql = "SELECT op FROM events WHERE position > ?";
    assertThat(reader.query(sql, start)).isEmpty();
    CompletableFuture<Void> stalled = new CompletableFuture<>();
    CompletableFuture<Void> resume = new CompletableFuture<>();
    cluster.tamper(
        follower,
        command -> {
          if (command instanceof ExecuteCommand execute
              && execute.statements().get(0).call().sql().startsWith("INSERT INTO event")) {
            stalled.complete(null);
            resume.join();
          }
          return command;
        });
    try {
      Future<?> write =
          threads.submit(() -> writer.query("INSERT INTO event VALUES (1) RETURNING n"));
      result(stalled);

      // The write is committed. A read that passes it by mistake has half a second to do so.
      resume.completeOnTimeout(null, 500, TimeUnit.MILLISECONDS);
      assertThat(reader.query(sql, start)).isEqualTo("insert");
      result(write);
    } finally {
      resume.complete(null);
    }
  }
}
