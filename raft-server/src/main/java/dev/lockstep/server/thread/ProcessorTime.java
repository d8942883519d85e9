package dev.lockstep.server.thread;

import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.util.concurrent.TimeUnit;

/**
 * Measures the CPU time of the calling thread. Unlike elapsed time, CPU time does not grow when the
 * machine is busy.
 */
public final class ProcessorTime {
  private static final ThreadMXBean THREADS = ManagementFactory.getThreadMXBean();
  private static final boolean SUPPORTED = THREADS.isCurrentThreadCpuTimeSupported();
  private static final long TICK_NANOS = TimeUnit.MILLISECONDS.toNanos(2);
  private static final ThreadLocal<Reading> LAST = ThreadLocal.withInitial(Reading::new);

  private static final class Reading {
    long takenAt = System.nanoTime();
    long cpuNanos = nanos();
  }

  private ProcessorTime() {}

  public static long nanos() {
    return SUPPORTED ? THREADS.getCurrentThreadCpuTime() : System.nanoTime();
  }

  /**
   * Returns the thread's CPU time as it was at most 2 ms ago. Most calls thus avoid a system call,
   * which costs about as much as looking up a row by its key.
   */
  public static long coarseNanos() {
    Reading last = LAST.get();
    long now = System.nanoTime();
    if (now - last.takenAt >= TICK_NANOS) {
      last.takenAt = now;
      last.cpuNanos = nanos();
    }
    return last.cpuNanos;
  }
}
