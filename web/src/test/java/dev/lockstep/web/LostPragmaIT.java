package dev.lockstep.web;

import static dev.lockstep.web.TestPorts.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.testkit.LocalCluster;
import dev.lockstep.web.server.WebLimits;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A DROP TABLE that cascades, with and without a {@code PRAGMA foreign_keys} on another stream. */
@Tag("slow")
final class LostPragmaIT {
  private static final String OFF = "PRAGMA foreign_keys = OFF";
  private static final String DROP = "/* rebuild */ drop table shelf";
  private static final String BOOKS = "SELECT count(*) FROM book";
  private static final String ADVICE = "on one stream";

  private static int users;
  private static LocalCluster cluster;
  private static WebPort port;
  private static WebClient admin;

  private String token;
  private WebClient client;

  @BeforeAll
  static void start(@TempDir Path directory) throws Exception {
    cluster = TestPorts.startCluster(directory, 1);
    port = TestPorts.open(cluster);
    new WebClient(port.uri()).attempt("CREATE USER admin SUPERUSER PASSWORD 'a'");
    admin = new WebClient(port.uri()).as("admin:a");
    admin.run("ALTER DATABASE SET cascading_drop = on");
  }

  @AfterAll
  static void stop() {
    port.close();
    cluster.close();
  }

  @BeforeEach
  void createUserAndTables() {
    String user = "user" + ++users;
    admin.run(
        "CREATE USER " + user + " PASSWORD 'p'",
        "GRANT CREATE TO " + user,
        "DROP TABLE IF EXISTS book",
        "DROP TABLE IF EXISTS shelf",
        "CREATE TABLE shelf (id INTEGER PRIMARY KEY)",
        "CREATE TABLE book (shelf INTEGER REFERENCES shelf ON DELETE CASCADE)",
        "INSERT INTO shelf VALUES (1)",
        "INSERT INTO book VALUES (1), (1)");
    token = user + ":p";
    client = admin.as(token);
  }

  @ParameterizedTest
  @ValueSource(strings = {"execute", "batch", "sequence", "cursor"})
  void dropIsRefusedAfterAClosedStream(String request) {
    send(request, OFF);

    assertThat(send(request, DROP)).contains("2BP01", ADVICE);
    assertThat(client.run(BOOKS)).isEqualTo("2");
  }

  @Test
  void dropIsRefusedBesideAnAbandonedStreamWhichMayDropItself() {
    try (ClientStream abandoned = client.stream()) {
      abandoned.run(OFF);

      assertThat(send("execute", DROP)).contains(ADVICE);
      assertThat(abandoned.run(DROP, BOOKS)).isEqualTo("2");
    }
  }

  @Test
  void dropIsRefusedAfterAnExpiredStream() throws Exception {
    // The only connection becomes free when its stream expires.
    WebLimits limits =
        new WebLimits(100, 1, 1 << 20, PATIENCE, PATIENCE, PATIENCE, Duration.ZERO, PATIENCE);
    try (WebPort impatient = TestPorts.open(cluster, limits)) {
      client = new WebClient(impatient.uri()).as(token);
      client.stream().run(OFF);

      assertThat(send("execute", DROP)).contains(ADVICE);
      assertThat(client.run(BOOKS)).isEqualTo("2");
    }
  }

  @Test
  void refusedDropCannotBeCommitted() {
    client.run(OFF);
    try (ClientStream stream = client.stream()) {
      stream.run("BEGIN", "DELETE FROM book WHERE rowid = 1");

      assertThat(stream.error(DROP)).endsWith("2BP01");
      assertThat(stream.error("COMMIT")).isNotEmpty();
    }
    assertThat(client.run(BOOKS)).isEqualTo("2");
  }

  @Test
  void dropsThatChangeNoOtherTableStillWork() {
    client.run(OFF);
    try (ClientStream stream = client.stream()) {
      assertThat(stream.error("DROP TABLE missing")).endsWith("42P01");
      assertThat(stream.error(DROP)).endsWith("2BP01");
      stream.run("DELETE FROM shelf", DROP, "DROP TABLE book");
      assertThat(stream.isAutocommit()).isTrue();
    }
    assertThat(send("execute", BOOKS)).contains("42P01");
  }

  @ParameterizedTest
  @ValueSource(strings = {"execute", "batch", "sequence", "cursor"})
  void dropOnlyWarnsIfThisUserHasLostNoPragma(String request) {
    admin.run(OFF);
    client.run(OFF, "PRAGMA foreign_keys = ON");

    assertThat(send(request, DROP)).contains("\"warnings\":[");
    assertThat(client.run(BOOKS)).isEqualTo("0");
  }

  /** Sends a statement on a stream of its own, and returns the response. */
  private String send(String request, String sql) {
    try (ClientStream stream = client.stream()) {
      Object response =
          switch (request) {
            case "execute" -> stream.send(ClientStream.execute(sql));
            case "batch" -> stream.send(ClientStream.transaction(sql));
            case "sequence" -> stream.send(Map.of("type", "sequence", "sql", sql));
            default -> stream.cursor(sql);
          };
      return response.toString();
    }
  }
}
