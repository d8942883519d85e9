package dev.lockstep.server.log.jraft.transport;

import com.alipay.sofa.jraft.rpc.InvokeCallback;
import com.alipay.sofa.jraft.rpc.RpcRequests.AppendEntriesResponse;
import com.google.protobuf.Message;
import dev.lockstep.server.log.jraft.internals.SendWindow;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * A pending request to another member, whose callback runs exactly once. The callback never runs on
 * the sending thread, because that thread holds a SOFAJRaft lock and has not yet recorded the
 * request. Thread-safe.
 */
final class PeerCall {
  private final InvokeCallback callback;
  private final long begunNanos = System.nanoTime();
  private final long timeoutNanos;
  private final AtomicBoolean ended = new AtomicBoolean();

  /** The size of the request's frame. */
  private volatile int bytes;

  /**
   * The index of the first Raft log entry that the request carries, or Long.MAX_VALUE if it carries
   * no entries.
   */
  private volatile long firstIndex = Long.MAX_VALUE;

  PeerCall(InvokeCallback callback, long timeoutMillis) {
    this.callback = callback;
    this.timeoutNanos = TimeUnit.MILLISECONDS.toNanos(timeoutMillis);
  }

  /**
   * Whether the call has timed out.
   *
   * @param patient whether progress on the connection restarts the timeout
   * @param movedNanos when the connection last sent or received data
   */
  boolean isLate(long nowNanos, boolean patient, long movedNanos) {
    long since = patient && movedNanos - begunNanos > 0 ? movedNanos : begunNanos;
    return nowNanos - since > timeoutNanos;
  }

  void firstIndex(long index) {
    firstIndex = index;
  }

  long firstIndex() {
    return firstIndex;
  }

  void bytes(int frameBytes) {
    bytes = frameBytes;
  }

  int bytes() {
    return bytes;
  }

  /**
   * Delivers the response; called on the event loop. A successful append is processed inline, as it
   * takes microseconds. Other responses may block or write to disk, and go to SOFAJRaft's threads.
   */
  void answered(Message answer) {
    if (!ended.compareAndSet(false, true)) {
      return;
    }
    if (answer instanceof AppendEntriesResponse appended && appended.getSuccess()) {
      complete(answer, null);
    } else {
      elsewhere(answer, null);
    }
  }

  void failed(Throwable cause) {
    if (ended.compareAndSet(false, true)) {
      elsewhere(null, cause);
    }
  }

  private void complete(Message answer, Throwable cause) {
    SendWindow.forget();
    try {
      callback.complete(answer, cause);
    } finally {
      SendWindow.forget();
    }
  }

  private void elsewhere(Message answer, Throwable cause) {
    Executor executor = callback.executor();
    if (executor == null) {
      // A callback without an executor belongs to a synchronous call. It only completes a future,
      // so it is safe to run on this thread.
      complete(answer, cause);
      return;
    }
    try {
      executor.execute(() -> complete(answer, cause));
    } catch (RejectedExecutionException e) {
      // SOFAJRaft's executor has shut down or its queue is full. The callback must run regardless,
      // so use the JVM's default executor.
      CompletableFuture.runAsync(() -> complete(answer, cause));
    }
  }
}
