package dev.lockstep.sql.runtime.format;

import static dev.lockstep.sql.runtime.format.TemplateElement.inBothCases;

import dev.lockstep.sql.runtime.compute.ParseCache;
import dev.lockstep.sql.runtime.value.InvalidValueException;
import dev.lockstep.sql.runtime.value.SessionZone;
import dev.lockstep.sql.runtime.value.Timestamps;
import dev.lockstep.sql.syntax.text.SqlNames;
import java.time.LocalDateTime;
import java.time.temporal.IsoFields;
import java.time.temporal.JulianFields;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A template of {@code to_char} for dates and times, such as {@code YYYY-MM-DD HH24:MI}. */
record DateTemplate(List<Field> fields) {
  /**
   * An element with its modifiers.
   *
   * @param name the keyword without modifiers; empty for a literal
   * @param spelling the name in its written case, which the output imitates
   * @param padded false after FM or TM
   * @param ordinal TH, th, or empty
   */
  record Field(
      TemplateElement element, String name, String spelling, boolean padded, String ordinal) {}

  private static final Pattern KEYWORD =
      Pattern.compile(
          "(FM|fm|TM|tm)?(Month|Mon|Day|Dy|"
              + inBothCases(
                  "A\\.D\\.|B\\.C\\.|[AP]\\.M\\.|AD|BC|[AP]M|CC|DAY|DY|D{1,3}|FF[1-6]|FX|HH24|HH12|HH|"
                      + "IDDD|ID|IW|IY{0,3}|J|MI|MM|MONTH|MON|MS|OF|Q|RM|S{4,5}|SS|TZ[HM]?|US|WW?|Y,YYY|Y{1,4}")
              + ")(TH|th|)");

  private static final Pattern OF_TIME = Pattern.compile("|[AP]\\.?M\\.?|F.*|HH.*|MI|MS|S+|US");
  private static final List<String> ROMAN =
      List.of("I II III IV V VI VII VIII IX X XI XII".split(" "));
  private static final ParseCache<String, DateTemplate> CACHE =
      new ParseCache<>(DateTemplate::parse);

  static DateTemplate of(String template) throws InvalidValueException {
    return CACHE.get(template);
  }

  private static DateTemplate parse(String template) throws InvalidValueException {
    List<Field> fields = new ArrayList<>();
    for (TemplateElement element : TemplateElement.split(template, KEYWORD)) {
      Matcher parts = KEYWORD.matcher(element.text());
      fields.add(
          !element.quoted() && parts.matches()
              ? new Field(
                  element,
                  SqlNames.upper(parts.group(2)),
                  parts.group(2),
                  parts.group(1) == null,
                  parts.group(3))
              : new Field(element, "", element.text(), true, ""));
    }
    return new DateTemplate(fields);
  }

  /** Formats a stored date, time or timestamp. The zone is what TZ shows. */
  String format(String stored, String zone) throws InvalidValueException {
    return format(stored, zone, 0);
  }

  /** Formats a local time that is {@code offset} seconds east of UTC. */
  String format(String stored, String zone, int offset) throws InvalidValueException {
    boolean isTime = stored.indexOf(':') == 2;
    LocalDateTime moment = Timestamps.parse(isTime ? "2000-01-01 " + stored : stored);
    StringBuilder result = new StringBuilder();
    for (Field field : fields) {
      if (isTime && !OF_TIME.matcher(field.name()).matches()) {
        throw field.element().unsupported("to_char");
      }
      result.append(format(field, moment, zone, offset));
    }
    return fields.isEmpty() ? null : result.toString();
  }

  private static String format(Field field, LocalDateTime moment, String zone, int offset) {
    boolean morning = moment.getHour() < 12;
    return switch (field.name()) {
      case "" -> field.spelling();
      case "FX" -> "";
      case "MONTH" -> word(field, moment.getMonth().name(), 9);
      case "MON" -> word(field, moment.getMonth().name().substring(0, 3), 0);
      case "DAY" -> word(field, moment.getDayOfWeek().name(), 9);
      case "DY" -> word(field, moment.getDayOfWeek().name().substring(0, 3), 0);
      case "RM" -> word(field, ROMAN.get(moment.getMonthValue() - 1), 4);
      case "AM", "PM" -> word(field, morning ? "AM" : "PM", 0);
      case "A.M.", "P.M." -> word(field, morning ? "A.M." : "P.M.", 0);
      case "AD", "BC" -> word(field, "AD", 0);
      case "A.D.", "B.C." -> word(field, "A.D.", 0);
      case "TZ" -> word(field, zone, 0);
      case "OF" ->
          SessionZone.offsetText(offset / 60 * 60, false)
              .replaceFirst(field.padded() ? "^" : "(?<=^.)0", "");
      case "TZH" -> SessionZone.offsetText(offset, false).substring(0, 3);
      case "TZM" -> padded(Math.abs(offset) / 60 % 60, 2);
      default -> withOrdinal(digits(field, moment), field.ordinal());
    };
  }

  private static String digits(Field field, LocalDateTime moment) {
    String name = field.name();
    int week = moment.get(IsoFields.WEEK_OF_WEEK_BASED_YEAR);
    int weekday = moment.getDayOfWeek().getValue();
    return switch (name) {
      case "YYYY", "YYY", "YY", "Y" -> year(field, moment.getYear());
      case "IYYY", "IYY", "IY", "I" -> year(field, moment.get(IsoFields.WEEK_BASED_YEAR));
      case "Y,YYY" -> moment.getYear() / 1000 + "," + padded(moment.getYear() % 1000, 3);
      case "CC" -> number(field, (moment.getYear() + 99) / 100, 2);
      case "Q" -> number(field, moment.get(IsoFields.QUARTER_OF_YEAR), 1);
      case "MM" -> number(field, moment.getMonthValue(), 2);
      case "WW" -> number(field, (moment.getDayOfYear() + 6) / 7, 2);
      case "W" -> number(field, (moment.getDayOfMonth() + 6) / 7, 1);
      case "IW" -> number(field, week, 2);
      case "DDD" -> number(field, moment.getDayOfYear(), 3);
      case "IDDD" -> number(field, (week - 1) * 7 + weekday, 3);
      case "DD" -> number(field, moment.getDayOfMonth(), 2);
      case "D" -> number(field, weekday % 7 + 1, 1);
      case "ID" -> number(field, weekday, 1);
      case "J" -> Long.toString(moment.getLong(JulianFields.JULIAN_DAY));
      case "HH24" -> number(field, moment.getHour(), 2);
      case "HH", "HH12" -> number(field, (moment.getHour() + 11) % 12 + 1, 2);
      case "MI" -> number(field, moment.getMinute(), 2);
      case "SS" -> number(field, moment.getSecond(), 2);
      case "SSSS", "SSSSS" -> number(field, moment.toLocalTime().toSecondOfDay(), 1);
      default -> padded(moment.getNano(), 9).substring(0, fractionDigits(name));
    };
  }

  /** Returns the digits of MS, US, or FF1 to FF6. */
  static int fractionDigits(String name) {
    return name.equals("MS") ? 3 : name.equals("US") ? 6 : name.charAt(2) - '0';
  }

  private static String year(Field field, int year) {
    int width = field.name().length();
    return number(field, Integer.parseInt(padded(year, 4).substring(4 - width)), width);
  }

  private static String number(Field field, int value, int width) {
    return padded(value, field.element().keyword().startsWith("FM") ? 0 : width);
  }

  private static String padded(int value, int width) {
    String digits = Integer.toString(value);
    return "0".repeat(Math.max(0, width - digits.length())) + digits;
  }

  private static String withOrdinal(String digits, String ordinal) {
    if (ordinal.isEmpty()) {
      return digits;
    }
    int last = digits.charAt(digits.length() - 1) - '0';
    boolean isTeen = digits.startsWith("1", digits.length() - 2);
    String suffix = isTeen || last > 3 ? "th" : List.of("th", "st", "nd", "rd").get(last);
    return digits + (ordinal.equals("TH") ? SqlNames.upper(suffix) : suffix);
  }

  private static String word(Field field, String upper, int width) {
    String word = field.padded() ? upper + " ".repeat(Math.max(0, width - upper.length())) : upper;
    if (field.spelling().equals(field.name())) {
      return word;
    }
    return field.spelling().charAt(0) <= 'Z' ? TextFamily.capitalized(word) : SqlNames.lower(word);
  }
}
