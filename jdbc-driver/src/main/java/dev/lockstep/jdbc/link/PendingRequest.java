package dev.lockstep.jdbc.link;

import dev.lockstep.protocol.ClientMessage;
import java.io.IOException;
import java.util.concurrent.locks.ReentrantLock;

/**
 * A request that awaits its response. A Cancel message names only a connection, so it would hit the
 * next request if it came late. This class keeps the two apart. Thread-safe.
 */
final class PendingRequest {
  private final Link link;
  private final ReentrantLock lock = new ReentrantLock();
  private boolean ended;

  PendingRequest(Link link) {
    this.link = link;
  }

  Link link() {
    return link;
  }

  /**
   * Cancels the request over {@code side}, a second connection to its node, unless it has ended.
   */
  void cancel(Link side, long deadline) throws IOException {
    lock.lock();
    try {
      if (!ended) {
        side.call(
            new ClientMessage.Cancel(link.welcome().connection(), link.welcome().cancelKey()),
            0,
            deadline);
      }
    } catch (IOException e) {
      // The Cancel may still arrive, and would then hit the link's next request.
      link.close();
      throw e;
    } finally {
      lock.unlock();
    }
  }

  /** Ends the request. If a Cancel is on its way, waits for the node's response to it. */
  void end() {
    lock.lock();
    try {
      ended = true;
    } finally {
      lock.unlock();
    }
  }
}
