package dev.lockstep.testkit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.Statement;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Repeated rebuilds of a node leak no threads, file descriptors or files. */
@Tag("slow")
final class RebuildCensusIT {
  private static final Duration PATIENCE = Duration.ofMinutes(5);
  private static final Path DESCRIPTORS = Path.of("/proc/self/fd");
  private static final int REBUILDS = 3;

  /** The log has more or fewer of these files as it grows and is trimmed. */
  private static final String SEGMENT = ".segment";

  /**
   * A node creates this directory when it first donates its state, and either peer may be the
   * donor. So the census counts the directory's content, but not the directory.
   */
  private static final String COPIES = "/copies";

  /** The thread pools of the JVM and of a node whose size varies with the load. */
  private static final Set<String> POOLS =
      Set.of(
          "JRaft-Group-Default-Executor",
          "JRaft-Group-Executor",
          "JRaft-Rpc-Closure-Executor",
          "Append-Entries-Thread-Send",
          "JRaft-Peer-Requests",
          "JRaft-RPC-Processor",
          "JRaft-Node-ScheduleThreadPool",
          "JRaft-Global",
          "lockstep-worker",
          "lockstep-net",
          "lockstep-snapshot",
          "junit",
          "process reaper");

  @TempDir Path directory;
  private LocalCluster cluster;

  @AfterEach
  void stop() {
    cluster.close();
  }

  @Test
  void threadsAndFilesAreAsBeforeAfterSeveralRebuilds() throws Exception {
    cluster = LocalCluster.start(directory, 3);
    String leader = cluster.awaitLeader(PATIENCE);
    try (Connection connection = DriverManager.getConnection(cluster.jdbcUrl());
        Statement statement = connection.createStatement()) {
      statement.execute("CREATE TABLE t (id INTEGER PRIMARY KEY, content BLOB)");
      for (int i = 0; i < 20; i++) {
        statement.execute("INSERT INTO t (content) VALUES (randomblob(100000))");
      }
    }
    String node =
        cluster.running().stream().filter(id -> !id.equals(leader)).findFirst().orElseThrow();
    // The first rebuild creates what the JVM keeps for good, and what the node keeps per
    // generation.
    rebuild(node, 1);
    // After the second rebuild, the node keeps its maximum number of condemned states.
    rebuild(node, 2);
    Census before = quietCensus();

    for (int i = 0; i < REBUILDS; i++) {
      rebuild(node, i + 3);
    }

    await()
        .atMost(PATIENCE)
        .untilAsserted(() -> {
          Census after = census();
          // There may be fewer threads than before, if some were about to end.
          after
              .threads()
              .forEach((name, count) ->
                  assertThat(count)
                      .as(name)
                      .isLessThanOrEqualTo(before.threads().getOrDefault(name, 0L)));
          assertThat(after.files()).isEqualTo(before.files());
          assertThat(after.open().keySet()).isEqualTo(before.open().keySet());
          // A pool may keep one reader more or less open, but one more for each rebuild is a
          // leak.
          after
              .open()
              .forEach((name, count) ->
                  assertThat(count).as(name).isLessThan(before.open().get(name) + REBUILDS));
        });
  }

  /**
   * The resources that this process and its nodes hold.
   *
   * @param threads the number of threads by name
   * @param open the number of descriptors by file
   * @param files the number of files below the data directories, by name
   */
  private record Census(
      Map<String, Long> threads, Map<String, Long> open, Map<String, Long> files) {}

  private Census census() throws IOException {
    return new Census(threads(), descriptors(), files());
  }

  private void rebuild(String node, int count) {
    cluster.rebuild(node, "the test says so");
    await()
        .atMost(PATIENCE)
        .until(() -> {
          Map<String, String> values = cluster.status(node).values();
          return values.get("rebuild.count").equals(String.valueOf(count))
              && values.get("rebuild").isEmpty()
              && values.get("fault").isEmpty();
        });
    assertThat(cluster.leader()).isPresent();
  }

  /** Takes a census once all nodes have applied the same entries and the counts are stable. */
  private Census quietCensus() throws IOException {
    await()
        .atMost(PATIENCE)
        .until(() ->
            cluster.running().stream().map(id -> cluster.status(id).digest()).distinct().count()
                == 1);
    AtomicReference<Census> last = new AtomicReference<>(census());
    await()
        .pollInterval(Duration.ofSeconds(1))
        .atMost(PATIENCE)
        .until(() -> {
          Census now = census();
          return now.equals(last.getAndSet(now));
        });
    return last.get();
  }

  private static Map<String, Long> threads() {
    return count(
        Thread.getAllStackTraces().keySet().stream()
            .map(Thread::getName)
            .map(RebuildCensusIT::withoutNumbers)
            .filter(name -> POOLS.stream().noneMatch(name::startsWith)));
  }

  private Map<String, Long> descriptors() throws IOException {
    try (Stream<Path> list = Files.list(DESCRIPTORS)) {
      return count(
          list.map(RebuildCensusIT::target)
              .filter(name -> name.startsWith(directory + "/") || name.contains("deleted"))
              .map(RebuildCensusIT::withoutNumbers));
    }
  }

  private Map<String, Long> files() {
    return count(
        below(directory.toFile())
            .map(File::toString)
            .filter(name -> !name.endsWith(SEGMENT) && !name.endsWith(COPIES))
            .map(RebuildCensusIT::withoutNumbers));
  }

  /** Not by {@link Files#walk}, which fails if a node renames a file meanwhile. */
  private static Stream<File> below(File file) {
    Stream<File> children = Stream.ofNullable(file.listFiles()).flatMap(Stream::of);
    return Stream.concat(Stream.of(file), children.flatMap(RebuildCensusIT::below));
  }

  private static String target(Path descriptor) {
    try {
      return Files.readSymbolicLink(descriptor).toString();
    } catch (IOException e) {
      // The descriptor was closed after it was listed.
      return "";
    }
  }

  /** Masks the numbers of generations, indexes, ports and threads, but not those of nodes. */
  private static String withoutNumbers(String name) {
    return name.replaceAll("(?<!/n)[0-9]+", "#");
  }

  private static Map<String, Long> count(Stream<String> names) {
    return names.collect(
        Collectors.groupingBy(Function.identity(), TreeMap::new, Collectors.counting()));
  }
}
