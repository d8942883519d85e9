package dev.lockstep.protocol;

import java.time.Instant;
import java.time.LocalDate;
import java.time.Year;
import java.time.ZoneId;
import java.time.zone.ZoneOffsetTransition;
import java.time.zone.ZoneRules;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.function.LongToIntFunction;

/**
 * A time zone's UTC offsets. SQLite's {@code localtime} modifier needs only those from 1970 to
 * 2038, because it maps other years to this range. A session's zone is {@linkplain #isComplete
 * complete}.
 *
 * <p>The driver sends the offsets once per connection. They are also stored with writes in the Raft
 * log, so that results do not depend on a node's own time zone database.
 */
public final class ZoneOffsets implements LongToIntFunction {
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
  public static final ZoneOffsets LEFT_OUT =
      new ZoneOffsets(new byte[0], new long[0], new int[1], false);

  /** The maximum size of the encoded offsets. */
  public static final int BYTES_MAX = 8 << 10;

  private static final int CHANGES_MAX = 1_000;
  private static final int DAY_SECONDS = 86_400;

  /**
   * A complete zone lists its changes up to the end of this year. The 28 years up to it have every
   * possible calendar, so a later year has the offsets of one of them.
   */
  private static final int LAST_YEAR = 2065;

  private static final long END_SECOND =
      LocalDate.of(LAST_YEAR + 1, 1, 1).toEpochDay() * DAY_SECONDS;

  /** No zone has changed its offset before 1800. */
  private static final long FIRST_SECOND = LocalDate.of(1800, 1, 1).toEpochDay() * DAY_SECONDS;

  /** Stands where the encoding of a zone that is not complete has its unit, which is never zero. */
  private static final int COMPLETE = 0;

  /** Most changes are a whole number of these seconds apart. */
  private static final int HOUR_SECONDS = 3600;

  private final byte[] encoded;

  /** The times at which the offset changes, in epoch seconds and ascending order. */
  private final long[] changes;

  /** The offsets from UTC in seconds: the initial offset, then the offset after each change. */
  private final int[] offsets;

  private final boolean isComplete;

  private ZoneOffsets(byte[] encoded, long[] changes, int[] offsets, boolean isComplete) {
    this.isComplete = isComplete;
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
    return new ZoneOffsets(encode(changes, offsets), changes, offsets, false);
  }

  /** Returns a complete zone, or null if the zone always equals UTC. It needs log format 5. */
  public static ZoneOffsets ofAllYears(ZoneId zone) {
    ZoneRules rules = zone.getRules();
    Instant start = Instant.ofEpochSecond(FIRST_SECOND);
    List<ZoneOffsetTransition> changes = new ArrayList<>();
    for (ZoneOffsetTransition next = rules.nextTransition(start);
        next != null && next.toEpochSecond() < END_SECOND && changes.size() < CHANGES_MAX;
        next = rules.nextTransition(next.getInstant())) {
      changes.add(next);
    }
    int offset = rules.getOffset(start).getTotalSeconds();
    if (offset == 0 && changes.isEmpty()) {
      return null;
    }
    WireWriter out = new WireWriter(64, BYTES_MAX);
    out.writeVarLong(COMPLETE);
    writeSeconds(out, offset);
    out.writeVarInt(changes.size());
    long before = FIRST_SECOND;
    for (ZoneOffsetTransition change : changes) {
      writeSeconds(out, change.toEpochSecond() - before);
      writeSeconds(out, change.getOffsetAfter().getTotalSeconds());
      before = change.toEpochSecond();
    }
    return of(out.toByteArray());
  }

  /** Writes whole hours as an even number, and other seconds as an odd one. */
  private static void writeSeconds(WireWriter out, long seconds) {
    out.writeSignedVarLong(
        seconds % HOUR_SECONDS == 0 ? seconds / HOUR_SECONDS * 2 : seconds * 2 + 1);
  }

  private static long readSeconds(WireReader in) {
    long number = in.readSignedVarLong();
    long max = 2 * (END_SECOND - FIRST_SECOND);
    if (number < -max || number > max) {
      throw new ProtocolException("a time zone with a change outside its years");
    }
    return number % 2 == 0 ? number / 2 * HOUR_SECONDS : number >> 1;
  }

  private static ZoneOffsets readComplete(WireReader in, byte[] encoded) {
    int first = checkOffset(readSeconds(in), 1);
    long[] changes = new long[in.readCount(CHANGES_MAX, "changes of a time zone")];
    int[] offsets = new int[changes.length + 1];
    offsets[0] = first;
    long before = FIRST_SECOND;
    for (int i = 0; i < changes.length; i++) {
      changes[i] = before + readSeconds(in);
      if (changes[i] <= before) {
        throw new ProtocolException("the changes of a time zone are out of order");
      }
      before = changes[i];
      offsets[i + 1] = checkOffset(readSeconds(in), 1);
    }
    in.expectEnd();
    return new ZoneOffsets(encoded, changes, offsets, true);
  }

  /** Whether the offsets cover all years. */
  public boolean isComplete() {
    return isComplete;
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
    if (unit == COMPLETE) {
      return readComplete(in, encoded);
    }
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
    return new ZoneOffsets(encoded, changes, offsets, false);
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
   * @param epochSecond the time in seconds since 1970, at most {@link #LAST_SECOND} unless the zone
   *     is complete
   */
  public int at(long epochSecond) {
    int place = Arrays.binarySearch(changes, isComplete ? inListedYear(epochSecond) : epochSecond);
    return offsets[place >= 0 ? place + 1 : -place - 1];
  }

  @Override
  public int applyAsInt(long epochSecond) {
    return at(epochSecond);
  }

  /** Moves a time after {@link #LAST_YEAR} to the latest listed year with the same calendar. */
  private static long inListedYear(long second) {
    if (second < END_SECOND) {
      return second;
    }
    LocalDate start = LocalDate.ofEpochDay(second / DAY_SECONDS).withDayOfYear(1);
    Year year = Year.of(LAST_YEAR);
    while (year.isLeap() != start.isLeapYear()
        || year.atDay(1).getDayOfWeek() != start.getDayOfWeek()) {
      year = year.minusYears(1);
    }
    return second - (start.toEpochDay() - year.atDay(1).toEpochDay()) * DAY_SECONDS;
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
