package dev.lockstep.server.log.jraft.snapshot;

import com.alipay.sofa.jraft.Status;
import com.alipay.sofa.jraft.closure.SaveSnapshotClosure;
import com.alipay.sofa.jraft.core.NodeImpl;
import com.alipay.sofa.jraft.entity.RaftOutter.SnapshotMeta;
import com.alipay.sofa.jraft.storage.snapshot.SnapshotWriter;
import com.alipay.sofa.jraft.storage.snapshot.local.LocalSnapshotWriter;
import dev.lockstep.server.log.StateMachine;
import dev.lockstep.server.log.jraft.internals.ApplyThread;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Checks this member's snapshot on request, and takes a new one in place of a damaged one. One
 * thread polls; at most one check or new snapshot is under way.
 */
public final class SnapshotRepair {
  private static final Logger LOG = LoggerFactory.getLogger(SnapshotRepair.class);

  private final VerifiedSnapshots snapshots;
  private final StateMachine machine;
  private final NodeImpl node;
  private final ExecutorService copier;
  private final Backoff backoff = new Backoff();

  private volatile Future<?> work = CompletableFuture.completedFuture(null);
  private volatile boolean closed;
  private long nextAttemptNanos = System.nanoTime();

  /**
   * Creates the repair of a started member.
   *
   * @param copier the thread that writes snapshots, on which the checks run too
   */
  public SnapshotRepair(
      VerifiedSnapshots snapshots, StateMachine machine, NodeImpl node, ExecutorService copier) {
    this.snapshots = snapshots;
    this.machine = machine;
    this.node = node;
    this.copier = copier;
  }

  /** Begins the work that is due. May block on SOFAJRaft's queue. */
  public void poll() {
    StoredSnapshot stored = snapshots.stored();
    if (stored == null || !work.isDone() || closed) {
      return;
    }
    if (stored.damage().isEmpty()) {
      backoff.reset();
      if (stored.takeCheckRequest()) {
        work = copier.submit(() -> check(stored));
      }
    } else if (System.nanoTime() - nextAttemptNanos >= 0 && machine.isTrusted()) {
      nextAttemptNanos = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(backoff.nextMillis());
      Renewal renewal = new Renewal(stored);
      if (ApplyThread.saveSnapshot(node, renewal)) {
        work = renewal.ended;
      }
    }
  }

  private void check(StoredSnapshot stored) {
    try {
      stored.check(machine);
    } catch (Exception e) {
      // The files of a snapshot that has been replaced meanwhile are rightly gone.
      if (!closed && snapshots.stored() == stored) {
        stored.damaged(
            e instanceof NoSuchFileException ? e.getMessage() + " is missing" : e.getMessage());
        LOG.warn("{}; taking a new one", stored.damage());
      }
    }
  }

  /** Interrupts a check. */
  public void close() {
    closed = true;
    work.cancel(true);
  }

  /**
   * Takes a new snapshot. SOFAJRaft takes none at the index of the last one, so on an idle database
   * this class has the files written, and exchanges them itself.
   */
  private final class Renewal implements SaveSnapshotClosure {
    final CompletableFuture<Void> ended = new CompletableFuture<>();
    private final StoredSnapshot damaged;
    private volatile boolean logMoved;
    private volatile LocalSnapshotWriter writer;

    Renewal(StoredSnapshot damaged) {
      this.damaged = damaged;
    }

    /** Called on the apply thread. Returning null makes SOFAJRaft call {@link #run} at once. */
    @Override
    public SnapshotWriter start(SnapshotMeta meta) {
      logMoved = meta.getLastIncludedIndex() != damaged.index();
      writer = logMoved ? null : snapshots.beginRenewal(meta);
      return writer;
    }

    @Override
    public void run(Status status) {
      if (logMoved) {
        // The apply thread must not wait for room in its own queue.
        CompletableFuture.runAsync(() -> node.snapshot(taken -> ended.complete(null)));
        return;
      }
      try {
        if (status.isOk()) {
          snapshots.completeRenewal(damaged, writer);
          LOG.info("the snapshot at index {} has been written again", damaged.index());
        }
      } catch (IOException | RuntimeException e) {
        LOG.warn("the damaged snapshot was not replaced", e);
      } finally {
        snapshots.discardRenewal();
        ended.complete(null);
      }
    }
  }
}
