package dev.lockstep.sql.runtime.value;

import static java.util.Comparator.comparing;

import dev.lockstep.sql.runtime.error.SqlState;
import java.io.ByteArrayOutputStream;
import java.math.BigDecimal;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.util.Comparator;

/**
 * A range of numbers, dates or timestamps: all values between two {@linkplain Cut cuts} of the
 * number line. Its operators only compare cuts, so they are the same for all {@link RangeType}s.
 */
public record Range(Cut lower, Cut upper) {
  public static final Range EMPTY = new Range(Cut.FIRST, Cut.FIRST);

  /** The bounds of dates and timestamps that lie beyond all others, and still count as values. */
  static final String INFINITY = "infinity";

  static final String MINUS_INFINITY = "-infinity";

  /**
   * A place just below or just above a value. {@code [1} and {@code 1)} are the cut below 1, and
   * {@code (1} and {@code 1]} the cut above it.
   *
   * @param text the value as a range shows it, or null for a missing bound
   * @param position the number itself, or the seconds since 1970
   */
  public record Cut(String text, BigDecimal position, boolean isAbove) {
    private static final Comparator<Cut> ORDER =
        comparing(Cut::position).thenComparing(Cut::isAbove);

    /** Greater than any number that can be written. */
    private static final BigDecimal FAR = BigDecimal.ONE.scaleByPowerOfTen(1_000_000);

    static final Cut FIRST = new Cut(null, FAR.scaleByPowerOfTen(1).negate(), true);
    static final Cut LAST = new Cut(null, FAR.scaleByPowerOfTen(1), false);

    /**
     * Returns a cut beside a value, which has the form that a stored range or a column gives it.
     */
    public static Cut at(Object value, boolean isAbove) throws InvalidValueException {
      if (value instanceof String text && text.endsWith(INFINITY)) {
        return new Cut(text, text.equals(INFINITY) ? FAR : FAR.negate(), isAbove);
      } else if (value instanceof String text && isMoment(text)) {
        LocalDateTime moment = Timestamps.parse(withoutZone(text));
        BigDecimal seconds = BigDecimal.valueOf(moment.toEpochSecond(ZoneOffset.UTC));
        return new Cut(text, seconds.add(BigDecimal.valueOf(moment.getNano(), 9)), isAbove);
      }
      BigDecimal number = Decimals.of(value);
      return new Cut(number.toPlainString(), number, isAbove);
    }

    private static boolean isMoment(String text) {
      return text.startsWith("-", 4) && text.startsWith("-", 7);
    }

    /** Saves the slower parsing of an offset. */
    private static String withoutZone(String text) {
      return text.endsWith("+00") ? text.substring(0, text.length() - 3) : text;
    }

    public boolean isBefore(Cut other) {
      return ORDER.compare(this, other) < 0;
    }

    boolean isInfinity() {
      return text != null && text.endsWith(INFINITY);
    }

    /** Returns the value as a column stores it, or null for a missing bound. */
    public Object value() throws InvalidValueException {
      if (text == null) {
        return null;
      } else if (isInfinity()) {
        throw new InvalidValueException(
            InvalidValueException.DATETIME_OVERFLOW,
            "the bound " + text + " exists only within a range; write NULL for a missing bound");
      } else if (!isMoment(text)) {
        return WideDecimal.stored(position);
      }
      return Timestamps.isStoredDate(text) ? text : Timestamps.text(Timestamps.parse(text));
    }

    /**
     * Returns bytes in the order of the cuts: the sign, the exponent, the digits, an end mark and
     * the side. No key begins with another. Indexes store keys, so this never changes.
     */
    public byte[] key() {
      BigDecimal number = position.stripTrailingZeros();
      byte[] digits = number.unscaledValue().abs().toString().getBytes(StandardCharsets.US_ASCII);
      ByteBuffer key = ByteBuffer.allocate(digits.length + Integer.BYTES + 3);
      key.put((byte) (number.signum() + 2));
      key.putInt(Decimals.integerDigits(number) ^ Integer.MIN_VALUE).put(digits).put((byte) 0);
      for (int i = 1; number.signum() < 0 && i < key.position(); i++) {
        key.put(i, (byte) ~key.get(i));
      }
      return key.put((byte) (isAbove ? 1 : 0)).array();
    }
  }

  /** Returns the range between two cuts, which is empty unless they are in order. */
  static Range between(Cut lower, Cut upper) {
    return lower.isBefore(upper) ? new Range(lower, upper) : EMPTY;
  }

  /** Reads a stored range of any type. */
  public static Range ofStored(Object value) throws InvalidValueException {
    RangeText parts = RangeText.parse(value);
    return parts.isEmpty()
        ? EMPTY
        : between(
            parts.lower() == null ? Cut.FIRST : Cut.at(parts.lower(), !parts.includesLower()),
            parts.upper() == null ? Cut.LAST : Cut.at(parts.upper(), parts.includesUpper()));
  }

  /** Returns the stored form. */
  public String text() {
    return isEmpty()
        ? RangeText.EMPTY.toString()
        : new RangeText(false, lower.text, includesLower(), upper.text, includesUpper()).toString();
  }

  /** Returns bytes in PostgreSQL's order: the empty range first, and all others by their cuts. */
  public byte[] key() {
    ByteArrayOutputStream key = new ByteArrayOutputStream();
    key.writeBytes(lower.key());
    key.writeBytes(upper.key());
    return key.toByteArray();
  }

  public boolean isEmpty() {
    return !lower.isBefore(upper);
  }

  public boolean includesLower() {
    return lower.text != null && !lower.isAbove;
  }

  public boolean includesUpper() {
    return upper.text != null && upper.isAbove;
  }

  public boolean contains(Range other) {
    return other.isEmpty() || (!other.lower.isBefore(lower) && !upper.isBefore(other.upper));
  }

  public boolean overlaps(Range other) {
    return lower.isBefore(other.upper) && other.lower.isBefore(upper);
  }

  /** Computes {@code <<}. */
  public boolean isLeftOf(Range other) {
    return haveValues(other) && !other.lower.isBefore(upper);
  }

  /** Computes {@code &<}. */
  public boolean endsNoLaterThan(Range other) {
    return haveValues(other) && !other.upper.isBefore(upper);
  }

  /** Computes {@code &>}. */
  public boolean beginsNoEarlierThan(Range other) {
    return haveValues(other) && !lower.isBefore(other.lower);
  }

  public boolean isAdjacentTo(Range other) {
    return haveValues(other) && !overlaps(other) && !leavesGapTo(other);
  }

  private boolean haveValues(Range other) {
    return !isEmpty() && !other.isEmpty();
  }

  private boolean leavesGapTo(Range other) {
    return haveValues(other) && (upper.isBefore(other.lower) || other.upper.isBefore(lower));
  }

  /** Returns the smallest range that contains both. */
  public Range span(Range other) {
    if (!haveValues(other)) {
      return isEmpty() ? other : this;
    }
    return new Range(
        lower.isBefore(other.lower) ? lower : other.lower,
        other.upper.isBefore(upper) ? upper : other.upper);
  }

  public Range union(Range other) throws InvalidValueException {
    if (leavesGapTo(other)) {
      throw invalid("result of range union would not be contiguous");
    }
    return span(other);
  }

  public Range intersection(Range other) {
    return between(
        lower.isBefore(other.lower) ? other.lower : lower,
        other.upper.isBefore(upper) ? other.upper : upper);
  }

  public Range difference(Range other) throws InvalidValueException {
    if (!overlaps(other)) {
      return this;
    }
    Range before = between(lower, other.lower);
    Range after = between(other.upper, upper);
    if (before.haveValues(after)) {
      throw invalid("result of range difference would not be contiguous");
    }
    return before.span(after);
  }

  static InvalidValueException invalid(String message) {
    return new InvalidValueException(SqlState.DATA_EXCEPTION.code(), message);
  }
}
