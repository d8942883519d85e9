package dev.lockstep.server.log.jraft;

import com.alipay.sofa.jraft.Closure;
import com.alipay.sofa.jraft.Status;
import com.alipay.sofa.jraft.error.RaftError;
import dev.lockstep.server.log.CommittedEntry;
import dev.lockstep.server.log.Proposal;
import dev.lockstep.server.log.jraft.request.PendingProposal;
import dev.lockstep.server.log.jraft.storage.EntryStorage;
import java.nio.ByteBuffer;
import java.util.Iterator;
import java.util.NoSuchElementException;

/**
 * Wraps SOFAJRaft's iterator over committed log entries, and delivers the entries in batches of
 * limited size. The wrapped iterator is advanced only when the next entry is needed, because
 * marking a batch as applied requires that it still points to the batch's last entry.
 */
final class CommittedBatch implements Iterator<CommittedEntry> {
  static final int ENTRIES_MAX = 1_024;
  static final int BYTES_MAX = 8 << 20;

  private final com.alipay.sofa.jraft.Iterator engine;
  private final EntryStorage log;
  private int given;
  private long givenBytes;
  private long commandBytes;
  private long lastIndex;
  private boolean atDeliveredEntry;
  private boolean ended;

  CommittedBatch(com.alipay.sofa.jraft.Iterator engine, EntryStorage log) {
    this.engine = engine;
    this.log = log;
  }

  /**
   * Begins the next batch of committed log entries, and waits until its first entry is on disk.
   * Returns false if no entries are left.
   */
  boolean begin() {
    if (atDeliveredEntry) {
      engine.commit();
      engine.next();
      atDeliveredEntry = false;
    }
    given = 0;
    givenBytes = 0;
    ended = false;
    if (!engine.hasNext()) {
      return false;
    }
    log.awaitDurable(engine.getIndex());
    return true;
  }

  @Override
  public boolean hasNext() {
    if (ended || given >= ENTRIES_MAX || givenBytes >= BYTES_MAX) {
      return false;
    }
    if (atDeliveredEntry) {
      engine.next();
      atDeliveredEntry = false;
    }
    // End the batch at the first entry that is not yet on this member's disk. The next batch waits
    // for that entry.
    ended = !engine.hasNext() || !log.isDurable(engine.getIndex());
    return !ended;
  }

  @Override
  public CommittedEntry next() {
    if (!hasNext()) {
      throw new NoSuchElementException("the batch ends after index " + lastIndex);
    }
    byte[] command = bytesOf(engine.getData());
    Closure done = engine.done();
    Proposal proposal = done instanceof PendingProposal open ? open.take() : null;
    lastIndex = engine.getIndex();
    given++;
    givenBytes += command.length;
    commandBytes += command.length;
    atDeliveredEntry = true;
    return new CommittedEntry(lastIndex, engine.getTerm(), command, proposal);
  }

  /** Returns the backing array if the buffer covers all of it, otherwise a copy. */
  private static byte[] bytesOf(ByteBuffer data) {
    if (data.hasArray() && data.arrayOffset() == 0 && data.remaining() == data.array().length) {
      return data.array();
    }
    byte[] copy = new byte[data.remaining()];
    data.duplicate().get(copy);
    return copy;
  }

  /** Returns the index of the last entry returned by {@link #next}, or 0 if there was none. */
  long lastIndex() {
    return lastIndex;
  }

  /** Returns the total size of the commands returned by {@link #next}. */
  long commandBytes() {
    return commandBytes;
  }

  /** Tells SOFAJRaft that nothing of this batch is applied and that this member must stop. */
  void fail(String reason) {
    boolean atPendingEntry = !atDeliveredEntry && engine.hasNext();
    engine.setErrorAndRollback(
        Math.max(1, given + (atPendingEntry ? 1 : 0)), new Status(RaftError.ESTATEMACHINE, reason));
  }
}
