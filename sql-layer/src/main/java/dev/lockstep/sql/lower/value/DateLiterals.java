package dev.lockstep.sql.lower.value;

import dev.lockstep.sql.runtime.value.ColumnType;
import dev.lockstep.sql.type.SqlType;
import java.util.regex.Pattern;

/**
 * Respells the literals that PostgreSQL reads as dates besides the ISO form. Like PostgreSQL's
 * default DateStyle, it takes {@code 01/02/2026} for the second of January.
 */
public final class DateLiterals {
  private static final Pattern EPOCH = Pattern.compile("(?i)^epoch$");
  private static final Pattern YEAR_FIRST = Pattern.compile("^(\\d{4})/(\\d\\d?)/(\\d\\d?)\\b");
  private static final Pattern MONTH_FIRST = Pattern.compile("^(\\d\\d?)/(\\d\\d?)/(\\d{4})\\b");
  private static final Pattern SHORT_OFFSET = Pattern.compile("(:[\\d.]+ ?[+-])(\\d)$");

  private DateLiterals() {}

  /** Returns the ISO form of a literal for a date or timestamp, and any other literal as it is. */
  static Object inIsoForm(Object literal, ColumnType target) {
    SqlType type = SqlType.of(target);
    if (!(literal instanceof String written)
        || !(type.is(SqlType.Kind.DATE) || type.is(SqlType.Kind.TIMESTAMP))) {
      return literal;
    }
    String text = EPOCH.matcher(written).replaceFirst("1970-01-01 00:00Z");
    text = YEAR_FIRST.matcher(text).replaceFirst("$1-$2-$3");
    text = MONTH_FIRST.matcher(text).replaceFirst("$3-$1-$2");
    return SHORT_OFFSET
        .matcher(text)
        .replaceFirst(offset -> offset.group(1) + "0" + offset.group(2));
  }
}
