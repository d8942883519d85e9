package dev.lockstep.server.thread;

import com.sun.management.HotSpotDiagnosticMXBean;
import java.lang.management.ManagementFactory;

/**
 * The stack sizes of a node's threads. SQLite's compiler recurses through subqueries, views and
 * triggers, and an overflow in native code ends the process. Only the used part of a stack takes
 * memory.
 */
public final class StackSizes {
  /**
   * The size for any thread that may compile SQL: 32 MiB, or {@code -Xss} if that is larger. The
   * deepest expression that a statement may have, below the longest chain of triggers, takes up to
   * 24 MiB on x86-64.
   */
  public static final long SQL_BYTES = Math.max(32L << 20, jvmDefaultBytes());

  /**
   * The size for the thread that applies the log. An overflow there would recur at every restart,
   * so this thread has a margin over the leader's thread that first compiled the write.
   */
  public static final long APPLY_BYTES = 4 * SQL_BYTES;

  private StackSizes() {}

  /** Returns the value of {@code -Xss}, or 0 if this JVM does not report it. */
  private static long jvmDefaultBytes() {
    try {
      HotSpotDiagnosticMXBean options =
          ManagementFactory.getPlatformMXBean(HotSpotDiagnosticMXBean.class);
      return options == null
          ? 0
          : Long.parseLong(options.getVMOption("ThreadStackSize").getValue()) << 10;
    } catch (RuntimeException | LinkageError e) {
      return 0;
    }
  }
}
