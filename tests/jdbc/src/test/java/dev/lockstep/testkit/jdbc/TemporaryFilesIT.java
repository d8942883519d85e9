package dev.lockstep.testkit.jdbc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lockstep.server.node.NodeLimits;
import dev.lockstep.server.node.WorkLimits;
import dev.lockstep.testkit.LocalCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledIfEnvironmentVariable;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** SQLite's temporary files lie in the data directory, and no statement fills the disk. */
@EnabledOnOs(OS.LINUX)
final class TemporaryFilesIT {
  private static final Duration PATIENCE = Duration.ofMinutes(3);
  private static final int LIMIT_MIB = 16;
  private static final String NO_ROOM = "more room for temporary files";

  /** A million rows of 1,000 bytes, so that a missing limit fails the test and fills no disk. */
  private static final String CROSS_JOIN = " a.note || b.id AS v FROM t a, t b";

  private static final String SORT = "SELECT" + CROSS_JOIN + " ORDER BY 1";

  @TempDir private Path directory;

  private LocalCluster cluster;
  private SqlSession session;

  private void start(int nodes) throws Exception {
    start(nodes, LIMIT_MIB);
  }

  private void start(int nodes, int limitMib) throws Exception {
    WorkLimits work = new WorkLimits(0, 1 << 20, 64 << 20, 0, 0, false, 0, limitMib << 20);
    NodeLimits limits = NodeLimits.DEFAULT.withWork(work);
    cluster = LocalCluster.start(directory, nodes, config -> config.withLimits(limits));
    cluster.awaitLeader(PATIENCE);
    session = SqlSession.open(cluster.jdbcUrl() + "?isolation=serializable&autosave=always");
    session.run(
        "CREATE TABLE t (id INTEGER PRIMARY KEY, note TEXT); CREATE TABLE copy (v)",
        "WITH RECURSIVE n(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n LIMIT 1000)"
            + " INSERT INTO t SELECT i, printf('%04d%0996d', i, i) FROM n");
  }

  @AfterEach
  void stop() throws SQLException {
    try {
      session.close();
    } finally {
      cluster.close();
    }
  }

  @Test
  void sortOfAForgottenJoinFailsAlone() throws Exception {
    start(1);

    session.assertRefused(SORT, "53100", NO_ROOM);

    session.run("INSERT INTO copy VALUES (1)");
    assertThat(session.query("SELECT count(*) FROM copy")).isEqualTo("1");
  }

  @Test
  @Tag("slow")
  void writesAndTransactionsAreLimitedToo() throws Exception {
    start(1);
    session.assertRefused("INSERT INTO copy " + SORT, "53100", NO_ROOM);

    session.connection().setAutoCommit(false);
    session.assertRefused(SORT, "53100", NO_ROOM);
    session.run("INSERT INTO copy VALUES (1)");
    session.assertRefused(SORT, "53100", NO_ROOM);
    session.assertRefused("INSERT INTO copy " + SORT, "53100", NO_ROOM);
    session.connection().commit();

    assertThat(session.query("SELECT count(*) FROM copy")).isEqualTo("1");
  }

  @Test
  @Tag("slow")
  void filesThatGrowAfterTheFirstRowsAreLimitedToo() throws Exception {
    start(1);
    for (String sql :
        List.of(
            "SELECT DISTINCT" + CROSS_JOIN,
            "SELECT note FROM t UNION ALL SELECT v FROM (" + SORT + " LIMIT -1 OFFSET 0)")) {
      try (Statement statement = session.connection().createStatement();
          ResultSet rows = statement.executeQuery(sql)) {
        assertThatThrownBy(
                () -> {
                  while (rows.next()) {
                    assertThat(rows.getString(1)).isNotEmpty();
                  }
                })
            .as(sql)
            .hasFieldOrPropertyWithValue("SQLState", "53100");
      }
    }
    assertThat(session.query("SELECT count(*) FROM t")).isEqualTo("1000");
  }

  @Test
  @Tag("slow")
  void logEntryIsNotLimited() throws Exception {
    start(1);
    // More than the writer's page cache and the limit together.
    for (int i = 0; i < 8; i++) {
      session.run("INSERT INTO copy VALUES (zeroblob(8000000))");
    }

    session.run("VACUUM");

    assertThat(session.query("SELECT count(*) FROM copy")).isEqualTo("8");
  }

  @Test
  @Tag("slow")
  @DisabledIfEnvironmentVariable(named = "SQLITE_TMPDIR", matches = ".+")
  void filesLieWithARunningNode() throws Exception {
    start(3, 500);
    String leader = cluster.awaitLeader(PATIENCE);
    for (String node : List.of("n1", "n2", "n3")) {
      if (node.equals(leader)) {
        continue;
      }
      cluster.stop(node);
      // The sort exceeds the largest page cache.
      try (Statement statement = session.connection().createStatement();
          ResultSet rows =
              statement.executeQuery("SELECT" + CROSS_JOIN + " WHERE b.id <= 150 ORDER BY 1")) {
        assertThat(rows.next()).isTrue();
        assertThat(temporaryFiles())
            .isNotEmpty()
            .allMatch(file -> file.startsWith(directory))
            .noneMatch(file -> file.startsWith(directory.resolve(node)));
      }
      cluster.start(node);
    }
  }

  @Test
  @Tag("slow")
  void vacuumNeedsAllMembers() throws Exception {
    start(3);
    String follower = cluster.awaitLeader(PATIENCE).equals("n1") ? "n2" : "n1";
    cluster.stop(follower);

    session.assertRefused("VACUUM", "55000", follower + " does not answer");

    session.run("INSERT INTO copy VALUES (1)");
    cluster.start(follower);
    session.run("VACUUM");
  }

  private static List<Path> temporaryFiles() throws IOException {
    try (Stream<Path> descriptors = Files.list(Path.of("/proc/self/fd"))) {
      return descriptors
          .map(TemporaryFilesIT::target)
          .filter(file -> file.toString().contains("etilqs_"))
          .toList();
    }
  }

  private static Path target(Path descriptor) {
    try {
      return Files.readSymbolicLink(descriptor);
    } catch (IOException closedMeanwhile) {
      return descriptor;
    }
  }
}
