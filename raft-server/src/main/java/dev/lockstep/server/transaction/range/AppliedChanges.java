package dev.lockstep.server.transaction.range;

import com.google.common.collect.Iterables;
import dev.lockstep.server.command.Command;
import dev.lockstep.server.command.ExecuteCommand;
import dev.lockstep.server.command.RestartFeeds;
import dev.lockstep.server.command.RestoreUpload;
import dev.lockstep.server.command.StatementCommand;
import dev.lockstep.server.command.TransactionCommand;
import dev.lockstep.server.command.TrimFeed;
import dev.lockstep.sql.facts.rows.KeyRange;
import dev.lockstep.sql.facts.rows.RangeIndex;
import dev.lockstep.sql.file.TableStatistics;
import dev.lockstep.sql.runtime.feed.Feed;
import java.sql.SQLException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;

/**
 * The key ranges changed by recent log entries, against which open transactions validate their
 * reads. A log entry is recorded here before its changes become visible. An evicted entry is
 * assumed to have changed everything. Thread-safe.
 */
public final class AppliedChanges {
  private static final int ENTRIES_MAX = 4_096;
  private static final int BYTES_MAX = 16 << 20;
  private static final List<KeyRange> EVERYTHING = List.of(KeyRange.EVERYTHING);
  private static final List<KeyRange> STATISTICS =
      List.of(KeyRange.wholeTable("sqlite_stat1"), KeyRange.wholeTable("sqlite_stat4"));

  /**
   * The key ranges that a transaction read and changed when it ran on the leader, before its commit
   * was proposed.
   *
   * @param validAt the log index at which the ranges were known to be correct. If a later entry
   *     modifies {@code reads}, the commit may change other rows than {@code changes}
   */
  public record Captured(List<KeyRange> reads, List<KeyRange> changes, long validAt) {}

  private static final class Entry {
    final long index;

    final List<StatementCommand> writes;

    /**
     * The key ranges that the entry's transaction read and wrote when it ran on this leader, or
     * null if they were not recorded.
     */
    final Captured captured;

    /** The memory charged for the entry. Guarded by the enclosing object. */
    long bytes;

    /** The key ranges that the entry changes; null until first computed. */
    volatile List<KeyRange> changes;

    Entry(long index, List<StatementCommand> writes, Captured captured) {
      this.index = index;

      this.writes = writes;
      this.captured = captured;
    }
  }

  private final Deque<Entry> entries = new ArrayDeque<>();
  private long bytes;
  private volatile long forgottenIndex;
  private volatile long lastIndex;

  /**
   * Records the write statements of a log entry, and evicts the oldest entries if necessary.
   *
   * @param captured the read and write sets, or null unless the command is a commit proposed by
   *     this leader
   */
  public void add(long index, Command command, int entryBytes, Captured captured) {
    if (command instanceof RestartFeeds || command instanceof RestoreUpload) {
      forget(index);
      return;
    }
    List<StatementCommand> writes = writesOf(command);
    synchronized (this) {
      if ((writes.isEmpty() && !(command instanceof TrimFeed)) || index <= lastIndex) {
        return;
      }
      Entry entry = new Entry(index, writes, captured);
      if (command instanceof TrimFeed trim) {
        entry.changes = List.of(KeyRange.wholeTable(Feed.storageOf(trim.feed())));
      } else if (Iterables.all(writes, AppliedChanges::onlyStoresStatistics)) {
        entry.changes = STATISTICS;
      }
      entries.add(entry);
      lastIndex = index;
      charge(
          entry,
          entryBytes
              + (captured == null ? 0 : bytesOf(captured.reads()) + bytesOf(captured.changes())));
    }
  }

  private static boolean onlyStoresStatistics(StatementCommand write) {
    return write.kind() == StatementCommand.Kind.DEFINITION
        && TableStatistics.onlyStoresStatistics(write.call().sql());
  }

  /** Counts more memory for an entry, and evicts the oldest entries beyond the limits. */
  private synchronized void charge(Entry entry, long more) {
    if (entry.index > forgottenIndex) {
      entry.bytes += more;
      bytes += more;
    }
    while (entries.size() > ENTRIES_MAX || bytes > BYTES_MAX) {
      evictOldest();
    }
  }

  private static long bytesOf(List<KeyRange> ranges) {
    return ranges.stream().mapToLong(KeyRange::heapBytes).sum();
  }

  /** Evicts the entries up to this log index, against which no transaction will be validated. */
  public synchronized void evictThrough(long index) {
    while (!entries.isEmpty() && entries.peek().index <= index) {
      evictOldest();
    }
  }

  private void evictOldest() {
    Entry oldest = entries.remove();
    bytes -= oldest.bytes;
    forgottenIndex = oldest.index;
  }

  public static List<StatementCommand> writesOf(Command command) {
    List<StatementCommand> writes = new ArrayList<>();
    if (command instanceof ExecuteCommand execute) {
      writes.addAll(execute.statements());
    } else if (command instanceof TransactionCommand transaction) {
      transaction.steps().forEach(step -> writes.addAll(step.statements()));
    }
    writes.removeIf(statement -> !StepRanges.writes(statement));
    return writes;
  }

  /**
   * Discards all recorded changes. The log entries up to {@code index} are from now on assumed to
   * have changed every row.
   */
  public synchronized void forget(long index) {
    entries.clear();
    bytes = 0;
    lastIndex = Math.max(lastIndex, index);
    forgottenIndex = lastIndex;
  }

  /**
   * Returns the key ranges changed by the log entries from {@code after} (exclusive) to {@code
   * last} (inclusive).
   */
  public List<KeyRange> between(long after, long last, StepRanges.Source source)
      throws SQLException {
    List<Entry> found = entriesBetween(after, last);
    if (found == null) {
      return EVERYTHING;
    }
    List<KeyRange> changes = new ArrayList<>();
    for (Entry entry : found) {
      if (after < forgottenIndex) {
        // The ranges computed so far have used up the memory.
        return EVERYTHING;
      }
      if (entry.changes == null && !computeChanges(entry, source)) {
        return EVERYTHING;
      }
      changes.addAll(entry.changes);
    }
    return changes;
  }

  /**
   * Computes and caches an entry's changes. Returns false for a change of everything, which is not
   * cached: it may only mean that the SQL has not been analysed yet.
   */
  private boolean computeChanges(Entry entry, StepRanges.Source source) throws SQLException {
    boolean isExact = isExact(entry, source);
    List<KeyRange> changes = isExact ? entry.captured.changes() : coarseChanges(entry, source);
    if (changes.contains(KeyRange.EVERYTHING)) {
      return false;
    }
    entry.changes = changes;
    charge(entry, isExact ? 0 : bytesOf(changes));
    return true;
  }

  /** Returns the entries in the index range, or null if some have been evicted. */
  private List<Entry> entriesBetween(long after, long last) {
    if (after >= Math.min(last, lastIndex)) {
      return List.of();
    }
    List<Entry> found = new ArrayList<>();
    synchronized (this) {
      if (after < forgottenIndex) {
        return null;
      }
      for (Iterator<Entry> each = entries.descendingIterator(); each.hasNext(); ) {
        Entry entry = each.next();
        if (entry.index <= after) {
          break;
        } else if (entry.index <= last) {
          found.add(entry);
        }
      }
    }
    Collections.reverse(found);
    return found;
  }

  /**
   * Whether the rows that a transaction read stayed unchanged from its last validation until its
   * commit entry. Returns false if that is not known.
   */
  public boolean wasUndisturbed(Captured commit, StepRanges.Source source) {
    List<Entry> later = entriesBetween(commit.validAt(), Long.MAX_VALUE);
    try {
      for (int i = 0; later != null && i < later.size(); i++) {
        if (commit.equals(later.get(i).captured)) {
          return isExact(later.get(i), source);
        }
      }
      return false;
    } catch (SQLException e) {
      return false;
    }
  }

  private boolean isExact(Entry entry, StepRanges.Source source) throws SQLException {
    List<Entry> before =
        entry.captured == null ? null : entriesBetween(entry.captured.validAt(), entry.index - 1);
    if (before == null) {
      return false;
    }
    if (before.isEmpty()) {
      return true;
    }
    RangeIndex<KeyRange> reads = RangeIndex.of(entry.captured.reads());
    for (Entry other : before) {
      List<KeyRange> known = other.changes;
      if (reads.mayOverlapAny(known != null ? known : coarseChanges(other, source))) {
        return false;
      }
    }
    return true;
  }

  private static List<KeyRange> coarseChanges(Entry entry, StepRanges.Source source)
      throws SQLException {
    StepRanges writes = StepRanges.of(entry.writes, source);
    List<KeyRange> changes = writes.coarseChanges();
    writes.ranges().forEach(statement -> changes.addAll(statement.sequences()));
    return changes;
  }
}
