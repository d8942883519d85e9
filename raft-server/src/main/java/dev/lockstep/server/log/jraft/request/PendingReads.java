package dev.lockstep.server.log.jraft.request;

import com.alipay.sofa.jraft.Status;
import com.alipay.sofa.jraft.closure.ReadIndexClosure;
import dev.lockstep.server.log.LogFailure;
import dev.lockstep.server.log.ReplicatedLog.ReadIndexCompletion;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tracks pending read-index requests and times them out by polling. This avoids SOFAJRaft's own
 * timer, which ticks every millisecond. Thread-safe.
 */
public final class PendingReads {
  private static final Logger LOG = LoggerFactory.getLogger(PendingReads.class);

  /** How long a read may wait for the leader's response and for this member to catch up. */
  static final long TIMEOUT_MILLIS = 5_000;

  private final Set<OpenRead> open = ConcurrentHashMap.newKeySet();

  public OpenRead add(ReadIndexCompletion completion) {
    OpenRead read = new OpenRead(completion);
    open.add(read);
    return read;
  }

  public void failAll(LogFailure failure) {
    for (OpenRead read : open) {
      read.end(-1, failure);
    }
  }

  public void failLate() {
    long now = System.nanoTime();
    for (OpenRead read : open) {
      if (now - read.deadlineNanos > 0) {
        read.end(-1, new LogFailure(LogFailure.Kind.BUSY, "no read index in time"));
      }
    }
  }

  /** A pending read-index request. Only its first completion counts. */
  public final class OpenRead extends ReadIndexClosure {
    private final AtomicReference<ReadIndexCompletion> completion;
    private final long deadlineNanos =
        System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(TIMEOUT_MILLIS);

    private OpenRead(ReadIndexCompletion completion) {
      super(-1);
      this.completion = new AtomicReference<>(completion);
    }

    @Override
    public void run(Status status, long index, byte[] context) {
      if (status.isOk()) {
        end(index, null);
      } else {
        end(-1, EngineFailures.ofRead(status));
      }
    }

    /**
     * Tells the read's callback which log index the read has to wait for (its read index). The read
     * stays pending, because this member has not applied that index yet.
     */
    void found(long index) {
      ReadIndexCompletion waiting = completion.get();
      if (waiting != null) {
        waiting.found(index, this::withdraw);
      }
    }

    private void withdraw() {
      completion.set(null);
      open.remove(this);
    }

    boolean isOver() {
      return completion.get() == null;
    }

    public void end(long index, LogFailure failure) {
      ReadIndexCompletion waiting = completion.getAndSet(null);
      if (waiting == null) {
        return;
      }
      open.remove(this);
      try {
        waiting.completed(index, failure);
      } catch (RuntimeException e) {
        LOG.error("reporting the end of a read threw an exception", e);
      }
    }
  }
}
