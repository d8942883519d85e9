package dev.lockstep.server.request;

import dev.lockstep.server.thread.DaemonThreads;
import java.lang.management.ManagementFactory;
import java.util.concurrent.atomic.AtomicBoolean;
import javax.management.JMException;
import javax.management.ObjectName;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Returns native memory freed by SQLite and the JIT compiler to the operating system. Otherwise
 * glibc would retain that memory, and an idle node would stay at its peak size.
 */
public final class FreedMemory {
  public static final int INTERVAL_SECONDS = 60;

  private static final Logger LOG = LoggerFactory.getLogger(FreedMemory.class);

  private static final AtomicBoolean GIVING = new AtomicBoolean();

  private FreedMemory() {}

  /**
   * Starts returning freed native memory to the operating system. Uses a background thread, because
   * the operation can be slow.
   *
   * @return false if nothing was started, for example because an earlier run is still active; that
   *     run may miss recently freed memory
   */
  static boolean giveBackSoon() {
    if (!GIVING.compareAndSet(false, true)) {
      return false;
    }
    try {
      DaemonThreads.create("lockstep-trim", FreedMemory::giveBackNow).start();
      return true;
    } catch (OutOfMemoryError noThread) {
      GIVING.set(false);
      return false;
    }
  }

  private static void giveBackNow() {
    try {
      giveBack();
    } finally {
      GIVING.set(false);
    }
  }

  /**
   * Returns freed native memory to the system, like {@code jcmd System.trim_native_heap}. The
   * equivalent JVM option would prevent older JVMs from starting.
   *
   * @return false if this JVM or system does not support trimming the native heap
   */
  public static boolean giveBack() {
    try {
      ObjectName commands = new ObjectName("com.sun.management:type=DiagnosticCommand");
      ManagementFactory.getPlatformMBeanServer()
          .invoke(commands, "systemTrimNativeHeap", null, null);
      return true;
    } catch (JMException | RuntimeException | LinkageError | OutOfMemoryError e) {
      LOG.debug("freed memory is not given back", e);
      return false;
    }
  }
}
