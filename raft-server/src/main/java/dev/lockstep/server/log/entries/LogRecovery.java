package dev.lockstep.server.log.entries;

import java.io.IOException;
import java.util.NavigableSet;

/**
 * Reads the log's segment files at startup, without modifying them. Recovery first finds the last
 * complete write, which records the index of the log's first entry. It then goes back through the
 * segments and loads the file offsets of their entries, until it reaches that first entry. Any
 * older files are free for reuse.
 */
final class LogRecovery {
  private final Disk disk;
  private final NavigableSet<Long> numbers;
  private final Segments segments;

  /**
   * The end of the log: the last segment file in use, and the last batch of entries that was
   * written to it completely.
   */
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
   * Finds the end of the log when the newest segment file contains no complete write. That happens
   * if the file was only preallocated, or a crash interrupted its first write. The log then ends in
   * the preceding segment.
   *
   * @param spare the newest segment, or null if its header is invalid. An invalid header counts as
   *     damage if the preceding segment is already marked as finished (sealed)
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
