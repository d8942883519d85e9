package dev.lockstep.benchmarks.databases;

import dev.lockstep.server.disk.FileOperations;
import dev.lockstep.server.node.NodeConfig;
import dev.lockstep.server.placement.DatabaseSummary;
import dev.lockstep.server.placement.NodeReport;
import dev.lockstep.server.request.PeerStatus;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

/**
 * Creates databases, prints what each node uses while idle and while all are written, and times the
 * failover from a frozen node and from one whose Raft traffic is cut. Timeouts are the defaults.
 *
 * <p>Arguments: nodes, databases including the first, seconds for each measurement, and then any
 * options for the nodes' JVMs.
 */
public final class DatabasesBenchmark {
  private static final int WRITES_PER_SECOND = 5;
  private static final long PATIENCE_NANOS = TimeUnit.MINUTES.toNanos(2);

  private final NodeProcesses nodes;
  private final List<String> names = new ArrayList<>(List.of(NodeConfig.DEFAULT_DATABASE));
  private final List<PacedWriter> writers = new ArrayList<>();

  private DatabasesBenchmark(NodeProcesses nodes) {
    this.nodes = nodes;
  }

  public static void main(String[] arguments) throws Exception {
    if (arguments.length < 3 || Integer.parseInt(arguments[1]) < 2) {
      System.err.println("arguments: NODES DATABASES(2 or more) SECONDS [JVM_OPTION...]");
      System.exit(List.of(arguments).contains("--help") ? 0 : 2);
    }
    Path directory = Files.createTempDirectory("lockstep-databases");
    System.out.println("after a failure, the logs are in " + directory);
    try (NodeProcesses nodes = new NodeProcesses(directory)) {
      nodes.start(Integer.parseInt(arguments[0]), Stream.of(arguments).skip(3).toList());
      new DatabasesBenchmark(nodes)
          .run(Integer.parseInt(arguments[1]), Integer.parseInt(arguments[2]));
    }
    new FileOperations().deleteTree(directory);
  }

  private void run(int databases, int seconds) throws Exception {
    await(() ->
        nodes.statuses("").stream()
                .map(PeerStatus::parse)
                .filter(status -> status.agreedFormat() == status.format())
                .count()
            == nodes.ids().size());
    measure("1 idle database", seconds);
    create(databases - 1);
    measure(databases + " idle databases", seconds);
    names.forEach(name -> writers.add(new PacedWriter(nodes.url(name), WRITES_PER_SECOND)));
    awaitWrites(System.nanoTime());
    measure(databases + " written databases", seconds);
    failOver("frozen", nodes::freeze);
    TimeUnit.SECONDS.sleep(seconds);
    failOver("cut off", nodes::cutOff);
    writers.forEach(PacedWriter::stop);
    System.out.println("the databases have exactly the " + rows() + " acknowledged rows");
  }

  private void create(int count) throws SQLException {
    long[] millis = new long[count];
    try (Connection connection = DriverManager.getConnection(nodes.url(names.get(0)));
        Statement statement = connection.createStatement()) {
      for (int i = 0; i < count; i++) {
        long begun = System.nanoTime();
        statement.execute("CREATE DATABASE d" + i);
        millis[i] = millisSince(begun);
        names.add("d" + i);
      }
    }
    Arrays.sort(millis);
    System.out.printf(
        "CREATE DATABASE: median %d ms, at most %d ms%n", millis[count / 2], millis[count - 1]);
  }

  private void measure(String title, int seconds) throws IOException, InterruptedException {
    // Let the compilers finish first.
    TimeUnit.SECONDS.sleep(seconds);
    System.out.println(title);
    long terms = terms();
    long rows = rows();
    nodes.printUsage(seconds);
    System.out.printf("  %d writes/s, %d elections%n", (rows() - rows) / seconds, terms() - terms);
  }

  private interface Fault {
    void set(String node, boolean on) throws IOException, InterruptedException;
  }

  /** Takes out the node that leads the most databases. */
  private void failOver(String title, Fault fault) throws IOException, InterruptedException {
    List<String> leaders = leaders("");
    String node =
        Collections.max(
            nodes.ids(), Comparator.comparingInt(id -> Collections.frequency(leaders, id)));
    long terms = terms();
    fault.set(node, true);
    long begun = System.nanoTime();
    await(() -> leaders(node).size() >= names.size());
    long elected = millisSince(begun);
    awaitWrites(begun);
    long written = millisSince(begun);
    fault.set(node, false);
    System.out.printf(
        "%s %s, leader of %d: all have a leader after %d ms, all write after %d ms; %d elections%n",
        node, title, Collections.frequency(leaders, node), elected, written, terms() - terms);
  }

  /** Returns the leader of each database that has one among the other nodes. */
  private List<String> leaders(String except) {
    List<Map<String, String>> statuses = nodes.statuses(except);
    return Stream.concat(
            statuses.stream()
                .filter(status -> status.get("role").equals("LEADER"))
                .map(status -> status.get("node"))
                .limit(1),
            DatabaseSummary.ofStatuses(statuses).stream()
                .map(DatabaseSummary::leader)
                .filter(leader -> !leader.isEmpty()))
        .toList();
  }

  /** Returns the sum of all databases' Raft terms. */
  private long terms() {
    Map<String, Long> terms = new HashMap<>();
    for (Map<String, String> status : nodes.statuses("")) {
      terms.merge("", Long.valueOf(status.get("term")), Math::max);
      NodeReport.ofStatus(status)
          .copies()
          .forEach((id, copy) -> terms.merge(id, copy.group().term(), Math::max));
    }
    return terms.values().stream().mapToLong(Long::longValue).sum();
  }

  private long rows() {
    return writers.stream().mapToLong(PacedWriter::rows).sum();
  }

  private void awaitWrites(long since) throws InterruptedException {
    await(() -> writers.stream().allMatch(writer -> writer.hasWrittenSince(since)));
  }

  private static void await(BooleanSupplier condition) throws InterruptedException {
    long begun = System.nanoTime();
    while (!condition.getAsBoolean()) {
      if (System.nanoTime() - begun > PATIENCE_NANOS) {
        throw new IllegalStateException("the cluster has not recovered within two minutes");
      }
      Thread.sleep(100);
    }
  }

  private static long millisSince(long nanoTime) {
    return TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - nanoTime);
  }
}
