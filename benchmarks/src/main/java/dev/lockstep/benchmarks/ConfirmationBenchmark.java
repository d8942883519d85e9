package dev.lockstep.benchmarks;

import dev.lockstep.benchmarks.workload.Scale;
import dev.lockstep.benchmarks.workload.Workload;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Measures what {@code confirm_all_writes} costs on a local cluster of three processes. */
@Command(
    name = "benchmarks/run-confirmation.sh",
    sortOptions = false,
    description = "Starts three nodes, and inserts with confirm_all_writes off and on, by turns.")
public final class ConfirmationBenchmark implements Callable<Integer> {
  private static final List<String> SETTINGS = List.of("off", "on");

  @Option(
      names = "--threads",
      split = ",",
      paramLabel = "N",
      defaultValue = "1,8",
      description = "Numbers of clients. Default: ${DEFAULT-VALUE}.")
  private List<Integer> threads;

  @Option(
      names = "--rounds",
      paramLabel = "N",
      defaultValue = "3",
      description = "How often to measure each. Default: ${DEFAULT-VALUE}.")
  private int rounds;

  @Option(
      names = "--seconds",
      paramLabel = "N",
      defaultValue = "1.5",
      description = "How long to measure each time. Default: ${DEFAULT-VALUE}.")
  private double seconds;

  @Option(
      names = "--warmup-seconds",
      paramLabel = "N",
      defaultValue = "10",
      description = "How long to run with each setting before. Default: ${DEFAULT-VALUE}.")
  private double warmUpSeconds;

  @Option(
      names = "--port",
      paramLabel = "PORT",
      defaultValue = "7501",
      description = "Client port of the first node. Default: ${DEFAULT-VALUE}.")
  private int port;

  @SuppressWarnings("unused") // Picocli uses this field through reflection.
  @Option(
      names = {"-h", "--help"},
      usageHelp = true,
      description = "Print this and end.")
  private boolean help;

  public static void main(String[] args) {
    System.exit(new CommandLine(new ConfirmationBenchmark()).execute(args));
  }

  @Override
  public Integer call() throws Exception {
    Path base =
        Path.of("benchmarks", "target", "confirmation-" + System.currentTimeMillis())
            .toAbsolutePath();
    long errors = 0;
    try (BenchmarkCluster cluster = new BenchmarkCluster(base, port, List.of("-Xmx1g"))) {
      Runtime.getRuntime().addShutdownHook(new Thread(cluster::close, "stop-nodes"));
      cluster.start();
      System.out.printf(Locale.ROOT, "fdatasync/s: %,.0f%n%n", DiskRate.measure(base).perSecond());
      for (String setting : SETTINGS) {
        errors += insert(cluster, setting, threads.get(threads.size() - 1), warmUpSeconds).errors();
      }
      System.out.println("| clients | confirm_all_writes | inserts/s | median, us |");
      System.out.println("|---|---|---|---|");
      for (int round = 0; round < rounds; round++) {
        for (int clients : threads) {
          for (String setting : SETTINGS) {
            LoadResult result = insert(cluster, setting, clients, seconds);
            errors += result.errors();
            System.out.printf(
                Locale.ROOT,
                "| %d | %s | %,.0f | %,d |%n",
                clients,
                setting,
                result.perSecond(),
                result.p50Micros());
          }
        }
      }
    }
    if (errors > 0) {
      System.out.println(errors + " inserts have failed");
    }
    return errors > 0 ? 1 : 0;
  }

  private static LoadResult insert(
      BenchmarkCluster cluster, String setting, int clients, double duration) throws Exception {
    set(cluster.url(), setting);
    return new LoadRun(
            () -> DriverManager.getConnection(cluster.url()),
            Workload.INSERT,
            clients,
            Scale.of(1_000, Scale.DEFAULT_WAREHOUSES),
            cluster.cpu())
        .run(0.2, duration);
  }

  private static void set(String url, String setting) throws SQLException {
    try (Connection connection = DriverManager.getConnection(url);
        Statement statement = connection.createStatement()) {
      statement.execute("ALTER DATABASE SET confirm_all_writes = " + setting);
    }
  }
}
