package dev.lockstep.protocol;

import java.time.Instant;
import java.time.ZoneId;
import java.time.zone.ZoneOffsetTransition;
import java.time.zone.ZoneRules;
import java.util.Arrays;
import java.util.Base64;

/**
 * How far the clocks of a time zone are from UTC, from 1970 to 2038. That is all that SQLite's
 * {@code localtime} asks: it takes other years for one of these. The driver sends it once for each
 * connection, and writes carry it in the log, so that the answer does not depend on what a node
 * knows of time zones.
 */
public final class ZoneOffsets {
  /** The property of a {@link ClientMessage.Hello} that has it, as {@link #toText}. */
  public static final String PROPERTY = "localtime";

  /** 2038-01-18 00:00 UTC, in seconds since 1970. SQLite asks for nothing behind it. */
  public static final long LAST_SECOND = 2_147_385_600L;

  /** Stands for a zone that the leader has left out, since the statement seemed to need none. */
  public static final ZoneOffsets LEFT_OUT = new ZoneOffsets(new byte[0], new long[0], new int[1]);

  /** Bytes of an encoded one. */
  public static final int BYTES_MAX = 4 << 10;

  private static final int CHANGES_MAX = 1_000;
  private static final int DAY_SECONDS = 86_400;

  private final byte[] encoded;

  /** When the clocks were changed, in seconds since 1970, rising. */
  private final long[] changes;

  /** Seconds ahead of UTC: the first before all changes, then one behind each. */
  private final int[] offsets;

  private ZoneOffsets(byte[] encoded, long[] changes, int[] offsets) {
    this.encoded = encoded;
    this.changes = changes;
    this.offsets = offsets;
  }

  /** Null for a zone that is always UTC. */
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
    // All of them are whole hours in most zones, which makes the numbers small.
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
   * @throws ProtocolException if it makes no sense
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
   * Reads what {@link #toText} gave.
   *
   * @throws ProtocolException if it makes no sense
   */
  public static ZoneOffsets parse(String text) {
    try {
      return of(Base64.getDecoder().decode(text));
    } catch (IllegalArgumentException e) {
      throw new ProtocolException("not in Base64: " + e.getMessage());
    }
  }

  /**
   * Seconds that the zone's clocks are ahead of UTC.
   *
   * @param epochSecond since 1970, up to {@link #LAST_SECOND}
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
