package dev.lockstep.testkit.simulation;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** A member's simulated on-disk log. A crash may lose the entries that were not fsynced. */
final class DurableLog {
  /**
   * A log entry.
   *
   * @param command null for the no-op entry with which a leader begins its term
   * @param ticket the proposal's number, unique in the group; 0 if there is no proposal
   */
  record Entry(long index, long term, byte[] command, long ticket) {}

  /** A snapshot that includes all entries up to {@code index}. */
  record Snapshot(long index, long term, Path directory) {}

  private final List<Entry> entries = new ArrayList<>();
  private long baseIndex;
  private long baseTerm;
  private long forced;

  /**
   * The latest Raft term that this member has seen. The term and the member's vote are treated as
   * fsynced immediately, so a crash never loses them.
   */
  long term;

  /** The newest complete snapshot, or null. */
  Snapshot snapshot;

  /** Returns the index of the last entry removed by log compaction, or 0 if none was removed. */
  long baseIndex() {
    return baseIndex;
  }

  long lastIndex() {
    return baseIndex + entries.size();
  }

  long lastTerm() {
    return termAt(lastIndex());
  }

  /** Returns the index of the last fsynced entry, which is certain to survive a crash. */
  long forced() {
    return forced;
  }

  long termAt(long index) {
    return index == baseIndex ? baseTerm : entry(index).term;
  }

  Entry entry(long index) {
    return entries.get((int) (index - baseIndex - 1));
  }

  void append(Entry entry) {
    if (entry.index != lastIndex() + 1) {
      throw new SimulationFailure("entry " + entry.index + " appended after " + lastIndex());
    }
    entries.add(entry);
  }

  void force() {
    forced = lastIndex();
  }

  void truncateAfter(long index) {
    entries.subList((int) (index - baseIndex), entries.size()).clear();
    forced = Math.min(forced, index);
  }

  void dropUntil(long index) {
    if (index > baseIndex) {
      long term = termAt(index);
      entries.subList(0, (int) (index - baseIndex)).clear();
      baseIndex = index;
      baseTerm = term;
    }
  }

  /**
   * Discards the log entries that a snapshot covers. Later entries are kept only if the log
   * contains the snapshot's last entry, with the same term.
   */
  void beginAfter(Snapshot newest) {
    if (newest.index <= lastIndex()
        && newest.index >= baseIndex
        && termAt(newest.index) == newest.term) {
      dropUntil(newest.index);
    } else if (newest.index > baseIndex) {
      entries.clear();
      baseIndex = newest.index;
      baseTerm = newest.term;
      forced = newest.index;
    }
    forced = Math.max(forced, baseIndex);
  }

  /** Simulates a crash by dropping a random suffix of the entries that were not fsynced. */
  void crash(Chance chance) {
    truncateAfter(chance.between(forced, lastIndex()));
    force();
  }

  /**
   * Returns the index of the last entry that this log has in common with the follower's log,
   * judging by index and term. Returns -1 if there is no such entry in the parts of the logs that
   * have not been compacted.
   */
  long agreement(DurableLog follower) {
    long first = Math.max(baseIndex, follower.baseIndex);
    for (long i = Math.min(lastIndex(), follower.lastIndex()); i >= first; i--) {
      if (termAt(i) == follower.termAt(i)) {
        return i;
      }
    }
    return -1;
  }

  /**
   * Whether the candidate's log is at least as up to date as this log. Raft grants a vote only in
   * that case (Raft thesis, section 3.6.1).
   */
  boolean votesFor(DurableLog candidate) {
    return candidate.lastTerm() > lastTerm()
        || (candidate.lastTerm() == lastTerm() && candidate.lastIndex() >= lastIndex());
  }
}
