package dev.lockstep.benchmarks;

import dev.lockstep.benchmarks.workload.Scale;
import dev.lockstep.benchmarks.workload.Workload;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Runs the same workloads alternately on three nodes and on PostgreSQL, and prints the ratios. */
@Command(
    name = "benchmarks/run-postgres.sh",
    sortOptions = false,
    showDefaultValues = true,
    description = "Compares three nodes with PostgreSQL, which commits on one of two standbys.")
public final class PostgresBenchmark implements Callable<Integer> {
  private static final int ROWS = 1_000;

  /**
   * The header of the results table. Each of the last three columns shows Lockstep's value followed
   * by PostgreSQL's value.
   */
  private static final String HEADER =
      """
      | workload | clients | round trip µs | Lockstep/s | PostgreSQL/s | ratio | p50 ms | p99 ms \
      | 40001 |
      |---|--:|--:|--:|--:|--:|--:|--:|--:|
      """;

  @Parameters(paramLabel = "WORKLOAD:CLIENTS[:ROUND_TRIP_MICROS]", description = "What to run.")
  private List<String> cells =
      List.of(
          "insert:32",
          "insert:1",
          "read:32",
          "read:1",
          "mixed:32",
          "query:1:1000",
          "web:16",
          "web:16:1000",
          "forum:16",
          "transfer:32",
          "transfer:32:1000",
          "transfer:1",
          "order:8",
          "order:32:1000",
          "purchase:16",
          "purchase_call:16");

  @Option(
      names = "--isolation",
      split = ",",
      paramLabel = "LEVEL",
      description = "The isolation levels of both databases, each with a table of its own.")
  private List<Isolation> levels = List.of(Isolation.values());

  @Option(names = "--seconds", paramLabel = "N", description = "How long to measure each.")
  private double seconds = 6;

  @Option(
      names = "--warmup-seconds",
      paramLabel = "N",
      description = "How long the nodes run each workload at each level beforehand.")
  private double warmUpSeconds = 10;

  @Option(
      names = "--settle-seconds",
      paramLabel = "N",
      description = "How long to run each just before it is measured.")
  private double settleSeconds = 4;

  @Option(names = "--sql-mode", paramLabel = "MODE", description = "standard or sqlite.")
  private String sqlMode = "standard";

  @Option(names = "--warehouses", paramLabel = "N", description = "Warehouses of tpcc.")
  private int warehouses = Scale.DEFAULT_WAREHOUSES;

  @Option(names = "--port", paramLabel = "PORT", description = "Client port of the first node.")
  private int port = 7501;

  @Option(names = "--replica", description = "Measure the read replica instead of the workloads.")
  private boolean replica;

  @Option(names = "--postgres-url", hidden = true, required = true)
  private String postgresUrl;

  @Option(names = "--data", hidden = true, required = true)
  private Path data;

  @SuppressWarnings("unused") // picocli handles this option through reflection.
  @Option(
      names = {"-h", "--help"},
      usageHelp = true,
      description = "Print this and end.")
  private boolean help;

  private record Cell(Workload workload, int clients, long roundTripMicros) {
    static Cell parse(String text) {
      String[] parts = (text + ":0").split(":", -1);
      if (parts.length < 3) {
        throw new IllegalArgumentException(text + " lacks the number of clients");
      }
      return new Cell(
          Workload.valueOf(parts[0].toUpperCase(Locale.ROOT)),
          Integer.parseInt(parts[1]),
          Long.parseLong(parts[2]));
    }
  }

  public static void main(String[] args) {
    System.exit(new CommandLine(new PostgresBenchmark()).execute(args));
  }

  @Override
  public Integer call() throws Exception {
    List<Cell> wanted = cells.stream().map(Cell::parse).toList();
    List<Workload> workloads = wanted.stream().map(Cell::workload).distinct().toList();
    List<Workload> reusing =
        new ArrayList<>(workloads.stream().filter(Workload::reusesTables).toList());
    if (reusing.contains(Workload.TPCC_CALL)) {
      // Both forms of TPC-C use the same tables.
      reusing.remove(Workload.TPCC);
    }
    Scale scale = Scale.of(ROWS, warehouses);

    List<String> mode = List.of("--sql-mode", sqlMode);
    try (BenchmarkCluster cluster = new BenchmarkCluster(data, port, List.of("-Xmx1g"), mode)) {
      Runtime.getRuntime().addShutdownHook(new Thread(cluster::close, "stop-nodes"));
      cluster.start();
      if (replica) {
        new ReplicaBenchmark(cluster, postgresUrl, data, warmUpSeconds, seconds).run();
        return 0;
      }
      List<String> urls = List.of(cluster.url(), postgresUrl);
      for (Workload workload : reusing) {
        System.out.println("Loading: " + workload.label());
        onAll(urls, connection -> workload.createTables(connection, scale));
      }
      for (Workload workload : workloads) {
        System.out.println("Warming up: " + workload.label());
        for (Isolation level : levels) {
          // Warm up with few clients, to leave CPU time for the JIT compilers.
          run(new Cell(workload, 4, 0), level, scale, urls.get(0), warmUpSeconds);
        }
      }
      System.out.printf(
          Locale.ROOT, "%,.0f fdatasync a second%n", DiskRate.measure(data).perSecond());
      for (Isolation level : levels) {
        System.out.printf("%nIsolation level %s%n%n%s", level, HEADER);
        for (Cell cell : wanted) {
          compare(cluster, cell, level, scale);
        }
      }
      for (Workload workload : reusing) {
        onAll(urls, workload::checkAndDropTables);
      }
    }
    return 0;
  }

  private void compare(BenchmarkCluster cluster, Cell cell, Isolation level, Scale scale)
      throws Exception {
    int leader = cluster.leader();
    LoadResult ours = measure(cell, level, scale, cluster.url(leader));
    if (cluster.leader() != leader) {
      // The driver reaches a new leader directly, without the delay.
      System.out.println("The leader has changed: discard the next line");
    }
    LoadResult theirs = measure(cell, level, scale, postgresUrl);
    System.out.print(line(cell, ours, theirs));
  }

  private static String line(Cell cell, LoadResult ours, LoadResult theirs) {
    return String.format(
        Locale.ROOT,
        "| %s | %d | %,d | %,.0f | %,.0f | %.2f | %s | %s | %d / %d |%n",
        cell.workload().label(),
        cell.clients(),
        cell.roundTripMicros(),
        ours.perSecond(),
        theirs.perSecond(),
        ours.perSecond() / theirs.perSecond(),
        millis(ours, theirs, 50),
        millis(ours, theirs, 99),
        ours.rolledBack(),
        theirs.rolledBack());
  }

  private static String millis(LoadResult ours, LoadResult theirs, double percentile) {
    return String.format(
        Locale.ROOT,
        "%.1f / %.1f",
        ours.micros().getValueAtPercentile(percentile) / 1e3,
        theirs.micros().getValueAtPercentile(percentile) / 1e3);
  }

  private interface TableWork {
    void run(Connection connection) throws SQLException;
  }

  /** Runs unmeasured setup or cleanup on all databases in parallel. */
  private static void onAll(List<String> urls, TableWork work) {
    urls.parallelStream()
        .forEach(url -> {
          try (Connection connection = DriverManager.getConnection(url)) {
            work.run(connection);
          } catch (SQLException | IllegalStateException e) {
            throw new IllegalStateException(url + ": " + e.getMessage(), e);
          }
        });
  }

  /** Runs a cell at its distance from the one server that the URL names. */
  private LoadResult measure(Cell cell, Isolation level, Scale scale, String url) throws Exception {
    if (cell.roundTripMicros() == 0) {
      return run(cell, level, scale, url, settleSeconds);
    }
    Duration delay = Duration.ofNanos(cell.roundTripMicros() * 1_000);
    try (DelayingProxy proxy = new DelayingProxy(url, delay)) {
      return run(cell, level, scale, proxy.url(), settleSeconds);
    }
  }

  private LoadResult run(Cell cell, Isolation level, Scale scale, String url, double warmUp)
      throws Exception {
    LoadRun run =
        new LoadRun(
            () -> level.open(url),
            cell.workload(),
            cell.clients(),
            scale,
            CpuClock.ofThisAnd(List.of()));
    LoadResult result =
        cell.workload().reusesTables() ? run.measure(warmUp, seconds) : run.run(warmUp, seconds);
    if (result.errors() > 0) {
      throw new IllegalStateException(url + ": " + result.firstError());
    }
    return result;
  }
}
