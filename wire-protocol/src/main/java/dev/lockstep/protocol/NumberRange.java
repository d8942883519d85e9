package dev.lockstep.protocol;

import java.util.ArrayList;
import java.util.List;

/**
 * A range of values of an SQL sequence, reserved through the Raft log for one request in a
 * transaction.
 *
 * @param sequence the sequence name in lower case
 * @param increment the difference between consecutive values
 * @param count the number of values, at least 1
 */
public record NumberRange(String sequence, long first, long increment, long count) {
  /** The maximum number of sequence ranges that one request in a transaction can reserve. */
  public static final int RANGES_MAX = 1_024;

  public NumberRange {
    if (count <= 0) {
      throw new IllegalArgumentException("a range of " + count + " numbers");
    }
  }

  /** Returns the value at a zero-based index of this range. */
  public long number(long index) {
    return first + increment * index;
  }

  /** Writes the ranges, preceded by their count. The list must not be empty. */
  public static void encodeAll(WireWriter out, List<NumberRange> ranges) {
    out.writeVarInt(ranges.size());
    for (NumberRange range : ranges) {
      out.writeString(range.sequence);
      out.writeSignedVarLong(range.first);
      out.writeSignedVarLong(range.increment);
      out.writeVarLong(range.count);
    }
  }

  public static List<NumberRange> decodeAll(WireReader in) {
    int size = in.readCount(RANGES_MAX, "ranges of numbers");
    if (size == 0) {
      throw new ProtocolException("no range of numbers");
    }
    List<NumberRange> ranges = new ArrayList<>(Math.min(size, 16));
    for (int i = 0; i < size; i++) {
      String sequence = in.readString(Limits.NAME_BYTES_MAX, "bytes of the name of a sequence");
      long first = in.readSignedVarLong();
      long increment = in.readSignedVarLong();
      long count = in.readNonNegativeLong("count of numbers");
      if (count == 0) {
        throw new ProtocolException("a range without numbers");
      }
      ranges.add(new NumberRange(sequence, first, increment, count));
    }
    return ranges;
  }
}
