package dev.lockstep.jdbc.text;

import dev.lockstep.jdbc.error.DriverSqlState;
import dev.lockstep.jdbc.metadata.DriverSqlToken;
import dev.lockstep.jdbc.value.Moment;
import dev.lockstep.jdbc.value.MomentFormat;
import java.sql.SQLException;
import java.util.Locale;
import java.util.regex.Pattern;

/**
 * Translates JDBC escapes (JDBC 4.3, section 13.4) to SQLite: dates and times, functions, outer
 * joins, the LIKE escape character, limits and calls. Braces in string literals, quoted names and
 * comments are ignored. Everywhere else, a brace must belong to an escape, since SQLite's own
 * syntax has no braces.
 */
public final class Escapes {
  private static final Pattern DATE = Pattern.compile("\\d{4}-\\d{2}-\\d{2}");
  private static final Pattern TIME = Pattern.compile("\\d{2}:\\d{2}:\\d{2}(\\.\\d{1,9})?");
  private static final Pattern TIMESTAMP =
      Pattern.compile("\\d{4}-\\d{2}-\\d{2} \\d{2}:\\d{2}(:\\d{2}(\\.\\d{1,9})?)?");

  /** The maximum nesting depth of escapes, which bounds the recursion. */
  private static final int DEPTH_MAX = 100;

  /**
   * The connection settings that the translation of escapes depends on.
   *
   * @param moments the connection's storage format for dates and times. Literals are converted to
   *     this format so that they match stored values
   */
  public record Context(boolean standardMode, MomentFormat moments, String database, String user) {
    /** Returns the template of a call in this connection's mode. */
    String template(String call, String ofSqlite) {
      return standardMode ? StandardEscapes.TEMPLATES.getOrDefault(call, ofSqlite) : ofSqlite;
    }
  }

  private final String sql;
  private final Context context;
  private int position;
  private int depth;

  private Escapes(String sql, Context context) {
    this.sql = sql;
    this.context = context;
  }

  /**
   * Returns the SQL with all escapes translated.
   *
   * @throws SQLException 42601 if an escape is malformed, 42883 or 0AL01 for what is not supported
   */
  public static String replacedIn(String sql, Context context) throws SQLException {
    return sql.indexOf('{') < 0 ? sql : new Escapes(sql, context).plain(false);
  }

  /**
   * Translates up to the end of the SQL, or up to the closing brace of the current escape.
   *
   * @param inside whether the current position is inside an escape
   */
  private String plain(boolean inside) throws SQLException {
    int start = position;
    StringBuilder plain = new StringBuilder();
    while (position < sql.length()) {
      int end = DriverSqlToken.endOfOpaque(sql, position);
      char c = sql.charAt(position);
      if (end > position) {
        plain.append(sql, position, end);
        position = end;
      } else if (c == '{') {
        plain.append(escape());
      } else if (c == '}' && inside) {
        position++;
        return plain.toString();
      } else {
        plain.append(c);
        position++;
      }
    }
    if (inside) {
      throw malformed(start, "is not closed");
    }
    return plain.toString();
  }

  private String escape() throws SQLException {
    int start = position;
    if (++depth > DEPTH_MAX) {
      throw malformed(start, "is in more than " + DEPTH_MAX + " others");
    }
    position++;
    skipSpace();
    int end = DriverSqlToken.endOfName(sql, position);
    String keyword = sql.substring(position, end).toLowerCase(Locale.ROOT);
    position = end;
    String content = plain(true).strip();
    depth--;
    return switch (keyword) {
      case "d" -> date(start, content);
      case "t" -> time(start, content);
      case "ts" -> timestamp(start, content);
      case "fn" -> function(start, content);
      case "oj" -> notEmpty(start, content);
      case "escape" -> "ESCAPE " + literal(start, content, true);
      case "limit" -> "LIMIT " + notEmpty(start, content);
      case "call" -> "CALL " + notEmpty(start, content) + (content.contains("(") ? "" : "()");
      default -> {
        if (keyword.isEmpty() && content.startsWith("?")) {
          throw DriverSqlState.NOT_SUPPORTED.exception(
              "{? = call f(…)} must be the whole text of prepareCall; elsewhere write SELECT f(…)");
        }
        throw malformed(
            start,
            sql.startsWith("$", start - 1)
                ? "looks like a placeholder ${…} of a migration that was given no value"
                : "is not one of {d {t {ts {fn {oj {escape {limit {call");
      }
    };
  }

  private String notEmpty(int start, String content) throws SQLException {
    if (content.isEmpty()) {
      throw malformed(start, "is empty");
    }
    return content;
  }

  // ---- literals

  private String date(int start, String content) throws SQLException {
    Moment moment = moment(start, literal(start, content, false), DATE, "'yyyy-mm-dd'");
    return typed("DATE", context.moments().stored(moment.local().toLocalDate()));
  }

  private String time(int start, String content) throws SQLException {
    Moment moment = moment(start, literal(start, content, false), TIME, "'hh:mm:ss'");
    return typed("TIME", context.moments().stored(moment.local().toLocalTime()));
  }

  private String timestamp(int start, String content) throws SQLException {
    Moment moment =
        moment(start, literal(start, content, false), TIMESTAMP, "'yyyy-mm-dd hh:mm:ss[.f]'");
    return typed("TIMESTAMP", context.moments().stored(moment.local()));
  }

  private Moment moment(int start, String text, Pattern form, String wanted) throws SQLException {
    Moment moment = form.matcher(text).matches() ? Moment.of(text) : null;
    if (moment == null) {
      throw malformed(start, "needs " + wanted);
    }
    return moment;
  }

  /** Checks that the content is a string literal, and returns it with or without its quotes. */
  private String literal(int start, String content, boolean quoted) throws SQLException {
    boolean literal =
        content.length() >= 2
            && content.charAt(0) == '\''
            && content.endsWith("'")
            && content.substring(1, content.length() - 1).replace("''", "").indexOf('\'') < 0;
    if (!literal) {
      throw malformed(start, "needs a literal in single quotes");
    }
    return quoted ? content : content.substring(1, content.length() - 1);
  }

  private String typed(String type, Object stored) {
    if (!(stored instanceof String text)) {
      return stored.toString();
    }
    return context.standardMode() ? type + " " + quoted(text) : quoted(text);
  }

  static String quoted(String text) {
    return '\'' + text.replace("'", "''") + '\'';
  }

  // ---- functions

  private String function(int start, String content) throws SQLException {
    int end = DriverSqlToken.endOfName(content, 0);
    if (end == 0) {
      throw malformed(start, "needs the name of a function");
    }
    String name = content.substring(0, end);
    String rest = content.substring(end).strip();
    if (!rest.isEmpty() && (!rest.startsWith("(") || !rest.endsWith(")"))) {
      throw malformed(start, "needs a function and its arguments in parentheses");
    }
    String arguments = rest.isEmpty() ? null : rest.substring(1, rest.length() - 1);
    try {
      return EscapeFunctions.call(name, arguments, context);
    } catch (IllegalArgumentException e) {
      throw malformed(start, e.getMessage());
    }
  }

  private void skipSpace() {
    while (position < sql.length() && Character.isWhitespace(sql.charAt(position))) {
      position++;
    }
  }

  private SQLException malformed(int start, String what) {
    String shown = sql.substring(start, Math.min(sql.length(), start + 40));
    return DriverSqlState.SYNTAX_ERROR.exception("the JDBC escape at '" + shown + "' " + what);
  }
}
