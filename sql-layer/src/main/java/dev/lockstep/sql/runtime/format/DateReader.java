package dev.lockstep.sql.runtime.format;

import dev.lockstep.sql.runtime.format.DateTemplate.Field;
import dev.lockstep.sql.runtime.regex.CharacterClass;
import dev.lockstep.sql.runtime.value.InvalidValueException;
import dev.lockstep.sql.runtime.value.SessionZone;
import dev.lockstep.sql.runtime.value.Timestamps;
import dev.lockstep.sql.syntax.text.SqlNames;
import java.time.DateTimeException;
import java.time.DayOfWeek;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.Month;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Reads a text by a {@link DateTemplate}, as leniently as PostgreSQL's {@code to_timestamp}. */
final class DateReader {
  private enum Part {
    YEAR,
    MONTH,
    DAY,
    DAY_OF_YEAR,
    WEEKDAY,
    HALF_DAY,
    HOUR,
    MINUTE,
    SECOND,
    NANO,
    ZONE_HOUR,
    ZONE_MINUTE
  }

  private static final int DIGITS_MAX = 9;
  private static final Pattern NUMERIC = Pattern.compile("Y+|MM|D+|HH.*|MI|SS|MS|US|FF.|TZM|\\d");

  private final String text;
  private final Map<Part, Integer> parts = new EnumMap<>(Part.class);
  private int position;
  private boolean hasTwelveHours;
  private int zoneSign = 1;

  /**
   * How many more blanks and separators the text has had than the template, since the last field.
   */
  private int surplus;

  /** Whether the current number ends after its usual digits, because another number follows. */
  private boolean hasFixedWidth;

  DateReader(String text, String template) throws InvalidValueException {
    this.text = text;
    List<Field> fields = DateTemplate.of(template).fields();
    skipBlanks();
    for (int i = 0; i < fields.size() && position < text.length(); i++) {
      Field field = fields.get(i);
      if (field.name().isEmpty()) {
        skipLiteral(field.element());
        continue;
      }
      hasFixedWidth =
          field.padded()
              && field.ordinal().isEmpty()
              && i + 1 < fields.size()
              && NUMERIC.matcher(SqlNames.upper(fields.get(i + 1).spelling())).matches();
      skipBlanks();
      read(field);
      position += field.ordinal().length();
      surplus = 0;
      skipBlanks();
    }
  }

  String date() throws InvalidValueException {
    return Timestamps.text(local().toLocalDate());
  }

  /** Returns the instant. The zone applies if the text has no offset. */
  String instant(SessionZone zone) throws InvalidValueException {
    if (!parts.containsKey(Part.ZONE_HOUR) && !parts.containsKey(Part.ZONE_MINUTE)) {
      return Timestamps.text(zone.toInstant(local()));
    } else if (get(Part.ZONE_HOUR) > 15 || get(Part.ZONE_MINUTE) > 59) {
      throw outOfRange();
    }
    return Timestamps.text(
        local().minusMinutes(zoneSign * (get(Part.ZONE_HOUR) * 60L + get(Part.ZONE_MINUTE))));
  }

  private LocalDateTime local() throws InvalidValueException {
    int hour = get(Part.HOUR);
    if (hasTwelveHours) {
      if (hour < 1 || hour > 12) {
        throw malformed("the hour is invalid for the 12-hour clock; use HH24");
      }
      hour = hour % 12 + 12 * get(Part.HALF_DAY);
    }
    try {
      LocalDate base = LocalDate.ofYearDay(get(Part.YEAR), Math.max(1, get(Part.DAY_OF_YEAR)));
      return LocalDate.of(
              base.getYear(),
              get(Part.MONTH) > 1 ? get(Part.MONTH) : base.getMonthValue(),
              get(Part.DAY) > 1 ? get(Part.DAY) : base.getDayOfMonth())
          .atTime(hour, get(Part.MINUTE), get(Part.SECOND), get(Part.NANO));
    } catch (DateTimeException e) {
      throw outOfRange();
    }
  }

  private void read(Field field) throws InvalidValueException {
    String name = field.name();
    switch (name) {
      case "YYYY" -> set(Part.YEAR, number(4));
      case "YYY", "YY", "Y" -> set(Part.YEAR, shortYear(digits(name.length())));
      case "MM" -> set(Part.MONTH, number(2));
      case "MONTH", "MON" -> set(Part.MONTH, 1 + oneOf(names(Month.values(), name.equals("MON"))));
      case "DAY", "DY" -> set(Part.WEEKDAY, oneOf(names(DayOfWeek.values(), name.equals("DY"))));
      case "DD" -> set(Part.DAY, number(2));
      case "DDD" -> set(Part.DAY_OF_YEAR, number(3));
      case "HH24", "HH12", "HH" -> {
        hasTwelveHours |= !name.equals("HH24");
        set(Part.HOUR, number(2));
      }
      case "AM", "PM", "A.M.", "P.M." -> {
        hasTwelveHours = true;
        set(Part.HALF_DAY, oneOf(List.of("A" + name.substring(1), "P" + name.substring(1))));
      }
      case "MI" -> set(Part.MINUTE, number(2));
      case "SS" -> set(Part.SECOND, number(2));
      case "MS", "US", "FF1", "FF2", "FF3", "FF4", "FF5", "FF6" ->
          set(Part.NANO, nanos(DateTemplate.fractionDigits(name)));
      case "TZH" -> {
        boolean hasSign = peek() == '+' || peek() == '-';
        position += hasSign ? 1 : 0;
        zoneSign = (hasSign || surplus > 0) && text.startsWith("-", position - 1) ? -1 : 1;
        set(Part.ZONE_HOUR, number(2));
      }
      case "TZM" -> set(Part.ZONE_MINUTE, number(2));
      default -> throw field.element().unsupported("to_timestamp() or to_date");
    }
  }

  /** Completes a year of fewer than four digits to the one that is nearest to 2020. */
  private static int shortYear(String digits) {
    int year = Integer.parseInt(digits);
    if (digits.length() >= 4) {
      return year;
    }
    return year + (year >= 520 ? 1000 : year >= 70 && year < 100 ? 1900 : 2000);
  }

  private int nanos(int width) throws InvalidValueException {
    String digits = digits(width);
    if (digits.length() > width) {
      throw outOfRange();
    }
    return Integer.parseInt(digits + "0".repeat(DIGITS_MAX - digits.length()));
  }

  private int number(int width) throws InvalidValueException {
    return Integer.parseInt(digits(width));
  }

  private String digits(int width) throws InvalidValueException {
    int start = position;
    while (CharacterClass.DIGIT.test(peek()) && !(hasFixedWidth && position - start == width)) {
      position++;
    }
    if (position - start < (hasFixedWidth ? width : 1)) {
      throw malformed("expected a digit at character " + (position + 1));
    } else if (position - start >= DIGITS_MAX) {
      throw outOfRange();
    }
    return text.substring(start, position);
  }

  private static List<String> names(Enum<?>[] values, boolean abbreviated) {
    return Stream.of(values)
        .map(value -> abbreviated ? value.name().substring(0, 3) : value.name())
        .toList();
  }

  private int oneOf(List<String> words) throws InvalidValueException {
    for (int i = 0; i < words.size(); i++) {
      int end = position + words.get(i).length();
      if (end <= text.length() && SqlNames.same(text.substring(position, end), words.get(i))) {
        position = end;
        return i;
      }
    }
    throw malformed("expected a word such as " + words.get(0) + " at character " + (position + 1));
  }

  /** A separator skips any one separator, and another literal skips any one character. */
  private void skipLiteral(TemplateElement literal) {
    boolean skips =
        !literal.quoted() && isSeparator(literal.text().charAt(0))
            ? isSeparator(peek())
            : surplus <= 0;
    if (skips) {
      position = text.offsetByCodePoints(position, 1);
    } else {
      surplus--;
    }
  }

  private static boolean isSeparator(int c) {
    return CharacterClass.ASCII.test(c) && !CharacterClass.ALNUM.test(c);
  }

  private void skipBlanks() {
    for (; CharacterClass.SPACE.test(peek()); position++) {
      surplus++;
    }
  }

  private int peek() {
    return position < text.length() ? text.charAt(position) : -1;
  }

  private int get(Part part) {
    return parts.getOrDefault(part, 0);
  }

  private void set(Part part, int value) throws InvalidValueException {
    Integer earlier = parts.put(part, value);
    if (earlier != null && earlier != value) {
      throw malformed("a field has conflicting values");
    }
  }

  private static InvalidValueException malformed(String problem) {
    return new InvalidValueException(
        InvalidValueException.DATETIME_FORMAT, "the text does not fit the template: " + problem);
  }

  private static InvalidValueException outOfRange() {
    return new InvalidValueException(
        InvalidValueException.DATETIME_OVERFLOW, "a field of the date or time is out of range");
  }
}
