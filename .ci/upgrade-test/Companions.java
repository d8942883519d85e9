import dev.lockstep.jdbc.spi.RemoteReason;
import dev.lockstep.replica.ReplicaStatus;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The release's read replica, Kafka connector, web port and import. Most greet a node without
 * a dialect. Each must answer under new leaders as it did under the release's.
 */
final class Companions implements AutoCloseable {
  private static final String SCHEMA =
      """
      CREATE TYPE mood AS ENUM ('sad', 'glad');
      CREATE TABLE sample (
        id BIGINT PRIMARY KEY, "Label" VARCHAR(20) NOT NULL DEFAULT 'none', flag BOOLEAN,
        price NUMERIC(10,2), tokens NUMERIC(38,18), ratio REAL, born DATE, noon TIME, seen TIMESTAMP,
        moment TIMESTAMPTZ, pause INTERVAL, bytes BYTEA, doc JSONB, tags TEXT[], feels mood, ref UUID);
      CREATE FEED for_replica ON sample KEEP 1 DAY;
      CREATE FEED for_kafka ON sample KEEP 1 DAY
      """;
  private static final String INSERT =
      """
      INSERT INTO sample VALUES (%d, 'it''s ä', true, 12.50, 10.000000000000000001, 0.1,
        '2026-03-15', '12:00:00.5', '2026-07-01 23:30:00', '2026-07-01 23:30:00+00', '90 minutes',
        '\\x00ff', '{"a": 1.50}', ARRAY['a,b', NULL], 'glad', 'a0eebc99-9c0b-4ef8-bb6d-6bb9bd380a11')
      """;
  private static final String ALL = "SELECT * FROM sample ORDER BY id";
  private static final String COMPUTED =
      "SELECT born + 7 AS due, price / 3 AS third FROM sample ORDER BY id";

  /** A replica leaves this query to the nodes, because it needs the session's zone. */
  private static final String DAY = "SELECT moment::date AS day FROM sample";

  private static final String PIPELINE =
      """
      {"requests": [{"type": "execute", "stmt": {"sql": "%s"}}, {"type": "close"}]}
      """;

  /** The first answer to each question. */
  private final Map<String, Object> answers = new HashMap<>();

  private final List<String> differences = new ArrayList<>();
  private final HttpClient http = HttpClient.newHttpClient();
  private final Cluster cluster;
  private final String url;
  private final Path work;
  private final Connection writer;
  private final Connection replica;
  private final KafkaTask kafka;
  private int replicas;
  private boolean hasDiffered;

  Companions(Cluster cluster, String url, Path work) throws Exception {
    this.cluster = cluster;
    this.url = url;
    this.work = work;
    writer = DriverManager.getConnection(url);
    Rows.of(writer, SCHEMA);
    Rows.of(writer, INSERT.formatted(1));
    replica = newReplica();
    kafka = new KafkaTask(url, "for_kafka");
    expectAsBefore("Kafka's copy", kafka.nextRows(1));
  }

  private Connection newReplica() throws SQLException {
    Path directory = work.resolve("replica" + ++replicas);
    return DriverManager.getConnection(
        url + "&replicaFeed=for_replica&replicaIdleTimeout=0&replica=" + directory);
  }

  /** Asks the replica and the connector that have run from the start, and a new one of each. */
  void checkReplicaAndKafka(String stage) throws Exception {
    try (KafkaTask fresh = new KafkaTask(url, "for_kafka")) {
      expectAsBefore("Kafka's copy", fresh.nextRows(1));
    }
    Rows.of(writer, INSERT.formatted(2));
    expectAsBefore("Kafka's change", kafka.nextRows(1));
    try (Connection fresh = newReplica()) {
      for (String query : List.of(ALL, COMPUTED)) {
        expectAsBefore(query, Rows.of(writer, query));
        expectAsBefore(query, localRows(replica, query));
        expectAsBefore(query, localRows(fresh, query));
      }
    }
    Rows.of(writer, "DELETE FROM sample WHERE id = 2");
    report(stage + ": the replica and Kafka");
  }

  /** Repeats a query until the replica answers it without a node. */
  private static List<String> localRows(Connection replica, String query) throws Exception {
    List<String> rows = new ArrayList<>();
    Await.until(
        "a local answer to " + query,
        () -> {
          long before = ReplicaStatus.of(replica).orElseThrow().localReads();
          rows.clear();
          rows.addAll(Rows.of(replica, query));
          ReplicaStatus status = ReplicaStatus.of(replica).orElseThrow();
          if (status.remoteReads().getOrDefault(RemoteReason.UNSUPPORTED, 0L) > 0
              || status.remoteReads().getOrDefault(RemoteReason.ERROR, 0L) > 0) {
            throw new AssertionError("the replica cannot answer " + query + ": " + status);
          }
          return status.localReads() > before;
        });
    return rows;
  }

  /** Asks the web port of a node that still runs the release. */
  void checkWebPort(String stage, String node) throws Exception {
    String write = "UPDATE sample SET flag = true RETURNING id, flag, moment";
    for (String sql : List.of(ALL, COMPUTED, DAY, write)) {
      expectAsBefore("HTTP with the dialect: " + sql, post(node, sql, true));
    }
    // Without the dialect, only stored values stay: expressions and type names may change.
    for (String sql : List.of(ALL, write)) {
      String answer = post(node, sql, false);
      expectAsBefore("HTTP: " + sql, answer.replaceAll(",\"decltype\":\"[^\"]*\"", ""));
    }
    report(stage + ": the web port of " + node);
  }

  private String post(String node, String sql, boolean withDialect) throws Exception {
    HttpRequest.Builder request =
        HttpRequest.newBuilder(URI.create(cluster.webUrl(node) + "/v2/pipeline"))
            .timeout(Await.TIME_MAX)
            .header("Content-Type", "application/json")
            .POST(HttpRequest.BodyPublishers.ofString(PIPELINE.formatted(sql)));
    if (withDialect) {
      request.header("Lockstep-Dialect", "postgresql15").header("Lockstep-Time-Zone", "Asia/Tokyo");
    }
    String body = http.send(request.build(), HttpResponse.BodyHandlers.ofString()).body();
    if (!body.contains("\"rows\"")) {
      throw new AssertionError(sql + " over HTTP: " + body);
    }
    return body.replaceAll("\"(query_duration_ms|replication_index)\":[^,}]*", "");
  }

  /** Lets the release dump the database, while it leads. */
  void dump(Path oldHome) throws Exception {
    cluster.require(oldHome, "dump", cluster.url(), work.resolve("dump.sql").toString());
  }

  /** A new leader must refuse the release's dump, which would lack serial keys and comments. */
  void checkThatDumpIsRefused(Path oldHome) throws Exception {
    Cluster.Result result =
        cluster.run(oldHome, "dump", cluster.url(), work.resolve("late.sql").toString());
    if (result.exitCode() == 0 || !result.output().contains("would be incomplete")) {
      throw new AssertionError("the release's dump was not refused: " + result.output());
    }
  }

  /** Lets the release import its dump, and returns the copy's name. */
  String importDump(Path oldHome) throws Exception {
    String dump = work.resolve("dump.sql").toString();
    Rows.of(writer, "CREATE DATABASE copy");
    cluster.require(oldHome, "import", dump, cluster.url("copy"));
    try (Connection copy =
        DriverManager.getConnection(url.replace(cluster.url(), cluster.url("copy")))) {
      answers.put("the imported rows", Rows.of(writer, ALL));
      expectAsBefore("the imported rows", Rows.of(copy, ALL));
    }
    report("the release's import");
    return "copy";
  }

  private void expectAsBefore(String question, Object answer) {
    Object before = answers.putIfAbsent(question, answer);
    if (before != null && !before.equals(answer)) {
      differences.add("%s%n  was %s%n  is  %s".formatted(question, before, answer));
    }
  }

  private void report(String what) {
    Progress.print(
        what + ": " + (differences.isEmpty() ? "the same answers" : "DIFFERENT ANSWERS"));
    differences.forEach(System.out::println);
    hasDiffered |= !differences.isEmpty();
    differences.clear();
  }

  /** Fails only at the end, so that one run shows all differences. */
  void requireSameAnswers() {
    if (hasDiffered) {
      throw new AssertionError("some answers have changed: see above");
    }
  }

  @Override
  public void close() throws SQLException {
    try (http;
        kafka;
        writer) {
      replica.close();
    }
  }
}
