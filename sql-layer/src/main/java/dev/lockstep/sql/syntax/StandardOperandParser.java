package dev.lockstep.sql.syntax;

import dev.lockstep.sql.runtime.error.Refusal;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.runtime.value.TypeRegistry;
import dev.lockstep.sql.syntax.Expression.Form;
import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.syntax.text.SqlToken;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/**
 * Parses the operands that standard SQL has and SQLite lacks. Their keywords are not reserved, so
 * the following tokens decide whether a word such as INTERVAL is a column.
 */
final class StandardOperandParser {
  private static final Set<String> UNITS =
      Keywords.setOf("YEAR QUARTER MONTH WEEK DAY HOUR MINUTE SECOND MILLISECOND MICROSECOND");

  private static final Set<String> AFTER_ALIAS =
      Keywords.setOf(
          ", ) ; FROM WHERE GROUP HAVING WINDOW ORDER LIMIT OFFSET FETCH UNION INTERSECT EXCEPT ON"
              + " RETURNING");

  /** Keywords that are not reserved, and that show the word before them to be a column. */
  private static final Set<String> AFTER_COLUMN = Keywords.setOf("LIKE ILIKE GLOB REGEXP END");

  private final TokenCursor tokens;
  private final ExpressionParser expressions;
  private final QueryParser queries;
  private final TypeParser types;

  /** Whether the amount of an INTERVAL is being read, so that the next unit belongs to that. */
  private boolean inAmount;

  StandardOperandParser(TokenCursor tokens, QueryParser queries, ExpressionParser expressions) {
    this.queries = queries;
    this.tokens = tokens;
    this.expressions = expressions;
    this.types = new TypeParser(tokens);
  }

  /** Parses an operand. Returns null, and consumes nothing, unless one of standard SQL is next. */
  Expression operand() throws StatementException {
    return switch (tokens.peek()) {
      case "DEFAULT" -> keyword();
      case "ARRAY" -> array();
      case "N", "E", "U", "_UTF8", "_UTF16", "_LATIN1" -> prefixedString();
      case "DATE", "TIME", "TIMESTAMP", "TIMESTAMPTZ", "DATETIME", "UUID", "NUMERIC", "DECIMAL" ->
          typedLiteral();

      case "INTERVAL" -> interval();
      case "NEXT", "NEXTVAL" -> nextValue();
      default -> {
        if (tokens.peek(1).equals("(")) {
          yield call();
        }
        yield tokens.isStandardMode()
                && tokens.type(1) == SqlToken.Type.STRING
                && TypeRegistry.named(tokens.peek()) != null
            ? typedLiteral()
            : null;
      }
    };
  }

  private Expression keyword() throws StatementException {
    return expressions.node(Form.KEYWORD, tokens.start(), SqlNames.upper(tokens.anyName()));
  }

  private Expression array() throws StatementException {
    int start = tokens.start();
    if (tokens.isStandardMode() && tokens.at("ARRAY", "(")) {
      tokens.skip(1);
      QueryTree query = queries.subquery();
      return Expression.ofQuery(Form.ARRAY, tokens.since(start), query);
    } else if (tokens.isStandardMode() && tokens.at("ARRAY", "[", "[")) {
      throw Refusal.unsupported("arrays of several dimensions are not supported; use JSONB");
    } else if (!tokens.accept("ARRAY", "[")) {
      return null;
    }
    List<Expression> elements = tokens.at("]") ? List.of() : expressions.list();
    tokens.expect("]");
    return Expression.of(Form.ARRAY, tokens.since(start), "ARRAY", elements);
  }

  /** Parses an index or a slice, after the opening bracket. */
  Expression subscript(Expression array) throws StatementException {
    List<Expression> operands = new ArrayList<>(List.of(array));
    String bounds = "";
    if (!tokens.at(":")) {
      operands.add(expressions.expression());
    }
    if (tokens.accept(":")) {
      bounds = operands.size() == 1 ? ":" : "i:";
      if (!tokens.at("]")) {
        operands.add(expressions.expression());
        bounds += "j";
      }
    }
    tokens.expect("]");
    return Expression.of(Form.SUBSCRIPT, tokens.since(array.span().start()), bounds, operands);
  }

  /** Parses a string after a prefix, which announces escapes or a character set. */
  private Expression prefixedString() throws StatementException {
    String prefix = tokens.at("U") ? "U&" : tokens.peek();
    if (!tokens.atCharacters(prefix + "'") && !tokens.atCharacters(SqlNames.lower(prefix) + "'")) {
      return null;
    }
    int start = tokens.start();
    tokens.skip(tokens.at("U") ? 2 : 1);
    String value =
        switch (prefix) {
          case "E" -> EscapedStrings.cStyle(tokens.next());
          case "U&" -> EscapedStrings.unicode(tokens.next());
          default -> tokens.next();
        };
    tokens.respell(start, "'" + value.replace("'", "''") + "'");
    return expressions.node(Form.STRING, start, value);
  }

  private Expression typedLiteral() throws StatementException {
    int afterPrecision = tokens.type(2) == SqlToken.Type.NUMBER ? tokens.afterGroup(1) : 1;
    return tokens.type(types.afterZone(afterPrecision)) == SqlToken.Type.STRING
        ? expressions.node(
            Form.TYPED_LITERAL, tokens.start(), types.standard().text(), expressions.literal())
        : null;
  }

  private Expression interval() throws StatementException {
    if (AFTER_COLUMN.contains(tokens.peek(1))) {
      return null;
    }
    int value = Set.of("-", "+").contains(tokens.peek(1)) ? 2 : 1;
    int unit =
        tokens.peek(value + 1).equals(".")
            ? value + 3
            : Math.max(value + 1, tokens.afterGroup(value));
    if (tokens.type(1) != SqlToken.Type.STRING
        && !(expressions.beginsOperand(value) && isUnit(unit))) {
      return null;
    }
    int start = tokens.start();
    tokens.skip(1);
    boolean outer = inAmount;
    inAmount = true;
    Expression amount =
        tokens.type() == SqlToken.Type.STRING ? expressions.literal() : expressions.operand();
    inAmount = outer;
    return expressions.node(Form.INTERVAL, start, fields(), amount);
  }

  /** Reads units such as {@code DAY TO SECOND(3)}, if any, and returns them in upper case. */
  private String fields() throws StatementException {
    String fields = isUnit(0) ? types.standard().text() : "";
    if (!fields.isEmpty() && isUnit(1) && tokens.accept("TO")) {
      fields += " TO " + types.standard().text();
    }
    return SqlNames.upper(fields);
  }

  /**
   * Reads the unit of {@code (later - earlier) DAY}, and returns the equivalent TIMESTAMPDIFF.
   * Returns the group itself if no unit follows, or if SQLite reads the word as an alias.
   */
  Expression difference(Expression group, boolean aliasMayFollow) throws StatementException {
    Expression minus = group.form() == Form.GROUP ? group.operand(0) : group;
    if (minus.form() != Form.ARITHMETIC || !minus.name().equals("-") || !isUnit(0) || inAmount) {
      return group;
    }
    boolean isAlias =
        aliasMayFollow && (tokens.type(1) == null || AFTER_ALIAS.contains(tokens.peek(1)));
    if (isAlias && tokens.dialect != Dialect.EXTENDED_SQLITE) {
      return group;
    }
    int start = tokens.start();
    String name = tokens.peek().replaceFirst("S$", "");
    fields();
    Expression unit = expressions.node(Form.KEYWORD, start, name);
    return expressions
        .node(
            Form.CALL,
            group.span().start(),
            "timestampdiff",
            unit,
            minus.operand(1),
            minus.operand(0))
        .with(new Detail.Keywords(List.of("", ",", ",")));
  }

  private boolean isUnit(int ahead) {
    return UNITS.contains(tokens.peek(ahead).replaceFirst("S$", ""));
  }

  private Expression nextValue() throws StatementException {
    int start = tokens.start();
    if (!tokens.accept("NEXT", "VALUE", "FOR") && !tokens.accept("NEXTVAL", "FOR")) {
      return null;
    }
    ObjectName sequence = tokens.objectName(tokens::anyName);
    return Expression.ofName(
        Form.NEXT_VALUE, tokens.since(start), sequence.schema(), sequence.name());
  }

  private Expression call() throws StatementException {
    return switch (tokens.peek()) {
      case "CURRENT_TIME", "CURRENT_TIMESTAMP", "CURRENT_DATE" -> expressions.calls.call();
      case "EXTRACT", "TIMESTAMPADD", "TIMESTAMPDIFF" -> keywordCall(this::keyword, "FROM");
      case "POSITION" -> keywordCall(expressions::withoutComparison, "IN", "FROM");
      case "SUBSTRING" -> keywordCall(expressions::expression, "FROM", "FOR");
      case "OVERLAY" -> keywordCall(expressions::expression, "PLACING", "FROM", "FOR");
      case "MAKE_INTERVAL" -> tokens.isStandardMode() ? callWithNames() : null;
      case "TRIM" -> keywordCall(expressions::expression, "FROM");
      case "FLOOR", "CEIL", "CEILING" -> keywordCall(expressions::expression, "TO");
      default -> null;
    };
  }

  /** Parses a call whose operands are separated by commas or by the given words. */
  private Expression keywordCall(TokenCursor.Rule<Expression> first, String... separators)
      throws StatementException {
    int start = tokens.start();
    String name = SqlNames.lower(tokens.next());
    tokens.expect("(");
    List<String> words = new ArrayList<>(List.of(name.equals("trim") ? trimmedSide() : ""));
    List<Expression> operands = new ArrayList<>(List.of(first.parse()));
    while (tokens.at(",") || tokens.atAny(separators)) {
      String word = SqlNames.upper(tokens.next());
      words.add(word);
      operands.add(word.equals("TO") ? keyword() : expressions.expression());
    }
    tokens.expect(")");
    return Expression.of(Form.CALL, tokens.since(start), name, operands)
        .with(new Detail.Keywords(words));
  }

  /** Parses a call whose arguments may have names, as in {@code days => 7}. */
  private Expression callWithNames() throws StatementException {
    int start = tokens.start();
    String name = SqlNames.lower(tokens.next());
    tokens.expect("(");
    List<String> words = new ArrayList<>();
    List<Expression> operands = new ArrayList<>();
    while (operands.isEmpty() ? !tokens.at(")") : tokens.accept(",")) {
      String word = operands.isEmpty() ? "" : ",";
      if (Set.of("=>", ":=").contains(tokens.peek(1) + tokens.peek(2))) {
        word += tokens.anyName() + " =>";
        tokens.skip(2);
      }
      words.add(word);
      operands.add(expressions.expression());
    }
    tokens.expect(")");
    return Expression.of(Form.CALL, tokens.since(start), name, operands)
        .with(new Detail.Keywords(words));
  }

  private String trimmedSide() throws StatementException {
    boolean hasSide =
        tokens.atAny("LEADING", "TRAILING", "BOTH")
            && (tokens.peek(1).equals("FROM") || expressions.beginsOperand(1));
    String side = hasSide ? SqlNames.upper(tokens.next()) : "";
    return tokens.accept("FROM") ? (side + " FROM").strip() : side;
  }
}
