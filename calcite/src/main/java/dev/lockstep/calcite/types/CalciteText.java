package dev.lockstep.calcite.types;

import dev.lockstep.calcite.standard.ParserText;
import dev.lockstep.sql.text.SqlNames;
import dev.lockstep.sql.text.SqlToken;
import dev.lockstep.sql.types.NumberedText;
import dev.lockstep.sql.types.UntypedException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * An SQLite query simplified so that Calcite can infer its types; the result is never executed.
 * Names are quoted, literals are replaced by samples of their type, and clauses that do not affect
 * types are dropped: ordering, limits, collations, windows and hints.
 */
final class CalciteText {
  /** A dummy FROM clause for a SELECT that has conditions but no FROM. */
  private static final String NOWHERE = " FROM (VALUES (1)) ";

  /** The date modifier that makes {@code unixepoch} return a real instead of an integer. */
  static final String SUBSECOND = "subsec";

  /** The name of the database's only schema, which is stripped from qualified names. */
  private static final String SCHEMA = "MAIN";

  private static final String TEXT_LITERAL = "'s'";

  /** Words kept as keywords; other words are quoted as identifiers. */
  private static final Set<String> KEYWORDS =
      Set.of(
          "SELECT",
          "DISTINCT",
          "ALL",
          "FROM",
          "WHERE",
          "BY",
          "HAVING",
          "UNION",
          "EXCEPT",
          "INTERSECT",
          "VALUES",
          "WITH",
          "AS",
          "ON",
          "USING",
          "JOIN",
          "AND",
          "OR",
          "NOT",
          "IN",
          "IS",
          "NULL",
          "ESCAPE",
          "BETWEEN",
          "CASE",
          "WHEN",
          "THEN",
          "ELSE",
          "END",
          "EXISTS",
          "CAST",
          "TRUE",
          "FALSE",
          "CURRENT_DATE",
          "CURRENT_TIME",
          "CURRENT_TIMESTAMP");

  private static final Set<String> JOINS =
      Set.of("JOIN", "LEFT", "RIGHT", "FULL", "INNER", "OUTER", "CROSS");

  private static final Set<String> VALUE_WORDS =
      Set.of("NULL", "END", "TRUE", "FALSE", "CURRENT_DATE", "CURRENT_TIME", "CURRENT_TIMESTAMP");

  private final NumberedText sql;
  private final StringBuilder out = new StringBuilder();
  private final List<ParserText.Slot> slots = new ArrayList<>();
  private final Set<Integer> limits = new HashSet<>();

  /** Whether a FROM clause has been seen in the innermost SELECT being written. */
  private boolean hasFrom;

  private CalciteText(NumberedText sql) {
    this.sql = sql;
  }

  /**
   * Simplifies a query.
   *
   * @throws UntypedException if the query uses syntax that cannot be expressed for Calcite
   */
  static CalciteText of(NumberedText query) throws UntypedException {
    CalciteText text = new CalciteText(query);
    text.write(0, query.size());
    return text;
  }

  ParserText text() {
    return new ParserText(out.toString(), slots);
  }

  /** Returns the numbers of the parameters in LIMIT clauses. */
  Set<Integer> limits() {
    return limits;
  }

  private void write(int from, int to) throws UntypedException {
    boolean outer = hasFrom;
    hasFrom = false;
    for (int i = from; i < to; ) {
      i = writeNext(i, to);
    }
    hasFrom = outer;
  }

  /**
   * Writes the construct that starts at token {@code i}, and returns the index of the token after
   * it.
   */
  private int writeNext(int i, int to) throws UntypedException {
    switch (sql.type(i)) {
      case WORD -> {
        return writeWord(i, to);
      }
      case QUOTED -> writeName(sql.name(i));
      case STRING -> writeString(i);
      case NUMBER -> writeNumber(sql.source(i));
      case VARIABLE -> {
        slots.add(new ParserText.Parameter(sql.parameter(i)));
        out.append(" ?");
      }
      case SYMBOL -> {
        return writeSymbol(i);
      }
    }
    return i + 1;
  }

  private void writeString(int i) {
    String source = sql.source(i);
    if (sql.isWord(i - 1, "AS")) {
      writeName(sql.name(i));
    } else if (source.charAt(0) != '\'') {
      out.append(" X'00'");
    } else if (SqlNames.lower(source).startsWith("'" + SUBSECOND)) {
      out.append(" '").append(SUBSECOND).append('\'');
    } else {
      out.append(' ').append(TEXT_LITERAL);
    }
  }

  /**
   * Writes a placeholder for a numeric literal, since only its type matters: 1 for a 32-bit
   * integer, 10000000000 for a 64-bit integer, or 1e0 for a real.
   */
  private void writeNumber(String source) {
    String digits = source.replace("_", "");
    boolean hexadecimal = digits.startsWith("0x") || digits.startsWith("0X");
    try {
      long value =
          hexadecimal
              ? Long.parseUnsignedLong(digits.substring(2), 16)
              : Long.parseUnsignedLong(digits);
      boolean real = value < 0 && !hexadecimal;
      out.append(real ? " 1e0" : value == (int) value ? " 1" : " 10000000000");
    } catch (NumberFormatException e) {
      out.append(" 1e0");
    }
  }

  private void writeName(String name) {
    out.append(" \"").append(name.replace("\"", "\"\"")).append('"');
  }

  private int writeSymbol(int i) throws UntypedException {
    if (sql.is(i, '(')) {
      int behind = sql.behind(i);
      if (isTable(i, behind)) {
        write(i + 1, behind - 1);
        return behind;
      }
      boolean empty = behind == i + 2 && sql.isWord(i - 1, "IN");
      out.append('(').append(empty ? "NULL" : "");
      write(i + 1, behind - 1);
      out.append(')');
      return behind;
    }
    if (sql.is(i, '-') && sql.follows(i + 1, '>')) {
      return writeArrow(i);
    }
    if (sql.is(i, '|')) {
      boolean joins = sql.follows(i + 1, '|');
      out.append(joins ? " || " : " & ");
      return joins ? i + 2 : i + 1;
    }
    if (sql.is(i, '>') && sql.follows(i + 1, '>')) {
      out.append(" << ");
      return i + 2;
    }
    if (sql.is(i, '!') || sql.is(i, '<') && sql.follows(i + 1, '>')) {
      out.append(" <> ");
      return i + 2;
    }
    if (sql.is(i, '=') && sql.follows(i + 1, '=')) {
      out.append(" = ");
      return i + 2;
    }
    if (sql.is(i, '~')) {
      // Write a unary minus in place of the bitwise NOT. Only the result's type matters here, and
      // both operators have the same precedence and give an integer for an integer.
      out.append(" - ");
      return i + 1;
    }
    if (sql.is(i, ';')) {
      return i + 1;
    }
    boolean pair =
        (sql.is(i, '<') || sql.is(i, '>')) && sql.follows(i + 1, '=')
            || sql.is(i, '<') && sql.follows(i + 1, '<');
    out.append(' ').append(sql.source(i));
    if (pair) {
      out.append(sql.source(i + 1));
    }
    // The space keeps two minus signs from starting a comment.
    out.append(' ');
    return pair ? i + 2 : i + 1;
  }

  /**
   * Returns whether the parentheses enclose just a table, as in {@code FROM (table AS alias)},
   * which SQLite allows but Calcite does not.
   */
  private boolean isTable(int open, int behind) {
    boolean place = sql.isWord(open - 1, "FROM") || sql.isWord(open - 1, "JOIN");
    for (int i = open + 1; place && i < behind - 1; i++) {
      place = sql.isName(i) && behind - open <= 5;
    }
    return place;
  }

  /**
   * Replaces SQLite's JSON operators with array accesses that Calcite can parse: {@code a ->> b}
   * becomes {@code a[b]}, and {@code a -> b} becomes {@code a[OFFSET(b)]}.
   */
  private int writeArrow(int i) throws UntypedException {
    boolean text = sql.follows(i + 2, '>');
    int operand = i + (text ? 3 : 2);
    int behind = sql.is(operand, '(') ? sql.behind(operand) : operand + 1;
    if (sql.is(operand, '-') || sql.is(behind, '.') || sql.is(behind, '(')) {
      throw new UntypedException("the operand of ->");
    }
    out.append(text ? "[" : "[OFFSET(");
    write(operand, behind);
    out.append(text ? "]" : ")]");
    return behind;
  }

  private int writeWord(int i, int to) throws UntypedException {
    String word = sql.word(i);
    if (sql.is(i - 1, '.')) {
      writeName(sql.source(i));
      return i + 1;
    }
    if (word.equals(SCHEMA) && sql.is(i + 1, '.')) {
      return i + 2;
    }
    switch (word) {
      case "SELECT" -> hasFrom = false;
      case "FROM" -> hasFrom |= !sql.isWord(i - 1, "DISTINCT");
      case "WHERE" -> {
        if (!sql.is(i - 1, '(')) {
          writeNowhere();
        }
      }
      case "HAVING" -> writeNowhere();
      case "GROUP" -> {
        if (sql.isWord(i + 1, "BY")) {
          writeNowhere();
          out.append(" GROUP");
          return i + 1;
        }
      }
      case "ORDER" -> {
        if (sql.isWord(i + 1, "BY")) {
          return sql.find(i, to, "LIMIT");
        }
      }
      case "LIMIT" -> {
        if (endsOperand(i - 1)) {
          collectLimits(i, to);
          return to;
        }
      }
      case "WINDOW" -> {
        if (sql.isName(i + 1) && sql.isWord(i + 2, "AS")) {
          return sql.find(i, to, "ORDER", "LIMIT", "UNION", "EXCEPT", "INTERSECT");
        }
      }
      case "OVER" -> {
        if (sql.is(i - 1, ')')) {
          out.append(" OVER ()");
          return sql.is(i + 1, '(') ? sql.behind(i + 1) : i + 2;
        }
      }
      case "FILTER" -> {
        if (sql.is(i - 1, ')') && sql.is(i + 1, '(')) {
          out.append(" FILTER");
          return i + 1;
        }
      }
      case "COLLATE" -> {
        return i + 2;
      }
      case "INDEXED" -> {
        if (sql.isWord(i + 1, "BY")) {
          return i + 3;
        }
      }
      case "MATERIALIZED" -> {
        if (sql.isWord(i - 1, "AS") && sql.is(i + 1, '(')) {
          return i + 1;
        }
      }
      case "WITH" -> {
        out.append(" WITH RECURSIVE");
        return sql.isWord(i + 1, "RECURSIVE") ? i + 2 : i + 1;
      }
      case "CAST" -> {
        if (sql.is(i + 1, '(')) {
          return writeCast(i + 1);
        }
      }
      case "IN" -> {
        return writeIn(i);
      }
      case "IS" -> {
        return writeIs(i);
      }
      case "ISNULL", "NOTNULL" -> {
        if (endsOperand(i - 1)) {
          out.append(word.equals("ISNULL") ? " IS NULL" : " IS NOT NULL");
          return i + 1;
        }
      }
      case "NOT" -> {
        return writeNot(i);
      }
      case "LIKE", "GLOB", "REGEXP", "MATCH" -> {
        if (endsOperand(i - 1) || sql.isWord(i - 1, "NOT")) {
          out.append(" LIKE");
          return i + 1;
        }
      }
      default -> {}
    }
    boolean joins =
        word.equals("NATURAL") || JOINS.contains(word) && JOINS.contains(sql.word(i + 1));
    if (KEYWORDS.contains(word) || joins) {
      out.append(' ').append(word);
    } else {
      writeName(sql.source(i));
    }
    return i + 1;
  }

  private void writeNowhere() {
    if (!hasFrom) {
      out.append(NOWHERE);
      hasFrom = true;
    }
  }

  private int writeNot(int i) {
    if (sql.isWord(i + 1, "INDEXED") || sql.isWord(i + 1, "MATERIALIZED")) {
      return i + 2;
    }
    if (sql.isWord(i + 1, "NULL") && endsOperand(i - 1)) {
      out.append(" IS NOT NULL");
      return i + 2;
    }
    out.append(" NOT");
    return i + 1;
  }

  /** Writes SQLite's {@code a IS b} as a comparison, and keeps standard forms such as IS NULL. */
  private int writeIs(int i) {
    int next = sql.isWord(i + 1, "NOT") ? i + 2 : i + 1;
    boolean standard =
        switch (sql.word(next)) {
          case "NULL", "TRUE", "FALSE", "DISTINCT" -> true;
          default -> false;
        };
    if (standard) {
      out.append(" IS");
      return i + 1;
    }
    out.append(next == i + 2 ? " <>" : " =");
    return next;
  }

  /** Writes IN, turning SQLite's {@code IN table} into a subquery. */
  private int writeIn(int i) {
    out.append(" IN");
    if (!sql.isName(i + 1)) {
      return i + 1;
    }
    int name = sql.is(i + 2, '.') ? i + 3 : i + 1;
    out.append(" (SELECT * FROM");
    writeName(sql.name(name));
    out.append(')');
    return sql.is(name + 1, '(') ? sql.behind(name + 1) : name + 1;
  }

  /**
   * Writes a CAST, quoting the whole type so that Calcite reads it as one name: {@code CAST(x AS
   * "DECIMAL(10,2)")}. Returns the index of the token after the CAST.
   */
  private int writeCast(int open) throws UntypedException {
    int behind = sql.behind(open);
    int as = sql.find(open + 1, behind - 1, "AS");
    out.append(" CAST(");
    write(open + 1, as);
    out.append(" AS");
    writeName(sql.source(as + 1, behind - 1));
    out.append(')');
    return behind;
  }

  private void collectLimits(int from, int to) {
    for (int i = from; i < to; i++) {
      if (sql.type(i) == SqlToken.Type.VARIABLE) {
        limits.add(sql.parameter(i));
      }
    }
  }

  /** Whether the token ends an operand, so that an operator may follow. */
  private boolean endsOperand(int i) {
    SqlToken.Type type = sql.type(i);
    if (type == null) {
      return false;
    }
    return switch (type) {
      case QUOTED, STRING, NUMBER, VARIABLE -> true;
      case SYMBOL -> sql.is(i, ')');
      case WORD -> sql.is(i - 1, '.') || isValue(sql.word(i));
    };
  }

  private static boolean isValue(String word) {
    return VALUE_WORDS.contains(word) || !KEYWORDS.contains(word);
  }
}
