package dev.lockstep.jdbc.text;

import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * The templates that replace those of {@link EscapeFunctions} in the standard mode. SQLite's date
 * functions would read an instant in UTC and drop microseconds, and its arithmetic would turn exact
 * numbers into floats.
 */
final class StandardEscapes {
  /** By the function's name, followed by its keyword argument if it has one. */
  static final Map<String, String> TEMPLATES = new HashMap<>();

  private static final String FIRST = moment("$1");
  private static final String SECOND = moment("$2");

  static {
    TEMPLATES.put("ROUND", "round($1, $2)");
    TEMPLATES.put("TRUNCATE", "trunc($1, $2)");

    for (String name : List.of("YEAR", "QUARTER", "MONTH", "WEEK", "HOUR", "MINUTE", "SECOND")) {
      TEMPLATES.put(name, field(name));
      TEMPLATES.put("EXTRACT " + name, field(name));
    }
    TEMPLATES.put("EXTRACT DAY", field("DAY"));
    TEMPLATES.put("EXTRACT SECOND", "extract(SECOND FROM $1)");
    TEMPLATES.put("DAYOFMONTH", field("DAY"));
    TEMPLATES.put("DAYOFWEEK", "(" + field("DOW") + " + 1)");
    TEMPLATES.put("DAYOFYEAR", field("DOY"));
    TEMPLATES.put("DAYNAME", "to_char(" + FIRST + ", 'FMDay')");
    TEMPLATES.put("MONTHNAME", "to_char(" + FIRST + ", 'FMMonth')");

    for (String type : List.of("DATE", "TIME", "TIMESTAMP")) {
      TEMPLATES.put("CONVERT " + type, "CAST($1 AS " + type + ")");
    }

    TEMPLATES.put("TIMESTAMPADD FRAC_SECOND", sum("($1) / 1000.0", "1 microsecond"));
    for (String unit : List.of("SECOND", "MINUTE", "HOUR", "DAY", "WEEK", "MONTH", "YEAR")) {
      TEMPLATES.put("TIMESTAMPADD " + unit, sum("($1)", "1 " + unit.toLowerCase(Locale.ROOT)));
    }
    TEMPLATES.put("TIMESTAMPADD QUARTER", sum("($1)", "3 months"));

    String seconds = "extract(EPOCH FROM " + SECOND + " - " + FIRST + ")";
    String age = "age(" + SECOND + ", " + FIRST + ")";
    String months = "(12 * extract(YEAR FROM " + age + ") + extract(MONTH FROM " + age + "))";
    Map.of(
            "FRAC_SECOND", seconds + " * 1000000000",
            "SECOND", seconds,
            "MINUTE", seconds + " / 60",
            "HOUR", seconds + " / 3600",
            "DAY", seconds + " / 86400",
            "WEEK", seconds + " / 604800",
            "MONTH", months,
            "QUARTER", months + " / 3",
            "YEAR", months + " / 12")
        .forEach((unit, count) ->
            TEMPLATES.put("TIMESTAMPDIFF " + unit, "CAST(trunc(" + count + ") AS BIGINT)"));
  }

  private StandardEscapes() {}

  /** Makes a date or an untyped value a timestamp, and leaves an instant as it is. */
  private static String moment(String argument) {
    return "coalesce(" + argument + ", CAST(NULL AS TIMESTAMP))";
  }

  private static String field(String name) {
    return "CAST(trunc(extract(" + name + " FROM $1)) AS INTEGER)";
  }

  private static String sum(String count, String unit) {
    return "(" + count + " * INTERVAL '" + unit + "' + " + SECOND + ")";
  }
}
