package dev.lockstep.sql.translate.expand;

import dev.lockstep.sql.error.Refusal;
import dev.lockstep.sql.error.SqlState;
import dev.lockstep.sql.error.StatementException;
import dev.lockstep.sql.runtime.value.Coercion;
import dev.lockstep.sql.syntax.EditedText;
import dev.lockstep.sql.syntax.TokenCursor;
import dev.lockstep.sql.text.Span;
import dev.lockstep.sql.text.SqlNames;
import dev.lockstep.sql.text.SqlToken;
import dev.lockstep.sql.text.SqlTokens;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Rewrites standard SQL syntax, such as {@code ::}, INTERVAL and typed literals, into casts and
 * function calls that SQLite can parse. The standard mode's rewriter later implements those casts
 * and calls. For example, {@code seen::date + INTERVAL '7' DAY} becomes {@code CAST(seen AS date) +
 * lockstep_interval('7 DAY')}.
 *
 * <p>The Calcite-based translator also understands this syntax, but its output loses the types.
 */
public final class StandardSyntax {
  /**
   * The placeholder function that marks ILIKE: {@code a ILIKE b} becomes {@code a LIKE
   * lockstep_ilike() || b}.
   */
  public static final String ILIKE_MARKER = "lockstep_ilike";

  /** The placeholder function for a cast to INTERVAL, which both SQLite and Calcite can parse. */
  private static final String INTERVAL_MARKER = "lockstep_interval";

  /** The maximum nesting of constructs, whose cost is quadratic. SQLite's own limit is lower. */
  private static final int DEPTH_MAX = 2_000;

  private static final Pattern RENAMED_FUNCTION =
      Pattern.compile(
          "lockstep_(?=(?:greatest|least|date_trunc|date_part|trunc|extract|interval)\\()");

  private static final List<String> UNITS =
      List.of("YEAR", "MONTH", "DAY", "HOUR", "MINUTE", "SECOND");
  private static final Set<String> MORE_UNITS = words("QUARTER WEEK MILLISECOND MICROSECOND");

  /**
   * Tokens after which a name denotes an object such as a table or index, and not a function, even
   * if a parenthesis follows.
   */
  private static final Set<String> BEFORE_OBJECTS =
      words("INTO TABLE VIEW INDEX EXISTS REFERENCES WITH RECURSIVE AS .");

  /** Keywords that are followed by an expression. */
  private static final Set<String> BEFORE_EXPRESSIONS =
      words(
          "SELECT DISTINCT ALL WHERE HAVING ON BY AND OR NOT IS IN BETWEEN LIKE ILIKE GLOB REGEXP"
              + " MATCH ESCAPE CASE WHEN THEN ELSE LIMIT OFFSET RETURNING DEFAULT USING FROM FOR"
              + " SET JOIN QUALIFY");

  /** The tokens that can follow a GROUP BY clause. */
  private static final Set<String> AFTER_GROUPING =
      words(
          "HAVING WINDOW QUALIFY ORDER LIMIT OFFSET FETCH UNION INTERSECT EXCEPT ON RETURNING ) ;");

  private final String sql;
  private final List<SqlToken> tokens;
  private final EditedText text;

  /**
   * Maps the token index of each parenthesis, CASE and END to the index of its matching token.
   * Other tokens map to -1.
   */
  private final int[] partners;

  /**
   * The token ranges that have already been rewritten, such as that of {@code x::date}. Maps the
   * index of a range's last token to the index of its first token.
   */
  private final Map<Integer, Integer> constructs = new HashMap<>();

  private StandardSyntax(String sql) {
    this.sql = sql;
    // Mask "::", because SQLite's tokenizer would read ":type" as a named parameter.
    this.tokens = SqlTokens.of(sql.replace("::", "^^"));
    this.text = new EditedText(sql);
    this.partners = new int[tokens.size()];
    Arrays.fill(partners, -1);
    pair("(", ")");
    pair("CASE", "END");
  }

  /**
   * Replaces standard constructs such as {@code ::} and INTERVAL by casts and function calls.
   * Malformed constructs are left for SQLite to report.
   *
   * @throws StatementException if the constructs are nested too deeply
   */
  public static String desugar(String sql) throws StatementException {
    StandardSyntax syntax = new StandardSyntax(sql);
    int next = 0;
    while (next < syntax.tokens.size()) {
      next = syntax.desugarAt(next) + 1;
      if (syntax.text.depth() > DEPTH_MAX) {
        throw Refusal.of(SqlState.STATEMENT_TOO_COMPLEX, "the statement is nested too deeply");
      }
    }
    return syntax.text.current();
  }

  /**
   * Returns the label of a result column without an alias: its SQL, without the {@code lockstep_}
   * prefix that {@link #desugar} adds to function names.
   */
  public static String label(String desugared) {
    return RENAMED_FUNCTION.matcher(desugared).replaceAll("");
  }

  private void pair(String opening, String closing) {
    Deque<Integer> open = new ArrayDeque<>();
    for (int i = 0; i < tokens.size(); i++) {
      if (is(i, opening)) {
        open.push(i);
      } else if (is(i, closing) && !is(i - 1, ".") && !open.isEmpty()) {
        partners[i] = open.pop();
        partners[partners[i]] = i;
      }
    }
  }

  /**
   * Replaces the construct at token {@code i}, if any. This method and its helpers return the index
   * of the last token consumed.
   */
  private int desugarAt(int i) {
    if (is(i - 1, "AS") && is(i + 1, "(") && is(typeEnd(i), "ZONE")) {
      return replace(i, typeEnd(i), typeName(i, typeEnd(i)));
    } else if (BEFORE_OBJECTS.contains(word(i - 1)) || isIndexedTable(i)) {
      return i;
    }
    return switch (word(i)) {
      case ":" -> is(i + 1, ":") ? postfixCast(i) : i;
      case "DATE", "TIME", "TIMESTAMP", "TIMESTAMPTZ", "DATETIME", "UUID", "NUMERIC", "DECIMAL" ->
          typedLiteral(i);
      case ")" ->
          switch (word(partners[i] - 1)) {
            case "POSITION" -> position(partners[i] - 1, i);
            case "SUBSTRING" -> substringLength(partners[i], i);
            default -> i;
          };
      case "BY" -> is(i - 1, "GROUP") ? groupingKeys(i) : i;
      case "INTERVAL" -> interval(i);
      case "ILIKE" -> isIlike(i) ? replace(i, i, "LIKE " + ILIKE_MARKER + "() ||") : i;
      case "NOW" ->
          is(i + 1, "(") && is(i + 2, ")")
              ? replace(i, i + 2, "CURRENT_TIMESTAMP")
              : roundedClock(i, "TIMESTAMPTZ");
      case "CURRENT_TIMESTAMP" -> roundedClock(i, "TIMESTAMPTZ");
      // Translate LOCALTIMESTAMP here, because it must have no time zone. Calcite would turn it
      // into CURRENT_TIMESTAMP, which has one.
      case "LOCALTIMESTAMP" ->
          is(i + 1, "(")
              ? roundedClock(i, "TIMESTAMP")
              : replace(
                  i,
                  i,
                  is(i - 1, "DEFAULT")
                      ? "CURRENT_TIMESTAMP"
                      : "CAST(CURRENT_TIMESTAMP AS TIMESTAMP)");
      case "EXTRACT" ->
          is(i + 1, "(") && is(i + 3, "FROM")
              ? replace(i, i + 3, "lockstep_extract(" + Coercion.literal(unquoted(i + 2)) + ",")
              : i;
      case "GREATEST", "LEAST", "DATE_TRUNC", "DATE_PART" ->
          is(i + 1, "(") ? replace(i, i, "lockstep_" + SqlNames.lower(word(i))) : i;
      case "TRUNC", "TRUNCATE" -> is(i + 1, "(") ? replace(i, i, "lockstep_trunc") : i;
      default -> i;
    };
  }

  /** Replaces a clock with a precision, such as {@code CURRENT_TIMESTAMP(3)}, by a cast. */
  private int roundedClock(int name, String type) {
    return is(name + 1, "(") && type(name + 2) == SqlToken.Type.NUMBER && is(name + 3, ")")
        ? replaceValue(
            name,
            name + 3,
            "CAST(CURRENT_TIMESTAMP AS " + type + text.original(span(name + 1, name + 3)) + ")")
        : name;
  }

  /**
   * Replaces {@code POSITION(a IN b)} by {@code instr(b, a)} in a definition such as a view, where
   * SQLite would take b for a table. Other statements are left to Calcite, because swapping the
   * arguments would renumber their parameters.
   */
  private int position(int first, int last) {
    if (!(is(0, "CREATE") || is(0, "ALTER")) || isIndexedTable(first)) {
      return last;
    }
    for (int i = first + 2; i < last - 1; i = Math.max(i, partners[i]) + 1) {
      if (is(i, "IN") && i > first + 2) {
        String part = text.current(span(first + 2, i - 1));
        String whole = text.current(span(i + 1, last - 1));
        return replaceValue(first, last, "instr(" + whole + ", " + part + ")");
      }
    }
    return last;
  }

  /** Makes {@code SUBSTRING(s FROM a FOR n)} fail for a negative n, which Calcite treats as 0. */
  private int substringLength(int open, int close) {
    if (is(0, "CREATE") || is(0, "ALTER")) {
      // Other programs must be able to evaluate a definition, and they lack the function.
      return close;
    }
    for (int i = open + 1; i < close - 1; i = Math.max(i, partners[i]) + 1) {
      if (is(i, "FOR") && !(i + 2 == close && type(i + 1) == SqlToken.Type.NUMBER)) {
        String length = text.current(span(i + 1, close - 1));
        return replaceValue(
            open - 1,
            close,
            text.current(span(open - 1, i)) + " lockstep_substring_bound(" + length + "))");
      }
    }
    return close;
  }

  /**
   * Removes the parentheses of {@code GROUP BY (a, b)}, which SQLite would take for a row value.
   */
  private int groupingKeys(int by) {
    for (int i = by + 1; !endsGrouping(i); i = Math.max(i, partners[i]) + 1) {
      int close = partners[i];
      if ((i == by + 1 || is(i - 1, ","))
          && isRow(i)
          && (is(close + 1, ",") || endsGrouping(close + 1))) {
        text.replace(span(i, i), " ");
        text.replace(span(close, close), " ");
      }
    }
    return by;
  }

  private boolean endsGrouping(int i) {
    return i >= tokens.size() || AFTER_GROUPING.contains(word(i));
  }

  /** Returns whether the token opens a parenthesized list of several expressions. */
  private boolean isRow(int open) {
    return is(open, "(")
        && !Set.of("SELECT", "WITH", "VALUES").contains(word(open + 1))
        && IntStream.iterate(open + 1, i -> i < partners[open], i -> Math.max(i, partners[i]) + 1)
            .anyMatch(i -> is(i, ","));
  }

  private boolean isIndexedTable(int i) {
    return is(i - 1, "ON") && is(0, "CREATE") && (is(1, "INDEX") || is(2, "INDEX"));
  }

  /** Returns whether the word ILIKE at this index is the operator, and not a column or alias. */
  private boolean isIlike(int i) {
    int left = is(i - 1, "NOT") ? i - 2 : i - 1;
    return (is(left, ")") || isAtom(left))
        && !Set.of("ADD", "COLUMN", "RENAME", "ALTER").contains(word(left))
        && (is(i + 1, "(") || is(i + 1, "CASE") || isAtom(i + 1));
  }

  private int postfixCast(int colon) {
    int first = operandStart(colon - 1);
    if (first < 0 || type(colon + 2) != SqlToken.Type.WORD || is(colon + 2, "REGCLASS")) {
      return colon;
    }
    int last = typeEnd(colon + 2);
    if (last + 1 < tokens.size() && sql.charAt(tokens.get(last + 1).start()) == '[') {
      return colon;
    }
    String operand = text.current(span(first, colon - 1));
    return replaceValue(
        first,
        last,
        is(colon + 2, "INTERVAL")
            ? INTERVAL_MARKER + "(" + operand + ")"
            : "CAST(" + operand + " AS " + typeName(colon + 2, last) + ")");
  }

  /**
   * Returns the index of the first token of the primary expression that ends at {@code last}, or
   * -1.
   */
  private int operandStart(int last) {
    int end = last;
    while (true) {
      int first = constructs.getOrDefault(end, end);
      if (first == end && (is(end, ")") || (is(end, "END") && partners[end] >= 0))) {
        first = partners[end];
        first -= is(first, "(") && isAtom(first - 1) ? 1 : 0;
      } else if (first == end && !isAtom(end)) {
        return -1;
      }
      if (is(first - 1, ".") || is(first - 1, "OVER") || is(first - 1, "WITHIN")) {
        end = first - 2;
      } else if ((is(first, "OVER") || is(first, "FILTER")) && is(first - 1, ")")) {
        end = first - 1;
      } else {
        return constructs.getOrDefault(first, first);
      }
    }
  }

  private int typeEnd(int first) {
    int last = is(first + 1, "PRECISION") || is(first + 1, "VARYING") ? first + 1 : first;
    last = is(last + 1, "(") ? Math.max(last, partners[last + 1]) : last;
    return is(last + 2, "TIME") && is(last + 3, "ZONE") ? last + 3 : last;
  }

  /**
   * Returns a type name in a form that SQLite can parse. SQLite allows no words after a precision,
   * so {@code TIMESTAMP(3) WITH TIME ZONE} becomes {@code TIMESTAMPTZ(3)}.
   */
  private String typeName(int first, int last) {
    if (last - first < 3 || !is(last, "ZONE")) {
      return text.original(span(first, last));
    }
    String precision = last - first > 3 ? text.original(span(first + 1, last - 3)) : "";
    return word(first) + (is(last - 2, "WITH") ? "TZ" : "") + precision;
  }

  private int typedLiteral(int first) {
    int value = typeEnd(first) + 1;
    if (type(value) != SqlToken.Type.STRING) {
      return first;
    }
    String literal = text.original(span(value, value));
    return replaceValue(
        first, value, "CAST(" + literal + " AS " + typeName(first, value - 1) + ")");
  }

  private int interval(int first) {
    int value = is(first + 1, "-") || is(first + 1, "+") ? first + 2 : first + 1;
    int valueEnd = is(value, "(") ? Math.max(value, partners[value]) : value;
    valueEnd += is(valueEnd + 1, ".") ? 2 : 0;
    String unit = word(valueEnd + 1).replaceFirst("S$", "");
    boolean isText = type(value) == SqlToken.Type.STRING;
    if (!UNITS.contains(unit) && !MORE_UNITS.contains(unit)) {
      return isText && value == first + 1
          ? replaceValue(first, value, intervalOf(unquoted(value)))
          : first;
    } else if (isText) {
      int last = typeEnd(value + 1);
      last = is(last + 1, "TO") && UNITS.contains(word(last + 2)) ? typeEnd(last + 2) : last;
      String ago = is(first + 1, "-") ? " ago" : "";
      return replaceValue(first, last, intervalOf(withUnits(unquoted(value).strip(), unit) + ago));
    } else if (is(value, "(") || (isAtom(value) && !is(value, "AS"))) {
      // Turn INTERVAL n DAY into (n * lockstep_interval('1 DAY')). Leave the tokens of n in place,
      // because they may need rewriting too.
      text.replace(span(first, first), "(");
      text.replace(span(valueEnd + 1, valueEnd + 1), "* " + intervalOf("1 " + unit) + ")");
      constructs.put(valueEnd + 1, first);
    }
    return first;
  }

  /** Turns {@code '1 2:30' DAY TO MINUTE} into {@code 1 DAY 2 HOUR 30 MINUTE}. */
  private static String withUnits(String value, String firstUnit) {
    String[] fields = value.split("[- :]", -1);
    int unit = UNITS.indexOf(firstUnit);
    if (unit < 0 || fields[0].isEmpty() || unit + fields.length > UNITS.size()) {
      return value + " " + firstUnit;
    }
    return IntStream.range(0, fields.length)
        .mapToObj(i -> fields[i] + " " + UNITS.get(unit + i))
        .collect(Collectors.joining(" "));
  }

  private static String intervalOf(String value) {
    return INTERVAL_MARKER + "(" + Coercion.literal(value) + ")";
  }

  /**
   * Replaces tokens with an expression, adding the parentheses that SQLite requires after DEFAULT.
   */
  private int replaceValue(int first, int last, String value) {
    return replace(first, last, is(first - 1, "DEFAULT") ? "(" + value + ")" : value);
  }

  private int replace(int first, int last, String replacement) {
    text.replace(span(first, last), replacement);
    constructs.put(last, first);
    return last;
  }

  /** Whether a token is a name, a literal or a parameter. */
  private boolean isAtom(int i) {
    return type(i) != SqlToken.Type.SYMBOL && !BEFORE_EXPRESSIONS.contains(word(i));
  }

  private Span span(int first, int last) {
    return new Span(tokens.get(first).start(), tokens.get(last).end());
  }

  private SqlToken.Type type(int i) {
    return i >= 0 && i < tokens.size() ? tokens.get(i).type() : SqlToken.Type.SYMBOL;
  }

  private String word(int i) {
    return i >= 0 && i < tokens.size() ? TokenCursor.keyword(sql, tokens.get(i)) : "";
  }

  private boolean is(int i, String word) {
    return word(i).equals(word);
  }

  private String unquoted(int i) {
    return tokens.get(i).unquoted(sql);
  }

  private static Set<String> words(String words) {
    return Set.of(words.split(" "));
  }
}
