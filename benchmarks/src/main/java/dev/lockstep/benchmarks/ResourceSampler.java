package dev.lockstep.benchmarks;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Samples the nodes' memory use and file sizes several times a second, on its own thread. */
final class ResourceSampler implements AutoCloseable {
  private static final long INTERVAL_MILLIS = 100;

  private final BenchmarkCluster cluster;
  private final Thread thread = new Thread(this::run, "node-watch");
  private final TreeSet<String> snapshots = new TreeSet<>();

  /** The number of snapshots that existed when sampling began. */
  private final int before;

  private volatile boolean closed;
  private int looks;
  private int copying;
  private long residentMax;
  private long walMax;
  private long logMax;

  ResourceSampler(BenchmarkCluster cluster) {
    this.cluster = cluster;
    for (int node = 0; node < BenchmarkCluster.NODES; node++) {
      snapshots.addAll(completeSnapshots(node));
    }
    before = snapshots.size();
    thread.start();
  }

  private void run() {
    while (!closed) {
      looks++;
      boolean copies = false;
      for (int node = 0; node < BenchmarkCluster.NODES; node++) {
        residentMax = Math.max(residentMax, resident(cluster.pid(node)));
        walMax = Math.max(walMax, bytes(cluster.directory(node).resolve("state"), "-wal"));
        logMax =
            Math.max(logMax, bytes(cluster.directory(node).resolve("log").resolve("entries"), ""));
        copies |= Files.exists(cluster.directory(node).resolve("log/snapshots/temp"));
        snapshots.addAll(completeSnapshots(node));
      }
      copying += copies ? 1 : 0;
      try {
        Thread.sleep(INTERVAL_MILLIS);
      } catch (InterruptedException e) {
        return;
      }
    }
  }

  private List<String> completeSnapshots(int node) {
    Path directory = cluster.directory(node).resolve("log/snapshots");
    try (Stream<Path> entries = Files.list(directory)) {
      return entries
          .map(entry -> node + " " + entry.getFileName())
          .filter(name -> name.contains("snapshot_"))
          .toList();
    } catch (IOException e) {
      return List.of();
    }
  }

  /** Returns the resident memory of a process in bytes, or 0 if it has exited. */
  private static long resident(long pid) {
    try {
      for (String line : Files.readAllLines(Path.of("/proc/" + pid + "/status"))) {
        if (line.startsWith("VmRSS:")) {
          return Long.parseLong(line.replaceAll("\\D", "")) << 10;
        }
      }
      return 0;
    } catch (IOException e) {
      return 0;
    }
  }

  /** Returns the total size of the files under a directory whose names end with the suffix. */
  static long bytes(Path directory, String suffix) {
    long sum = 0;
    try (Stream<Path> walk = Files.walk(directory)) {
      for (Path file : walk.filter(path -> path.toString().endsWith(suffix)).toList()) {
        sum += size(file);
      }
    } catch (IOException | UncheckedIOException e) {
      // A file was deleted during the walk. Skip this sample.
      return 0;
    }
    return sum;
  }

  private static long size(Path file) throws IOException {
    try {
      return Files.isRegularFile(file) ? Files.size(file) : 0;
    } catch (NoSuchFileException e) {
      return 0;
    }
  }

  @Override
  public void close() throws InterruptedException {
    closed = true;
    thread.join();
  }

  /** Returns a summary of the samples. Call after {@link #close}. */
  String result() {
    return ("%d snapshots finished, one in progress %d %% of the time; at most: memory %d MiB,"
            + " WAL %d MiB, log %d MiB")
        .formatted(
            snapshots.size() - before,
            100 * copying / Math.max(1, looks),
            residentMax >> 20,
            walMax >> 20,
            logMax >> 20);
  }
}
