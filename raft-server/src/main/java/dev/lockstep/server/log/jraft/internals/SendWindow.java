package dev.lockstep.server.log.jraft.internals;

import com.alipay.sofa.jraft.option.RaftOptions;
import io.netty.util.concurrent.FastThreadLocal;

/**
 * How much of the log may be on its way to one member. The engine knows a number of requests only,
 * and builds them all at once when a member is behind: with large entries these were hundreds of
 * megabytes, and the member's heartbeats waited meanwhile for the lock under which it does so.
 *
 * <p>The engine asks for that number before each request but the first, on the thread that has just
 * sent the one before; so the answer can be for the connection that this one went to. Whoever has
 * an answer for the engine must {@link #forget} first: it compares the same number with another one
 * then.
 */
public final class SendWindow extends RaftOptions {
  private static final FastThreadLocal<Connection> LAST = new FastThreadLocal<>();

  /** A connection that carries entries to one member. */
  public interface Connection {
    /** Whether the unacknowledged entries have reached the connection's limit. */
    boolean isFull();
  }

  /** Entries have just been given to this connection by the present thread. */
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
