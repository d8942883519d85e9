package dev.lockstep.web;

import static dev.lockstep.web.TestPorts.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.testkit.LocalCluster;
import dev.lockstep.web.server.WebLimits;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** No state passes between streams, although two users share a pool of two connections. */
@Tag("slow")
final class StreamIsolationIT {
  private static LocalCluster cluster;
  private static WebPort port;
  private static WebClient admin;
  private static WebClient reader;

  @BeforeAll
  static void start(@TempDir Path directory) throws Exception {
    cluster = TestPorts.startCluster(directory, 1);
    port = TestPorts.open(cluster, TestPorts.limits(2));
    new WebClient(port.uri()).attempt("CREATE USER admin SUPERUSER PASSWORD 'a'");
    admin = new WebClient(port.uri()).as("admin:a");
    admin.run(
        "CREATE TABLE t (id INTEGER PRIMARY KEY)",
        "CREATE USER reader PASSWORD 'r'",
        "GRANT SELECT ON t TO reader");
    reader = admin.as("reader:r");
  }

  @AfterAll
  static void stop() {
    port.close();
    cluster.close();
  }

  @Test
  void aNewStreamSeesNothingOfEarlierOnes() {
    List<List<String>> leftovers =
        List.of(
            List.of("BEGIN", "INSERT INTO t VALUES (-1)"),
            List.of("BEGIN TRANSACTION READONLY", "SELECT * FROM t"),
            List.of("PRAGMA foreign_keys = OFF"),
            List.of("SELECT lockstep_lock('report', 60)"),
            List.of("INSERT INTO t DEFAULT VALUES"));
    for (List<String> leftover : leftovers) {
      admin.run(leftover.toArray(String[]::new));
      assertFresh();
      assertThat(reader.stream().error("DELETE FROM t")).isEqualTo("SQLITE_AUTH 42501");
    }
  }

  @Test
  void idleStreamsWithoutStateGiveWayAndGoOn() {
    List<ClientStream> idle = Stream.generate(admin::stream).limit(5).toList();
    idle.forEach(stream -> stream.run("INSERT INTO t DEFAULT VALUES"));

    assertFresh();
    assertThat(idle.get(0).error("SELECT last_insert_rowid()")).isEqualTo("SQLITE_ERROR 55000");
    assertThat(idle).extracting(stream -> stream.run("SELECT 1")).containsOnly("1");
  }

  @Test
  void anInsertWithoutARowidDoesNotRevealTheRowidOfAnEarlierStream() {
    admin.run(
        "CREATE TABLE plain (id INTEGER PRIMARY KEY)",
        "CREATE TABLE keyed (id INTEGER PRIMARY KEY) WITHOUT ROWID",
        "CREATE VIEW facade AS SELECT id FROM keyed",
        "CREATE TRIGGER fill INSTEAD OF INSERT ON facade BEGIN SELECT 1; END",
        "CREATE USER writer PASSWORD 'w'",
        "GRANT INSERT ON plain TO writer",
        "INSERT INTO plain VALUES (777)");
    for (String insert :
        List.of(
            "INSERT INTO keyed VALUES (1)",
            "INSERT INTO keyed SELECT 2 FROM main.plain",
            "INSERT INTO facade VALUES (3) RETURNING id")) {
      try (ClientStream stream = admin.stream()) {
        stream.run(insert);
        assertThat(stream.error("SELECT last_insert_rowid()"))
            .as(insert)
            .isEqualTo("SQLITE_ERROR 55000");
      }
    }

    assertThat(
            admin.run(
                "BEGIN",
                "CREATE TABLE recent (id INTEGER PRIMARY KEY)",
                "REPLACE INTO main.[Recent] VALUES (8)",
                "INSERT INTO keyed VALUES (4)",
                "SELECT last_insert_rowid()"))
        .isEqualTo("8");
    assertThat(
            admin.as("writer:w").run("INSERT INTO plain VALUES (9)", "SELECT last_insert_rowid()"))
        .isEqualTo("9");
  }

  @Test
  void jsonTablesNeedNoRights() {
    assertThat(
            reader.run(
                "SELECT count(*) FROM jsonb_each('{\"a\": 1, \"b\": 2}'), jsonb_tree('[1, 2]')"))
        .isEqualTo("6");
  }

  private static void assertFresh() {
    try (ClientStream stream = admin.stream()) {
      assertThat(stream.error("SELECT last_insert_rowid()")).isEqualTo("SQLITE_ERROR 55000");
      assertThat(stream.error("SELECT changes()")).isEqualTo("SQLITE_ERROR 55000");
      assertThat(stream.isAutocommit()).isTrue();
      assertThat(stream.run("PRAGMA foreign_keys")).isEqualTo("1");
      assertThat(stream.run("SELECT lockstep_unlock('report')")).isEqualTo("0");
      assertThat(stream.result("DELETE FROM t WHERE id < 0").get("affected_row_count").asInt())
          .isZero();
    }
  }

  @Test
  void aBatonIsValidOnceAndOnlyForItsUser() {
    try (ClientStream stream = admin.stream()) {
      stream.run("BEGIN");
      String used = stream.baton();
      stream.run("INSERT INTO t VALUES (-1)");

      assertExpired(new ClientStream(admin, used));
      assertExpired(new ClientStream(reader, stream.baton()));
      assertThat(stream.run("SELECT min(id) FROM t")).isEqualTo("-1");
    }
  }

  @Test
  void anotherPortContinuesOnlyStreamsWithoutState() throws IOException {
    try (WebPort other = TestPorts.open(cluster);
        ClientStream stream = admin.stream()) {
      WebClient there = new WebClient(other.uri()).as("admin:a");
      stream.run("SELECT 1");
      assertThat(new ClientStream(there, stream.baton()).run("SELECT 2")).isEqualTo("2");

      stream.cursor("BEGIN");
      assertExpired(new ClientStream(there, stream.baton()));
    }
  }

  @Test
  void anAbandonedTransactionIsRolledBackAndFreesItsConnection() throws IOException {
    try (WebPort hasty =
        TestPorts.open(
            cluster,
            new WebLimits(10, 1, 1 << 20, PATIENCE, PATIENCE, PATIENCE, Duration.ZERO, PATIENCE))) {
      WebClient client = new WebClient(hasty.uri()).as("admin:a");
      ClientStream abandoned = client.stream();
      abandoned.send(
          ClientStream.execute("BEGIN"), ClientStream.execute("INSERT INTO t VALUES (-1)"));

      assertThat(client.run("SELECT count(*) FROM t WHERE id < 0")).isEqualTo("0");
      assertExpired(abandoned);
    }
  }

  @Test
  void concurrentUsersKeepTheirRightsAndTransactions() throws Exception {
    admin.run("CREATE TABLE mixed (id INTEGER PRIMARY KEY)");
    List<Callable<String>> tasks = new ArrayList<>();
    for (int i = 0; i < 20; i++) {
      String insert = "INSERT INTO mixed VALUES (" + i + ")";
      String end = i % 2 == 0 ? "COMMIT" : "SELECT 1";
      tasks.add(() -> admin.run("BEGIN", insert, end));
      tasks.add(() -> reader.stream().error(insert));
    }
    ExecutorService threads = Executors.newFixedThreadPool(6);
    try {
      assertThat(threads.invokeAll(tasks))
          .extracting(task -> task.get())
          .filteredOn("SQLITE_AUTH 42501"::equals)
          .hasSize(20);
    } finally {
      threads.shutdownNow();
    }
    assertThat(admin.run("SELECT count(*) || '/' || sum(id % 2) FROM mixed")).isEqualTo("10/0");
  }

  private static void assertExpired(ClientStream stream) {
    WebClient.Response response = stream.post(ClientStream.execute("COMMIT"));
    assertThat(response.status()).isEqualTo(400);
    assertThat(response.json().get("code").asText()).isEqualTo("STREAM_EXPIRED");
  }
}
