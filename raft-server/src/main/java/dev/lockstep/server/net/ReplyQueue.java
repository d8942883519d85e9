package dev.lockstep.server.net;

import io.netty.channel.EventLoop;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Queues answers for one event loop to send. When a batch of log entries is applied, all of its
 * answers thus need only one wakeup of the loop, and one flush per client. Thread-safe.
 */
final class ReplyQueue {
  /** A message waiting to be written to a client's connection. */
  interface Reply {
    ClientChannel channel();

    /** Writes the message without flushing. Called on the event loop. */
    void write();
  }

  private final EventLoop eventLoop;
  private final Queue<Reply> replies = new ConcurrentLinkedQueue<>();
  private final AtomicBoolean scheduled = new AtomicBoolean();
  private final List<ClientChannel> written = new ArrayList<>();

  ReplyQueue(EventLoop eventLoop) {
    this.eventLoop = eventLoop;
  }

  void add(Reply reply) {
    replies.add(reply);
    if (scheduled.compareAndSet(false, true)) {
      try {
        eventLoop.execute(this::drain);
      } catch (RejectedExecutionException e) {
        // The listener and its connections are closed, so drop the answers.
        replies.clear();
      }
    }
  }

  private void drain() {
    // Clear the flag before polling. Otherwise an answer added just after the last poll would
    // schedule no new drain, and stay unsent.
    scheduled.set(false);
    for (Reply reply = replies.poll(); reply != null; reply = replies.poll()) {
      try {
        reply.channel().locked(reply::write);
        if (reply.channel().output().markUnflushed()) {
          written.add(reply.channel());
        }
      } catch (RuntimeException | Error e) {
        // The answer could not be written, usually for lack of memory. Disconnect, so that the
        // client retries instead of waiting; a retried write gets its stored result.
        reply.channel().hangUp(e);
      }
    }
    for (ClientChannel channel : written) {
      channel.output().flush();
    }
    written.clear();
  }
}
