package dev.lockstep.web;

import static dev.lockstep.web.TestPorts.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.lockstep.testkit.LocalCluster;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Transfers and events through {@code lockstep web} while leaders, and then the web port, are
 * killed.
 */
@Tag("slow")
final class WebFailoverIT {
  private static final int ACCOUNTS = 8;

  private final Set<Integer> acknowledged = ConcurrentHashMap.newKeySet();
  private final Set<Integer> unanswered = ConcurrentHashMap.newKeySet();
  private final AtomicInteger lastTransfer = new AtomicInteger();
  private final ExecutorService threads = Executors.newCachedThreadPool();
  private final List<Future<?>> clients = new ArrayList<>();
  private volatile boolean portIsKilled;

  @AfterEach
  void stopClients() {
    threads.shutdownNow();
  }

  @Test
  void noTransferIsLostDoubledOrHalfApplied(@TempDir Path directory) throws Exception {
    try (LocalCluster cluster = TestPorts.startCluster(directory, 3)) {
      // The port is told only of the node that is killed first.
      String leader = TestPorts.nodesOf(cluster.jdbcUrl(cluster.awaitLeader(PATIENCE))).get(0);
      try (LockstepProcess port =
          new LockstepProcess(directory, "web", leader, "--web-port", "0")) {
        WebClient client = new WebClient(port.awaitWebPort());
        startTransfers(client);
        for (int round = 0; round < 2; round++) {
          awaitProgress();
          String killed = cluster.awaitLeader(PATIENCE);
          cluster.kill(killed);
          awaitProgress();
          cluster.start(killed);
        }
        client.stream().run("BEGIN", "INSERT INTO account VALUES (-1, 100)");
        portIsKilled = true;
      }
      for (Future<?> client : clients) {
        client.get();
      }
      try (WebPort port = TestPorts.open(cluster)) {
        assertBooksAreRight(new WebClient(port.uri()));
      }
      assertLoginNeedsNoLeader(cluster);
    }
  }

  @Test
  void eventStreamsContinueAfterTheLeaderIsKilled(@TempDir Path directory) throws Exception {
    try (LocalCluster cluster = TestPorts.startCluster(directory, 3);
        WebPort port = TestPorts.open(cluster)) {
      WebClient client = new WebClient(port.uri());
      client.run("CREATE TABLE t (n)");
      // Feeds need the newest format, on which a slow node may not have agreed yet.
      await()
          .atMost(PATIENCE)
          .until(() -> {
            client.attempt("CREATE FEED f ON t KEEP 1 DAY");
            return client.run("SELECT count(*) FROM lockstep.feeds").equals("1");
          });
      try (EventClient changes = new EventClient(client, "events/feeds/f", "");
          EventClient counts =
              new EventClient(client, "events/query", "{\"sql\": \"SELECT count(*) FROM t\"}")) {
        long start = Long.parseLong(changes.next().id());
        counts.next();
        for (int n = 1; n <= 3; n++) {
          client.run("INSERT INTO t VALUES (1)");
          if (n == 2) {
            cluster.kill(cluster.awaitLeader(PATIENCE));
            cluster.awaitLeader(PATIENCE);
          }
          assertThat(changes.next().id()).isEqualTo(String.valueOf(start + n));
          assertThat(counts.next().data().at("/rows/0/0/value").asInt()).isEqualTo(n);
        }
      }
    }
  }

  private void startTransfers(WebClient client) {
    client.run(
        "CREATE TABLE account (id INTEGER PRIMARY KEY, balance INT)",
        "CREATE TABLE transfer (number INT, payer INT, payee INT)",
        "INSERT INTO account " + HranaIT.ENDLESS + "SELECT n - 1, 0 FROM c LIMIT " + ACCOUNTS);
    for (boolean interactive : List.of(true, true, false, false)) {
      clients.add(threads.submit(() -> transferUntilPortIsKilled(client, interactive)));
    }
  }

  private void transferUntilPortIsKilled(WebClient client, boolean interactive) {
    while (true) {
      int number = lastTransfer.incrementAndGet();
      int payer = number % ACCOUNTS;
      int payee = number / 3 % ACCOUNTS;
      String[] statements = {
        "UPDATE account SET balance = balance - 1 WHERE id = " + payer,
        "UPDATE account SET balance = balance + 1 WHERE id = " + payee,
        "INSERT INTO transfer VALUES (" + number + ", " + payer + ", " + payee + ")"
      };
      try {
        List<String> errors =
            interactive
                ? oneByOne(client, statements)
                : client.stream()
                    .send(ClientStream.transaction(statements), ClientStream.CLOSE)
                    .findValuesAsText("sqlstate");
        assertThat(errors).isSubsetOf("40001", "40P01");
        if (errors.isEmpty()) {
          acknowledged.add(number);
        }
      } catch (UncheckedIOException e) {
        if (!portIsKilled) {
          throw e;
        }
        unanswered.add(number);
        return;
      }
    }
  }

  private static List<String> oneByOne(WebClient client, String[] statements) {
    try (ClientStream stream = client.stream()) {
      stream.run("BEGIN IMMEDIATE");
      for (String sql : statements) {
        List<String> errors = stream.send(ClientStream.execute(sql)).findValuesAsText("sqlstate");
        if (!errors.isEmpty()) {
          return errors;
        }
      }
      return stream.send(ClientStream.execute("COMMIT")).findValuesAsText("sqlstate");
    }
  }

  /** Also returns when a client has failed, whose error is thrown at the end. */
  private void awaitProgress() {
    int goal = acknowledged.size() + 30;
    await()
        .atMost(PATIENCE)
        .until(() -> acknowledged.size() >= goal || clients.stream().anyMatch(Future::isDone));
  }

  private void assertBooksAreRight(WebClient client) {
    List<Integer> applied =
        client.stream().result("SELECT number FROM transfer").findValuesAsText("value").stream()
            .map(Integer::valueOf)
            .toList();
    assertThat(applied)
        .doesNotHaveDuplicates()
        .filteredOn(number -> !unanswered.contains(number))
        .containsExactlyInAnyOrderElementsOf(acknowledged);
    assertThat(
            client.run(
                "SELECT count(*) FROM account WHERE balance <> (SELECT sum((payee = id)::int -"
                    + " (payer = id)::int) FROM transfer)"))
        .isEqualTo("0");
  }

  private static void assertLoginNeedsNoLeader(LocalCluster cluster) throws IOException {
    cluster.kill(cluster.awaitLeader(PATIENCE));
    cluster.kill(cluster.running().get(0));
    try (WebPort port = TestPorts.open(cluster)) {
      // The remaining node may be the restarted one, and may still be starting.
      WebClient client = new WebClient(port.uri());
      await()
          .atMost(PATIENCE)
          .until(
              () -> client.post("api/login", Map.of("user", "", "password", "")).status(),
              status -> status == 200);
    }
  }
}
