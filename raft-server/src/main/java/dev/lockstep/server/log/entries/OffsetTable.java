package dev.lockstep.server.log.entries;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * Maps the log index of each entry in one segment file to the entry's file offset, using four bytes
 * per entry. The table may include obsolete entries, whose indexes were written again in a later
 * segment. Thread-safe.
 */
final class OffsetTable {
  /**
   * The log index of the segment's first entry, or {@code Long.MAX_VALUE} if nothing has been
   * written to the segment.
   */
  private long base = Long.MAX_VALUE;

  /**
   * The file offset of each entry. The offset of a Raft configuration entry is stored as a negative
   * number, so that startup can find these entries without reading the whole file.
   */
  private int[] offsets = new int[0];

  private int count;

  static int slot(int position, Entry.Type type) {
    return type == Entry.Type.CONFIGURATION ? -position : position;
  }

  synchronized long base() {
    return base;
  }

  /** Returns the log index that follows this segment's last entry. */
  synchronized long next() {
    return base + count;
  }

  synchronized void reserve(int more) {
    if (count + more > offsets.length) {
      offsets = Arrays.copyOf(offsets, count + count / 2 + more);
    }
  }

  /**
   * Stores the file offsets of consecutive entries starting at {@code index}, and discards any
   * offsets previously stored from that index on.
   */
  synchronized void put(long index, int[] slots) {
    if (index < base || index > next()) {
      base = index;
    }
    count = (int) (index - base);
    reserve(slots.length);
    System.arraycopy(slots, 0, offsets, count, slots.length);
    count += slots.length;
  }

  /** Returns the file offset of the entry, or -1 if the entry is not in this segment. */
  synchronized int positionOf(long index) {
    return index >= base && index < next() ? Math.abs(offsets[(int) (index - base)]) : -1;
  }

  synchronized List<Long> configurations() {
    List<Long> indexes = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      if (offsets[i] < 0) {
        indexes.add(base + i);
      }
    }
    return indexes;
  }

  /** Returns the table's encoded size after adding {@code more} entries. */
  synchronized int bytesWith(int more) {
    return Long.BYTES + (count + more) * Integer.BYTES;
  }

  synchronized ByteBuffer encode() {
    ByteBuffer out = Blocks.allocate(bytesWith(0)).putLong(base);
    out.asIntBuffer().put(offsets, 0, count);
    return out.clear();
  }

  synchronized void decode(ByteBuffer in) {
    base = in.getLong();
    count = in.remaining() / Integer.BYTES;
    offsets = new int[count];
    in.asIntBuffer().get(offsets);
  }
}
