package dev.lockstep.protocol;

import java.util.ArrayList;
import java.util.List;

/**
 * Numbers of a sequence that the log has set aside for a step of a transaction. Since version 2 of
 * the protocol.
 *
 * @param sequence its name, in lower case
 * @param increment what is added for each number after the first
 * @param count more than 0
 */
public record NumberRange(String sequence, long first, long increment, long count) {
  /** Ranges of one step. */
  public static final int RANGES_MAX = 1_024;

  public NumberRange {
    if (count <= 0) {
      throw new IllegalArgumentException("a range of " + count + " numbers");
    }
  }

  /** One of them, counted from 0. */
  public long number(long index) {
    return first + increment * index;
  }

  /** Writes a list of at least one. */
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
