package dev.lockstep.testkit.isolation;

import static dev.lockstep.testkit.isolation.Sql.outcome;
import static dev.lockstep.testkit.isolation.Sql.run;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.lockstep.testkit.LocalCluster;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** An inverted index beside transactions, and beside its own definition. */
final class InvertedIsolationIT {
  private static final Duration PATIENCE = Duration.ofMinutes(5);
  private static final String READ_COMMITTED = "";
  private static final String SERIALIZABLE = "&isolation=serializable";
  private static final String INDEX = "by_tags ON post USING gin (tags)";
  private static final String SEARCH = "SELECT id FROM post WHERE tags @> '{new}' ORDER BY id";
  private static final String PAGE =
      "SELECT id FROM post WHERE tags @> '{old}' ORDER BY id DESC LIMIT 1";

  @TempDir static Path data;
  private static LocalCluster cluster;
  private static Connection auto;

  @BeforeAll
  static void start() throws Exception {
    cluster = LocalCluster.start(data, 1);
    auto = DriverManager.getConnection(cluster.jdbcUrl() + Sql.OPTIONS);
  }

  @AfterAll
  static void stop() throws SQLException {
    try {
      auto.close();
    } finally {
      cluster.close();
    }
  }

  @BeforeEach
  void fill() throws SQLException {
    run(auto, "DROP TABLE IF EXISTS post");
    run(auto, "CREATE TABLE post (id BIGINT PRIMARY KEY, tags TEXT[])");
    run(auto, "CREATE INDEX " + INDEX);
    run(auto, "INSERT INTO post VALUES (1, '{old}'), (2, '{old}')");
  }

  private static Connection transaction(String options) throws SQLException {
    Connection connection = DriverManager.getConnection(cluster.jdbcUrl() + Sql.OPTIONS + options);
    connection.setAutoCommit(false);
    return connection;
  }

  private static Map<String, String> status() throws Exception {
    return cluster.status(cluster.awaitLeader(PATIENCE)).values();
  }

  private static Map<String, String> waits() throws Exception {
    return status().entrySet().stream()
        .filter(each -> each.getKey().matches("transactions\\.waits\\.(row|write|update|commit)"))
        .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
  }

  @ParameterizedTest
  @ValueSource(strings = {SERIALIZABLE, READ_COMMITTED})
  void writersOfDifferentRowsWithTheSameTermsNeitherWaitNorFail(String options) throws Exception {
    try (Connection first = transaction(options);
        Connection second = transaction(options)) {
      Map<String, String> before = waits();
      run(first, "UPDATE post SET tags = '{new}' WHERE id = 1");
      run(second, "UPDATE post SET tags = '{new}' WHERE id = 2");
      run(first, "INSERT INTO post VALUES (3, '{new}')");
      run(second, "INSERT INTO post VALUES (4, '{new}')");
      second.commit();
      first.commit();

      assertThat(waits()).isNotEmpty().isEqualTo(before);
      assertThat(run(auto, SEARCH)).isEqualTo("1 2 3 4");
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {SERIALIZABLE, READ_COMMITTED})
  void searchSeesTheWritesOfItsTransaction(String options) throws Exception {
    try (Connection writer = transaction(options)) {
      run(writer, "UPDATE post SET tags = '{new}' WHERE id = 2");
      run(writer, "INSERT INTO post VALUES (3, '{new}')");

      assertThat(run(writer, SEARCH)).isEqualTo("2 3");
      assertThat(run(auto, SEARCH)).isEmpty();
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "INSERT INTO post VALUES (3, '{new}')",
        "UPDATE post SET tags = '{new}' WHERE id = 2"
      })
  void serializableSearchConflictsWithTheWriterOfAMatchingRow(String write) throws Exception {
    assertThat(run(auto, "EXPLAIN " + SEARCH)).contains("Bitmap Index Scan on by_tags");
    try (Connection reader = transaction(SERIALIZABLE)) {
      assertThat(run(reader, SEARCH)).isEmpty();
      run(auto, write);

      assertThat(
              List.of(
                  outcome(reader, "UPDATE post SET tags = '{new}' WHERE id = 1"),
                  outcome(reader, "commit")))
          .contains("40001");
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"", " AND id IN (SELECT id FROM post)"})
  void writeThatHasWaitedForARowTestsItAgain(String subquery) throws Exception {
    try (Connection first = transaction(READ_COMMITTED);
        Connection second = transaction(READ_COMMITTED)) {
      run(first, "UPDATE post SET tags = '{new}' WHERE id = 1");
      CompletableFuture<String> deleted =
          CompletableFuture.supplyAsync(
              () -> outcome(second, "DELETE FROM post WHERE tags @> '{old}'" + subquery));
      await()
          .atMost(PATIENCE)
          .until(() -> deleted.isDone() || "1".equals(status().get("transactions.waiting")));
      first.commit();

      assertThat(deleted.get()).isEqualTo("1");
      run(auto, "INSERT INTO post VALUES (3, '{old}')");
      run(auto, "DROP INDEX by_tags");
      second.commit();
      assertThat(run(auto, "SELECT id FROM post ORDER BY id")).isEqualTo("1 3");
    }
  }

  @Test
  void transactionOutlivesTheIndexThatItsWriteHasSearched() throws Exception {
    try (Connection writer = transaction(READ_COMMITTED)) {
      run(writer, "UPDATE post SET tags = '{new}' WHERE tags @> '{old}'");
      run(auto, "DROP INDEX by_tags");

      assertThat(run(writer, SEARCH)).isEqualTo("1 2");
      writer.commit();
      assertThat(run(auto, SEARCH)).isEqualTo("1 2");
    }
  }

  @Test
  void concurrentBuildHasTheRowsThatWereWrittenMeanwhile() throws Exception {
    run(auto, "DROP INDEX by_tags");
    run(auto, "INSERT INTO post SELECT i, ARRAY['t' || i] FROM generate_series(3, 20000) AS i");
    try (Connection builder = DriverManager.getConnection(cluster.jdbcUrl() + Sql.OPTIONS)) {
      CompletableFuture<String> build =
          CompletableFuture.supplyAsync(
              () -> outcome(builder, "CREATE INDEX CONCURRENTLY " + INDEX));
      int duringBuild = 0;
      for (int id = 1; !build.isDone(); id++) {
        run(auto, "UPDATE post SET tags = '{new}', id = -id WHERE id = " + id);
        duringBuild += run(auto, "SELECT name FROM lockstep.index_builds").isEmpty() ? 0 : 1;
      }

      assertThat(build.get()).isEqualTo("0");
      assertThat(duringBuild).isPositive();
    }
    assertThat(run(auto, "EXPLAIN " + SEARCH)).contains("Bitmap Index Scan on by_tags");
    assertThat(run(auto, SEARCH))
        .isEqualTo(run(auto, "SELECT id FROM post WHERE id < 0 ORDER BY id"));
    assertThat(run(auto, "SELECT id FROM post WHERE tags && '{t20000}'")).isEqualTo("20000");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        PAGE + " FOR UPDATE SKIP LOCKED",
        "DELETE FROM post WHERE id IN (" + PAGE + " FOR UPDATE SKIP LOCKED) RETURNING id"
      })
  void pageOfACommonTermSkipsLockedRows(String claim) throws Exception {
    try (Connection first = transaction(READ_COMMITTED);
        Connection second = transaction(READ_COMMITTED)) {
      assertThat(run(first, claim)).isEqualTo("2");
      assertThat(run(second, claim)).isEqualTo("1");
      first.commit();
      second.commit();
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {SERIALIZABLE, READ_COMMITTED})
  void transactionReadsAndWritesPages(String options) throws Exception {
    try (Connection writer = transaction(options)) {
      run(writer, "INSERT INTO post VALUES (3, '{old}')");
      assertThat(run(writer, PAGE)).isEqualTo("3");
      run(writer, "UPDATE post SET tags = '{new}' WHERE id IN (" + PAGE + ")");
      assertThat(run(writer, PAGE)).isEqualTo("2");
      writer.commit();
    }
    run(auto, "UPDATE post SET tags = '{new}' WHERE id = (" + PAGE + ")");

    assertThat(run(auto, SEARCH)).isEqualTo("2 3");
  }

  @Test
  void explainShowsBothWaysToAPage() throws Exception {
    assertThat(run(auto, "EXPLAIN " + PAGE))
        .containsSubsequence(
            "Bitmap Index Scan on by_tags",
            "Instead, if many rows match",
            "Index Scan using post_pkey on post")
        .doesNotContain("lockstep");
  }

  @Test
  void explainNamesAnIndexThatAnEarlierVersionHasLeftEmpty() throws Exception {
    run(auto, "DROP INDEX by_tags");
    run(auto, "CREATE INDEX by_tags ON post (tags) WHERE 0 = 1");

    assertThat(run(auto, "EXPLAIN " + SEARCH)).contains("The index by_tags is empty");
  }

  @Test
  void migrationWritesWhatItSearchesFor() throws Exception {
    run(auto, "DROP INDEX by_tags");
    try (Connection writer = transaction(READ_COMMITTED)) {
      run(writer, "CREATE INDEX " + INDEX);
      assertThat(run(writer, "UPDATE post SET tags = '{new}' WHERE tags @> '{old}'"))
          .isEqualTo("2");
      run(writer, "INSERT INTO post SELECT id + 2, tags FROM post WHERE tags && '{new}'");
      run(writer, "DELETE FROM post WHERE tags @> '{new}' AND id < 2 RETURNING id");
      writer.commit();
    }

    assertThat(run(auto, SEARCH)).isEqualTo("2 3 4");
  }

  @Test
  void postingsEndWithTheirTemporaryTable() throws Exception {
    try (Connection writer = transaction(READ_COMMITTED)) {
      run(writer, "CREATE TEMP TABLE draft AS SELECT * FROM post");
      run(writer, "CREATE INDEX ON draft USING gin (tags)");
      run(writer, "UPDATE draft SET tags = '{new}' WHERE id = 2");
      assertThat(run(writer, "SELECT id FROM draft WHERE tags @> '{new}'")).isEqualTo("2");
      writer.commit();
    }

    assertThat(run(auto, "SELECT count(*) FROM sqlite_schema WHERE name LIKE '%postings%'"))
        .isEqualTo("1");
  }

  @Test
  void entriesDoNotCountAsChanges() throws Exception {
    long before = Long.parseLong(run(auto, "SELECT total_changes()"));
    run(auto, "UPDATE post SET tags = '{a,b,c}'");

    assertThat(run(auto, "SELECT total_changes()")).isEqualTo(String.valueOf(before + 2));
  }
}
