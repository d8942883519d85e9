package dev.lockstep.server.log.entries;

import java.io.IOException;
import java.util.NavigableSet;

/**
 * Reads the log's segment files at startup, without modifying them. The most recent write records
 * the log's first index. Recovery then loads the offset tables of the segments, newest first, until
 * it reaches that index. Any older files are free for reuse.
 */
final class LogRecovery {
  private final Disk disk;
  private final NavigableSet<Long> numbers;
  private final Segments segments;

  /** The segment that is being written, and its last whole batch. */
  record Tail(Segment segment, BatchHeader batch) {}

  /**
   * Prepares the recovery of the segment files with the given numbers.
   *
   * @param segments receives the opened segments; the caller must close it, even after a failure
   */
  LogRecovery(Disk disk, NavigableSet<Long> numbers, Segments segments) {
    this.disk = disk;
    this.numbers = numbers;
    this.segments = segments;
  }

  Tail run() throws IOException {
    Tail tail = findTail();
    Segment later = tail.segment();
    long foundFrom = later.table().base();
    while (foundFrom > tail.batch().firstKept()) {
      Segment segment = require(later.number() - 1);
      Seal seal = segment.seal();
      segment.table().decode(seal.table());
      if (seal.nextGeneration() != later.header().generation()
          || segment.table().next() < foundFrom) {
        throw notContinued(later.number());
      }
      foundFrom = Math.min(foundFrom, segment.table().base());
      later = segment;
    }
    return tail;
  }

  private Tail findTail() throws IOException {
    long number = numbers.last();
    Segment newest = open(number);
    BatchHeader batch = newest == null ? null : SegmentScan.run(newest, newest.table());
    if (batch != null) {
      if (Seal.read(newest.file(), newest.header()) != null) {
        throw missing(number + 1);
      }
      return new Tail(newest, batch);
    }
    if (!numbers.contains(number - 1)) {
      throw newest == null
          ? badHeader(number)
          : DamagedLogException.of(number, "is empty, and the segment before it is missing");
    }
    segments.close();
    return tailBefore(number, newest);
  }

  /**
   * Finds the end of the log in the second newest segment. Used when the newest file has no batch,
   * because it was only preallocated or its first write was torn.
   *
   * @param spare the newest segment, or null if its header is invalid, which is an error if the
   *     previous segment is already sealed
   */
  private Tail tailBefore(long spareNumber, Segment spare) throws IOException {
    Segment segment = require(spareNumber - 1);
    BatchHeader batch = SegmentScan.run(segment, segment.table());
    if (batch == null) {
      throw DamagedLogException.at(segment.number(), Blocks.BYTES);
    }
    Seal seal = Seal.read(segment.file(), segment.header());
    if (seal != null) {
      if (spare == null) {
        throw badHeader(spareNumber);
      }
      if (seal.nextGeneration() != spare.header().generation()) {
        throw notContinued(spareNumber);
      }
      if (seal.end() != batch.end()) {
        throw DamagedLogException.at(segment.number(), batch.end());
      }
    }
    return new Tail(segment, batch);
  }

  private Segment require(long number) throws IOException {
    if (!numbers.contains(number)) {
      throw missing(number);
    }
    Segment segment = open(number);
    if (segment == null) {
      throw badHeader(number);
    }
    return segment;
  }

  /**
   * Opens a segment file and adds it to {@link #segments}. Returns null if the file has no valid
   * header.
   */
  private Segment open(long number) throws IOException {
    Disk.Handle file = disk.open(Segment.nameOf(number));
    Segment segment = null;
    try {
      SegmentHeader header = SegmentHeader.read(file, number);
      if (header != null) {
        segment = new Segment(header, file, new OffsetTable());
        segments.addOldest(segment);
      }
      return segment;
    } finally {
      if (segment == null) {
        file.close();
      }
    }
  }

  private static DamagedLogException missing(long number) {
    return DamagedLogException.of(number, "is missing");
  }

  private static DamagedLogException badHeader(long number) {
    return DamagedLogException.of(number, "is damaged at byte 0, or has the wrong length");
  }

  private static DamagedLogException notContinued(long number) {
    return DamagedLogException.of(number, "does not continue the segment before it");
  }
}
