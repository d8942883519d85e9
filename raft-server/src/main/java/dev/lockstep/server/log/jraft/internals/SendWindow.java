package dev.lockstep.server.log.jraft.internals;

import com.alipay.sofa.jraft.option.RaftOptions;
import io.netty.util.concurrent.FastThreadLocal;

/**
 * Limits how many bytes of log entries may be in flight to one follower. SOFAJRaft itself limits
 * only the number of requests in flight. For a lagging follower it builds all those requests at
 * once, while holding a lock that heartbeats need. With large entries, they take hundreds of
 * megabytes.
 *
 * <p>This class therefore reports a request limit of 0 while the follower's connection is full. A
 * thread-local identifies that connection, because SOFAJRaft reads the limit on the thread that
 * sent the previous request. Call {@link #forget} before passing a response to SOFAJRaft, which
 * then uses the limit for a different check.
 */
public final class SendWindow extends RaftOptions {
  private static final FastThreadLocal<Connection> LAST = new FastThreadLocal<>();

  /** A connection that carries entries to one member. */
  public interface Connection {
    /** Whether the unacknowledged entries have reached the connection's limit. */
    boolean isFull();
  }

  /**
   * Records that the current thread has just sent log entries on this connection. When SOFAJRaft
   * next reads the request limit on this thread, it gets 0 if the connection is full.
   */
  public static void sent(Connection connection) {
    LAST.set(connection);
  }

  public static void forget() {
    LAST.remove();
  }

  @Override
  public int getMaxReplicatorInflightMsgs() {
    Connection last = LAST.get();
    return last != null && last.isFull() ? 0 : super.getMaxReplicatorInflightMsgs();
  }
}
