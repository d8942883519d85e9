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
 * A request to another member that waits for its answer. It is ended once, by whoever comes first,
 * and never on the thread that sends it: the engine holds a lock then, and has not noted the
 * request yet. Safe for use by several threads.
 */
final class PeerCall {
  private final InvokeCallback callback;
  private final long begunNanos = System.nanoTime();
  private final long timeoutNanos;
  private final AtomicBoolean ended = new AtomicBoolean();

  /** Of its frame. */
  private volatile int bytes;

  /** Of the entries that it carries, if any. */
  private volatile long firstIndex = Long.MAX_VALUE;

  PeerCall(InvokeCallback callback, long timeoutMillis) {
    this.callback = callback;
    this.timeoutNanos = TimeUnit.MILLISECONDS.toNanos(timeoutMillis);
  }

  /**
   * Whether it has waited too long.
   *
   * @param patient whether it may take longer as long as something moves
   * @param movedNanos when the connection last took or gave anything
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
   * Gives the answer to the engine; on the event loop. That entries were appended is taken in right
   * here: it takes some microseconds and no lock that is held for long. Any other answer can have
   * the engine write its term to the disk, or wait, and goes to the engine's own threads.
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
      // Of a caller that waits for a future.
      complete(answer, cause);
      return;
    }
    try {
      executor.execute(() -> complete(answer, cause));
    } catch (RejectedExecutionException e) {
      // The engine is closed, or its queue is full. Somebody waits all the same.
      CompletableFuture.runAsync(() -> complete(answer, cause));
    }
  }
}
