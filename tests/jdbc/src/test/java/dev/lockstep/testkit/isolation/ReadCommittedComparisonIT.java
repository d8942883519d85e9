package dev.lockstep.testkit.isolation;

import static dev.lockstep.testkit.isolation.Sql.run;
import static org.junit.jupiter.api.Named.named;

import dev.lockstep.testkit.LocalCluster;
import dev.lockstep.testkit.support.PostgresServer;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Runs the same schedules at READ COMMITTED on PostgreSQL and on three nodes. The schedules that
 * bear an anomaly's name follow Martin Kleppmann's Hermitage (https://github.com/ept/hermitage).
 */
@Tag("slow")
final class ReadCommittedComparisonIT {
  private static final String WAITERS = "lockstep.transactions WHERE waits_for IS NOT NULL";

  @TempDir static Path nodeData;
  private static LocalCluster cluster;
  private static String url;

  @BeforeAll
  static void start() throws Exception {
    cluster = LocalCluster.start(nodeData, 3);
    url = cluster.jdbcUrl() + Sql.OPTIONS;
  }

  @AfterAll
  static void stop() throws Exception {
    if (cluster != null) {
      cluster.close();
    }
  }

  /** The table {@code t} begins with the rows 1=10 and 2=20. */
  static Stream<Named<String>> schedules() {
    return Stream.of(
        named(
            "G0: writes do not cross",
            """
            A UPDATE t SET v = 11 WHERE id = 1 -> 1
            B UPDATE t SET v = 12 WHERE id = 1 -> waits
            A UPDATE t SET v = 21 WHERE id = 2 -> 1
            A commit -> ok
            B ... -> 1
            A SELECT * FROM t ORDER BY id -> 1=11 2=21
            B UPDATE t SET v = 22 WHERE id = 2 -> 1
            B commit -> ok
            A SELECT * FROM t ORDER BY id -> 1=12 2=22
            """),
        named(
            "G1a: an aborted write is not read",
            """
            A UPDATE t SET v = 101 WHERE id = 1 -> 1
            B SELECT * FROM t ORDER BY id -> 1=10 2=20
            A rollback -> ok
            B SELECT * FROM t ORDER BY id -> 1=10 2=20
            B commit -> ok
            """),
        named(
            "G1b: an intermediate write is not read",
            """
            A UPDATE t SET v = 101 WHERE id = 1 -> 1
            B SELECT * FROM t ORDER BY id -> 1=10 2=20
            A UPDATE t SET v = 11 WHERE id = 1 -> 1
            A commit -> ok
            B SELECT * FROM t ORDER BY id -> 1=11 2=20
            B commit -> ok
            """),
        named(
            "G1c: information does not flow in a circle",
            """
            A UPDATE t SET v = 11 WHERE id = 1 -> 1
            B UPDATE t SET v = 22 WHERE id = 2 -> 1
            A SELECT v FROM t WHERE id = 2 -> 20
            B SELECT v FROM t WHERE id = 1 -> 10
            A commit -> ok
            B commit -> ok
            """),
        named(
            "OTV: an observed transaction does not vanish",
            """
            A UPDATE t SET v = 11 WHERE id = 1 -> 1
            A UPDATE t SET v = 19 WHERE id = 2 -> 1
            B UPDATE t SET v = 12 WHERE id = 1 -> waits
            A commit -> ok
            B ... -> 1
            C SELECT v FROM t WHERE id = 1 -> 11
            B UPDATE t SET v = 18 WHERE id = 2 -> 1
            C SELECT v FROM t WHERE id = 2 -> 19
            B commit -> ok
            C SELECT v FROM t WHERE id = 2 -> 18
            C SELECT v FROM t WHERE id = 1 -> 12
            C commit -> ok
            """),
        named(
            "PMP: a later query sees a new row",
            """
            A SELECT * FROM t WHERE v = 30 -> none
            B INSERT INTO t VALUES (3, 30) -> 1
            B commit -> ok
            A SELECT * FROM t WHERE v % 3 = 0 -> 3=30
            A commit -> ok
            """),
        named(
            "PMP: a write that has waited searches again, but on PostgreSQL only its first rows",
            """
            A UPDATE t SET v = v + 10 -> 2
            B DELETE FROM t WHERE v = 20 -> waits
            A commit -> ok
            B ... -> 0 | 1
            B SELECT * FROM t WHERE v = 20 -> 1=20 | none
            B commit -> ok
            """),
        named(
            "P4: an update from an early read can be lost",
            """
            A SELECT v FROM t WHERE id = 1 -> 10
            B SELECT v FROM t WHERE id = 1 -> 10
            A UPDATE t SET v = 11 WHERE id = 1 -> 1
            B UPDATE t SET v = 11 WHERE id = 1 -> waits
            A commit -> ok
            B ... -> 1
            B commit -> ok
            """),
        named(
            "G-single: two queries can see two states",
            """
            A SELECT v FROM t WHERE id = 1 -> 10
            B SELECT * FROM t ORDER BY id -> 1=10 2=20
            B UPDATE t SET v = 12 WHERE id = 1 -> 1
            B UPDATE t SET v = 18 WHERE id = 2 -> 1
            B commit -> ok
            A SELECT v FROM t WHERE id = 2 -> 18
            A commit -> ok
            """),
        named(
            "G2-item: write skew is possible",
            """
            A SELECT sum(v) FROM t -> 30
            B SELECT sum(v) FROM t -> 30
            A UPDATE t SET v = 11 WHERE id = 1 -> 1
            B UPDATE t SET v = 21 WHERE id = 2 -> 1
            A commit -> ok
            B commit -> ok
            """),
        named(
            "G2: both may insert what neither has found",
            """
            A SELECT * FROM t WHERE v % 3 = 0 -> none
            B SELECT * FROM t WHERE v % 3 = 0 -> none
            A INSERT INTO t VALUES (3, 30) -> 1
            B INSERT INTO t VALUES (4, 42) -> 1
            A commit -> ok
            B commit -> ok
            """),
        named(
            "a version column finds a lost update",
            """
            A UPDATE t SET v = 11 WHERE id = 1 AND v = 10 -> 1
            B UPDATE t SET v = 11 WHERE id = 1 AND v = 10 -> waits
            A commit -> ok
            B ... -> 0
            """),
        named(
            "a counter gives each invoice its own number",
            """
            A UPDATE t SET v = v + 1 WHERE id = 1 -> 1
            A SELECT v FROM t WHERE id = 1 -> 11
            B UPDATE t SET v = v + 1 WHERE id = 1 -> waits
            pause
            A commit -> ok
            B ... -> 1
            B SELECT v FROM t WHERE id = 1 -> 12
            B commit -> ok
            """),
        named(
            "a touched parent guards the sum of its children",
            """
            A UPDATE t SET v = v WHERE id = 1 -> 1
            A SELECT sum(v) FROM t WHERE id > 1 -> 20
            B UPDATE t SET v = v WHERE id = 1 -> waits
            pause
            A INSERT INTO t VALUES (3, 30) -> 1
            A commit -> ok
            B ... -> 1
            B SELECT sum(v) FROM t WHERE id > 1 -> 50
            """),
        named(
            "a locked parent guards the sum of its children",
            """
            A SELECT v FROM t WHERE id = 1 FOR UPDATE -> 10
            A SELECT sum(v) FROM t WHERE id > 1 -> 20
            B SELECT v FROM t WHERE id = 1 FOR UPDATE -> waits
            pause
            A INSERT INTO t VALUES (3, 30) -> 1
            A commit -> ok
            B ... -> 10
            B SELECT sum(v) FROM t WHERE id > 1 -> 50
            """),
        named(
            "an upsert waits for the insert of its key",
            """
            A INSERT INTO t VALUES (3, 30) -> 1
            B INSERT INTO t VALUES (3, 1) ON CONFLICT (id) DO UPDATE SET v = t.v + 1 RETURNING v -> waits
            A commit -> ok
            B ... -> 31
            B commit -> ok
            """));
  }

  @ParameterizedTest
  @MethodSource("schedules")
  void scheduleHasItsOutcome(String script) throws Exception {
    play(url, WAITERS, script);
  }

  @Test
  void certifiedQueriesRefuseTheCircleOfG1c() throws Exception {
    play(
        url + Sql.CERTIFIED,
        WAITERS,
        """
        A UPDATE t SET v = 11 WHERE id = 1 -> 1
        B UPDATE t SET v = 22 WHERE id = 2 -> 1
        A SELECT v FROM t WHERE id = 2 -> 20
        B SELECT v FROM t WHERE id = 1 -> 10
        A commit -> ok
        B commit -> 40001
        """);
  }

  @Test
  @Tag("release")
  void postgresGivesTheseOutcomes(@TempDir Path data) throws Exception {
    try (PostgresServer postgres = PostgresServer.start(data)) {
      for (Named<String> schedule : schedules().toList()) {
        play(postgres.jdbcUrl(), "pg_locks WHERE NOT granted", schedule.getPayload());
      }
    }
  }

  private static void play(String at, String waiters, String script) throws Exception {
    try (Connection own = DriverManager.getConnection(at);
        Schedule schedule =
            new Schedule(at, () -> !run(own, "SELECT count(*) FROM " + waiters).equals("0"))) {
      run(own, "CREATE TABLE IF NOT EXISTS t (id INTEGER PRIMARY KEY, v INTEGER)");
      run(own, "DELETE FROM t; INSERT INTO t VALUES (1, 10), (2, 20)");
      schedule.run(script);
    }
  }
}
