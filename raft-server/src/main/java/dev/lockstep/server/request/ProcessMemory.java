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
 * The memory of this process as the operating system counts it, which includes SQLite's. SQLite
 * itself cannot tell: sqlite-jdbc builds it without its statistics of memory.
 *
 * @param limitBytes beyond which the process is killed
 * @param heapBytesMax up to which Java's heap may grow
 * @param residentBytes what the process has now, without pages of files, which the system can take
 *     back; negative if it cannot be told at the moment
 * @param trim begins to give back what was freed; false if it is to be asked again
 */
public record ProcessMemory(
    long limitBytes, long heapBytesMax, LongSupplier residentBytes, BooleanSupplier trim) {
  /** What a node needs beside its heap. */
  public static final long BESIDE_HEAP_BYTES = 200L << 20;

  /** What one query with the largest values needs. */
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
   * @param status as in proc_pid_status(5)
   * @return -1 if it does not say
   */
  static long residentIn(String status) {
    int line = status.indexOf(ANONYMOUS);
    int unit = line < 0 ? -1 : status.indexOf("kB", line);
    return unit < 0
        ? -1
        : Long.parseLong(status.substring(line + ANONYMOUS.length(), unit).strip()) << 10;
  }
}
