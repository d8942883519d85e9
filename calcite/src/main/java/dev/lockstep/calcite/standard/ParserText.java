package dev.lockstep.calcite.standard;

import dev.lockstep.sql.text.SqlNames;
import dev.lockstep.sql.text.SqlToken;
import dev.lockstep.sql.text.SqlTokens;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.apache.calcite.sql.SqlCharStringLiteral;
import org.apache.calcite.sql.SqlNode;

/**
 * A statement normalized for Calcite's parser: quoted names use double quotes, parameters are
 * question marks, and SQLite keywords such as ISNULL are in standard form.
 *
 * @param text the normalized statement
 * @param slots the meaning of each question mark, in order
 */
public record ParserText(String text, List<Slot> slots) {

  /**
   * Calcite cannot parse {@code x COLLATE name}, so that expression is disguised as the array
   * access {@code x['lockstep collate name']}. This is the prefix of the string in the brackets.
   */
  private static final String COLLATE = "lockstep collate ";

  /**
   * PostgreSQL's cast {@code x::type} is passed to Calcite disguised as the array access {@code
   * x['lockstep cast TYPE']}, which has the same operator precedence. This is the prefix of the
   * string in the brackets.
   */
  private static final String CAST = "lockstep cast ";

  private static final Pattern INTERVAL_UNIT =
      Pattern.compile("(?i)(YEAR|QUARTER|MONTH|WEEK|DAY|HOUR|MINUTE|SECOND)S?");

  /** The meaning of a {@code ?} placeholder in the normalized statement. */
  public sealed interface Slot permits Parameter, Ties {}

  /**
   * A parameter of the statement.
   *
   * @param number the 1-based parameter number in SQLite
   */
  public record Parameter(int number) implements Slot {}

  /**
   * The row count of {@code FETCH FIRST n ROWS WITH TIES}. Calcite cannot parse WITH TIES, and
   * receives {@code FETCH NEXT ? ROWS ONLY} instead.
   *
   * @param count a number, or a parameter as SQLite writes it
   */
  public record Ties(String count) implements Slot {}

  public ParserText {
    slots = List.copyOf(slots);
  }

  /**
   * Returns the collation name from the array subscript that stands in for {@code COLLATE name},
   * which Calcite cannot parse.
   *
   * @throws IllegalArgumentException for a real subscript, which SQLite does not support
   */
  static String collation(SqlNode item) {
    if (item instanceof SqlCharStringLiteral literal) {
      String text = literal.getValueAs(String.class);
      if (text.startsWith(COLLATE)) {
        return text.substring(COLLATE.length());
      }
    }
    throw new IllegalArgumentException("SQLite has no arrays and maps");
  }

  /**
   * Returns the type name if this array subscript stands for an {@code x::type} cast; otherwise
   * null.
   */
  static String castType(SqlNode item) {
    String text = Casts.textOf(item);
    return text != null && text.startsWith(CAST) ? text.substring(CAST.length()) : null;
  }

  /** Normalizes a single statement. */
  public static ParserText of(String sql) {
    return new Writer(sql).write();
  }

  /** A single-use writer of the normalized text. */
  private static final class Writer {
    private final String sql;
    private final List<SqlToken> tokens;
    private final StringBuilder out = new StringBuilder();
    private final List<Slot> slots = new ArrayList<>();
    private final Map<String, Integer> numbers = new HashMap<>();
    private int greatestNumber;

    Writer(String sql) {
      this.sql = sql;
      this.tokens = SqlTokens.withCasts(sql);
    }

    ParserText write() {
      int written = 0;
      for (int i = 0; i < tokens.size(); i++) {
        SqlToken token = tokens.get(i);
        out.append(sql, written, token.start());
        i = write(i, token);
        written = tokens.get(i).end();
      }
      return new ParserText(out.toString(), slots);
    }

    /**
     * Writes the construct that starts at {@code index} and returns the index of its last token.
     */
    private int write(int index, SqlToken token) {
      switch (token.type()) {
        case QUOTED ->
            out.append('"').append(token.unquoted(sql).replace("\"", "\"\"")).append('"');
        case VARIABLE -> writeParameter(sql.substring(token.start(), token.end()));
        case WORD -> {
          if (token.isWord(sql, "ISNULL")) {
            out.append("IS NULL");
          } else if (token.isWord(sql, "NOTNULL")) {
            out.append("IS NOT NULL");
          } else if (token.isWord(sql, "FETCH") && isTies(index)) {
            return writeTies(index);
          } else if (token.isWord(sql, "FETCH") && isOne(index)) {
            out.append("FETCH NEXT 1");
            return index + 1;
          } else if (token.isWord(sql, "COLLATE") && isName(index + 1)) {
            out.append("['")
                .append(COLLATE)
                .append(SqlNames.upper(tokens.get(index + 1).unquoted(sql)))
                .append("']");
            return index + 1;
          } else if (token.isWord(sql, "INTERVAL") && isIntervalText(index + 1)) {
            out.append(source(index + 1, index + 1)).append("['" + CAST + "INTERVAL']");
            return index + 1;
          } else if (token.isWord(sql, "TIMESTAMPTZ") && isText(index + 1)) {
            out.append("TIMESTAMP WITH TIME ZONE");
          } else if (token.isWord(sql, "REGEXP") && !isSymbol(index + 1, '(')) {
            out.append("SIMILAR TO");
          } else if (token.isWord(sql, "SIMILAR") && isWord(index + 1, "TO")) {
            throw new IllegalArgumentException(
                "SQLite has no SIMILAR TO, which stands for REGEXP here");
          } else if (token.isWord(sql, "GLOB")) {
            out.append("RLIKE");
          } else if (token.isWord(sql, "SUBSTRING") && !hasFrom(index + 1)) {
            // SUBSTRING(x, 1, 2), unlike the standard SUBSTRING(x FROM 1), is a call of SQLite's
            // built-in function. Use that function's other name, substr, to tell the two apart.
            out.append("substr");
          } else {
            out.append(sql, token.start(), token.end());
          }
        }
        case SYMBOL -> {
          if (token.isSymbol(sql, ':') && isSymbol(index + 1, ':') && isName(index + 2)) {
            return writeCast(index + 2);
          }
          out.append(sql, token.start(), token.end());
          if (token.isSymbol(sql, '=') && isSymbol(index + 1, '=')) {
            return index + 1;
          }
        }
        // Calcite would drop the point of "100.", which makes the number an integer.
        case NUMBER -> out.append(source(index, index).replaceFirst("\\.$", ".0"));
        default -> out.append(sql, token.start(), token.end());
      }
      return index;
    }

    private void writeParameter(String name) {
      slots.add(new Parameter(number(name)));
      out.append('?');
    }

    /**
     * Returns the number that SQLite assigns to a parameter (sqlite.org/lang_expr.html,
     * "Parameters").
     */
    private int number(String name) {
      if (name.equals("?")) {
        return ++greatestNumber;
      }
      int number =
          name.startsWith("?")
              ? Integer.parseInt(name.substring(1))
              : numbers.computeIfAbsent(name, added -> greatestNumber + 1);
      greatestNumber = Math.max(greatestNumber, number);
      return number;
    }

    /**
     * Writes the cast in {@code x::type} as an array subscript {@code x['…']} that holds the type's
     * name, for Calcite to parse. Returns the index of the type's last token.
     */
    private int writeCast(int first) {
      int last = isWord(first + 1, "PRECISION") || isWord(first + 1, "VARYING") ? first + 1 : first;
      if (last + 1 < tokens.size() && tokens.get(last + 1).isSymbol(sql, '(')) {
        while (last + 1 < tokens.size() && !tokens.get(last).isSymbol(sql, ')')) {
          last++;
        }
      }
      if ((isWord(last + 1, "WITH") || isWord(last + 1, "WITHOUT")) && isWord(last + 3, "ZONE")) {
        last += 3;
      }
      if (last + 1 < tokens.size() && source(last + 1, last + 1).equals("[]")) {
        last++;
      }
      out.append("['" + CAST)
          .append(SqlNames.upper(source(first, last)).replace("'", "''"))
          .append("']");
      return last;
    }

    /** Whether the token is a string literal that is not followed by an interval unit. */
    private boolean isIntervalText(int index) {
      return isText(index)
          && (index + 1 == tokens.size()
              || !INTERVAL_UNIT.matcher(source(index + 1, index + 1)).matches());
    }

    private boolean isText(int index) {
      return index < tokens.size() && tokens.get(index).type() == SqlToken.Type.STRING;
    }

    private String source(int first, int last) {
      return sql.substring(tokens.get(first).start(), tokens.get(last).end());
    }

    private boolean isName(int index) {
      return index < tokens.size() && tokens.get(index).isName();
    }

    /**
     * Whether the keyword FROM occurs inside the parentheses that start at token index {@code
     * open}.
     */
    private boolean hasFrom(int open) {
      int depth = 0;
      for (int i = open; i < tokens.size(); i++) {
        SqlToken token = tokens.get(i);
        if (token.isSymbol(sql, '(')) {
          depth++;
        } else if (token.isSymbol(sql, ')') && --depth == 0) {
          return false;
        } else if (depth == 1 && token.isWord(sql, "FROM")) {
          return true;
        }
      }
      return false;
    }

    /**
     * Returns whether {@code FETCH {FIRST | NEXT} n {ROW | ROWS} WITH TIES} starts at this token.
     */
    private boolean isTies(int fetch) {
      return isWord(fetch + 4, "WITH") && isWord(fetch + 5, "TIES");
    }

    /**
     * Whether the clause omits the count, as in {@code FETCH FIRST ROW ONLY}, which means one row.
     */
    private boolean isOne(int fetch) {
      return (isWord(fetch + 1, "FIRST") || isWord(fetch + 1, "NEXT"))
          && (isWord(fetch + 2, "ROW") || isWord(fetch + 2, "ROWS"));
    }

    private int writeTies(int fetch) {
      SqlToken count = tokens.get(fetch + 2);
      String text = sql.substring(count.start(), count.end());
      slots.add(new Ties(count.type() == SqlToken.Type.VARIABLE ? "?" + number(text) : text));
      out.append("FETCH NEXT ? ROWS ONLY");
      return fetch + 5;
    }

    private boolean isWord(int index, String word) {
      return index < tokens.size() && tokens.get(index).isWord(sql, word);
    }

    private boolean isSymbol(int index, char symbol) {
      return index < tokens.size()
          && tokens.get(index).isSymbol(sql, symbol)
          && tokens.get(index).start() == tokens.get(index - 1).end();
    }
  }
}
