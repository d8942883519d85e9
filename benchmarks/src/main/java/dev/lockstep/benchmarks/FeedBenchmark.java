package dev.lockstep.benchmarks;

import dev.lockstep.jdbc.Change;
import dev.lockstep.jdbc.ChangeFeed;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/**
 * Measures how quickly a change feed delivers changes to its consumer, and how much overhead idle
 * WAIT queries add to writes.
 */
@Command(
    name = "benchmarks/run-feeds.sh",
    sortOptions = false,
    description = {
      "Starts three nodes, consumes a feed, and writes beside waiting queries; prints a table.",
      ""
    })
public final class FeedBenchmark implements Callable<Integer> {
  private static final Duration PATIENCE = Duration.ofMinutes(1);
  private static final String FEED = "bench_feed";
  private static final String COLUMNS =
      " (id BIGSERIAL PRIMARY KEY, owner INTEGER, amount REAL, state TEXT, note TEXT)";
  private static final int BATCH_ROWS = 1_000;

  @Option(
      names = "--seconds",
      paramLabel = "N",
      defaultValue = "5",
      description = "Length of one measurement. Default: ${DEFAULT-VALUE}.")
  private int seconds;

  @Option(
      names = "--rounds",
      paramLabel = "N",
      defaultValue = "5",
      description =
          "How often to measure each, after as many rounds of warm-up. Default: ${DEFAULT-VALUE}.")
  private int rounds;

  @Option(
      names = "--backlog",
      paramLabel = "N",
      defaultValue = "200000",
      description = "Changes to catch up on. Default: ${DEFAULT-VALUE}.")
  private int backlog;

  @Option(
      names = "--waiting",
      paramLabel = "N",
      defaultValue = "1000",
      description = "Queries that wait on another table. Default: ${DEFAULT-VALUE}.")
  private int waiting;

  @Option(
      names = "--writers",
      paramLabel = "N",
      defaultValue = "16",
      description = "Threads that insert beside these queries. Default: ${DEFAULT-VALUE}.")
  private int writers;

  @Option(
      names = "--port",
      paramLabel = "PORT",
      defaultValue = "7501",
      description = "Client port of the first node. Default: ${DEFAULT-VALUE}.")
  private int port;

  @SuppressWarnings("unused") // Read by picocli.
  @Option(
      names = {"-h", "--help"},
      usageHelp = true,
      description = "Print this and end.")
  private boolean help;

  private final ExecutorService threads = Executors.newCachedThreadPool();

  /** The times, from {@link System#nanoTime}, at which changes reached the feed's consumer. */
  private final BlockingQueue<Long> arrivals = new LinkedBlockingQueue<>();

  public static void main(String[] args) {
    System.exit(new CommandLine(new FeedBenchmark()).execute(args));
  }

  @Override
  public Integer call() throws Exception {
    if (seconds < 1 || rounds < 1 || backlog < 1 || writers < 1 || waiting < 1) {
      System.err.println("All numbers must be at least 1.");
      return CommandLine.ExitCode.USAGE;
    }
    Path target = Files.createDirectories(Path.of("benchmarks", "target").toAbsolutePath());
    List<String> flags = List.of("--connections-max", String.valueOf(2 * waiting + writers + 100));
    try (BenchmarkCluster cluster =
        new BenchmarkCluster(
            Files.createTempDirectory(target, "feeds-"), port, List.of("-Xmx1g"), flags)) {
      Runtime.getRuntime().addShutdownHook(new Thread(cluster::close, "stop-nodes"));
      cluster.start();
      try (Connection writer = DriverManager.getConnection(cluster.url());
          Connection consumer = DriverManager.getConnection(cluster.url());
          Statement statement = writer.createStatement()) {
        statement.execute("CREATE TABLE bench_plain" + COLUMNS);
        statement.execute("CREATE TABLE bench_fed" + COLUMNS);
        statement.execute("CREATE TABLE bench_signal (round INTEGER)");
        System.out.print("| | median | lowest | highest |\n|---|--:|--:|--:|\n");
        measureWaiting(cluster, statement);
        statement.execute("CREATE FEED " + FEED + " ON bench_fed KEEP 1 HOUR");
        measureLatency(writer, consumer);
        measureCatchingUp(writer, consumer);
      }
    } finally {
      threads.shutdownNow();
    }
    return 0;
  }

  private static PreparedStatement insertInto(String table, Connection connection)
      throws SQLException {
    PreparedStatement insert =
        connection.prepareStatement(
            "INSERT INTO " + table + " VALUES (DEFAULT, 4711, 19.99, 'new', ?)");
    insert.setString(1, "x".repeat(100));
    return insert;
  }

  private long deadline() {
    return System.nanoTime() + TimeUnit.SECONDS.toNanos(seconds);
  }

  /**
   * Measures how much idle WAIT queries add to the nodes' CPU time per insert, by alternating
   * rounds with and without such queries.
   */
  private void measureWaiting(BenchmarkCluster cluster, Statement statement) throws Exception {
    List<Connection> connections = new ArrayList<>();
    List<Double> alone = new ArrayList<>();
    List<Double> percentMore = new ArrayList<>();
    try {
      for (int i = 0; i < waiting; i++) {
        connections.add(DriverManager.getConnection(cluster.url()));
      }
      for (int round = 0; round < 2 * rounds; round++) {
        alone.add(microsPerWrite(cluster));
        String sql = "SELECT 1 FROM bench_signal WHERE round = " + round + " WAIT 1 HOUR";
        List<Future<Boolean>> queries =
            connections.stream().map(each -> threads.submit(() -> execute(each, sql))).toList();
        percentMore.add(100 * (microsPerWrite(cluster) / alone.get(round) - 1));
        statement.execute("INSERT INTO bench_signal VALUES (" + round + ")");
        for (Future<Boolean> query : queries) {
          query.get();
        }
      }
    } finally {
      for (Connection connection : connections) {
        connection.close();
      }
    }
    print("nodes' CPU per insert, µs", alone);
    print("more with " + waiting + " waiting queries, %", percentMore);
  }

  private static boolean execute(Connection connection, String sql) throws SQLException {
    try (Statement statement = connection.createStatement()) {
      return statement.execute(sql);
    }
  }

  private double microsPerWrite(BenchmarkCluster cluster) throws Exception {
    // Insert for one second without measuring, to exclude the cost of starting or ending the WAIT
    // queries.
    insertUntil(cluster.url(), System.nanoTime() + TimeUnit.SECONDS.toNanos(1));
    CpuClock cpu = cluster.cpuOfNodes();
    long before = cpu.micros();
    long writes = insertUntil(cluster.url(), deadline());
    return (cpu.micros() - before) / (double) writes;
  }

  private long insertUntil(String url, long deadline) throws Exception {
    Callable<Long> writer =
        () -> {
          try (Connection connection = DriverManager.getConnection(url);
              PreparedStatement insert = insertInto("bench_plain", connection)) {
            long count = 0;
            while (System.nanoTime() - deadline < 0) {
              count += insert.executeUpdate();
            }
            return count;
          }
        };
    long writes = 0;
    for (Future<Long> count : threads.invokeAll(Collections.nCopies(writers, writer))) {
      writes += count.get();
    }
    return writes;
  }

  /**
   * Measures how long an insert takes to reach the feed's consumer. The client cannot see the exact
   * commit time, so the latency is reported both from the insert's start and from its
   * acknowledgement.
   */
  private void measureLatency(Connection writer, Connection consumer) throws Exception {
    List<Double> fromStart = new ArrayList<>();
    List<Double> fromAcknowledgement = new ArrayList<>();
    try (ChangeFeed feed = ChangeFeed.open(consumer, FEED, ChangeFeed.endPosition(consumer, FEED));
        PreparedStatement insert = insertInto("bench_fed", writer)) {
      Future<?> consuming = threads.submit(() -> recordArrivals(feed));
      for (int round = 0; round < 2 * rounds; round++) {
        long deadline = deadline();
        while (System.nanoTime() - deadline < 0) {
          // Let the consumer's poll start waiting on the node before inserting. Waking a waiting
          // poll is the slower case.
          Thread.sleep(1);
          long started = System.nanoTime();
          insert.executeUpdate();
          long acknowledged = System.nanoTime();
          Long arrived = arrivals.poll(PATIENCE.toSeconds(), TimeUnit.SECONDS);
          if (arrived == null) {
            // Report the consumer's failure if it has one, and a timeout otherwise.
            consuming.get(0, TimeUnit.SECONDS);
          }
          fromStart.add((arrived - started) / 1e6);
          fromAcknowledgement.add((arrived - acknowledged) / 1e6);
        }
      }
    }
    print("start of an insert to consumer, ms", fromStart);
    print("its acknowledgement to consumer, ms", fromAcknowledgement);
  }

  /**
   * Records the arrival time of each change. Runs until the feed is closed, which makes the poll
   * throw.
   */
  private Void recordArrivals(ChangeFeed feed) throws SQLException {
    while (true) {
      feed.poll(PATIENCE).forEach(change -> arrivals.add(System.nanoTime()));
    }
  }

  private void measureCatchingUp(Connection writer, Connection consumer) throws SQLException {
    long position = ChangeFeed.endPosition(writer, FEED);
    try (PreparedStatement insert = insertInto("bench_fed", writer)) {
      for (int row = 1; row <= backlog; row++) {
        insert.addBatch();
        if (row % BATCH_ROWS == 0 || row == backlog) {
          insert.executeBatch();
        }
      }
    }
    List<Double> rates = new ArrayList<>();
    for (int round = 0; round < 2 * rounds; round++) {
      long started = System.nanoTime();
      long parsed = 0;
      try (ChangeFeed feed = ChangeFeed.open(consumer, FEED, position)) {
        do {
          for (Change change : feed.poll(PATIENCE)) {
            parsed += change.newRow().get("state").equals("new") ? 1 : 0;
          }
        } while (feed.hasMore());
      }
      rates.add(parsed * 1e9 / (System.nanoTime() - started));
    }
    print("catching up, parsed changes/s", rates);
  }

  /**
   * Prints the median, minimum and maximum of the values as a table row. The first half of the
   * values is discarded as warm-up.
   */
  private static void print(String label, List<Double> values) {
    List<Double> sorted = values.stream().skip(values.size() / 2).sorted().toList();
    System.out.printf(
        Locale.ROOT,
        "| %s | %,.1f | %,.1f | %,.1f |%n",
        label,
        sorted.get(sorted.size() / 2),
        sorted.get(0),
        sorted.get(sorted.size() - 1));
  }
}
