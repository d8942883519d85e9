package dev.lockstep.server.metrics;

import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;

/**
 * Buffers the process's most recent standard error output, mainly log lines, for diagnostics.
 * Capturing starts when {@link #keep} is called. Thread-safe.
 */
public final class RecentOutput {
  private static final int BYTES_MAX = 256 << 10;

  private static final byte[] RING = new byte[BYTES_MAX];

  /**
   * The total number of bytes captured so far, including those since overwritten. Guarded by {@link
   * #RING}.
   */
  private static long written;

  private static boolean keeping;

  private RecentOutput() {}

  /** Starts capturing standard error, which is still written to its destination. Idempotent. */
  public static synchronized void keep() {
    if (keeping) {
      return;
    }
    keeping = true;
    PrintStream original = System.err;
    OutputStream both =
        new OutputStream() {
          @Override
          public void write(int value) {
            write(new byte[] {(byte) value}, 0, 1);
          }

          @Override
          public void write(byte[] bytes, int offset, int length) {
            original.write(bytes, offset, length);
            add(bytes, offset, length);
          }

          @Override
          public void flush() {
            original.flush();
          }
        };
    System.setErr(new PrintStream(both, true, StandardCharsets.UTF_8));
  }

  private static void add(byte[] bytes, int offset, int length) {
    synchronized (RING) {
      for (int i = Math.max(0, length - BYTES_MAX); i < length; i++) {
        RING[(int) ((written + i) % BYTES_MAX)] = bytes[offset + i];
      }
      written += length;
    }
  }

  /** Returns the captured output, which may start in the middle of a line. */
  public static String text() {
    synchronized (RING) {
      int kept = (int) Math.min(written, BYTES_MAX);
      byte[] bytes = new byte[kept];
      for (int i = 0; i < kept; i++) {
        bytes[i] = RING[(int) ((written - kept + i) % BYTES_MAX)];
      }
      return new String(bytes, StandardCharsets.UTF_8);
    }
  }
}
