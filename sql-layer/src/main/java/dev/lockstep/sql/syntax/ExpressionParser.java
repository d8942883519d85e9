package dev.lockstep.sql.syntax;

import dev.lockstep.sql.error.StatementException;
import dev.lockstep.sql.syntax.Expression.Form;
import dev.lockstep.sql.text.SqlNames;
import dev.lockstep.sql.text.SqlToken;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Parses expressions by precedence climbing, with the precedences of SQLite's {@code parse.y}. */
final class ExpressionParser {
  private static final int OR = 1;
  private static final int AND = 2;
  private static final int NOT = 3;
  private static final int EQUALITY = 4;
  private static final int ORDER = 5;
  private static final int BITS = 6;
  private static final int SUM = 7;
  private static final int PRODUCT = 8;
  private static final int CONCATENATION = 9;
  private static final int COLLATE = 10;
  private static final int PREFIX = 11;

  private record Operator(String symbol, int precedence, Form form) {}

  /** The binary operators in matching order: {@code <=} must come before its prefix {@code <}. */
  private static final List<Operator> OPERATORS =
      List.of(
          new Operator("||", CONCATENATION, Form.CONCATENATION),
          new Operator("->>", CONCATENATION, Form.JSON_PATH),
          new Operator("->", CONCATENATION, Form.JSON_PATH),
          new Operator("*", PRODUCT, Form.ARITHMETIC),
          new Operator("/", PRODUCT, Form.ARITHMETIC),
          new Operator("%", PRODUCT, Form.ARITHMETIC),
          new Operator("+", SUM, Form.ARITHMETIC),
          new Operator("-", SUM, Form.ARITHMETIC),
          new Operator("&", BITS, Form.BITWISE),
          new Operator("|", BITS, Form.BITWISE),
          new Operator("<<", BITS, Form.BITWISE),
          new Operator(">>", BITS, Form.BITWISE),
          new Operator("<>", EQUALITY, Form.COMPARISON),
          new Operator("!=", EQUALITY, Form.COMPARISON),
          new Operator("==", EQUALITY, Form.COMPARISON),
          new Operator("=", EQUALITY, Form.COMPARISON),
          new Operator("<=", ORDER, Form.COMPARISON),
          new Operator(">=", ORDER, Form.COMPARISON),
          new Operator("<", ORDER, Form.COMPARISON),
          new Operator(">", ORDER, Form.COMPARISON));

  private static final Set<String> PREDICATES =
      Set.of("IS", "NOT", "ISNULL", "NOTNULL", "BETWEEN", "IN", "LIKE", "GLOB", "MATCH", "REGEXP");
  private static final Set<String> WINDOW_PARTS =
      Set.of("PARTITION", "ORDER", "ROWS", "RANGE", "GROUPS", ")");

  private final TokenCursor tokens;
  private final QueryParser queries;
  private final Map<String, Integer> namedParameters = new HashMap<>();
  private int lastParameter;

  ExpressionParser(TokenCursor tokens, QueryParser queries) {
    this.tokens = tokens;
    this.queries = queries;
  }

  Expression expression() throws StatementException {
    return expression(OR);
  }

  private Expression expression(int precedenceMin) throws StatementException {
    Expression left = prefix();
    while (true) {
      Expression longer = infix(left, precedenceMin);
      if (longer == null) {
        return left;
      }
      left = longer;
    }
  }

  /** Parses a comma-separated list of expressions, skipping the ASC and DESC of an index. */
  List<Expression> list() throws StatementException {
    List<Expression> list = new ArrayList<>();
    do {
      list.add(expression());
      tokens.acceptAny("ASC", "DESC");

    } while (tokens.accept(","));
    return list;
  }

  /**
   * Parses the expressions of the clause that starts with the given keywords. Returns an empty list
   * if the keywords do not come next.
   */
  List<Expression> clause(String... keywords) throws StatementException {
    return tokens.accept(keywords) ? list() : List.of();
  }

  /** Parses a clause such as WHERE. Returns an empty list if the keyword does not come next. */
  List<Expression> conditionAfter(String keyword) throws StatementException {
    return tokens.accept(keyword) ? List.of(condition()) : List.of();
  }

  Expression condition() throws StatementException {
    return asCondition(expression());
  }

  private static Expression asCondition(Expression value) {
    // A predicate such as AND is already a boolean, so it needs no CONDITION wrapper. Wrappers
    // would double the tree's depth for a long chain of ANDs.
    return value.form() == Form.PREDICATE
        ? value
        : Expression.of(Form.CONDITION, value.span(), "", List.of(value));
  }

  /** Parses an ORDER BY clause. Returns an empty list if none comes next. */
  List<Expression> orderBy() throws StatementException {
    List<Expression> keys = new ArrayList<>();
    if (tokens.accept("ORDER", "BY")) {
      do {
        Expression value = expression();
        String order = tokens.at("DESC") ? "DESC" : "ASC";
        tokens.accept(order);
        if (tokens.accept("NULLS")) {
          tokens.skip(1);
          order = "NULLS";
        }
        keys.add(node(Form.SORT_KEY, value.span().start(), order, value));
      } while (tokens.accept(","));
    }
    return keys;
  }

  /** Parses a parenthesized list of expressions, which may be empty. */
  List<Expression> arguments() throws StatementException {
    tokens.expect("(");
    List<Expression> list = tokens.at(")") ? List.of() : list();
    tokens.expect(")");
    return list;
  }

  /**
   * Parses an operator and its remaining operands after {@code left}. Returns null unless an
   * operator of at least {@code precedenceMin} comes next.
   */
  private Expression infix(Expression left, int precedenceMin) throws StatementException {
    int start = left.span().start();
    if (tokens.type() == SqlToken.Type.SYMBOL) {
      return symbolic(left, precedenceMin);
    } else if (precedenceMin <= COLLATE && tokens.accept("COLLATE")) {
      return node(Form.COLLATE, start, tokens.next(), left);
    } else if (precedenceMin <= EQUALITY && PREDICATES.contains(tokens.peek())) {
      return predicate(left);
    } else if (precedenceMin <= AND && tokens.accept("AND")) {
      return node(Form.PREDICATE, start, "AND", asCondition(left), asCondition(expression(NOT)));
    } else if (precedenceMin <= OR && tokens.accept("OR")) {
      return node(Form.PREDICATE, start, "OR", asCondition(left), asCondition(expression(AND)));
    }
    return null;
  }

  private Expression symbolic(Expression left, int precedenceMin) throws StatementException {
    for (Operator operator : OPERATORS) {
      if (tokens.atCharacters(operator.symbol())) {
        if (operator.precedence() < precedenceMin) {
          return null;
        }
        tokens.skip(operator.symbol().length());
        Expression right = expression(operator.precedence() + 1);
        return node(operator.form(), left.span().start(), operator.symbol(), left, right);
      }
    }
    return null;
  }

  private Expression predicate(Expression left) throws StatementException {
    String not = tokens.accept("NOT") ? "NOT " : "";
    String word = SqlNames.upper(tokens.next());
    List<Expression> operands = new ArrayList<>(List.of(left));
    Form form = Form.COMPARISON;
    switch (word) {
      case "ISNULL", "NOTNULL", "NULL" -> form = Form.PREDICATE;
      case "IS" -> {
        tokens.accept("NOT");
        tokens.accept("DISTINCT", "FROM");
        operands.add(expression(ORDER));
      }
      case "BETWEEN" -> {
        operands.add(expression(NOT));
        tokens.expect("AND");
        operands.add(expression(ORDER));
      }
      case "IN" -> operands.addAll(members());
      default -> {
        form = word.equals("LIKE") ? Form.LIKE : Form.PREDICATE;
        operands.add(expression(ORDER));
        if (tokens.accept("ESCAPE")) {
          operands.add(expression(ORDER));
        }
      }
    }
    return Expression.of(form, tokens.since(left.span().start()), not + word, operands);
  }

  /** Parses the right side of IN: a list, a subquery or a table name. */
  private List<Expression> members() throws StatementException {
    if (!tokens.at("(")) {
      QueryTree table = queries.wholeTable();
      return List.of(Expression.ofQuery(Form.SUBQUERY, table.span(), table));
    }
    return queries.atSubquery() ? List.of(parenthesized()) : arguments();
  }

  private Expression prefix() throws StatementException {
    int start = tokens.start();
    String word = tokens.peek();
    if (tokens.accept("NOT")) {
      return node(Form.PREDICATE, start, word, asCondition(expression(NOT)));
    } else if (tokens.accept("~")) {
      return node(Form.BITWISE, start, word, expression(PREFIX));
    } else if (tokens.acceptAny("-", "+")) {
      return word.equals("-") && tokens.type() == SqlToken.Type.NUMBER
          ? node(Form.NUMBER, start, "-" + tokens.next())
          : node(Form.SIGN, start, word, expression(PREFIX));
    } else if (tokens.atEnd()) {
      throw tokens.unexpected();
    }
    return switch (tokens.type()) {
      case NUMBER -> node(Form.NUMBER, start, tokens.next());
      case VARIABLE -> node(Form.PARAMETER, start, Integer.toString(numberOf(tokens.next())));
      case STRING ->
          tokens.peek(1).equals(".")
              ? column()
              : node(tokens.atCharacters("'") ? Form.STRING : Form.BLOB, start, tokens.next());
      case SYMBOL -> parenthesized();
      case WORD, QUOTED -> named();
    };
  }

  /**
   * Returns the 1-based number of a parameter such as {@code ?}, {@code ?3} or {@code :name},
   * following SQLite's rules (sqlite.org/lang_expr.html, section 4).
   */
  private int numberOf(String parameter) {
    if (parameter.equals("?")) {
      return ++lastParameter;
    } else if (!parameter.startsWith("?")) {
      return namedParameters.computeIfAbsent(parameter, name -> ++lastParameter);
    }
    int number = Integer.parseInt(parameter.substring(1));
    lastParameter = Math.max(lastParameter, number);
    return number;
  }

  private Expression parenthesized() throws StatementException {
    int start = tokens.start();
    if (queries.atSubquery()) {
      QueryTree query = queries.subquery();
      return Expression.ofQuery(Form.SUBQUERY, tokens.since(start), query);
    }
    List<Expression> list = arguments();
    return Expression.of(list.size() == 1 ? Form.GROUP : Form.ROW, tokens.since(start), "", list);
  }

  private Expression named() throws StatementException {
    int start = tokens.start();
    String word = tokens.peek();
    if (tokens.accept("NULL")) {
      return node(Form.NULL, start, word);
    } else if (tokens.acceptAny("CURRENT_DATE", "CURRENT_TIME", "CURRENT_TIMESTAMP")) {
      return node(Form.NOW, start, word);
    } else if (tokens.accept("CASE")) {
      return caseExpression(start);
    } else if (tokens.accept("CAST", "(")) {
      return cast(start);
    } else if (tokens.accept("EXISTS")) {
      QueryTree query = queries.subquery();
      return Expression.ofQuery(Form.EXISTS, tokens.since(start), query);
    } else if (tokens.accept("RAISE", "(")) {
      tokens.skip(1);
      List<Expression> message = clause(",");
      tokens.expect(")");
      return Expression.of(Form.CALL, tokens.since(start), "raise", message);
    }
    return tokens.peek(1).equals("(") ? call() : column();
  }

  private Expression column() throws StatementException {
    int start = tokens.start();
    String qualifier = null;
    String name = tokens.next();
    while (tokens.accept(".")) {
      qualifier = name;
      name = tokens.next();
    }
    return Expression.ofName(Form.COLUMN, tokens.since(start), qualifier, name);
  }

  private Expression caseExpression(int start) throws StatementException {
    List<Expression> operands = new ArrayList<>();
    Form form = tokens.at("WHEN") ? Form.SEARCHED_CASE : Form.SIMPLE_CASE;
    if (form == Form.SIMPLE_CASE) {
      operands.add(expression());
    }
    while (tokens.accept("WHEN")) {
      operands.add(form == Form.SEARCHED_CASE ? condition() : expression());
      tokens.expect("THEN");
      operands.add(expression());
    }
    operands.addAll(clause("ELSE"));
    tokens.expect("END");
    return Expression.of(form, tokens.since(start), "CASE", operands);
  }

  private Expression cast(int start) throws StatementException {
    Expression operand = expression();
    tokens.expect("AS");
    int typeStart = tokens.start();
    while (!tokens.at("(") && !tokens.at(")")) {
      tokens.next();
    }
    if (tokens.at("(")) {
      arguments();
    }
    String type = tokens.textSince(typeStart);
    tokens.expect(")");
    return node(Form.CAST, start, type, operand);
  }

  private Expression call() throws StatementException {
    int start = tokens.start();
    String name = SqlNames.lower(tokens.next());
    tokens.expect("(");
    tokens.acceptAny("DISTINCT", "ALL", "*");
    List<Expression> arguments = tokens.at(")") || tokens.at("ORDER") ? List.of() : list();
    List<Expression> clauses = new ArrayList<>(orderBy());
    tokens.expect(")");
    if (tokens.accept("FILTER", "(", "WHERE")) {
      clauses.add(condition());
      tokens.expect(")");
    }
    if (!tokens.peek(1).equals(",") && !tokens.peek(1).equals("FROM") && tokens.accept("OVER")) {
      if (tokens.at("(")) {
        clauses.add(window());
      } else {
        int windowName = tokens.start();
        tokens.next();
        clauses.add(node(Form.WINDOW, windowName, ""));
      }
    }
    return new Expression(Form.CALL, tokens.since(start), name, null, arguments, clauses, null);
  }

  /**
   * Parses a window definition, the parenthesized part after OVER. Frame offsets, such as the 3 in
   * {@code ROWS 3 PRECEDING}, are stored in the returned expression's {@code clauses}.
   */
  Expression window() throws StatementException {
    int start = tokens.start();
    tokens.expect("(");
    tokens.skip(WINDOW_PARTS.contains(tokens.peek()) ? 0 : 1);
    List<Expression> keys = new ArrayList<>(clause("PARTITION", "BY"));
    keys.addAll(orderBy());
    String frame = tokens.peek();
    List<Expression> offsets = new ArrayList<>();
    if (tokens.acceptAny("ROWS", "RANGE", "GROUPS")) {
      tokens.accept("BETWEEN");
      do {
        if (!tokens.acceptAny("UNBOUNDED", "CURRENT")) {
          offsets.add(expression());
        }
        tokens.next();
      } while (tokens.accept("AND"));
    }
    while (!tokens.accept(")")) {
      tokens.next();
    }
    String name = offsets.isEmpty() ? "" : frame;
    return new Expression(Form.WINDOW, tokens.since(start), name, null, keys, offsets, null);
  }

  private Expression node(Form form, int start, String name, Expression... operands) {
    return Expression.of(form, tokens.since(start), name, List.of(operands));
  }
}
