package dev.lockstep.server.cli;

import java.lang.management.ManagementFactory;
import javax.management.JMException;
import javax.management.ObjectName;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Native memory that SQLite and the JIT compiler have freed. The GNU C library keeps it for the
 * process, so an idle node would stay as large as its largest write has made it.
 */
final class FreedMemory {
  static final int INTERVAL_SECONDS = 60;

  private static final Logger LOG = LoggerFactory.getLogger(FreedMemory.class);

  private FreedMemory() {}

  /**
   * Gives it back to the system, as {@code jcmd System.trim_native_heap} does. The JVM's option for
   * that would keep older JVMs from starting.
   *
   * @return false if this JVM or system cannot do it
   */
  static boolean giveBack() {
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
