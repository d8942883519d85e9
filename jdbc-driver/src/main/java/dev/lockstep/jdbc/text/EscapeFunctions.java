package dev.lockstep.jdbc.text;

import dev.lockstep.jdbc.error.DriverSqlState;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Translates the functions of the JDBC escape {@code {fn …}} (JDBC 4.3, appendix C) to SQLite. Each
 * function is a template in which {@code $1} stands for the first argument. {@link StandardEscapes}
 * replaces some of them.
 */
final class EscapeFunctions {
  /** The four categories of functions that {@link java.sql.DatabaseMetaData} lists. */
  enum Kind {
    NUMERIC,
    STRING,
    TIME_DATE,
    SYSTEM
  }

  /**
   * A JDBC escape function: its category, and the SQL templates that translate it to SQLite. The
   * map's key is the number of arguments in the call.
   */
  private record Function(Kind kind, Map<Integer, String> templates) {}

  private static final Map<String, Function> FUNCTIONS = new LinkedHashMap<>();

  /** Maps each unsupported JDBC function to the reason why it is unsupported. */
  private static final Map<String, String> REFUSED =
      Map.of(
          "RAND", "SQLite's random() takes no seed",
          "SOUNDEX", "the nodes' SQLite is built without soundex()");

  private static final Pattern ARGUMENT = Pattern.compile("\\$([1-9])");

  /**
   * Matches function arguments that are literals or names. Such an argument can safely appear
   * several times in the translated SQL. A {@code ?} cannot, because each copy would be a new
   * parameter.
   */
  private static final Pattern SIMPLE = Pattern.compile("[-+]?[\\w.]+|'[^']*'|\"[^\"]*\"");

  /**
   * The SQL template that formats a timestamp in the driver's storage format. A trailing ".000" is
   * removed.
   */
  private static final String TIMESTAMP = "replace(strftime('%Y-%m-%d %H:%M:%f', $1), '.000', '')";

  static {
    for (String name :
        List.of(
            "ABS", "ACOS", "ASIN", "ATAN", "COS", "DEGREES", "EXP", "FLOOR", "LOG10", "RADIANS",
            "SIGN", "SIN", "SQRT", "TAN")) {
      add(Kind.NUMERIC, name, name.toLowerCase(Locale.ROOT) + "($1)");
    }
    add(Kind.NUMERIC, "ATAN2", "atan2($1, $2)");
    add(Kind.NUMERIC, "CEILING", "ceil($1)");
    add(Kind.NUMERIC, "COT", "(1.0 / tan($1))");
    // SQLite's log() is base 10, but JDBC's LOG is the natural logarithm.
    add(Kind.NUMERIC, "LOG", "ln($1)");
    // SQLite's mod() works on real numbers, but JDBC's MOD on integers.
    add(Kind.NUMERIC, "MOD", "(($1) % ($2))");
    add(Kind.NUMERIC, "PI", "pi()");
    add(Kind.NUMERIC, "POWER", "power($1, $2)");
    add(
        Kind.NUMERIC,
        "ROUND",
        "CASE WHEN ($2) < 0 THEN round(($1) / power(10, -($2))) * power(10, -($2))"
            + " ELSE round($1, $2) END");
    // Round to 15 digits first, so that 1.15, stored as 1.149999…, truncates to 1.15.
    add(
        Kind.NUMERIC,
        "TRUNCATE",
        "CASE WHEN typeof($1) = 'integer' AND ($2) >= 0 THEN $1"
            + " ELSE trunc(CAST(printf('%.15g', ($1) * power(10, $2)) AS REAL)) / power(10, $2)"
            + " END");

    add(Kind.STRING, "ASCII", "unicode($1)");
    add(Kind.STRING, "CHAR", "char($1)");
    for (String name : List.of("CHAR_LENGTH", "CHARACTER_LENGTH")) {
      add(Kind.STRING, name, "length($1)", "length($1)");
    }
    add(Kind.STRING, "CONCAT", "(($1) || ($2))");
    add(Kind.STRING, "DIFFERENCE", "difference($1, $2)");
    add(Kind.STRING, "INSERT", "(substr($1, 1, ($2) - 1) || ($4) || substr($1, ($2) + ($3)))");
    add(Kind.STRING, "LCASE", "lower($1)");
    add(Kind.STRING, "LEFT", "substr($1, 1, max(0, $2))");
    // JDBC defines LENGTH without trailing blanks.
    add(Kind.STRING, "LENGTH", "length(rtrim($1))", "length(rtrim($1))");
    add(
        Kind.STRING,
        "LOCATE",
        "instr($2, $1)",
        "(CASE instr(substr($2, $3), $1) WHEN 0 THEN 0 ELSE instr(substr($2, $3), $1) + ($3) - 1"
            + " END)");
    add(Kind.STRING, "LTRIM", "ltrim($1)");
    add(Kind.STRING, "OCTET_LENGTH", "octet_length($1)");
    add(Kind.STRING, "POSITION", "instr($2, $1)", "instr($2, $1)");
    add(
        Kind.STRING,
        "REPEAT",
        "CASE WHEN ($2) IS NOT NULL THEN replace(hex(zeroblob($2)), '00', $1) END");
    add(Kind.STRING, "REPLACE", "replace($1, $2, $3)");
    // likely() lets a negative start count from the end in the standard mode too.
    add(
        Kind.STRING,
        "RIGHT",
        "CASE WHEN ($2) > 0 THEN substr($1, likely(-($2))) WHEN ($2) <= 0 THEN"
            + " substr($1, 1, 0) END");
    add(Kind.STRING, "RTRIM", "rtrim($1)");
    add(
        Kind.STRING,
        "SPACE",
        "CASE WHEN ($1) IS NOT NULL THEN replace(hex(zeroblob($1)), '00', ' ') END");
    add(Kind.STRING, "SUBSTRING", "substr($1, $2, $3)", "substr($1, $2, $3)");
    add(Kind.STRING, "UCASE", "upper($1)");
    // JDBC does not list these functions, but every database has them.
    add(Kind.STRING, "LOWER", "lower($1)");
    add(Kind.STRING, "TRIM", "trim($1)");
    add(Kind.STRING, "UPPER", "upper($1)");

    for (String name : List.of("CURRENT_DATE", "CURDATE")) {
      add(Kind.TIME_DATE, name, "current_date");
    }
    for (String name : List.of("CURRENT_TIME", "CURTIME")) {
      add(Kind.TIME_DATE, name, "current_time");
    }
    for (String name : List.of("CURRENT_TIMESTAMP", "NOW")) {
      add(Kind.TIME_DATE, name, "current_timestamp");
    }
    add(
        Kind.TIME_DATE,
        "DAYNAME",
        "CASE strftime('%w', $1) WHEN '0' THEN 'Sunday' WHEN '1' THEN 'Monday'"
            + " WHEN '2' THEN 'Tuesday' WHEN '3' THEN 'Wednesday' WHEN '4' THEN 'Thursday'"
            + " WHEN '5' THEN 'Friday' WHEN '6' THEN 'Saturday' END");
    add(Kind.TIME_DATE, "DAYOFMONTH", field("%d"));
    add(Kind.TIME_DATE, "DAYOFWEEK", "(strftime('%w', $1) + 1)");
    add(Kind.TIME_DATE, "DAYOFYEAR", field("%j"));
    add(Kind.TIME_DATE, "EXTRACT", "");
    add(Kind.TIME_DATE, "HOUR", field("%H"));
    add(Kind.TIME_DATE, "MINUTE", field("%M"));
    add(Kind.TIME_DATE, "MONTH", field("%m"));
    add(
        Kind.TIME_DATE,
        "MONTHNAME",
        "CASE strftime('%m', $1) WHEN '01' THEN 'January' WHEN '02' THEN 'February'"
            + " WHEN '03' THEN 'March' WHEN '04' THEN 'April' WHEN '05' THEN 'May'"
            + " WHEN '06' THEN 'June' WHEN '07' THEN 'July' WHEN '08' THEN 'August'"
            + " WHEN '09' THEN 'September' WHEN '10' THEN 'October' WHEN '11' THEN 'November'"
            + " WHEN '12' THEN 'December' END");
    add(Kind.TIME_DATE, "QUARTER", "((strftime('%m', $1) + 2) / 3)");
    add(Kind.TIME_DATE, "SECOND", field("%S"));
    add(Kind.TIME_DATE, "TIMESTAMPADD", "");
    add(Kind.TIME_DATE, "TIMESTAMPDIFF", "");
    // The ISO 8601 week number, 1 to 53.
    add(Kind.TIME_DATE, "WEEK", field("%V"));
    add(Kind.TIME_DATE, "YEAR", field("%Y"));

    add(Kind.SYSTEM, "DATABASE", "");
    add(Kind.SYSTEM, "IFNULL", "ifnull($1, $2)");
    add(Kind.SYSTEM, "USER", "");
    add(Kind.SYSTEM, "CONVERT", "");
  }

  private EscapeFunctions() {}

  /**
   * Registers a JDBC escape function and its SQLite translations. A function with optional
   * arguments has several templates, each for one more argument than the last. For example, LOCATE
   * has one template for two arguments and one for three.
   */
  private static void add(Kind kind, String name, String... templates) {
    Map<Integer, String> byCount = new LinkedHashMap<>();
    int count =
        (int) ARGUMENT.matcher(templates[0]).results().map(r -> r.group()).distinct().count();
    for (String template : templates) {
      byCount.put(count++, template);
    }
    FUNCTIONS.put(name, new Function(kind, byCount));
  }

  private static String field(String format) {
    return "CAST(strftime('" + format + "', $1) AS INTEGER)";
  }

  /**
   * Returns the comma-separated function names of a kind, for {@link java.sql.DatabaseMetaData}.
   */
  static String names(Kind kind) {
    return String.join(
        ",",
        FUNCTIONS.entrySet().stream()
            .filter(entry -> entry.getValue().kind() == kind)
            .map(Map.Entry::getKey)
            // CONVERT is reported by supportsConvert() instead.
            .filter(name -> !name.equals("CONVERT"))
            .sorted()
            .toList());
  }

  /**
   * Translates a function call to SQLite.
   *
   * @param text the text between the parentheses, or null if there are none
   * @throws IllegalArgumentException if the arguments are wrong
   * @throws SQLException 42883 if JDBC has no such function, 0AL01 if SQLite cannot support it
   */
  static String call(String name, String text, Escapes.Context context) throws SQLException {
    String upper = name.toUpperCase(Locale.ROOT);
    Function function = FUNCTIONS.get(upper);
    if (function == null) {
      String reason = REFUSED.get(upper);
      throw reason == null
          ? DriverSqlState.UNKNOWN_FUNCTION.exception(
              "{fn "
                  + name
                  + "} is not a JDBC function; leave out the braces to call a function of SQLite")
          : DriverSqlState.NOT_SUPPORTED.exception("{fn " + name + "} is not supported: " + reason);
    }
    List<String> arguments =
        switch (upper) {
          case "POSITION" -> TopLevelSplitter.around(text == null ? "" : text, "IN");
          case "EXTRACT" -> TopLevelSplitter.around(text == null ? "" : text, "FROM");
          default -> TopLevelSplitter.arguments(text == null ? "" : text);
        };
    return switch (upper) {
      case "DATABASE" -> none(name, arguments, Escapes.quoted(context.database()));
      case "USER" -> none(name, arguments, Escapes.quoted(context.user()));
      case "CONVERT" -> convert(arguments, context);
      case "EXTRACT" -> extract(arguments, context);
      case "TIMESTAMPADD" -> timestampAdd(arguments, context);
      case "TIMESTAMPDIFF" -> timestampDiff(arguments, context);
      default -> byTemplate(name, function, arguments, context);
    };
  }

  private static String none(String name, List<String> arguments, String text) {
    checkCount(name, arguments, 0);
    return text;
  }

  private static void checkCount(String name, List<String> arguments, int count) {
    if (arguments.size() != count) {
      throw new IllegalArgumentException("needs " + count + " arguments for " + name);
    }
  }

  private static String byTemplate(
      String name, Function function, List<String> arguments, Escapes.Context context) {
    String template = function.templates().get(arguments.size());
    if (template == null) {
      throw new IllegalArgumentException(
          "needs "
              + String.join(
                  " or ", function.templates().keySet().stream().map(String::valueOf).toList())
              + " arguments for "
              + name);
    }
    boolean unit = function.templates().size() > 1 && !name.equalsIgnoreCase("LOCATE");
    int last = arguments.size() - 1;
    int most = function.templates().keySet().stream().mapToInt(n -> n).max().orElseThrow();
    if (unit && arguments.size() == most) {
      return inUnit(template, arguments.subList(0, last), arguments.get(last));
    }
    return filled(context.template(name.toUpperCase(Locale.ROOT), template), arguments);
  }

  /**
   * Translates a string function call whose last argument is a unit, such as {@code LENGTH(x,
   * OCTETS)}. The unit says whether lengths and positions count CHARACTERS or OCTETS (UTF-8 bytes).
   */
  private static String inUnit(String template, List<String> arguments, String unit) {
    return switch (unit.strip().toUpperCase(Locale.ROOT)) {
      case "CHARACTERS" -> filled(template, arguments);
      case "OCTETS" -> {
        List<String> blobs = new ArrayList<>(arguments);
        int texts = template.startsWith("instr") ? 2 : 1;
        for (int i = 0; i < texts; i++) {
          blobs.set(i, "CAST(" + blobs.get(i) + " AS BLOB)");
        }
        String bytes = filled(template.replace("rtrim($1)", "$1"), blobs);
        yield template.startsWith("substr") ? "CAST(" + bytes + " AS TEXT)" : bytes;
      }
      default -> throw new IllegalArgumentException("knows CHARACTERS and OCTETS, not " + unit);
    };
  }

  /**
   * Replaces {@code $1}, {@code $2} and so on in an SQL template with the arguments. If the
   * template repeats or reorders arguments other than literals and names, a subquery evaluates each
   * argument once, in the original order. This preserves the numbering of {@code ?} parameters.
   */
  private static String filled(String template, List<String> arguments) {
    List<Integer> order = new ArrayList<>();
    ARGUMENT
        .matcher(template)
        .results()
        .forEach(found -> order.add(Integer.parseInt(found.group(1))));
    boolean inOrder = true;
    for (int i = 0; i < order.size(); i++) {
      inOrder &= order.get(i) == i + 1;
    }
    if (inOrder || arguments.stream().allMatch(it -> SIMPLE.matcher(it).matches())) {
      return replaced(template, arguments);
    }
    List<String> names = new ArrayList<>();
    List<String> columns = new ArrayList<>();
    for (int i = 0; i < arguments.size(); i++) {
      names.add("jdbc_" + (i + 1));
      columns.add(arguments.get(i) + " AS jdbc_" + (i + 1));
    }
    return "(SELECT "
        + replaced(template, names)
        + " FROM (SELECT "
        + String.join(", ", columns)
        + "))";
  }

  private static String replaced(String template, List<String> arguments) {
    Matcher matcher = ARGUMENT.matcher(template);
    String text =
        matcher.replaceAll(
            found -> Matcher.quoteReplacement(arguments.get(Integer.parseInt(found.group(1)) - 1)));
    return text.startsWith("CASE ") ? "(" + text + ")" : text;
  }

  // ---- functions that take keywords as arguments

  private static String convert(List<String> arguments, Escapes.Context context)
      throws SQLException {
    checkCount("CONVERT", arguments, 2);
    String type = arguments.get(1).toUpperCase(Locale.ROOT);
    String sqlName = type.startsWith("SQL_") ? type.substring(4) : type;
    String template =
        switch (sqlName) {
          case "BIGINT" -> "CAST($1 AS BIGINT)";
          case "INTEGER", "SMALLINT", "TINYINT" -> "CAST($1 AS INTEGER)";
          case "BIT", "BOOLEAN" -> "(CAST($1 AS NUMERIC) <> 0)";
          case "DECIMAL", "NUMERIC" -> "CAST($1 AS NUMERIC)";
          case "DOUBLE", "FLOAT", "REAL" -> "CAST($1 AS REAL)";
          case "CHAR",
              "VARCHAR",
              "LONGVARCHAR",
              "NCHAR",
              "NVARCHAR",
              "LONGNVARCHAR",
              "CLOB",
              "NCLOB" ->
              "CAST($1 AS TEXT)";
          case "BINARY", "VARBINARY", "LONGVARBINARY", "BLOB" -> "CAST($1 AS BLOB)";
          case "DATE" -> "date($1)";
          case "TIME" -> "time($1)";
          case "TIMESTAMP" -> TIMESTAMP;
          default ->
              throw DriverSqlState.NOT_SUPPORTED.exception(
                  "{fn CONVERT} to " + arguments.get(1) + " is not supported");
        };
    return filled(context.template("CONVERT " + sqlName, template), arguments.subList(0, 1));
  }

  private static String extract(List<String> arguments, Escapes.Context context) {
    checkCount("EXTRACT", arguments, 2);
    String field = arguments.get(0).toUpperCase(Locale.ROOT);
    String template =
        switch (field) {
          case "YEAR" -> field("%Y");
          case "MONTH" -> field("%m");
          case "DAY" -> field("%d");
          case "HOUR" -> field("%H");
          case "MINUTE" -> field("%M");
          case "SECOND" -> "CAST(strftime('%f', $1) AS NUMERIC)";
          default ->
              throw new IllegalArgumentException(
                  "extracts YEAR, MONTH, DAY, HOUR, MINUTE, SECOND, not " + arguments.get(0));
        };
    return filled(context.template("EXTRACT " + field, template), arguments.subList(1, 2));
  }

  private static String timestampAdd(List<String> arguments, Escapes.Context context) {
    checkCount("TIMESTAMPADD", arguments, 3);
    String unit = interval(arguments.get(0));
    String modifier =
        switch (unit) {
          // As in ODBC, the unit FRAC_SECOND means nanoseconds.
          case "FRAC_SECOND" -> "(CAST($1 AS REAL) / 1000000000) || ' seconds'";
          case "SECOND" -> "($1) || ' seconds'";
          case "MINUTE" -> "($1) || ' minutes'";
          case "HOUR" -> "($1) || ' hours'";
          case "DAY" -> "($1) || ' days'";
          case "WEEK" -> "(($1) * 7) || ' days'";
          case "MONTH" -> "($1) || ' months', 'floor'";
          case "QUARTER" -> "(($1) * 3) || ' months', 'floor'";
          case "YEAR" -> "($1) || ' years', 'floor'";
          default -> throw noInterval(arguments.get(0));
        };
    String template = "replace(strftime('%Y-%m-%d %H:%M:%f', $2, " + modifier + "), '.000', '')";
    return filled(context.template("TIMESTAMPADD " + unit, template), arguments.subList(1, 3));
  }

  private static String timestampDiff(List<String> arguments, Escapes.Context context) {
    checkCount("TIMESTAMPDIFF", arguments, 3);
    String unit = interval(arguments.get(0));
    String template =
        switch (unit) {
          case "FRAC_SECOND" -> "(" + inMillis(1) + " * 1000000)";
          case "SECOND" -> inMillis(1_000);
          case "MINUTE" -> inMillis(60_000);
          case "HOUR" -> inMillis(3_600_000);
          case "DAY" -> inMillis(86_400_000);
          case "WEEK" -> inMillis(7 * 86_400_000);
          case "MONTH" -> inMonths(1);
          case "QUARTER" -> inMonths(3);
          case "YEAR" -> inMonths(12);
          default -> throw noInterval(arguments.get(0));
        };
    return filled(context.template("TIMESTAMPDIFF " + unit, template), arguments.subList(1, 3));
  }

  /**
   * Returns an SQL template that computes the difference between two timestamps in whole units,
   * where one unit is {@code millis} milliseconds.
   */
  private static String inMillis(int millis) {
    return "((CAST(round(unixepoch($2, 'subsec') * 1000) AS BIGINT)"
        + " - CAST(round(unixepoch($1, 'subsec') * 1000) AS BIGINT)) / "
        + millis
        + ")";
  }

  private static String inMonths(int months) {
    String difference = "timediff($2, $1)";
    return "((substr("
        + difference
        + ", 1, 1) || (substr("
        + difference
        + ", 2, 4) * 12 + substr("
        + difference
        + ", 7, 2))) / "
        + months
        + ")";
  }

  private static String interval(String text) {
    String upper = text.toUpperCase(Locale.ROOT);
    if (!upper.startsWith("SQL_TSI_")) {
      throw new IllegalArgumentException("needs an interval like SQL_TSI_DAY, not " + text);
    }
    return upper.substring("SQL_TSI_".length());
  }

  private static IllegalArgumentException noInterval(String text) {
    return new IllegalArgumentException("needs an interval of JDBC, not " + text);
  }
}
