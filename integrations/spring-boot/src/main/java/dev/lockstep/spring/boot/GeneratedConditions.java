package dev.lockstep.spring.boot;

import java.sql.Types;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.util.HashMap;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.springframework.jdbc.core.namedparam.SqlParameterSource;

/**
 * Corrects the conditions that Spring Data generates for one statement, and supplies the parameters
 * of the result. Both corrections are for SQLite's mode, and change no result in the standard mode.
 *
 * <ul>
 *   <li>Spring Data escapes a LIKE pattern with backslashes, but writes no ESCAPE clause.
 *   <li>A day can be stored as two texts: {@code 2026-01-31} by SQL, and {@code 2026-01-31
 *       00:00:00} by Spring Data. A comparison must treat them as equal, and still use an index.
 * </ul>
 */
final class GeneratedConditions implements SqlParameterSource {
  private static final String OPERATOR = "(=|!=|<|>=|(?:NOT )?(?:LIKE|BETWEEN|IN))";
  private static final String OPERAND = "(:\\w+|UPPER\\(:\\w+\\)|\\(:[\\w:, ]++\\))";
  private static final String END = "(?=$|\\)| (?:AND|OR|ORDER|LIMIT|FOR) )";

  /** Matches Spring Data's usual form, such as {@code "book"."title" LIKE :title}. */
  private static final Pattern QUOTED = condition("\"\\.\"[^\"]++\"");

  /** Also matches the form without quotes, which hand-written SQL has as well. */
  private static final Pattern ANY = condition("\\.(?:\"[^\"]++\"|\\w++)");

  private static final Pattern PARAMETER = Pattern.compile(":(\\w+)");
  private static final Pattern ESCAPED_CHARACTER = Pattern.compile("\\\\[\\\\_%]");

  private final SqlParameterSource original;

  /** The parameters that the corrections have added. */
  private final Map<String, LocalDate> dates = new HashMap<>();

  GeneratedConditions(SqlParameterSource original) {
    this.original = original;
  }

  private static Pattern condition(String column) {
    return Pattern.compile("(" + column + "\\)? )" + OPERATOR + " " + OPERAND + END);
  }

  String correct(String sql) {
    boolean generated = original.getClass().getName().startsWith("org.springframework.data.");
    return (generated ? ANY : QUOTED)
        .matcher(sql)
        .replaceAll(found ->
            Matcher.quoteReplacement(found.group(1) + correct(found.group(2), found.group(3))));
  }

  private String correct(String operator, String operand) {
    if (operator.endsWith("LIKE")) {
      boolean escaped = PARAMETER.matcher(operand).results().anyMatch(this::isEscapedPattern);
      return operator + " " + operand + (escaped ? " ESCAPE '\\'" : "");
    }
    String asDates = PARAMETER.matcher(operand).replaceAll(this::asDate);
    if (asDates.equals(operand)) {
      return operator + " " + operand;
    }
    return switch (operator) {
      case "=" -> "IN (" + asDates + ", " + operand + ")";
      case "!=" -> "NOT IN (" + asDates + ", " + operand + ")";
      case "IN", "NOT IN" -> operator + " " + (asDates + operand).replace(")(", ", ");
      // The date sorts before its midnight, so it is the lower bound of the day.
      default -> operator + " " + asDates;
    };
  }

  /** Returns whether the value has backslashes, all of which Spring Data could have put there. */
  private boolean isEscapedPattern(MatchResult parameter) {
    return valueOf(parameter) instanceof String pattern
        && pattern.contains("\\")
        && !ESCAPED_CHARACTER.matcher(pattern).replaceAll("").contains("\\");
  }

  /** Returns a new parameter with the date of a midnight, and any other parameter unchanged. */
  private String asDate(MatchResult parameter) {
    if (valueOf(parameter) instanceof LocalDateTime moment
        && moment.toLocalTime().equals(LocalTime.MIDNIGHT)) {
      String name = "lockstep_date_" + parameter.group(1);
      dates.put(name, moment.toLocalDate());
      return ":" + name;
    }
    return parameter.group();
  }

  private Object valueOf(MatchResult parameter) {
    return original.hasValue(parameter.group(1)) ? original.getValue(parameter.group(1)) : null;
  }

  @Override
  public boolean hasValue(String name) {
    return dates.containsKey(name) || original.hasValue(name);
  }

  @Override
  public Object getValue(String name) {
    return dates.containsKey(name) ? dates.get(name) : original.getValue(name);
  }

  @Override
  public int getSqlType(String name) {
    return dates.containsKey(name) ? Types.DATE : original.getSqlType(name);
  }

  @Override
  public String getTypeName(String name) {
    return original.getTypeName(name);
  }
}
