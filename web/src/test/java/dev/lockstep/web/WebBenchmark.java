package dev.lockstep.web;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.testkit.ProcessCluster;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Compares {@code lockstep web} with JDBC on three node processes, and prints the figures. The
 * build does not run it; docs/guides/HTTP.md has the command.
 */
final class WebBenchmark {
  private static final Duration ROUND = Duration.ofSeconds(Long.getLong("seconds", 3));
  private static final String READ = "SELECT n FROM t WHERE id = ?";
  private static final String INSERT = "INSERT INTO t (n) VALUES (?)";
  private static final int KEYS = 1_000;

  private interface Operation {
    void execute(int argument) throws Exception;
  }

  @Test
  void measure(@TempDir Path directory) throws Exception {
    try (ProcessCluster cluster = ProcessCluster.start(directory, 3);
        LockstepProcess port =
            new LockstepProcess(
                directory,
                32,
                "web",
                TestPorts.nodesOf(cluster.jdbcUrl()).get(0),
                "--web-port=0")) {
      cluster.awaitLeader(TestPorts.PATIENCE);
      URI uri = port.awaitWebPort();
      new WebClient(uri)
          .run(
              "CREATE TABLE t (id INTEGER PRIMARY KEY, n INT)",
              "INSERT INTO t " + HranaIT.ENDLESS + "SELECT n, n FROM c LIMIT " + KEYS);
      for (String sql : List.of(READ, INSERT)) {
        round("warm-up", 32, () -> overHttp(uri.getPort(), sql));
        for (int clients : List.of(32, 1)) {
          round("JDBC " + sql, clients, () -> overJdbc(cluster.jdbcUrl(), sql));
          round("HTTP " + sql, clients, () -> overHttp(uri.getPort(), sql));
        }
      }
      streamAMillionRows(uri.getPort());
    }
  }

  private static void round(String name, int clients, Callable<long[]> client) throws Exception {
    ExecutorService threads = Executors.newCachedThreadPool();
    LongStream.Builder all = LongStream.builder();
    try {
      for (Future<long[]> result : threads.invokeAll(Collections.nCopies(clients, client))) {
        LongStream.of(result.get()).forEach(all);
      }
    } finally {
      threads.shutdownNow();
    }
    long[] nanos = all.build().sorted().toArray();
    System.out.printf(
        "%-36s %2d clients %7d a second, median %.3f ms%n",
        name, clients, nanos.length / ROUND.toSeconds(), nanos[nanos.length / 2] / 1e6);
  }

  /** The duration of each execution during one round. */
  private static long[] repeat(Operation operation) throws Exception {
    LongStream.Builder nanos = LongStream.builder();
    long end = System.nanoTime() + ROUND.toNanos();
    for (long start = System.nanoTime(); start - end < 0; start = System.nanoTime()) {
      operation.execute(1 + ThreadLocalRandom.current().nextInt(KEYS));
      nanos.add(System.nanoTime() - start);
    }
    return nanos.build().toArray();
  }

  private static long[] overJdbc(String url, String sql) throws Exception {
    try (Connection connection = DriverManager.getConnection(url);
        PreparedStatement statement = connection.prepareStatement(sql)) {
      return repeat(argument -> {
        statement.setInt(1, argument);
        statement.execute();
      });
    }
  }

  private static long[] overHttp(int port, String sql) throws Exception {
    String before =
        "{\"requests\":[{\"type\":\"execute\",\"stmt\":{\"sql\":\""
            + sql
            + "\",\"args\":[{\"type\":\"integer\",\"value\":\"";
    String after = "\"}]}},{\"type\":\"close\"}]}";
    try (HttpSocket socket = new HttpSocket(port)) {
      return repeat(argument -> {
        String body =
            socket.send(HttpSocket.post("/v2/pipeline", "", before + argument + after)).body();
        if (!body.contains("affected_row_count")) {
          throw new AssertionError(body);
        }
      });
    }
  }

  private static void streamAMillionRows(int port) throws IOException {
    String body =
        "{\"batch\":{\"steps\":[{\"stmt\":{\"sql\":\""
            + HranaIT.ENDLESS
            + "SELECT n, printf('%040d', n) FROM c LIMIT 1000000\"}}]}}";
    long start = System.nanoTime();
    try (HttpSocket socket = new HttpSocket(port)) {
      // HTTP/1.0 has no chunks, so each line is an entry.
      socket.send(HttpSocket.post("/v3/cursor", "", body).replace("HTTP/1.1", "HTTP/1.0"));
      assertThat(socket.lines().filter(line -> line.contains("\"row\"")).count())
          .isEqualTo(1_000_000);
    }
    System.out.printf("a million rows in %.1f s%n", (System.nanoTime() - start) / 1e9);
  }
}
