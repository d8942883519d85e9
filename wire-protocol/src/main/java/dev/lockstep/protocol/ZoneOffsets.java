package dev.lockstep.protocol;

import java.time.Instant;
import java.time.ZoneId;
import java.time.zone.ZoneOffsetTransition;
import java.time.zone.ZoneRules;
import java.util.Arrays;
import java.util.Base64;

/**
 * A time zone's UTC offsets from 1970 to 2038, for SQLite's {@code localtime} modifier. Other years
 * are not needed, because SQLite maps them to a year in this range.
 *
 * <p>The driver sends the offsets once per connection. They are also stored with writes in the Raft
 * log, so that results do not depend on a node's own time zone database.
 */
public final class ZoneOffsets {
  /**
   * The name of the {@link ClientMessage.Hello} property in which the client sends its time zone
   * offsets, in the format of {@link #toText}.
   */
  public static final String PROPERTY = "localtime";

  /** 2038-01-18 00:00 UTC in epoch seconds. SQLite never looks up a later time. */
  public static final long LAST_SECOND = 2_147_385_600L;

  /**
   * A placeholder that means that a log entry does not include the client's time zone. The leader
   * leaves the zone out if the statement does not appear to use local time.
   */
  public static final ZoneOffsets LEFT_OUT = new ZoneOffsets(new byte[0], new long[0], new int[1]);

  /** The maximum size of the encoded offsets. */
  public static final int BYTES_MAX = 4 << 10;

  private static final int CHANGES_MAX = 1_000;
  private static final int DAY_SECONDS = 86_400;

  private final byte[] encoded;

  /** The times at which the offset changes, in epoch seconds and ascending order. */
  private final long[] changes;

  /** The offsets from UTC in seconds: the initial offset, then the offset after each change. */
  private final int[] offsets;

  private ZoneOffsets(byte[] encoded, long[] changes, int[] offsets) {
    this.encoded = encoded;
    this.changes = changes;
    this.offsets = offsets;
  }

  /** Returns the zone's offsets, or null if the zone always equals UTC. */
  public static ZoneOffsets of(ZoneId zone) {
    ZoneRules rules = zone.getRules();
    long[] changes = new long[CHANGES_MAX];
    int[] offsets = new int[CHANGES_MAX + 1];
    offsets[0] = rules.getOffset(Instant.EPOCH).getTotalSeconds();
    boolean utc = offsets[0] == 0;
    int count = 0;
    ZoneOffsetTransition next = rules.nextTransition(Instant.EPOCH);
    while (next != null && next.toEpochSecond() <= LAST_SECOND && count < CHANGES_MAX) {
      changes[count++] = next.toEpochSecond();
      offsets[count] = next.getOffsetAfter().getTotalSeconds();
      utc &= offsets[count] == 0;
      next = rules.nextTransition(next.getInstant());
    }
    if (utc) {
      return null;
    }
    changes = Arrays.copyOf(changes, count);
    offsets = Arrays.copyOf(offsets, count + 1);
    return new ZoneOffsets(encode(changes, offsets), changes, offsets);
  }

  private static byte[] encode(long[] changes, int[] offsets) {
    // To shorten the encoding, divide all times and offsets by their greatest common divisor. In
    // most zones that is one hour.
    long unit = DAY_SECONDS;
    for (long change : changes) {
      unit = commonDivisor(unit, change);
    }
    for (int offset : offsets) {
      unit = commonDivisor(unit, Math.abs(offset));
    }
    WireWriter out = new WireWriter(64, BYTES_MAX);
    out.writeVarLong(unit);
    out.writeSignedVarLong(offsets[0] / unit);
    out.writeVarInt(changes.length);
    long before = 0;
    for (int i = 0; i < changes.length; i++) {
      out.writeVarLong((changes[i] - before) / unit);
      out.writeSignedVarLong(offsets[i + 1] / unit);
      before = changes[i];
    }
    return out.toByteArray();
  }

  private static long commonDivisor(long a, long b) {
    return b == 0 ? a : commonDivisor(b, a % b);
  }

  /**
   * Reads what {@link #encode(WireWriter)} wrote.
   *
   * @throws ProtocolException if the bytes are malformed
   */
  public static ZoneOffsets decode(WireReader in) {
    return of(in.readBytes(BYTES_MAX, "bytes of a time zone"));
  }

  private static ZoneOffsets of(byte[] encoded) {
    if (encoded.length == 0) {
      return LEFT_OUT;
    }
    WireReader in = new WireReader(encoded);
    int unit = in.readNonNegativeInt(DAY_SECONDS, "unit of a time zone");
    long first = in.readSignedVarLong();
    int count = in.readCount(CHANGES_MAX, "changes of a time zone");
    long[] changes = new long[count];
    int[] offsets = new int[count + 1];
    offsets[0] = checkOffset(first, unit);
    long before = 0;
    for (int i = 0; i < count; i++) {
      int units = in.readNonNegativeInt((int) LAST_SECOND, "time until a change");
      if (units == 0 && i > 0) {
        throw new ProtocolException("two changes of a time zone at once");
      }
      before += (long) unit * units;
      changes[i] = before;
      offsets[i + 1] = checkOffset(in.readSignedVarLong(), unit);
    }
    in.expectEnd();
    return new ZoneOffsets(encoded, changes, offsets);
  }

  private static int checkOffset(long units, int unit) {
    if (units < -DAY_SECONDS || units > DAY_SECONDS || Math.abs(units * unit) >= DAY_SECONDS) {
      throw new ProtocolException("a time zone that is a day or more from UTC");
    }
    return (int) (units * unit);
  }

  public void encode(WireWriter out) {
    out.writeBytes(encoded);
  }

  /** The encoded bytes in Base64. */
  public String toText() {
    return Base64.getEncoder().encodeToString(encoded);
  }

  /**
   * Parses the output of {@link #toText}.
   *
   * @throws ProtocolException if the text is malformed
   */
  public static ZoneOffsets parse(String text) {
    try {
      return of(Base64.getDecoder().decode(text));
    } catch (IllegalArgumentException e) {
      throw new ProtocolException("not in Base64: " + e.getMessage());
    }
  }

  /**
   * Returns the zone's offset from UTC, in seconds, at the given time.
   *
   * @param epochSecond the time in seconds since 1970, at most {@link #LAST_SECOND}
   */
  public int at(long epochSecond) {
    int place = Arrays.binarySearch(changes, epochSecond);
    return offsets[place >= 0 ? place + 1 : -place - 1];
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof ZoneOffsets zone && Arrays.equals(encoded, zone.encoded);
  }

  @Override
  public int hashCode() {
    return Arrays.hashCode(encoded);
  }
}
