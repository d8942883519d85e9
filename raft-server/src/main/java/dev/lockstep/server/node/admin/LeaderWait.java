package dev.lockstep.server.node.admin;

import dev.lockstep.protocol.FailureKind;
import java.io.IOException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/** Repeats a call that has found no leader, so that a command outlasts an election. */
public final class LeaderWait {
  private static final long PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(250);
  private static final long NANOS_MAX = TimeUnit.SECONDS.toNanos(30);

  private LeaderWait() {}

  /** A call that has had no effect if it fails for lack of a leader. */
  public interface Call<T, E extends Exception> {
    T run() throws IOException, E;
  }

  public static <T, E extends Exception> T repeat(Call<T, E> call) throws IOException, E {
    return repeat(NANOS_MAX, call);
  }

  /**
   * Returns the call's result, or throws its last failure once the time is over or the thread is
   * interrupted.
   */
  public static <T, E extends Exception> T repeat(long nanosMax, Call<T, E> call)
      throws IOException, E {
    long begun = System.nanoTime();
    while (true) {
      try {
        return call.run();
      } catch (IOException e) {
        if (!lacksLeader(e)
            || System.nanoTime() - begun > nanosMax
            || Thread.currentThread().isInterrupted()) {
          throw e;
        }
      }
      LockSupport.parkNanos(PAUSE_NANOS);
    }
  }

  static boolean lacksLeader(IOException failure) {
    return failure instanceof LeaderCall.NoLeaderException
        || (failure instanceof AdminClient.RefusedException refusal
            && refusal.failure().kind() == FailureKind.NOT_LEADER);
  }
}
