package dev.lockstep.testkit.jdbc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lockstep.jdbc.Change;
import dev.lockstep.jdbc.ChangeFeed;
import dev.lockstep.testkit.LocalCluster;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a feed shows of migrations. */
@Tag("slow")
final class FeedMigrationsIT {
  @TempDir static Path directory;
  private static LocalCluster cluster;
  private SqlSession session;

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
    session = SqlSession.open(cluster.jdbcUrl());
    session.run(
        "CREATE TABLE t (id BIGINT PRIMARY KEY, v VARCHAR(5))",
        "INSERT INTO t VALUES (2, 'a'), (1, 'B')",
        "CREATE FEED f ON t KEEP 1 HOUR");
  }

  @AfterEach
  void dropFeed() throws SQLException {
    session.run("DROP FEED f", "DROP TABLE t", "DROP TABLE IF EXISTS u");
    session.close();
  }

  @Test
  void changeThatKeepsAllValuesGivesOnlyTheSchema() throws SQLException {
    for (String change :
        List.of(
            "ALTER v TYPE VARCHAR(50)",
            "ALTER v TYPE VARCHAR(2)",
            "ALTER id TYPE INTEGER",
            "ADD w INT DEFAULT 1",
            "ALTER w SET DEFAULT 2",
            "DROP CONSTRAINT t_pkey",
            "ADD PRIMARY KEY (v, id)",
            "DROP w")) {
      assertThat(changesOf("ALTER TABLE t " + change)).as(change).containsOnly("SCHEMA");
    }
  }

  @Test
  void convertedAndComputedValuesAreUpdates() throws SQLException {
    assertThat(changesOf("ALTER TABLE t ALTER v TYPE TEXT USING upper(v)"))
        .containsExactly("SCHEMA", "UPDATE {id:2,v:a} {id:2,v:A}");
    assertThat(changesOf("ALTER TABLE t ADD w INT DEFAULT (floor(random()))"))
        .containsExactly(
            "SCHEMA",
            "UPDATE {id:2,v:A,w:null} {id:2,v:A,w:0}",
            "UPDATE {id:1,v:B,w:null} {id:1,v:B,w:0}");
  }

  @Test
  void changedKeysNeverCollide() throws SQLException {
    assertThat(changesOf("ALTER TABLE t ALTER id TYPE BIGINT USING id + 10"))
        .containsExactly(
            "SCHEMA", "UPDATE {id:2,v:a} {id:12,v:a}", "UPDATE {id:1,v:B} {id:11,v:B}");
    assertThat(changesOf("ALTER TABLE t ALTER id TYPE BIGINT USING id - 1"))
        .containsExactly(
            "SCHEMA", "UPDATE {id:11,v:B} {id:11,v:a}", "UPDATE {id:12,v:a} {id:10,v:B}");
  }

  @Test
  void rowsOfATableThatIsRenamedIntoPlaceAreCopies() throws SQLException {
    assertThat(
            changesOf(
                "CREATE TABLE u AS SELECT id FROM t WHERE id = 1",
                "DROP TABLE t",
                "ALTER TABLE u RENAME TO t",
                "INSERT INTO t VALUES (3)"))
        .containsExactly("TRUNCATE", "SCHEMA", "INSERT {id:1} copied", "INSERT {id:3}");
  }

  @Test
  void onlyTheInsertThatRefillsAReplacedTableCopies() throws SQLException {
    assertThat(
            changesOf(
                "BEGIN",
                "ALTER TABLE t RENAME TO u",
                "CREATE TABLE t (id INT)",
                "INSERT INTO t SELECT min(id) FROM u",
                "INSERT INTO t SELECT 3 FROM t",
                "COMMIT"))
        .containsExactly("SCHEMA", "TRUNCATE", "SCHEMA", "INSERT {id:1} copied", "INSERT {id:3}");
    assertThat(
            changesOf(
                "DELETE FROM t",
                "BEGIN",
                "SAVEPOINT s",
                "DROP TABLE t",
                "ROLLBACK TO s",
                "INSERT INTO t SELECT min(id) FROM u",
                "COMMIT"))
        .endsWith("INSERT {id:1}");
  }

  @Test
  void rowsFromConstantsAreNewEvenInAReplacedTable() throws SQLException {
    String replace = "DROP TABLE t; CREATE TABLE t (id INT); INSERT INTO t ";
    for (String query :
        List.of(
            "SELECT * FROM (VALUES (1)) v",
            "SELECT n FROM generate_series(1, 1) n",
            "SELECT 1.1 UNION SELECT 1.1")) {
      assertThat(changesOf(replace + query)).as(query).endsWith("INSERT {id:1}");
    }
    assertThat(
            changesOf(
                "CREATE TEMP TABLE kept AS SELECT id FROM t; "
                    + replace
                    + "SELECT * FROM pg_temp.kept"))
        .containsExactly("TRUNCATE", "SCHEMA", "INSERT {id:1} copied");
  }

  @Test
  void newDefaultKeepsOldValuesBehindADroppedGeneratedColumn() throws SQLException {
    assertThat(
            changesOf(
                "DROP TABLE t",
                "CREATE TABLE t (id INT, b INT, g INT AS (id) VIRTUAL,\th INT AS (id) VIRTUAL)",
                "ALTER TABLE t DROP b",
                "INSERT INTO t (id) VALUES (1)",
                "ALTER TABLE t ADD w INT DEFAULT 1",
                "ALTER TABLE t DROP h",
                "ALTER TABLE t DROP g",
                "ALTER TABLE t ALTER w SET DEFAULT 2",
                "DELETE FROM t"))
        .endsWith("DELETE {id:1,w:1}");
  }

  @Test
  void keysOfSeveralColumnsArePairedWithoutRowids() throws SQLException {
    assertThat(
            changesOf(
                "DROP TABLE t",
                "CREATE TABLE t (id INT, v TEXT, PRIMARY KEY (id, v)) WITHOUT ROWID",
                "INSERT INTO t VALUES (1, 'a'), (1, 'B')",
                "ALTER TABLE t ALTER v TYPE TEXT USING upper(v)"))
        .endsWith("SCHEMA", "UPDATE {id:1,v:a} {id:1,v:A}");
  }

  @Test
  void feedOfAllTablesLeavesOutItsExceptions() throws SQLException {
    assertThatThrownBy(() -> session.run("ALTER FEED f ON ALL TABLES EXCEPT u"))
        .hasFieldOrPropertyWithValue("SQLState", "42P01");
    assertThat(
            changesOf(
                "CREATE TABLE u (id INT)",
                "ALTER FEED f ON ALL TABLES EXCEPT U",
                "ALTER FEED f KEEP 2 HOURS",
                "INSERT INTO u VALUES (1)",
                "DELETE FROM t WHERE id = 1"))
        .containsExactly("DELETE {id:1,v:B}");
    assertThat(ChangeFeed.tables(session.connection(), "f")).containsExactly("t");
  }

  private List<String> changesOf(String... statements) throws SQLException {
    long end = ChangeFeed.endPosition(session.connection(), "f");
    session.run(statements);
    try (ChangeFeed feed = ChangeFeed.open(session.connection(), "f", end)) {
      return feed.poll(Duration.ZERO).stream().map(FeedMigrationsIT::text).toList();
    }
  }

  private static String text(Change change) {
    if (change.operation() == Change.Operation.SCHEMA) {
      return "SCHEMA";
    }
    return Stream.of(
            change.operation(), change.oldRow(), change.newRow(), change.copied() ? "copied" : null)
        .filter(Objects::nonNull)
        .map(part -> part.toString().replace("\"", ""))
        .collect(Collectors.joining(" "));
  }
}
