package dev.lockstep.server.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.lockstep.protocol.AdminRequest;
import dev.lockstep.protocol.AdminResponse.StatusReport;
import dev.lockstep.protocol.ClientMessage;
import dev.lockstep.protocol.ClientMessage.Fetch;
import dev.lockstep.protocol.FailureKind;
import dev.lockstep.protocol.Limits;
import dev.lockstep.protocol.ServerMessage;
import dev.lockstep.protocol.ServerMessage.Executed;
import dev.lockstep.protocol.ServerMessage.Failure;
import dev.lockstep.protocol.StatementCall;
import dev.lockstep.protocol.TransactionParameters;
import dev.lockstep.protocol.WireTransactionMode;
import dev.lockstep.server.FreePorts;
import dev.lockstep.server.ProtocolClient;
import java.io.IOException;
import java.net.SocketTimeoutException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Clients want more of a node than its heap holds: each request is answered or refused, and the
 * node goes on. In a process of its own, with a small heap.
 */
@Tag("slow")
final class ShortMemoryIT {
  private static final Duration PATIENCE = Duration.ofMinutes(2);
  private static final int CLIENTS = 16;
  private static final long LOAD_MILLIS = 8_000;
  private static final int TRANSACTIONS = 25;

  @TempDir Path directory;

  /** Tests whose statements need SQLite's functions and their results choose its kind. */
  private String sqlMode = "standard";

  private final ExecutorService threads = Executors.newFixedThreadPool(CLIENTS);
  private final Set<String> refusals = ConcurrentHashMap.newKeySet();
  private Process node;
  private int port;
  private String term;

  private void start(int heapMib) throws Exception {
    start(heapMib, "64g");
  }

  /**
   * @param memory of the whole process, as a container would limit it
   */
  private void start(int heapMib, String memory) throws Exception {
    List<Integer> ports = FreePorts.find(2);
    port = ports.get(1);
    node =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Xmx" + heapMib + "m",
                "-XX:MaxRAM=" + memory,
                "-XX:TieredStopAtLevel=1",
                "-cp",
                System.getProperty("java.class.path"),
                "dev.lockstep.server.cli.Main",
                "start",
                "--node",
                "n1",
                "--cluster",
                TestNodes.CLUSTER,
                "--members",
                "n1=127.0.0.1:" + ports.get(0) + ":" + port,
                "--database",
                TestNodes.DATABASE,
                "--sql-mode",
                sqlMode,
                "--data",
                directory.resolve("data").toString())
            .redirectErrorStream(true)
            .redirectOutput(directory.resolve("log").toFile())
            .start();
    await().atMost(PATIENCE).ignoreExceptions().until(() -> "LEADER".equals(status().get("role")));
    // Large entries need the newest log format.
    await()
        .atMost(PATIENCE)
        .until(() -> status().get("format").equals(status().get("format.agreed")));
    term = status().get("term");
  }

  @AfterEach
  void stop() throws Exception {
    threads.shutdownNow();
    node.destroyForcibly().waitFor();
  }

  private Map<String, String> status() throws IOException {
    try (ProtocolClient client = ProtocolClient.connect(port, TestNodes.DATABASE)) {
      return ((StatusReport) client.ask(new AdminRequest.GetStatus())).values();
    }
  }

  private ProtocolClient connect() throws IOException {
    ProtocolClient client = ProtocolClient.connect(port, TestNodes.DATABASE);
    client.openSession();
    return client;
  }

  @ParameterizedTest
  @CsvSource({"2000000, 10", "12000000, 3"})
  void nobodyWaitsForEverAndNothingStaysTaken(int blobBytes, int blobs) throws Exception {
    start(256);
    byte[] blob = blob(blobBytes);
    try (ProtocolClient client = connect()) {
      client.execute("CREATE TABLE large(v BLOB)");
      client.execute("CREATE TABLE number(n CHECK (n >= 0))");
      for (int i = 0; i < blobs; i++) {
        client.execute("INSERT INTO large VALUES (?)", (Object) blob);
      }
    }
    StatementCall numbers = numbers();
    long end = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(LOAD_MILLIS);
    List<Future<Integer>> clients = new ArrayList<>();
    for (int i = 0; i < CLIENTS; i++) {
      int number = i;
      clients.add(threads.submit(() -> load(number, numbers, blob, end)));
    }

    int done = 0;
    for (Future<Integer> client : clients) {
      done += client.get(PATIENCE.toMillis(), TimeUnit.MILLISECONDS);
    }

    System.out.println(done + " requests done, refused with " + refusals);
    assertThat(done).isPositive();
    assertThat(refusals).allMatch(state -> state.startsWith("53"));
    assertNothingIsTaken();
  }

  @Test
  void writeThatNeedsMoreMemoryThanTheNodeHasFailsForItsAuthor() throws Exception {
    sqlMode = "sqlite";
    start(256, "700m");
    String large = "hex(zeroblob(30000000 + random() % 2))";
    String insert = "INSERT INTO t SELECT length(max(" + (large + ", ").repeat(18) + large + "))";
    try (ProtocolClient client = connect()) {
      client.execute("CREATE TABLE t(v)");

      for (String write :
          List.of(
              insert,
              insert + " FROM (WITH i(x) AS (SELECT 1 UNION SELECT x FROM i) SELECT x FROM i)")) {
        assertThat(client.execute(write))
            .isInstanceOfSatisfying(
                Failure.class, failure -> assertThat(failure.sqlState()).isEqualTo("53200"));
      }

      assertThat(client.execute(insert.replace("30000000", "30000"))).isInstanceOf(Executed.class);
      assertThat(client.execute("INSERT INTO t VALUES (?)", (Object) blob(20_000_000)))
          .isInstanceOf(Executed.class);
    }
    assertNothingIsTaken();
  }

  @Test
  void openTransactionsShareTheHeap() throws Exception {
    start(256);
    List<ProtocolClient> clients = new ArrayList<>();
    byte[] blob = blob(2_000_000);
    TransactionParameters optimistic =
        new TransactionParameters(WireTransactionMode.OPTIMISTIC, 0, 0, 0, 0, 0, 0);
    int steps = 0;
    for (int i = 0; i < TRANSACTIONS; i++) {
      ProtocolClient client = connect();
      clients.add(client);
      client.execute("CREATE TABLE IF NOT EXISTS large(v BLOB)");
      for (int step = 0; step < 4; step++) {
        steps +=
            count(
                client.ask(
                    client
                        .call("INSERT INTO large VALUES (?)", (Object) blob)
                        .transaction(1)
                        .begin(optimistic)
                        .build()));
      }
    }

    assertThat(steps).isBetween(4, TRANSACTIONS);
    assertThat(refusals).containsExactly("53200");
    assertThat(clients.get(0).commit(1)).isInstanceOf(ServerMessage.Done.class);
    assertThat(clients.get(0).query("SELECT count(*) FROM large")).hasToString("[[4]]");
    for (ProtocolClient client : clients) {
      client.close();
    }
    assertNothingIsTaken();
  }

  private void assertNothingIsTaken() throws IOException {
    await()
        .atMost(PATIENCE)
        .untilAsserted(() ->
            assertThat(status())
                .containsEntry("role", "LEADER")
                .containsEntry("term", term)
                .containsEntry("fault", "")
                .containsEntry("requests.open", "1")
                .containsEntry("writes.inFlight", "0")
                .containsEntry("frames.heldBytes", "0")
                .containsEntry("results.heldBytes", "0")
                .containsEntry("transactions", "0")
                .containsEntry("transactions.heldBytes", "0"));
    assertThat(Files.readString(directory.resolve("log"))).doesNotContain("OutOfMemoryError");
  }

  @Test
  void theLargestTextsAndBatchesAreAnsweredOrRefused() throws Exception {
    sqlMode = "sqlite";
    start(256);
    int size = Limits.SQL_BYTES_MAX;
    List<String> texts =
        List.of(
            "SELECT " + "(".repeat(size / 2 - 10) + "1" + ")".repeat(size / 2 - 10),
            "SELECT " + "date(".repeat(size / 6 - 10) + "1" + ")".repeat(size / 6 - 10),
            "SELECT 1" + " + 1".repeat(size / 4 - 10),
            "SELECT EXTRACT(YEAR FROM a)" + ", EXTRACT(YEAR FROM a)".repeat(size / 22 - 10),
            "SELECT 1;".repeat(size / 9),
            "SELECT '" + "x".repeat(size - 10) + "'",
            "CREATE TABLE t(a, CHECK (" + "date(".repeat(size / 6 - 10) + ")".repeat(size / 6 - 10),
            "CREATE TABLE t(a" + ", a".repeat(size / 3 - 10) + ")");
    try (ProtocolClient client = connect()) {
      client.socket().setSoTimeout((int) PATIENCE.toMillis());
      client.execute("CREATE TABLE number(n)");
      for (String text : texts) {
        long begun = System.nanoTime();
        ServerMessage answer = client.execute(text);
        System.out.printf(
            "%s…: %s in %d ms%n",
            text.substring(0, 24),
            answer instanceof Failure failure ? failure.sqlState() : "done",
            (System.nanoTime() - begun) / 1_000_000);
        assertThat(answer).isInstanceOfAny(Executed.class, Failure.class);
      }
      assertThat(client.execute(numbers())).isInstanceOf(Executed.class);
      assertThat(client.query("SELECT date(?)", " ".repeat(8 << 20))).hasToString("[[null]]");
    }
    assertThat(Files.readString(directory.resolve("log"))).doesNotContain("OutOfMemoryError");
  }

  /** 2 GB outside of the heap: in one row, and in aggregates that grow from row to row. */
  @Test
  @EnabledOnOs(OS.LINUX)
  void queryThatWouldExceedTheMemoryOfTheProcessFailsAndItsTransactionGoesOn() throws Exception {
    start(256, "768m");
    // Only randomblob() notices an interruption within a row, but its bytes take long to draw.
    String value = "zeroblob(20000000) || randomblob(1)";
    String huge = "SELECT " + value + (", " + value).repeat(99);
    String growing =
        IntStream.range(0, 40)
            .mapToObj(column -> "length(group_concat(v, '" + column + "'))")
            .collect(
                Collectors.joining(
                    ", ",
                    "WITH RECURSIVE c(i, v) AS (SELECT 1, hex(zeroblob(25000))"
                        + " UNION ALL SELECT i + 1, v FROM c WHERE i < 1000) SELECT ",
                    " FROM c"));
    try (ProtocolClient client = connect()) {
      client.socket().setSoTimeout((int) PATIENCE.toMillis());
      client.execute("CREATE TABLE number(n)");
      assertTooLarge(client.execute(huge));
      client.inTransaction(1, "INSERT INTO number VALUES (length(randomblob(7)))");
      assertTooLarge(client.inTransaction(1, huge));
      assertTooLarge(client.inTransaction(1, growing));
      assertThat(client.commit(1)).isInstanceOf(ServerMessage.Done.class);
      assertThat(client.query("SELECT n, length(randomblob(8)) FROM number"))
          .hasToString("[[7, 8]]");
    }
    assertThat(peakMib()).isLessThan(1_500);
    assertNothingIsTaken();
  }

  /** The last step of each would take 1 GB, and cannot be interrupted. */
  @Test
  @EnabledOnOs(OS.LINUX)
  void sortsOfLargeRowsStayWithinTheLimitOfTheProcess() throws Exception {
    start(128, "600m");
    String sort =
        "WITH RECURSIVE n(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n WHERE i < %d)"
            + " SELECT i, zeroblob(10000000) FROM n ORDER BY -i";
    List<Future<ServerMessage>> answers = new ArrayList<>();
    String huge = sort.formatted(100);
    answers.add(threads.submit(() -> ask(client -> client.execute(huge))));
    answers.add(threads.submit(() -> ask(client -> client.inTransaction(1, huge))));
    answers.add(
        threads.submit(
            () -> ask(client -> client.ask(client.call(huge).transaction(1).readOnly().build()))));
    for (Future<ServerMessage> answer : answers) {
      assertTooLarge(answer.get());
    }
    assertThat(peakMib()).isLessThan(600);

    try (ProtocolClient client = connect()) {
      // There is memory for only one of these sorts at a time.
      ServerMessage first = client.execute(sort.formatted(9));
      assertThat(first).isInstanceOf(Executed.class);
      assertRefused(client.execute(sort.formatted(9)), FailureKind.BUSY);
      Fetch fetch = new Fetch(((Executed) first).results().get(0).rows().cursor(), 0);
      for (int row = 1; row < 9; row++) {
        assertThat(client.ask(fetch)).isInstanceOf(ServerMessage.Rows.class);
      }
      assertThat(client.execute(sort.formatted(9))).isInstanceOf(Executed.class);
    }
  }

  /** Each would take 1 GB in a step that cannot be interrupted. */
  @Test
  @EnabledOnOs(OS.LINUX)
  void largeRowsFailInLaterFetchesAndAfterWritesToo() throws Exception {
    start(128, "600m");
    String numbers = "WITH RECURSIVE n(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n WHERE i < 99)";
    String value = ", zeroblob(iif(i < 9, 1, 20000000)) || i";
    String wide = numbers + " SELECT i" + value.repeat(50) + " FROM n";
    String sort = numbers + " SELECT i, zeroblob(10000000) FROM n ORDER BY -i";
    try (ProtocolClient client = connect()) {
      client.socket().setSoTimeout((int) PATIENCE.toMillis());
      assertTooLarge(client.execute(wide));
      for (String late :
          List.of(
              wide,
              "VALUES (1, 1), (2, 2), (3, 3) UNION ALL SELECT * FROM ("
                  + sort
                  + " LIMIT -1 OFFSET 0)")) {
        Executed begun = (Executed) client.ask(client.call(late).fetchSize(1).build());
        assertTooLarge(client.ask(new Fetch(begun.results().get(0).rows().cursor(), 0)));
      }

      client.execute("CREATE TABLE number(n)");
      client.inTransaction(1, "INSERT INTO number VALUES (7)");
      assertTooLarge(client.inTransaction(1, sort.replace("FROM n ORDER", "FROM n, number ORDER")));
      assertThat(client.commit(1)).isInstanceOf(ServerMessage.Done.class);
    }
    assertThat(peakMib()).isLessThan(600);
  }

  private interface Question {
    ServerMessage askOf(ProtocolClient client) throws IOException;
  }

  private ServerMessage ask(Question question) throws IOException {
    try (ProtocolClient client = connect()) {
      client.socket().setSoTimeout((int) PATIENCE.toMillis());
      return question.askOf(client);
    }
  }

  private long peakMib() throws IOException {
    String peak =
        Files.readString(Path.of("/proc/" + node.pid() + "/status"))
            .replaceAll("(?s).*VmHWM:\\s*(\\d+).*", "$1");
    return Long.parseLong(peak) >> 10;
  }

  private static void assertTooLarge(ServerMessage answer) {
    assertThat(answer)
        .isInstanceOfSatisfying(
            Failure.class, failure -> assertThat(failure.sqlState()).isEqualTo("53200"));
  }

  @Test
  void aMillionUpdateCountsFitASmallHeap() throws Exception {
    start(80);
    try (ProtocolClient client = connect()) {
      client.socket().setSoTimeout((int) PATIENCE.toMillis());
      client.execute("CREATE TABLE number(n)");
      assertThat(client.execute(numbers())).isInstanceOf(Executed.class);
      assertThat(client.query("SELECT count(*) FROM number")).hasToString("[[1000000]]");
    }
    assertThat(status()).containsEntry("fault", "");
  }

  @Test
  void onlyWhoLosesNothingIsToldToSendTheSameAgain() throws Exception {
    start(60);
    String large = "length(randomblob(67000000))";
    try (ProtocolClient client = connect()) {
      assertRefused(client.ask(client.call("SELECT " + large).build()), FailureKind.BUSY);

      // A failed fetch closes its cursor, so the client must not be told to send it again.
      Executed begun =
          (Executed)
              client.ask(
                  client
                      .call(
                          "WITH RECURSIVE n(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n WHERE"
                              + " i < 9) SELECT i, CASE i WHEN 5 THEN "
                              + large
                              + " END FROM n")
                      .fetchSize(2)
                      .build());
      long cursor = begun.results().get(0).rows().cursor();
      assertRefused(client.ask(new Fetch(cursor, 0)), FailureKind.UNAVAILABLE);

      // Nor may it repeat a step, because SQLite may have dropped the transaction's state.
      ClientMessage step = client.call("SELECT " + large).transaction(1).readOnly().build();
      assertRefused(client.ask(step), FailureKind.UNAVAILABLE);
    }
  }

  private static void assertRefused(ServerMessage answer, FailureKind kind) {
    assertThat(answer)
        .isInstanceOfSatisfying(
            Failure.class,
            failure -> {
              assertThat(failure.sqlState()).isEqualTo("53200");
              assertThat(failure.kind()).isEqualTo(kind);
            });
  }

  private static byte[] blob(int bytes) {
    byte[] blob = new byte[bytes];
    new Random(1).nextBytes(blob);
    return blob;
  }

  /**
   * Returns a batch of a million rows. Its first row is refused, so the batch costs only memory.
   */
  private static StatementCall numbers() {
    List<Object[]> rows = new ArrayList<>();
    for (long i = 0; i < 1_000_000; i++) {
      rows.add(new Object[] {i - 1});
    }
    return new StatementCall("INSERT INTO number VALUES (?)", rows);
  }

  /** Sends requests until the time {@code end}, and returns how many were done. */
  private int load(int number, StatementCall numbers, byte[] blob, long end) throws Exception {
    int done = 0;
    while (System.nanoTime() < end) {
      try (ProtocolClient client = connect()) {
        while (System.nanoTime() < end) {
          done +=
              switch (number % 4) {
                case 0 -> count(client.execute(numbers));
                case 1 -> count(client.execute("UPDATE large SET v = ? WHERE rowid = 1", blob));
                default -> read(client);
              };
        }
      } catch (SocketTimeoutException e) {
        throw new AssertionError("client " + number + " waits", e);
      } catch (IOException e) {
        // The node has closed the connection for lack of memory. The client connects again.
        refusals.add("53200");
      }
    }
    return done;
  }

  private int read(ProtocolClient client) throws Exception {
    ServerMessage answer = client.ask(client.call("SELECT v FROM large").build());
    if (!(answer instanceof Executed executed)) {
      return count(answer);
    }
    long cursor = executed.results().get(0).rows().cursor();
    while (!(answer instanceof ServerMessage.Rows rows && rows.last())) {
      answer = client.ask(new Fetch(cursor, 0));
      if (count(answer) == 0 && ((Failure) answer).kind() != FailureKind.BUSY) {
        return 0;
      }
    }
    return 1;
  }

  private int count(ServerMessage answer) throws InterruptedException {
    if (answer instanceof Failure failure && !failure.sqlState().startsWith("23")) {
      refusals.add(failure.sqlState());
      TimeUnit.MILLISECONDS.sleep(50);
      return 0;
    }
    return 1;
  }
}
