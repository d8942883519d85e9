package dev.lockstep.benchmarks;

import static dev.lockstep.server.command.Command.FORMAT_VERSION;

import dev.lockstep.sql.file.EmptyDatabase;
import dev.lockstep.sql.runtime.value.Collation;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.Callable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/**
 * Measures the steps whose time grows with a database's size, beside a steady writer: the start, a
 * join, a concurrent index, a backup and a restore. All nodes share one machine and disk, so copies
 * are deleted as early as possible, and there are never more than four.
 */
@Command(
    name = "benchmarks/run-sizes.sh",
    sortOptions = false,
    mixinStandardHelpOptions = true,
    description = {"Measures databases of several sizes, and prints a table for each.", ""})
public final class SizeBenchmark implements Callable<Integer> {
  private static final int PAGE_BYTES = 4_096;
  private static final int ROW_BYTES = 4_000;
  private static final int ROWS_PER_MIB = (1 << 20) / PAGE_BYTES;
  private static final int WRITES_PER_SECOND = 50;
  private static final int RESTORED_PORT_OFFSET = 30;
  private static final int COUNT_SECONDS_MAX = 600;

  @Option(
      names = "--mib",
      split = ",",
      paramLabel = "N",
      defaultValue = "1024",
      description = "Sizes of the databases. Default: ${DEFAULT-VALUE}.")
  private List<Integer> sizes;

  @Option(
      names = "--data",
      paramLabel = "DIR",
      defaultValue = "benchmarks/target",
      description =
          "Where everything is kept meanwhile: a little over four times the largest size. Default:"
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

  @Option(
      names = "--node",
      split = " ",
      paramLabel = "OPTIONS",
      description = "Further options of 'lockstep start'.")
  private List<String> nodeOptions = new ArrayList<>();

  private interface Step {
    void run() throws Exception;
  }

  public static void main(String[] arguments) {
    System.exit(new CommandLine(new SizeBenchmark()).execute(arguments));
  }

  @Override
  public Integer call() throws Exception {
    // Use a subdirectory, because the benchmark deletes its directory and --data may hold other
    // files.
    directory = directory.resolve("lockstep-sizes");
    for (int mib : sizes) {
      if (Files.exists(directory)) {
        GrowingCluster.delete(directory);
      }
      measure(mib);
      // Delete only on success, to keep the logs of a failed run until the next run.
      GrowingCluster.delete(directory);
    }
    DiskRate disk = DiskRate.measure(directory);
    GrowingCluster.delete(directory);
    System.out.printf(
        "The disk forces %,.0f writes of 4 KiB a second; %d processors.%n",
        disk.perSecond(), Runtime.getRuntime().availableProcessors());
    return 0;
  }

  private void measure(int mib) throws Exception {
    long items = (long) mib * ROWS_PER_MIB;
    try (GrowingCluster cluster = cluster("original", port);
        GrowingCluster restored = cluster("restored", port + RESTORED_PORT_OFFSET)) {
      cluster.create(file -> fill(file, items));
      System.out.printf(
          "| %,d MiB, %,d rows | seconds | writer's longest pause, s | failed writes | elections |"
              + " peak memory of a node, MiB |%n|---|--:|--:|--:|--:|--:|%n",
          mib, items);
      System.out.printf(
          "| first start | %.0f | | | | %d |%n", seconds(cluster::start), cluster.memoryMib());
      try (SteadyWriter writer = new SteadyWriter(cluster.url(), WRITES_PER_SECOND)) {
        BitSet beforeBackup = runSteps(cluster, restored, writer);
        BitSet acknowledged = writer.stop();
        check(cluster.url(), items, acknowledged);
        check(restored.url(), items, beforeBackup);
        System.out.printf(
            "%nAll %,d acknowledged writes are there, and the restored copy has the %,d from before"
                + " the backup.%n%n",
            acknowledged.cardinality(), beforeBackup.cardinality());
      }
    }
  }

  private GrowingCluster cluster(String name, int firstPort) throws IOException {
    return new GrowingCluster(directory.resolve(name), firstPort, jvmOptions, nodeOptions);
  }

  /** Returns the writes that were acknowledged before the backup. */
  private BitSet runSteps(GrowingCluster cluster, GrowingCluster restored, SteadyWriter writer)
      throws Exception {
    report(
        "start after a kill",
        cluster,
        writer,
        () -> {
          cluster.kill(1);
          cluster.start();
        });
    report("join", cluster, writer, cluster::join);
    report("concurrent index", cluster, writer, () -> createIndex(cluster.url()));
    // This makes room, and lets the final checks cover the copy that the new node has received.
    cluster.removeFirst();
    Path backup = Files.createDirectory(directory.resolve("backup")).resolve("bench.db");
    BitSet beforeBackup = writer.acknowledged();
    report("backup", cluster, writer, () -> cluster.backUp(2, backup));
    report("restore", cluster, writer, () -> restored.restore(backup));
    GrowingCluster.delete(backup.getParent());
    report("first start of the restored node", cluster, writer, restored::start);
    return beforeBackup;
  }

  private static void report(String name, GrowingCluster cluster, SteadyWriter writer, Step step)
      throws Exception {
    writer.takeDisturbance();
    long term = cluster.term();
    double seconds = seconds(step);
    SteadyWriter.Disturbance disturbance = writer.takeDisturbance();
    System.out.printf(
        "| %s | %.0f | %.1f | %d | %d | %d |%n",
        name,
        seconds,
        disturbance.longestPauseNanos() / 1e9,
        disturbance.failures(),
        cluster.term() - term,
        cluster.memoryMib());
  }

  private static double seconds(Step step) throws Exception {
    long begin = System.nanoTime();
    step.run();
    return (System.nanoTime() - begin) / 1e9;
  }

  private static void createIndex(String url) throws SQLException {
    try (Connection connection = DriverManager.getConnection(url);
        Statement statement = connection.createStatement()) {
      statement.execute("CREATE INDEX CONCURRENTLY item_code ON item (code)");
    }
  }

  private static void check(String url, long items, BitSet acknowledged) throws SQLException {
    SteadyWriter.requireWritten(url, acknowledged);
    try (Connection connection = DriverManager.getConnection(url);
        Statement statement = connection.createStatement()) {
      statement.setQueryTimeout(COUNT_SECONDS_MAX);
      // The condition makes the query read the new index.
      try (ResultSet count = statement.executeQuery("SELECT count(*) FROM item WHERE code >= 0")) {
        if (!count.next() || count.getLong(1) != items) {
          throw new IllegalStateException(url + " does not have its " + items + " items");
        }
      }
    }
  }

  /** Writes a database of PostgreSQL's kind, with one page and one random code for each item. */
  private static void fill(Path file, long items) throws SQLException {
    new EmptyDatabase(/* standardMode= */ true, Collation.C).writeTo(file, FORMAT_VERSION);
    SplittableRandom random = new SplittableRandom(1);
    byte[] body = new byte[ROW_BYTES];
    try (Connection connection = DriverManager.getConnection("jdbc:sqlite:" + file);
        Statement statement = connection.createStatement()) {
      statement.execute("PRAGMA journal_mode = OFF");
      statement.execute("CREATE TABLE item(id INTEGER PRIMARY KEY, code INTEGER, body BLOB)");
      connection.setAutoCommit(false);
      try (PreparedStatement insert =
          connection.prepareStatement("INSERT INTO item(code, body) VALUES (?, ?)")) {
        for (long i = 0; i < items; i++) {
          random.nextBytes(body);
          insert.setInt(1, random.nextInt(Integer.MAX_VALUE));
          insert.setBytes(2, body);
          insert.executeUpdate();
        }
      }
      connection.commit();
    }
  }
}
