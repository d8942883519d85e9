package dev.lockstep.cli.shell;

import dev.lockstep.importer.api.Progress;
import java.io.PrintWriter;
import java.util.Locale;
import java.util.concurrent.TimeUnit;

/** A one-line terminal progress bar for imports. It appears only after the first second. */
final class ProgressBar implements Progress {
  private static final long FIRST_NANOS = TimeUnit.SECONDS.toNanos(1);
  private static final long PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(200);
  private static final int WIDTH = 40;

  private final PrintWriter terminal;
  private final long began;
  private long next;

  /**
   * Creates a progress bar.
   *
   * @param terminal the output, or null to show nothing
   * @param nanoTime the start time
   */
  ProgressBar(PrintWriter terminal, long nanoTime) {
    this.terminal = terminal;
    this.began = nanoTime;
    this.next = nanoTime + FIRST_NANOS;
  }

  @Override
  public void at(String doing, String how) {
    show(doing + how);
  }

  @Override
  public void at(String doing, long done, long total) {
    show(bar(done, total, System.nanoTime() - began) + doing);
  }

  private void show(String text) {
    long now = System.nanoTime();
    if (terminal != null && now - next >= 0) {
      next = now + PAUSE_NANOS;
      terminal.print("\r" + text + "\033[K");
      terminal.flush();
    }
  }

  /** Erases the progress bar. */
  void end() {
    if (terminal != null) {
      terminal.print("\r\033[K");
      terminal.flush();
    }
  }

  static String bar(long done, long total, long nanos) {
    double part = Math.min(1, done / (double) Math.max(1, total));
    int full = (int) (part * WIDTH);
    long left = part == 0 ? 0 : (long) (nanos / 1e9 * (1 - part) / part);
    return String.format(
        Locale.ROOT,
        "[%s%s] %d %%, %d:%02d left  ",
        "#".repeat(full),
        "-".repeat(WIDTH - full),
        (int) (part * 100),
        left / 60,
        left % 60);
  }
}
