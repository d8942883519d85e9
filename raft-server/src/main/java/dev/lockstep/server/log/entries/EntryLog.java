package dev.lockstep.server.log.entries;

import java.io.IOException;
import java.security.SecureRandom;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.NavigableSet;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Stores one member's log entries in segment files. Each change is appended to the newest segment
 * as one atomic batch, and is durable when its method returns. After a failed write, the log
 * rejects changes until it is reopened.
 *
 * <p>Thread-safe. Writers hold this object's lock, and readers never take it. {@link
 * LogMaintenance} provides the thread and the clock for background work.
 */
public final class EntryLog implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(EntryLog.class);

  static final long IDLE_NANOS = TimeUnit.SECONDS.toNanos(1);

  private final Disk disk;
  private final SegmentAllocator supply;
  private final Segments segments = new Segments();

  /** Segments not verified at startup. Used only by the maintenance thread. */
  private final Deque<Segment> unverified = new ArrayDeque<>();

  private volatile long firstIndex;
  private volatile long lastIndex;

  /**
   * The lowest index that may be read. It can be below {@link #firstIndex}, because entries
   * truncated from the start of the log stay readable while their segment files are open.
   */
  private volatile long readableFrom;

  private SegmentWriter writer;
  private boolean writable;

  /**
   * Whether the last batch written to disk contains entries. If so, another batch should follow as
   * proof that the write completed. Without that proof, recovery would mistake corruption of these
   * entries for a write interrupted by a crash.
   */
  private boolean unconfirmed;

  private boolean writtenSinceCheck = true;
  private long idleSinceNanos;

  private EntryLog(Disk disk, SegmentAllocator supply) {
    this.disk = disk;
    this.supply = supply;
  }

  /**
   * Opens a log, or creates an empty one. A torn last write is dropped.
   *
   * @param appliedIndex entries after this index are verified now, and older entries in the
   *     background
   * @throws DamagedLogException if fsynced data is missing or corrupt; no file is modified in that
   *     case
   */
  public static EntryLog open(Disk disk, long appliedIndex) throws IOException {
    return open(disk, appliedIndex, SegmentSizes.DEFAULT, new SecureRandom()::nextLong);
  }

  static EntryLog open(Disk disk, long appliedIndex, SegmentSizes sizes, LongSupplier generations)
      throws IOException {
    EntryLog log = new EntryLog(disk, new SegmentAllocator(disk, sizes, generations));
    try {
      log.recover(appliedIndex);
      return log;
    } catch (IOException | RuntimeException | Error e) {
      log.close();
      throw e;
    }
  }

  private synchronized void recover(long appliedIndex) throws IOException {
    NavigableSet<Long> numbers = Segment.numbersIn(disk);
    if (numbers.isEmpty()) {
      supply.createFirst();
      numbers.add(1L);
    }
    LogRecovery.Tail tail = new LogRecovery(disk, numbers, segments).run();
    List<Segment> found = segments.all();
    for (Segment sealed : found.subList(0, found.size() - 1)) {
      if (sealed.table().next() - 1 > appliedIndex) {
        sealed.verify();
      } else {
        unverified.add(sealed);
      }
    }
    BatchHeader last = tail.batch();
    writer = SegmentWriter.at(disk, tail.segment(), last.end());
    writer.repairTail(last);
    if (!SegmentScan.finds(tail.segment(), last)) {
      // The batch was only in the page cache, which dropped it before it could be written again.
      throw new IOException("the end of the log has changed while it was being opened");
    }
    disk.syncDirectory();
    numbers.headSet(found.get(0).number()).forEach(supply::recycle);
    firstIndex = last.firstKept();
    readableFrom = firstIndex;
    lastIndex = last.index() + last.count() - 1;
    unconfirmed = last.count() > 0;
    writable = true;
  }

  public long firstIndex() {
    return firstIndex;
  }

  /** Returns the index of the last entry, or {@code firstIndex() - 1} if the log is empty. */
  public long lastIndex() {
    return lastIndex;
  }

  /** Returns the indexes of the Raft configuration entries, in ascending order. */
  public List<Long> configurations() {
    return segments.configurationsFrom(firstIndex);
  }

  /**
   * Returns the approximate disk space used by the entries from {@code first} (inclusive) to {@code
   * next} (exclusive).
   */
  public long bytesBetween(long first, long next) {
    return segments.all().stream()
        .mapToLong(segment -> segment.bytesBefore(next) - segment.bytesBefore(first))
        .sum();
  }

  /**
   * Reads an entry. Entries dropped by {@link #truncatePrefix} stay readable for some seconds.
   *
   * @return null if there is no such entry, or the log is closed
   */
  public Entry read(long index) throws IOException {
    Segment segment = index < readableFrom ? null : segments.of(index);
    try {
      return segment == null ? null : segment.read(index);
    } catch (IOException e) {
      if (segments.of(index) == null) {
        // Another thread closed the entry's segment file during the read.
        return null;
      }
      throw e;
    }
  }

  /** Appends entries whose indexes follow the last one. */
  public synchronized void append(List<Entry> entries) throws IOException {
    long expected = lastIndex + 1;
    for (Entry entry : entries) {
      if (entry.index() != expected) {
        throw new IllegalArgumentException("entry " + entry.index() + " in place of " + expected);
      }
      expected++;
    }
    write(firstIndex, lastIndex + 1, entries);
  }

  /** Drops the entries after an index. */
  public synchronized void truncateSuffix(long lastKept) throws IOException {
    if (lastKept < lastIndex) {
      write(firstIndex, Math.max(firstIndex, lastKept + 1), List.of());
    }
  }

  /**
   * Drops all entries before {@code firstKept}. If that index is past the end of the log, the log
   * becomes empty and continues at {@code firstKept}.
   */
  public synchronized void truncatePrefix(long firstKept) throws IOException {
    if (firstKept > lastIndex + 1) {
      reset(firstKept);
    } else if (firstKept > firstIndex) {
      write(firstKept, lastIndex + 1, List.of());
    }
  }

  /** Drops all entries. The next one will have this index. */
  public synchronized void reset(long nextIndex) throws IOException {
    readableFrom = nextIndex;
    write(nextIndex, nextIndex, List.of());
  }

  private void write(long firstKept, long index, List<Entry> entries) throws IOException {
    if (!writable) {
      throw new IOException("the log is closed, or a write has failed before");
    }
    // Allocate first, so that the log stays writable after an OutOfMemoryError.
    writer.reserve(entries.size());
    writable = false;
    if (!writer.fits(entries)) {
      roll(SegmentWriter.segmentBytesFor(entries));
    }
    writer.write(firstKept, index, entries);
    firstIndex = firstKept;
    lastIndex = index + entries.size() - 1;
    unconfirmed = !entries.isEmpty();
    writtenSinceCheck = true;
    writable = true;
  }

  private void roll(int bytesMin) throws IOException {
    SegmentHeader header = supply.takeAfter(writer.segment(), bytesMin);
    Segment next =
        new Segment(header, disk.open(Segment.nameOf(header.number())), new OffsetTable());
    segments.addNewest(next);
    writer.seal(header);
    writer.close();
    writer = SegmentWriter.at(disk, next, Blocks.BYTES);
  }

  /**
   * Appends an empty batch as proof that the previous batch was fsynced. Recovery then reports
   * damage to the last entries as corruption, instead of dropping them as a torn write.
   */
  private void confirm() throws IOException {
    if (writable && unconfirmed) {
      write(firstIndex, lastIndex + 1, List.of());
    }
  }

  /**
   * Does the periodic work: calls {@link #confirm} if the log is idle, recycles unused segment
   * files, and preallocates room for the next batches and the next segment.
   */
  void maintain(long nowNanos) throws IOException {
    SegmentHeader halfFull;
    long oldestNeeded;
    synchronized (this) {
      if (!writable) {
        return;
      }
      if (writtenSinceCheck) {
        writtenSinceCheck = false;
        idleSinceNanos = nowNanos;
      } else if (nowNanos - idleSinceNanos >= IDLE_NANOS) {
        confirm();
      }
      allocateAhead();
      halfFull = writer.isHalfFull() ? writer.segment() : null;
      oldestNeeded = segments.of(firstIndex).number();
    }
    unverified.removeIf(segment -> segment.number() < oldestNeeded);
    segments.retireBefore(oldestNeeded, nowNanos).forEach(supply::recycle);
    if (halfFull != null) {
      supply.preallocateAfter(halfFull);
    }
    supply.deleteSurplus();
  }

  private void allocateAhead() {
    try {
      writer.allocateAhead();
    } catch (IOException e) {
      // No entry lies there. If the disk stays full or broken, the next batch meets the error.
      LOG.debug("no room was set aside for the next entries", e);
    }
  }

  /** Verifies the next segment that was skipped at startup, if any. */
  void verifyNext() throws IOException {
    if (!unverified.isEmpty()) {
      unverified.getLast().verify();
      unverified.removeLast();
    }
  }

  /** Closes all files; idempotent. Maintenance must have ended. */
  @Override
  public synchronized void close() {
    try {
      confirm();
    } catch (IOException e) {
      LOG.warn("the log did not close cleanly: {}", e.toString());
    } finally {
      writable = false;
      segments.close();
      if (writer != null) {
        writer.close();
        writer = null;
      }
    }
  }
}
