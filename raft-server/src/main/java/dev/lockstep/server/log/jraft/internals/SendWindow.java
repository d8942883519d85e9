package dev.lockstep.server.log.jraft.internals;

import com.alipay.sofa.jraft.option.RaftOptions;
import io.netty.util.concurrent.FastThreadLocal;
import java.lang.ref.WeakReference;

/**
 * Limits the bytes in flight to one follower. SOFAJRaft limits only the number of requests, and
 * builds them all at once for a lagging follower. With large entries that takes hundreds of
 * megabytes, under a lock that heartbeats need.
 *
 * <p>SOFAJRaft reads the limit before each further request, on the thread that sent the previous
 * one, so a thread-local identifies the connection. Call {@link #forget} before delivering a
 * response, because SOFAJRaft then uses the limit for a different check.
 */
public final class SendWindow extends RaftOptions {
  /** The reference is weak because SOFAJRaft's pool threads outlive a closed node. */
  private static final FastThreadLocal<WeakReference<Connection>> LAST = new FastThreadLocal<>();

  /** A connection that carries entries to one member. */
  public interface Connection {
    /** Whether the unacknowledged entries have reached the connection's limit. */
    boolean isFull();
  }

  /** Records that the current thread has just sent entries on the connection. */
  public static void sent(Connection connection) {
    LAST.set(new WeakReference<>(connection));
  }

  public static void forget() {
    LAST.remove();
  }

  @Override
  public int getMaxReplicatorInflightMsgs() {
    WeakReference<Connection> reference = LAST.get();
    Connection last = reference == null ? null : reference.get();
    return last != null && last.isFull() ? 0 : super.getMaxReplicatorInflightMsgs();
  }
}
