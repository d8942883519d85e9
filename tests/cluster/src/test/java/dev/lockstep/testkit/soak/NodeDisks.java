package dev.lockstep.testkit.soak;

import dev.lockstep.testkit.SmallDisk;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;

/** Gives nodes a {@link SmallDisk} as their data directory, so that it can really be full. */
final class NodeDisks implements AutoCloseable {
  private static final int MEBIBYTES = 4_096;

  private final Map<String, SmallDisk> disks = new TreeMap<>();
  private final Path directory;
  private final SoakReport report;

  NodeDisks(Path directory, SoakReport report) {
    this.directory = directory;
    this.report = report;
  }

  void mount() throws IOException {
    for (String node : SoakCluster.NODES) {
      disks.put(node, SmallDisk.mount(directory.resolve(node), MEBIBYTES));
    }
  }

  /** Takes all the room that is free now. */
  void fill(String node) throws IOException {
    disks.get(node).fill(0);
  }

  void free(String node) throws IOException {
    disks.get(node).empty();
  }

  /** Unmounts the disks. After a failure, it first copies each to a directory such as n1.disk. */
  @Override
  public void close() throws IOException {
    for (Map.Entry<String, SmallDisk> disk : disks.entrySet()) {
      try (SmallDisk mounted = disk.getValue()) {
        if (!report.passed()) {
          mounted.empty();
          new NodeFiles(directory.resolve(disk.getKey()))
              .copyTo(directory.resolve(disk.getKey() + ".disk"));
        }
      } catch (IOException e) {
        report.violation("the disk of " + disk.getKey(), e.toString());
      }
    }
  }
}
