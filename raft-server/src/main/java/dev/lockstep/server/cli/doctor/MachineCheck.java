package dev.lockstep.server.cli.doctor;

import com.sun.management.UnixOperatingSystemMXBean;
import dev.lockstep.server.cli.common.Findings;
import dev.lockstep.server.cli.start.HeapCheck;
import dev.lockstep.server.disk.NativeLibraries;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.FileStore;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.Locale;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** Checks whether this machine is fit to run a node. */
final class MachineCheck {
  private static final int WRITES = 200;
  private static final int WRITE_BYTES = 4 << 10;

  /** The warning level for median fsync time. SSDs with power-loss protection need under 1 ms. */
  private static final long FORCE_WARNING_MICROS = 5_000;

  private static final long FORCE_BAD_MICROS = 50_000;

  private static final long GIB = 1L << 30;

  private static final long FILES_WARNING = 4_096;

  private static final Set<String> IN_MEMORY = Set.of("tmpfs", "ramfs", "devtmpfs");
  private static final Set<String> REMOTE =
      Set.of("nfs", "nfs4", "cifs", "smb", "smb2", "fuse.sshfs");

  private static final Path TIME_SERVICE = Path.of("/run/systemd/timesync");

  private final Findings findings;

  MachineCheck(Findings findings) {
    this.findings = findings;
  }

  void run(Path data) {
    Path existing = data.toAbsolutePath();
    while (existing != null && !Files.isDirectory(existing)) {
      existing = existing.getParent();
    }
    if (existing == null || !Files.isWritable(existing)) {
      findings.bad("directory", existing + " cannot be written", "give it to the node's user");
      return;
    }
    try {
      disk(existing);
      latency(existing);
      identity(data);
    } catch (IOException e) {
      findings.bad("disk", existing + ": " + e, "look at the system's log");
    }
    libraries(existing);
    files();
    HeapCheck.ofThisProcess().ifPresent(heap -> heap.report(findings));
    clock();
  }

  private void libraries(Path directory) {
    Path system = Path.of(System.getProperty("java.io.tmpdir"));
    if (NativeLibraries.mayRunFrom(directory) || NativeLibraries.mayRunFrom(system)) {
      findings.good("libraries", "SQLite's native library can be loaded");
    } else {
      findings.bad(
          "libraries",
          "no native library can be loaded from " + directory + " or " + system,
          "one of them must be writable, and not be mounted with noexec; or set"
              + " JAVA_OPTS=-Dorg.sqlite.tmpdir=DIR");
    }
  }

  private void clock() {
    if (Files.isDirectory(TIME_SERVICE) && !Files.exists(TIME_SERVICE.resolve("synchronized"))) {
      findings.warning(
          "clock",
          "systemd-timesyncd has not set the clock since the machine was started",
          "see timedatectl: certificates may seem not to be valid yet, and writes get a wrong"
              + " time");
    }
  }

  private void disk(Path directory) throws IOException {
    FileStore store = Files.getFileStore(directory);
    String type = store.type().toLowerCase(Locale.ROOT);
    if (IN_MEMORY.contains(type)) {
      findings.bad(
          "disk", directory + " is in memory (" + type + ")", "use a disk: all is lost on restart");
    } else if (REMOTE.contains(type)) {
      findings.bad(
          "disk",
          directory + " is on a network file system (" + type + ")",
          "use a local disk: SQLite's locks and fsync are not reliable there");
    }
    long free = store.getUsableSpace();
    long total = store.getTotalSpace();
    String room =
        String.format(
            Locale.ROOT, "%.1f of %.1f GiB are free", (double) free / GIB, (double) total / GIB);
    // A node rejects writes when free space falls below 5% of the disk or 256 MiB, whichever is
    // smaller.
    if (free < Math.min(GIB / 4, total / 20)) {
      findings.bad("room", room, "make room: a node refuses writes here");
    } else if (free < GIB || free < total / 10) {
      findings.warning("room", room, "a snapshot needs as much as the database, and the log grows");
    } else {
      findings.good("room", room);
    }
  }

  /** Measures the fsync latency, which every write incurs on a majority of nodes. */
  private void latency(Path directory) throws IOException {
    Path file = Files.createTempFile(directory, "lockstep-doctor", ".tmp");
    long[] micros = new long[WRITES];
    try (FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE)) {
      for (int i = 0; i < WRITES; i++) {
        ByteBuffer block = ByteBuffer.allocate(WRITE_BYTES);
        long begun = System.nanoTime();
        while (block.hasRemaining()) {
          channel.write(block);
        }
        channel.force(false);
        micros[i] = TimeUnit.NANOSECONDS.toMicros(System.nanoTime() - begun);
      }
    } finally {
      Files.deleteIfExists(file);
    }
    Arrays.sort(micros);
    long median = micros[WRITES / 2];
    String text =
        String.format(
            Locale.ROOT,
            "an fsync of 4 KiB takes %.2f ms, one in a hundred %.2f ms",
            median / 1e3,
            micros[WRITES * 99 / 100] / 1e3);
    if (median > FORCE_BAD_MICROS) {
      findings.bad(
          "disk", text, "writes wait for it: use a local SSD, or find out who else writes");
    } else if (median > FORCE_WARNING_MICROS) {
      findings.warning("disk", text, "writes wait for it: a local SSD takes less than 1 ms");
    } else {
      findings.good("disk", text);
    }
  }

  private void identity(Path data) throws IOException {
    if (!Files.isDirectory(data)) {
      findings.good("directory", data + " does not exist yet: the node creates it");
      return;
    }
    Path identity = data.resolve("node.properties");
    if (!Files.exists(identity)) {
      try (Stream<Path> entries = Files.list(data)) {
        if (entries.anyMatch(entry -> !mayBeInEmptyOnes(entry.getFileName().toString()))) {
          findings.bad(
              "directory",
              data + " is not empty, and not a node's data directory",
              "give the node a directory of its own");
        } else {
          findings.good("directory", data + " is empty: a node can start there");
        }
      }
      return;
    }
    java.util.Properties owner = new java.util.Properties();
    try (var in = Files.newInputStream(identity)) {
      owner.load(in);
    }
    String whose =
        data
            + " is of node "
            + owner.getProperty("node")
            + ", cluster "
            + owner.getProperty("cluster");
    try (Stream<Path> marks = Files.find(data, 2, (path, facts) -> path.endsWith("rebuild"))) {
      if (marks.findAny().isPresent()) {
        findings.warning(
            "directory",
            whose + "; its state is to be replaced",
            "start it: it copies the state of another node");
      } else {
        findings.good("directory", whose);
      }
    }
  }

  /**
   * Returns whether to ignore this file when checking that a data directory is empty. Ignored are
   * ext4's {@code lost+found}, and the {@code node.*} files that a failed start leaves behind.
   */
  private static boolean mayBeInEmptyOnes(String name) {
    return name.equals("lost+found") || name.startsWith("node.");
  }

  private void files() {
    if (!(ManagementFactory.getOperatingSystemMXBean() instanceof UnixOperatingSystemMXBean os)) {
      return;
    }
    long max = os.getMaxFileDescriptorCount();
    String text = max + " files may be open";
    if (max < FILES_WARNING) {
      findings.warning(
          "files", text, "raise the limit (ulimit -n, LimitNOFILE): each client takes one");
    } else {
      findings.good("files", text);
    }
  }
}
