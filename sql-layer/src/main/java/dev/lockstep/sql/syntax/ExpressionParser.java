package dev.lockstep.sql.syntax;

import static dev.lockstep.sql.syntax.Precedence.AND;
import static dev.lockstep.sql.syntax.Precedence.BITS;
import static dev.lockstep.sql.syntax.Precedence.COLLATE;
import static dev.lockstep.sql.syntax.Precedence.CONCATENATED;
import static dev.lockstep.sql.syntax.Precedence.EQUALITY;
import static dev.lockstep.sql.syntax.Precedence.IS;
import static dev.lockstep.sql.syntax.Precedence.MEMBERSHIP;
import static dev.lockstep.sql.syntax.Precedence.NOT;
import static dev.lockstep.sql.syntax.Precedence.OR;
import static dev.lockstep.sql.syntax.Precedence.ORDER;
import static dev.lockstep.sql.syntax.Precedence.PREFIX;
import static dev.lockstep.sql.syntax.Precedence.SUM;

import dev.lockstep.sql.runtime.error.Refusal;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.syntax.Expression.Form;
import dev.lockstep.sql.syntax.Precedence.Operator;
import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.syntax.text.SqlToken;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/** Parses expressions by precedence climbing, with the levels of {@link Precedence}. */
final class ExpressionParser {

  private static final Set<String> NEGATABLE = Keywords.setOf("BETWEEN IN LIKE GLOB MATCH REGEXP");
  private static final Set<String> QUANTIFIERS = Keywords.setOf("ALL ANY SOME");
  private static final Set<String> OPERAND_STARTS = Keywords.setOf("( - + ~ NOT NULL CASE EXISTS");

  final CallParser calls;
  final ParameterNumbers parameters = new ParameterNumbers();
  private final TokenCursor tokens;
  private final QueryParser queries;
  private final TypeParser types;
  private final StandardOperandParser standard;

  /** Whether the expression being read ends a result column. */
  private boolean aliasMayFollow;

  ExpressionParser(TokenCursor tokens, QueryParser queries) {
    this.tokens = tokens;
    this.queries = queries;
    this.types = new TypeParser(tokens);
    this.calls = new CallParser(tokens, queries, this);
    this.standard = new StandardOperandParser(tokens, queries, this);
  }

  Expression expression() throws StatementException {
    return expression(OR);
  }

  private Expression expression(int precedenceMin) throws StatementException {
    tokens.descend();
    Expression left = prefix();
    for (int operators = 0; ; operators++) {
      if (operators > TokenCursor.DEPTH_MAX && tokens.dialect == Dialect.EXTENDED) {
        throw Refusal.tooDeep();
      }
      Expression longer = infix(left, precedenceMin);
      if (longer == null) {
        tokens.ascend();
        return left;
      }
      left = longer;
    }
  }

  /** Parses the expression of a result column. */
  Expression beforeAlias() throws StatementException {
    boolean outer = aliasMayFollow;
    aliasMayFollow = true;
    Expression value = expression(OR);
    aliasMayFollow = outer;
    return value;
  }

  /** Parses an expression up to its first binary operator. */
  Expression operand() throws StatementException {
    return expression(PREFIX);
  }

  /** Parses an expression up to its first comparison, such as IN. */
  Expression withoutComparison() throws StatementException {
    return expression(BITS);
  }

  /** Parses a column's default, after which COLLATE and NOT NULL are constraints. */
  Expression columnDefault() throws StatementException {
    return tokens.isExtended() ? withSymbols(operand(), BITS) : operand();
  }

  /** Continues an expression over operators that are written with symbols, but over no words. */
  private Expression withSymbols(Expression first, int precedenceMin) throws StatementException {
    Expression value = first;
    for (Expression longer = first; longer != null; longer = symbolic(value, precedenceMin)) {
      value = longer;
    }
    return value;
  }

  /** Whether an expression can begin with the token so far ahead. */
  boolean beginsOperand(int ahead) {
    return tokens.isName(ahead)
        || tokens.type(ahead) == SqlToken.Type.NUMBER
        || tokens.type(ahead) == SqlToken.Type.VARIABLE
        || OPERAND_STARTS.contains(tokens.peek(ahead));
  }

  /** Parses a comma-separated list of expressions. */
  List<Expression> list() throws StatementException {
    // A plain loop takes less stack for each level of parentheses than TokenCursor.list.
    List<Expression> list = new ArrayList<>();
    boolean outer = aliasMayFollow;
    aliasMayFollow = false;
    do {
      list.add(expression(OR));
    } while (tokens.accept(","));
    aliasMayFollow = outer;
    return list;
  }

  /** Parses a keyword and its expression. Returns null if the keyword does not come next. */
  Expression expressionAfter(String keyword) throws StatementException {
    return tokens.accept(keyword) ? expression() : null;
  }

  /** Parses a clause such as WHERE. Returns null if the keyword does not come next. */
  Expression conditionAfter(String keyword) throws StatementException {
    return tokens.accept(keyword) ? condition() : null;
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
    return tokens.accept("ORDER", "BY") ? tokens.list(this::sortKey) : List.of();
  }

  Expression sortKey() throws StatementException {
    Expression value = expression();
    boolean descending = !tokens.accept("ASC") && tokens.accept("DESC");
    Detail order = new Detail.Order(descending, tokens.acceptOneOf(Detail.Nulls.values()));
    return node(Form.SORT_KEY, value.span().start(), "", value).with(order);
  }

  IndexKey indexKey() throws StatementException {
    return new IndexKey(tokens.listInParentheses(this::sortKey), conditionAfter("WHERE"));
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
    if (tokens.acceptExtended(":", ":")) {
      return node(Form.POSTFIX_CAST, start, types.ofPostfixCast().text(), left);
    } else if (tokens.acceptExtended("[")) {
      return standard.subscript(left);
    } else if (precedenceMin <= COLLATE
        && tokens.isStandardMode()
        && tokens.accept("AT", "TIME", "ZONE")) {
      return node(Form.OPERATOR, start, "AT TIME ZONE", left, operand());
    } else if (tokens.type() == SqlToken.Type.SYMBOL || tokens.type() == SqlToken.Type.VARIABLE) {
      return symbolic(left, precedenceMin);
    } else if (precedenceMin <= COLLATE && tokens.accept("COLLATE")) {
      return node(Form.COLLATE, start, tokens.collation(), left);
    } else if (precedenceMin <= predicateLevel() && atPredicate()) {
      return predicate(left);
    } else if (precedenceMin <= AND && tokens.accept("AND")) {
      return node(Form.PREDICATE, start, "AND", asCondition(left), asCondition(expression(NOT)));
    } else if (precedenceMin <= OR && tokens.accept("OR")) {
      return node(Form.PREDICATE, start, "OR", asCondition(left), asCondition(expression(AND)));
    }
    return null;
  }

  private Expression symbolic(Expression left, int precedenceMin) throws StatementException {
    List<Operator> operators =
        tokens.isStandardMode()
            ? Precedence.OF_STANDARD_MODE
            : tokens.isDump() ? Precedence.OF_DUMPS : Precedence.OPERATORS;
    for (Operator operator : operators) {
      if (tokens.atOperator(operator.symbol())) {
        int length = operator.symbol().length();
        boolean isQuantified =
            tokens.isExtended()
                && (operator.form() == Form.COMPARISON
                    || (operator.takesArrays() && tokens.isStandardMode()))
                && isQuantifier(length);
        int level =
            isQuantified && !followsPostgres() ? MEMBERSHIP : operator.levelIn(tokens.dialect);
        if (level < precedenceMin
            || (operator.form() == Form.JSON_PATH && precedenceMin == CONCATENATED)) {
          return null;
        }
        tokens.skip(length);

        Expression right =
            isQuantified ? quantified() : expression(rightLevel(operator.form(), level));
        Form form = isQuantified && operator.takesArrays() ? Form.OPERATOR : operator.form();
        return node(form, left.span().start(), operator.symbol(), left, right);
      }
    }
    return null;
  }

  private int rightLevel(Form operator, int level) {
    if (operator == Form.BITWISE) {
      return SUM;
    } else if (!followsPostgres()) {
      return operator == Form.CONCATENATION ? COLLATE : level + 1;
    }

    return level + 1;
  }

  private int level(int inSqlite, int inExtended) {
    return tokens.isExtended() && tokens.dialect != Dialect.LOWERED ? inExtended : inSqlite;
  }

  private boolean followsPostgres() {
    return tokens.isStandardMode() || tokens.isDump();
  }

  private int predicateLevel() {
    return switch (tokens.peek(tokens.at("NOT") ? 1 : 0)) {
      case "IS", "ISNULL", "NOTNULL" -> level(EQUALITY, IS);
      case "BETWEEN", "IN", "LIKE", "ILIKE", "SIMILAR" -> level(EQUALITY, MEMBERSHIP);
      case "GLOB", "RLIKE", "REGEXP" ->
          tokens.dialect == Dialect.EXTENDED_SQLITE ? MEMBERSHIP : level(EQUALITY, IS);
      default -> EQUALITY;
    };
  }

  private boolean isQuantifier(int ahead) {
    return QUANTIFIERS.contains(tokens.peek(ahead)) && tokens.peek(ahead + 1).equals("(");
  }

  private Expression quantified() throws StatementException {
    int start = tokens.start();
    String quantifier = SqlNames.upper(tokens.next());
    List<Expression> members = members();
    return Expression.of(Form.QUANTIFIED, tokens.since(start), quantifier, members);
  }

  private boolean atPredicate() {
    int word = tokens.at("NOT") ? 1 : 0;
    return NEGATABLE.contains(tokens.peek(word))
        || tokens.atAny("IS", "ISNULL", "NOTNULL")
        || tokens.at("NOT", "NULL")
        || (tokens.isStandardMode()
            && tokens.peek(word).equals("SIMILAR")
            && tokens.peek(word + 1).equals("TO"))
        || (tokens.isExtended()
            && Set.of("ILIKE", "RLIKE").contains(tokens.peek(word))
            && (beginsOperand(word + 1) || isQuantifier(word + 1)));
  }

  private Expression predicate(Expression left) throws StatementException {
    String not = tokens.accept("NOT") ? "NOT " : "";
    String word = queries.acceptSynonym("GLOB", "RLIKE") ? "GLOB" : SqlNames.upper(tokens.next());
    List<Expression> operands = new ArrayList<>(List.of(left));
    Form form = Form.COMPARISON;
    Detail detail = null;
    switch (word) {
      case "ISNULL", "NOTNULL", "NULL" -> form = Form.PREDICATE;
      case "IS" -> {
        Detail.Is is = new Detail.Is(tokens.accept("NOT"), tokens.accept("DISTINCT", "FROM"));
        int start = tokens.start();
        boolean isUnknown =
            !is.distinctFrom()
                && !tokens.peek(1).equals(".")
                && queries.acceptSynonym("NULL", "UNKNOWN");
        operands.add(isUnknown ? node(Form.NULL, start, "NULL") : afterIs(is));
        detail = is;
      }
      case "BETWEEN" -> {
        if (beginsOperand(1)
            && !queries.acceptSynonym("", "ASYMMETRIC")
            && tokens.acceptExtended("SYMMETRIC")) {
          word = "BETWEEN SYMMETRIC";
        }
        operands.add(expression(NOT));
        tokens.expect("AND");
        operands.add(expression(level(ORDER, BITS)));
      }
      case "IN" -> operands.addAll(members());
      default -> {
        form = word.endsWith("LIKE") ? Form.LIKE : Form.PREDICATE;
        if (word.equals("SIMILAR") && tokens.accept("TO")) {
          form = Form.OPERATOR;
          word = "SIMILAR TO";
        }
        operands.add(pattern(form));
        if (tokens.accept("ESCAPE")) {
          operands.add(expression(level(ORDER, BITS)));
        }
      }
    }
    return Expression.of(form, tokens.since(left.span().start()), not + word, operands)
        .with(detail);
  }

  private Expression pattern(Form test) throws StatementException {
    if (test == Form.LIKE && tokens.isStandardMode() && isQuantifier(0)) {
      return quantified();
    }
    return followsPostgres() && test != Form.PREDICATE ? expression(BITS) : afterOperatorOfSqlite();
  }

  private Expression afterIs(Detail.Is is) throws StatementException {
    if (is.distinctFrom()) {
      return expression(followsPostgres() ? EQUALITY : ORDER);
    }
    return tokens.atAny("NULL", "TRUE", "FALSE")
        ? expression(level(ORDER, COLLATE))
        : afterOperatorOfSqlite();
  }

  /**
   * Parses the right side of GLOB or a general IS, which takes in {@code <}, but not LIKE or IN.
   */
  private Expression afterOperatorOfSqlite() throws StatementException {
    return followsPostgres() ? withSymbols(expression(BITS), ORDER) : expression(ORDER);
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
      return node(Form.BITWISE, start, word, expression(followsPostgres() ? CONCATENATED : PREFIX));
    } else if (tokens.acceptAny("-", "+")) {
      return word.equals("-")
              && tokens.type() == SqlToken.Type.NUMBER
              && !tokens.peek(1).equals(":")
          ? node(Form.NUMBER, start, "-" + tokens.next())
          : node(Form.SIGN, start, word, expression(PREFIX));
    } else if (atTestedRow() || (atWholeRow() && tokens.peek(3).equals(")"))) {
      return wholeRow();
    } else if (tokens.isExtended() && atTableInParentheses()) {
      return column();
    } else if (tokens.at("(")) {
      Expression group = parenthesized();
      return tokens.isExtended() ? standard.difference(group, aliasMayFollow) : group;
    } else if (tokens.peek(1).equals("(") && queries.acceptSynonym("", "ROW")) {
      return row(start);
    } else if (tokens.peek(1).equals(".") && (tokens.isExtended() || isQualifier(word))) {
      return tokens.isDump() && tokens.peek(3).equals("(") ? calls.call() : column();
    }
    Expression value = literal();
    if (value == null && tokens.isExtended()) {
      value = standard.operand();
    }
    return value == null ? named() : value;
  }

  /** Whether the standard mode's {@code t.*} comes next. */
  boolean atWholeRow() {
    return tokens.isStandardMode() && tokens.peek(1).equals(".") && tokens.peek(2).equals("*");
  }

  boolean atTestedRow() {
    return atWholeRow() && tokens.peek(3).equals("IS");
  }

  Expression wholeRow() throws StatementException {
    int start = tokens.start();
    String table = queries.names.name();
    tokens.skip(2);
    return Expression.ofName(Form.STAR, tokens.since(start), table, "*");
  }

  /** Parses a literal or parameter. Returns null if something else comes next. */
  Expression literal() throws StatementException {
    int start = tokens.start();
    tokens.require(!tokens.atEnd());
    return switch (tokens.type()) {
      case NUMBER -> node(Form.NUMBER, start, tokens.next());
      case VARIABLE ->
          node(Form.PARAMETER, start, Integer.toString(parameters.next(tokens.next())));
      case STRING -> node(tokens.atCharacters("'") ? Form.STRING : Form.BLOB, start, tokens.next());
      case WORD, QUOTED, SYMBOL -> tokens.accept("NULL") ? node(Form.NULL, start, "NULL") : null;
    };
  }

  private Expression parenthesized() throws StatementException {
    int start = tokens.start();
    if (queries.atSubquery()) {
      QueryTree query = queries.subquery();
      return Expression.ofQuery(Form.SUBQUERY, tokens.since(start), query);
    }
    Expression row = row(start);
    // Tools select the fields of no other function, and composite values do not exist.
    if (row.form() == Form.GROUP
        && row.operand(0).isCallOf("aclexplode")
        && row.operand(0).clauses().isEmpty()
        && tokens.isExtended()
        && tokens.accept(".")) {
      Detail field = new Detail.Field(SqlNames.lower(tokens.name()));
      Expression call = row.operand(0);
      return Expression.of(Form.CALL, tokens.since(start), call.name(), call.operands())
          .with(field);
    }
    return row;
  }

  private Expression row(int start) throws StatementException {
    List<Expression> list = arguments();
    return Expression.of(list.size() == 1 ? Form.GROUP : Form.ROW, tokens.since(start), "", list);
  }

  private Expression named() throws StatementException {
    int start = tokens.start();
    String word = tokens.peek();
    if (tokens.acceptAny("CURRENT_DATE", "CURRENT_TIME", "CURRENT_TIMESTAMP")) {
      return node(Form.NOW, start, word);
    } else if (tokens.accept("CASE")) {
      return caseExpression(start);
    } else if (tokens.accept("CAST", "(")) {
      return cast(start);
    } else if (tokens.accept("EXISTS")) {
      QueryTree query = queries.subquery();
      return Expression.ofQuery(Form.EXISTS, tokens.since(start), query);
    } else if (tokens.at("RAISE", "(")) {
      return calls.raise();
    }
    return tokens.peek(1).equals("(") ? calls.call() : column();
  }

  private boolean isQualifier(String word) {
    boolean isBlob = tokens.type() == SqlToken.Type.STRING && !tokens.atCharacters("'");
    return tokens.isName(0) && !isBlob && !word.matches("CURRENT_(DATE|TIME|TIMESTAMP)");
  }

  /** Whether a column is written as {@code (t).a}. */
  private boolean atTableInParentheses() {
    return tokens.at("(")
        && tokens.isName(1)
        && tokens.peek(2).equals(")")
        && tokens.peek(3).equals(".");
  }

  private Expression column() throws StatementException {
    int start = tokens.start();
    String schema = null;
    String table = null;
    if (tokens.isExtended() && atTableInParentheses()) {
      queries.acceptSynonym(" ", "(");
      table = queries.names.name();
      queries.acceptSynonym("", ")");
      tokens.skip(1);
    }
    while (schema == null && tokens.peek(1).equals(".")) {
      schema = table;
      table = queries.names.name();
      tokens.skip(1);
    }
    int nameStart = tokens.start();
    boolean quoted = tokens.type() != SqlToken.Type.WORD;
    String name = table != null ? queries.names.anyName() : queries.names.name();
    Detail detail =
        new Detail.Column(schema, quoted ? tokens.textSince(nameStart).substring(0, 1) : "");
    return Expression.ofName(Form.COLUMN, tokens.since(start), table, name).with(detail);
  }

  private Expression caseExpression(int start) throws StatementException {
    List<Expression> operands = new ArrayList<>();
    Form form = tokens.at("WHEN") ? Form.SEARCHED_CASE : Form.SIMPLE_CASE;
    if (form == Form.SIMPLE_CASE) {
      operands.add(expression());
    }
    tokens.require(tokens.at("WHEN"));
    while (tokens.accept("WHEN")) {
      operands.add(form == Form.SEARCHED_CASE ? condition() : alternatives());
      tokens.expect("THEN");
      operands.add(expression());
    }
    if (tokens.accept("ELSE")) {
      operands.add(expression());
    }
    tokens.expect("END");
    return Expression.of(form, tokens.since(start), "CASE", operands);
  }

  /** Parses the value after WHEN. The extended dialect allows a list, of which any may match. */
  private Expression alternatives() throws StatementException {
    int start = tokens.start();
    List<Expression> values = tokens.isExtended() ? list() : List.of(expression());
    return values.size() == 1
        ? values.get(0)
        : Expression.of(Form.QUANTIFIED, tokens.since(start), "", values);
  }

  private Expression cast(int start) throws StatementException {
    Expression operand = expression();
    tokens.expect("AS");
    String type = types.declared().text();
    tokens.expect(")");
    return node(Form.CAST, start, type, operand);
  }

  /** Returns a node that ends with the last consumed token. */
  Expression node(Form form, int start, String name, Expression... operands) {
    return Expression.of(form, tokens.since(start), name, List.of(operands));
  }
}
