package dev.lockstep.server.cli.common;

import java.io.PrintWriter;
import java.util.Locale;

/**
 * Prints progress: on one overwritten line in a terminal, otherwise on occasional new lines. Not
 * thread-safe.
 */
public final class ProgressLine {
  private static final long TERMINAL_NANOS = 200_000_000L;
  private static final long FILE_NANOS = 10_000_000_000L;
  private static final int WIDTH = 78;
  private static final double MIB = 1 << 20;

  private final PrintWriter out;
  private final boolean terminal;
  private String last = "";
  private long lastNanos;
  private boolean open;

  public ProgressLine(PrintWriter out, boolean terminal) {
    this.out = out;
    this.terminal = terminal;
  }

  /** Reports progress in bytes. If {@code total} is 0, only the activity is shown. */
  public void bytes(String doing, long done, long total) {
    at(
        doing,
        total == 0
            ? ""
            : String.format(
                Locale.ROOT,
                ": %.1f of %.1f MiB, %d %%",
                done / MIB,
                total / MIB,
                100 * done / total));
  }

  /**
   * Shows a progress message. Updates for the same activity are rate-limited.
   *
   * @param doing the current activity, such as "checking the backup"
   * @param how details to append to the activity
   */
  public void at(String doing, String how) {
    long now = System.nanoTime();
    boolean changed = !doing.equals(last);
    if (!changed && now - lastNanos < (terminal ? TERMINAL_NANOS : FILE_NANOS)) {
      return;
    }
    last = doing;
    lastNanos = now;
    String text = doing + how;
    if (terminal) {
      out.print("\r" + text + " ".repeat(Math.max(0, WIDTH - text.length())));
      open = true;
    } else {
      out.println(text);
    }
    out.flush();
  }

  /** Ends the line, so that something else can be printed. */
  public void end() {
    if (open) {
      out.print("\r" + " ".repeat(WIDTH) + "\r");
      out.flush();
      open = false;
    }
    last = "";
  }
}
