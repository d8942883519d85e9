package dev.lockstep.server.log.jraft.transport;

import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * The outgoing frames of one connection. Frames are queued until the connection opens, and flushed
 * in batches with one wakeup of the event loop. Owns the frames. Thread-safe.
 */
final class PeerOutbox {
  private final Queue<ByteBuf> frames = new ConcurrentLinkedQueue<>();
  private final AtomicBoolean scheduled = new AtomicBoolean();
  private final AtomicBoolean delayed = new AtomicBoolean();

  private volatile Channel channel;
  private volatile boolean closed;

  /** Starts sending queued and future frames to the channel. */
  void open(Channel to) {
    channel = to;
    schedule();
  }

  /** Discards all queued frames, and any frames added later. */
  void close() {
    closed = true;
    releaseAll();
  }

  /** Flushes the queue, closes the channel, and discards later frames. */
  void closeAfterSending() {
    Channel to = channel;
    if (to == null) {
      close();
      return;
    }
    try {
      to.eventLoop()
          .execute(() -> {
            drain();
            close();
            to.close();
          });
    } catch (RejectedExecutionException e) {
      // The event loop has shut down and closed the connection, so just discard the queued frames.
      close();
    }
  }

  /**
   * Queues a frame.
   *
   * @param delayNanos how long the frame may wait for others; an undelayed frame flushes it earlier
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
    // Clear the flag before emptying the queue, so that a frame added later schedules another call
    // of this method.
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
