package dev.lockstep.server.cli.start;

import dev.lockstep.server.cli.common.Findings;
import dev.lockstep.server.request.ProcessMemory;
import java.util.Optional;

/**
 * Checks that the maximum heap leaves enough memory for a node's off-heap needs. Used by {@code
 * lockstep doctor} and at startup.
 *
 * @param heapBytes the maximum heap size
 * @param limitBytes the memory limit above which the process is killed
 */
public record HeapCheck(long heapBytes, long limitBytes) {
  /**
   * The smallest heap that causes no warning. Some garbage collectors report only this much for
   * {@code -Xmx256m}.
   */
  private static final long HEAP_BYTES_MIN = 240L << 20;

  private static final String SMALLER =
      "give the node more memory, or a smaller heap: JAVA_OPTS=-XX:MaxRAMPercentage=40";

  /**
   * Returns the check for this process, or empty if the JVM cannot report the process's memory
   * limit.
   */
  public static Optional<HeapCheck> ofThisProcess() {
    try {
      return Optional.of(new HeapCheck(Runtime.getRuntime().maxMemory(), ProcessMemory.limit()));
    } catch (RuntimeException | LinkageError e) {
      return Optional.empty();
    }
  }

  /**
   * Reports whether the heap size is suitable. Under load, Netty and SQLite need as much off-heap
   * memory as the heap itself.
   */
  public void report(Findings findings) {
    if (exceedsLimit()) {
      findings.bad("memory", shortage(), SMALLER);
    } else if (leavesTooLittle()) {
      findings.warning("memory", shortage(), SMALLER);
    } else if (heapBytes < HEAP_BYTES_MIN) {
      findings.warning(
          "memory", sizes(), "values of many MB need more: JAVA_OPTS=-Xmx256m, or more");
    } else if (heapBytes > limitBytes / 2) {
      findings.warning(
          "memory",
          sizes(),
          "values of many MB take as much again beside it: -XX:MaxRAMPercentage=40");
    } else {
      findings.good("memory", sizes());
    }
  }

  /** Returns a warning to log if the node risks being killed for lack of memory. */
  public Optional<String> warning() {
    return leavesTooLittle() ? Optional.of(shortage() + "; " + SMALLER) : Optional.empty();
  }

  private boolean exceedsLimit() {
    return heapBytes > limitBytes - ProcessMemory.BESIDE_HEAP_BYTES;
  }

  private boolean leavesTooLittle() {
    return heapBytes > limitBytes - ProcessMemory.BESIDE_HEAP_BYTES - ProcessMemory.ROOM_BYTES_MIN;
  }

  private String shortage() {
    return sizes()
        + (exceedsLimit()
            ? ": the system kills the node before its heap is full"
            : ": a query with values of many MB can have the node killed");
  }

  private String sizes() {
    return "with these JAVA_OPTS the heap takes up to "
        + (heapBytes >> 20)
        + " of "
        + (limitBytes >> 20)
        + " MiB";
  }
}
