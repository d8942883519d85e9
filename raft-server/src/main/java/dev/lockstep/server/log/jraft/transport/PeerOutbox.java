package dev.lockstep.server.log.jraft.transport;

import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Frames on their way to one connection. They wait until it is open; what comes together is flushed
 * together, and wakes the event loop once. Owns the frames. Safe for use by several threads.
 */
final class PeerOutbox {
  private final Queue<ByteBuf> frames = new ConcurrentLinkedQueue<>();
  private final AtomicBoolean scheduled = new AtomicBoolean();
  private final AtomicBoolean delayed = new AtomicBoolean();

  private volatile Channel channel;
  private volatile boolean closed;

  /** Lets the frames go, those that wait and all later ones. */
  void open(Channel to) {
    channel = to;
    schedule();
  }

  /** Releases the frames, those that wait and all later ones. */
  void close() {
    closed = true;
    releaseAll();
  }

  /** Sends what waits, hangs up, and releases all later frames. */
  void closeAfterSending() {
    Channel to = channel;
    if (to == null) {
      close();
      return;
    }
    try {
      to.eventLoop()
          .execute(
              () -> {
                drain();
                close();
                to.close();
              });
    } catch (RejectedExecutionException e) {
      // The event loop has ended, and the connection with it.
      close();
    }
  }

  /**
   * @param delayNanos how long it may wait for others; a later frame that may not takes it along
   */
  void add(ByteBuf frame, long delayNanos) {
    try {
      frames.add(frame);
    } catch (OutOfMemoryError e) {
      frame.release();
      throw e;
    }
    if (closed) {
      releaseAll();
    } else if (delayNanos > 0) {
      scheduleLater(delayNanos);
    } else {
      schedule();
    }
  }

  private void scheduleLater(long delayNanos) {
    Channel to = channel;
    if (to != null && delayed.compareAndSet(false, true)) {
      try {
        to.eventLoop().schedule(this::drainDelayed, delayNanos, TimeUnit.NANOSECONDS);
      } catch (RejectedExecutionException e) {
        close();
      }
    }
  }

  private void drainDelayed() {
    delayed.set(false);
    drain();
  }

  private void schedule() {
    Channel to = channel;
    if (to != null && scheduled.compareAndSet(false, true)) {
      try {
        to.eventLoop().execute(this::drain);
      } catch (RejectedExecutionException e) {
        close();
      }
    }
  }

  private void drain() {
    // Before the queue is looked at: a frame added later schedules the next round.
    scheduled.set(false);
    boolean written = false;
    for (ByteBuf frame = frames.poll(); frame != null; frame = frames.poll()) {
      channel.write(frame, channel.voidPromise());
      written = true;
    }
    if (written) {
      channel.flush();
    }
  }

  private void releaseAll() {
    for (ByteBuf frame = frames.poll(); frame != null; frame = frames.poll()) {
      frame.release();
    }
  }
}
