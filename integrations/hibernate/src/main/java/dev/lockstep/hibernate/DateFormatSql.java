package dev.lockstep.hibernate;

import jakarta.persistence.TemporalType;
import java.util.ArrayList;
import java.util.List;
import org.hibernate.query.SemanticException;

/** Translates HQL's {@code format(value as 'pattern')}, which uses DateTimeFormatter's letters. */
final class DateFormatSql {
  private static final String VALUE = "substr(?1,1,19)";

  private static final String MONTHS =
      "January  February March    April    May      June     July     August   September"
          + "October  November December ";
  private static final String DAYS =
      "Sunday   Monday   Tuesday  WednesdayThursday Friday   Saturday ";

  /**
   * Every month name in {@link #MONTHS} and weekday name in {@link #DAYS} is padded to this many
   * characters.
   */
  private static final int NAME = 9;

  private final TemporalType type;

  /** The SQL expressions that are concatenated to form the result. */
  private final List<String> parts = new ArrayList<>();

  /** The {@code strftime} format string currently being built. */
  private final StringBuilder format = new StringBuilder();

  private DateFormatSql(TemporalType type) {
    this.type = type;
  }

  /** Returns the SQL for a format pattern, with {@code ?1} standing for the value. */
  static String of(String pattern, TemporalType type) {
    DateFormatSql sql = new DateFormatSql(type);
    int i = 0;
    while (i < pattern.length()) {
      char letter = pattern.charAt(i);
      int end = i + 1;
      if (letter == '\'') {
        end = sql.quoted(pattern, i);
      } else if (letter >= 'a' && letter <= 'z' || letter >= 'A' && letter <= 'Z') {
        while (end < pattern.length() && pattern.charAt(end) == letter) {
          end++;
        }
        sql.field(letter, end - i);
      } else {
        sql.literal(letter);
      }
      i = end;
    }
    sql.endFormat();
    return sql.parts.isEmpty() ? "''" : "(" + String.join("||", sql.parts) + ")";
  }

  /** Appends a quoted literal, where '' is an apostrophe, and returns the index after it. */
  private int quoted(String pattern, int begin) {
    int i = begin + 1;
    if (i < pattern.length() && pattern.charAt(i) == '\'') {
      literal('\'');
      return i + 1;
    }
    while (i < pattern.length()) {
      char character = pattern.charAt(i++);
      if (character != '\'') {
        literal(character);
      } else if (i < pattern.length() && pattern.charAt(i) == '\'') {
        literal('\'');
        i++;
      } else {
        return i;
      }
    }
    throw new SemanticException("The apostrophe has no end in the format " + pattern);
  }

  private void literal(char character) {
    switch (character) {
      case '%' -> format.append("%%");
      case '\'' -> format.append("''");
      // Hibernate would treat a literal question mark as an argument placeholder.
      case '?' -> expression("char(63)");
      default -> format.append(character);
    }
  }

  private void field(char letter, int count) {
    switch (letter) {
      case 'y', 'u' -> {
        if (count == 2) {
          expression("substr(strftime('%Y'," + VALUE + "),3)");
        } else {
          format.append("%Y");
        }
      }
      case 'Y' -> format.append("%G");
      case 'M', 'L' -> {
        if (count > 2) {
          name(MONTHS, "strftime('%m'," + VALUE + ")-1", count);
        } else {
          number("%m", count);
        }
      }
      case 'E' -> name(DAYS, "strftime('%w'," + VALUE + ")", count);
      case 'e' -> expression("(strftime('%w'," + VALUE + ")+1)");
      case 'w' -> number("%V", count);
      case 'D' -> number("%j", count);
      case 'd' -> number("%d", count);
      case 'a' -> format.append("%p");
      case 'H' -> number("%H", count);
      case 'h' -> number("%I", count);
      case 'm' -> number("%M", count);
      case 's' -> number("%S", count);
      case 'S' -> {
        int fraction = type == TemporalType.TIME ? 10 : 21;
        expression("substr(substr(?1," + fraction + ")||'000000000',1," + count + ")");
      }
      default ->
          throw new SemanticException(
              "format() of Lockstep's dialect does not know the letter " + letter);
    }
  }

  /** Appends a numeric field, with leading zeros if its pattern letter is repeated. */
  private void number(String field, int count) {
    if (count > 1) {
      format.append(field);
    } else {
      expression("cast(strftime('" + field + "'," + VALUE + ") as integer)");
    }
  }

  private void name(String names, String index, int count) {
    int shown = count == 4 ? NAME : 3;
    expression("rtrim(substr('" + names + "',(" + index + ")*" + NAME + "+1," + shown + "))");
  }

  private void expression(String sql) {
    endFormat();
    parts.add(sql);
  }

  private void endFormat() {
    if (!format.isEmpty()) {
      parts.add("strftime('" + format + "'," + VALUE + ")");
      format.setLength(0);
    }
  }
}
