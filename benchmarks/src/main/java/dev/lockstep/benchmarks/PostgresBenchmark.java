package dev.lockstep.benchmarks;

import java.nio.file.Path;
import java.sql.DriverManager;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Runs the same workloads on three nodes and on PostgreSQL, by turns, and prints the ratios. */
@Command(
    name = "benchmarks/run-postgres.sh",
    sortOptions = false,
    showDefaultValues = true,
    description = "Compares three nodes with PostgreSQL, which commits on one of two standbys.")
public final class PostgresBenchmark implements Callable<Integer> {
  private static final int ROWS = 1_000;
  private static final int PORT = 7501;

  @Parameters(paramLabel = "WORKLOAD:CLIENTS[:ROUND_TRIP_MICROS]", description = "What to run.")
  private List<String> cells =
      List.of(
          "insert:32",
          "insert:1",
          "read:32",
          "read:1",
          "mixed:32",
          "transfer:32",
          "transfer:32:1000",
          "transfer:1",
          "order:8",
          "order:32:1000");

  @Option(names = "--seconds", paramLabel = "N", description = "How long to measure each.")
  private double seconds = 6;

  @Option(
      names = "--warmup-seconds",
      paramLabel = "N",
      description = "How long the nodes run each workload before any is measured.")
  private double warmUpSeconds = 20;

  @Option(names = "--postgres-url", hidden = true, required = true)
  private String postgresUrl;

  @Option(names = "--data", hidden = true, required = true)
  private Path data;

  @SuppressWarnings("unused") // picocli looks at it.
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

    try (LocalCluster cluster = new LocalCluster(data, PORT, List.of("-Xmx1g"))) {
      Runtime.getRuntime().addShutdownHook(new Thread(cluster::close, "stop-nodes"));
      cluster.start();
      warmUp(wanted, cluster.url());
      System.out.printf(
          Locale.ROOT, "%,.0f fdatasync a second%n%n", DiskRate.measure(data).perSecond());
      System.out.println(
          "| workload | clients | round trip µs | Lockstep/s | PostgreSQL/s | ratio | 40001 |");
      System.out.println("|---|--:|--:|--:|--:|--:|--:|");
      for (Cell cell : wanted) {
        LoadResult ours = run(cell, cluster.url(), 4);
        LoadResult theirs = run(cell, postgresUrl, 4);
        System.out.printf(
            Locale.ROOT,
            "| %s | %d | %,d | %,.0f | %,.0f | %.2f | %d |%n",
            cell.workload().label(),
            cell.clients(),
            cell.roundTripMicros(),
            ours.perSecond(),
            theirs.perSecond(),
            ours.perSecond() / theirs.perSecond(),
            ours.rolledBack());
      }
    }
    return 0;
  }

  /** With few clients: many would leave the compilers of the JVMs no processor. */
  private void warmUp(List<Cell> wanted, String url) throws Exception {
    for (Workload workload : wanted.stream().map(Cell::workload).distinct().toList()) {
      System.out.println("Warming up: " + workload.label());
      run(new Cell(workload, 4, 0), url, warmUpSeconds);
    }
  }

  private LoadResult run(Cell cell, String url, double warmUp) throws Exception {
    LoadResult result =
        new LoadRun(
                () -> Distance.add(DriverManager.getConnection(url), cell.roundTripMicros()),
                cell.workload(),
                cell.clients(),
                ROWS,
                CpuClock.ofThisAnd(List.of()))
            .run(warmUp, seconds);
    if (result.errors() > 0) {
      throw new IllegalStateException(url + ": " + result.firstError());
    }
    return result;
  }
}
