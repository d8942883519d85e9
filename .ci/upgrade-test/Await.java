import java.time.Duration;
import java.util.concurrent.Callable;

/** Waits for conditions. */
final class Await {
  /** How long anything may take, even on an overloaded machine. */
  static final Duration TIME_MAX = Duration.ofMinutes(10);

  private static final long POLL_MILLIS = 500;

  private Await() {}

  static void until(String what, Callable<Boolean> condition) throws Exception {
    long deadline = System.nanoTime() + TIME_MAX.toNanos();
    while (!condition.call()) {
      if (System.nanoTime() - deadline > 0) {
        throw new AssertionError("waited in vain for " + what);
      }
      Thread.sleep(POLL_MILLIS);
    }
  }
}
