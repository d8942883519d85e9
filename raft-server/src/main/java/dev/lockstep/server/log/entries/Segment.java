package dev.lockstep.server.log.entries;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Locale;
import java.util.NavigableSet;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.zip.CRC32C;

/** One file of the log, open for reading. Safe for use by several threads. */
record Segment(SegmentHeader header, Disk.Handle file, OffsetTable table) {
  private static final String SUFFIX = ".segment";
  private static final Pattern NAME = Pattern.compile("[0-9]{12}\\" + SUFFIX);

  /**
   * How many bytes are read before a record's length is known. Most records are shorter, and so
   * need only one read.
   */
  private static final int FIRST_READ_BYTES = 512;

  static String nameOf(long number) {
    return String.format(Locale.ROOT, "%012d%s", number, SUFFIX);
  }

  static NavigableSet<Long> numbersIn(Disk disk) throws IOException {
    NavigableSet<Long> numbers = new TreeSet<>();
    for (String name : disk.list()) {
      if (NAME.matcher(name).matches()) {
        numbers.add(Long.parseLong(name.replace(SUFFIX, "")));
      }
    }
    return numbers;
  }

  long number() {
    return header.number();
  }

  /**
   * Returns the entry's offset in this file, 0 if the entry precedes this segment, or the file size
   * if the entry follows this segment.
   */
  int bytesBefore(long index) {
    int position = table.positionOf(index);
    return position >= 0 ? position : index < table.base() ? 0 : header.bytes();
  }

  /** Reads an entry and compares its checksum. Returns null if it is not in this segment. */
  Entry read(long index) throws IOException {
    int position = table.positionOf(index);
    if (position < 0) {
      return null;
    }
    int rest = header.bytes() - position;
    ByteBuffer start = file.read(position, Math.min(FIRST_READ_BYTES, rest));
    RecordHeader record = RecordHeader.decode(start, index, rest);
    if (record == null) {
      throw DamagedLogException.at(number(), position);
    }
    byte[] data = new byte[record.length()];
    int known = Math.min(data.length, start.remaining());
    start.get(data, 0, known);
    file.read((long) position + start.position(), data, known, data.length - known);
    CRC32C crc = record.beginChecksum(header.generation());
    crc.update(data);
    if (!record.matches(crc)) {
      throw DamagedLogException.at(number(), position);
    }
    return new Entry(index, record.term(), record.type(), ByteBuffer.wrap(data));
  }

  /** Reads the seal (footer) of this full segment, and throws if the seal is missing or corrupt. */
  Seal seal() throws IOException {
    Seal seal = Seal.read(file, header);
    if (seal == null) {
      throw DamagedLogException.of(number(), "has a damaged table of its entries");
    }
    return seal;
  }

  /**
   * Checks a completed (sealed) segment file for corruption, by reading all of it and verifying
   * every checksum.
   */
  void verify() throws IOException {
    BatchHeader last = SegmentScan.run(this, new OffsetTable());
    int end = last == null ? Blocks.BYTES : last.end();
    if (end != seal().end()) {
      throw DamagedLogException.at(number(), end);
    }
  }
}
