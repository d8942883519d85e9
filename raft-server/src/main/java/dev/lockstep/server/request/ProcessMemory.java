package dev.lockstep.server.request;

import com.sun.management.HotSpotDiagnosticMXBean;
import com.sun.management.OperatingSystemMXBean;
import com.sun.management.VMOption;
import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Measures this process's memory use through the operating system. That is the way to include
 * SQLite's allocations, because sqlite-jdbc builds SQLite without memory statistics.
 *
 * @param limitBytes the size at which the process is killed
 * @param heapBytesMax the maximum size of the Java heap
 * @param residentBytes supplies the resident size without reclaimable file-backed pages, or a
 *     negative number if unavailable
 * @param trim starts returning freed memory to the system; yields false if it must be retried
 */
public record ProcessMemory(
    long limitBytes, long heapBytesMax, LongSupplier residentBytes, BooleanSupplier trim) {
  /** The native memory that a node needs in addition to its Java heap. */
  public static final long BESIDE_HEAP_BYTES = 200L << 20;

  /**
   * The memory that a single query needs when it processes the largest allowed strings or blobs.
   */
  public static final long ROOM_BYTES_MIN = 256L << 20;

  private static final Logger LOG = LoggerFactory.getLogger(ProcessMemory.class);
  private static final String ANONYMOUS = "RssAnon:";

  /** Returns this process's memory, or empty if it cannot be measured, as outside Linux. */
  static Optional<ProcessMemory> ofThisProcess() {
    try {
      return resident() < 0
          ? Optional.empty()
          : Optional.of(
              new ProcessMemory(
                  limit(),
                  Runtime.getRuntime().maxMemory(),
                  ProcessMemory::resident,
                  FreedMemory::giveBackSoon));
    } catch (RuntimeException | LinkageError e) {
      LOG.debug("this JVM does not tell how much memory it may use", e);
      return Optional.empty();
    }
  }

  /** Returns the memory of the container or machine, capped by {@code -XX:MaxRAM}. */
  public static long limit() {
    long total =
        ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class).getTotalMemorySize();
    return Math.min(total, maxRam());
  }

  /**
   * Returns the memory for the readers' page caches, or 0 if the limit is unknown. Their sorts can
   * take as much again, and both must stay well below the {@link MemoryGauge.Level#CROWDED} level.
   */
  public static long readerCacheBytes() {
    try {
      long heapBytes = Math.min(Runtime.getRuntime().maxMemory(), limit());
      return Math.max(0, limit() - heapBytes - BESIDE_HEAP_BYTES) / 16;
    } catch (RuntimeException | LinkageError e) {
      LOG.debug("this JVM does not tell how much memory it may use", e);
      return 0;
    }
  }

  private static long maxRam() {
    try {
      HotSpotDiagnosticMXBean options =
          ManagementFactory.getPlatformMXBean(HotSpotDiagnosticMXBean.class);
      VMOption option = options == null ? null : options.getVMOption("MaxRAM");
      boolean given =
          option != null
              && option.getOrigin() != VMOption.Origin.DEFAULT
              && option.getOrigin() != VMOption.Origin.ERGONOMIC;
      return given ? Long.parseLong(option.getValue()) : Long.MAX_VALUE;
    } catch (IllegalArgumentException e) {
      // This JVM has no such option.
      return Long.MAX_VALUE;
    }
  }

  private static long resident() {
    try (InputStream in = new FileInputStream("/proc/self/status")) {
      return residentIn(new String(in.readAllBytes(), StandardCharsets.ISO_8859_1));
    } catch (IOException e) {
      return -1;
    }
  }

  /**
   * Parses the size of the anonymous resident memory.
   *
   * @param status text in the format of proc_pid_status(5)
   * @return the size in bytes, or -1 if the field is missing
   */
  static long residentIn(String status) {
    int line = status.indexOf(ANONYMOUS);
    int unit = line < 0 ? -1 : status.indexOf("kB", line);
    return unit < 0
        ? -1
        : Long.parseLong(status.substring(line + ANONYMOUS.length(), unit).strip()) << 10;
  }
}
