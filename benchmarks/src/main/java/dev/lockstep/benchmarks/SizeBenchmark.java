package dev.lockstep.benchmarks;

import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicLong;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/**
 * Measures the times that grow with database size: importing, and adding, restarting or replacing a
 * node. Also reports the longest pause of a concurrent writer. All nodes share one machine and
 * disk.
 */
@Command(
    name = "benchmarks/run-sizes.sh",
    sortOptions = false,
    mixinStandardHelpOptions = true,
    description = {"Measures databases of several sizes, and prints a table.", ""})
public final class SizeBenchmark implements Callable<Integer> {
  private static final int ROW_BYTES = 4_000;
  private static final int ROWS_PER_MIB = (1 << 20) / ROW_BYTES;

  @Option(
      names = "--mib",
      split = ",",
      paramLabel = "N",
      defaultValue = "1024,2048,5120",
      description = "Sizes of the databases. Default: ${DEFAULT-VALUE}.")
  private List<Integer> sizes;

  @Option(
      names = "--data",
      paramLabel = "DIR",
      defaultValue = "benchmarks/target",
      description =
          "Where everything is kept meanwhile: six times the largest size. Default:"
              + " ${DEFAULT-VALUE}.")
  private Path directory;

  @Option(
      names = "--port",
      paramLabel = "PORT",
      defaultValue = "17400",
      description = "Base port; the nodes use ports above it. Default: ${DEFAULT-VALUE}.")
  private int port;

  @Option(
      names = "--jvm",
      split = " ",
      paramLabel = "OPTIONS",
      defaultValue = "-Xmx512m",
      description = "JVM options of the nodes. Default: ${DEFAULT-VALUE}.")
  private List<String> jvmOptions;

  public static void main(String[] arguments) {
    System.exit(new CommandLine(new SizeBenchmark()).execute(arguments));
  }

  @Override
  public Integer call() throws Exception {
    // Use a subdirectory, because the benchmark deletes its directory and --data may hold other
    // files.
    directory = directory.resolve("lockstep-sizes");
    System.out.println(
        "| MiB | import | start | join | writers' longest pause | killed, and back | replaced |"
            + " memory of the leader, of the new node |");
    System.out.println("|---|---|---|---|---|---|---|---|");
    for (int mib : sizes) {
      System.out.println(measure(mib));
    }
    DiskRate disk = DiskRate.measure(directory);
    GrowingCluster.delete(directory);
    System.out.printf(
        "%nThe disk forces %,.0f writes of 4 KiB a second; %d processors.%n",
        disk.perSecond(), Runtime.getRuntime().availableProcessors());
    return 0;
  }

  private String measure(int mib) throws Exception {
    if (Files.exists(directory)) {
      GrowingCluster.delete(directory);
    }
    Files.createDirectories(directory);
    Path file = directory.resolve("source.db");
    fill(file, mib);
    List<Object> row = new ArrayList<>(List.of(mib));
    try (GrowingCluster cluster = new GrowingCluster(directory, port, jvmOptions)) {
      long begin = System.nanoTime();
      cluster.create(file);
      row.add(seconds((System.nanoTime() - begin) / 1e9));
      Files.delete(file);
      cluster.start(1);
      row.add(seconds(cluster.awaitAnswer(1)));
      Writer writer = new Writer(cluster.url());
      writer.start();
      cluster.join(2);
      row.add(seconds(cluster.awaitAnswer(2)));
      row.add(writer.takeLongestPause());
      cluster.join(3);
      cluster.awaitAnswer(3);
      cluster.awaitSpareNode();
      cluster.kill(2);
      cluster.start(2);
      row.add(seconds(cluster.awaitAnswer(2)));
      cluster.awaitSpareNode();
      long memory = cluster.memoryMib(3);
      cluster.kill(3);
      cluster.remove(3);
      cluster.wipe(3);
      cluster.join(3);
      row.add(seconds(cluster.awaitAnswer(3)) + ", pause " + writer.takeLongestPause());
      row.add(cluster.memoryMib(1) + " MiB, " + memory + " MiB");
      writer.end();
    }
    // Delete only on success, to keep the logs of a failed run until the next run.
    GrowingCluster.delete(directory);
    return "| " + String.join(" | ", row.stream().map(String::valueOf).toList()) + " |";
  }

  private static String seconds(double seconds) {
    return "%.1f s".formatted(seconds);
  }

  private static void fill(Path file, int mib) throws SQLException {
    Random random = new Random(1);
    byte[] body = new byte[ROW_BYTES];
    try (Connection connection = DriverManager.getConnection("jdbc:sqlite:" + file);
        Statement statement = connection.createStatement()) {
      statement.execute("PRAGMA synchronous = OFF");
      statement.execute("CREATE TABLE item(id INTEGER PRIMARY KEY, name TEXT, body BLOB)");
      statement.execute("CREATE INDEX item_name ON item(name)");
      connection.setAutoCommit(false);
      try (PreparedStatement insert =
          connection.prepareStatement("INSERT INTO item(name, body) VALUES (?, ?)")) {
        for (long i = 0; i < (long) mib * ROWS_PER_MIB; i++) {
          random.nextBytes(body);
          insert.setString(1, "item " + random.nextInt());
          insert.setBytes(2, body);
          insert.executeUpdate();
        }
      }
      connection.commit();
    }
  }

  /** Inserts small rows continuously and records the longest pause between two inserts. */
  private static final class Writer extends Thread {
    private final String url;
    private final AtomicLong longestNanos = new AtomicLong();
    private volatile boolean ended;

    Writer(String url) {
      super("writer");
      setDaemon(true);
      this.url = url;
    }

    @Override
    public void run() {
      long last = System.nanoTime();
      while (!ended) {
        try (Connection connection = DriverManager.getConnection(url);
            PreparedStatement insert =
                connection.prepareStatement("INSERT INTO item(name) VALUES ('small')")) {
          while (!ended) {
            insert.executeUpdate();
            long now = System.nanoTime();
            longestNanos.accumulateAndGet(now - last, Math::max);
            last = now;
          }
        } catch (SQLException e) {
          System.err.println("a write failed: " + e.getMessage());
        }
      }
    }

    String takeLongestPause() {
      return "%.2f s".formatted(longestNanos.getAndSet(0) / 1e9);
    }

    void end() throws InterruptedException {
      ended = true;
      join();
    }
  }
}
