package dev.lockstep.sql.syntax;

import dev.lockstep.sql.runtime.error.Refusal;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.syntax.Expression.Form;
import dev.lockstep.sql.syntax.QueryTree.CommonTable;
import dev.lockstep.sql.syntax.QueryTree.Connector;
import dev.lockstep.sql.syntax.QueryTree.Join;
import dev.lockstep.sql.syntax.QueryTree.Limit;
import dev.lockstep.sql.syntax.QueryTree.Output;
import dev.lockstep.sql.syntax.QueryTree.Select;
import dev.lockstep.sql.syntax.text.Span;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/** Parses queries (sqlite.org/lang_select.html). */
final class QueryParser {
  private static final Set<String> QUERY_STARTS = Set.of("SELECT", "VALUES", "WITH", "TABLE");
  private static final Set<String> AFTER_TERM =
      Keywords.setOf("UNION INTERSECT EXCEPT MINUS ORDER LIMIT OFFSET FETCH");

  private static final Set<String> AFTER_OPERAND =
      Keywords.setOf("AT BETWEEN ILIKE IN LIKE SIMILAR");

  final ExpressionParser expressions;
  final FromParser from;
  final NameParser names;
  final QueryEndParser endings;
  private final TokenCursor tokens;

  QueryParser(TokenCursor tokens) {
    this.tokens = tokens;
    this.names = new NameParser(tokens);
    this.expressions = new ExpressionParser(tokens, this);
    this.from = new FromParser(tokens, this, expressions);
    this.endings = new QueryEndParser(tokens, expressions);
  }

  /** Whether a query in parentheses is next, which may itself begin with one. */
  boolean atSubquery() {
    return tokens.at("(")
        && ((QUERY_STARTS.contains(tokens.peek(1)) && !atColumnNamedValues())
            || (tokens.isExtended()
                && tokens.at("(", "(")
                && AFTER_TERM.contains(tokens.peek(tokens.afterGroup(1)))));
  }

  /** Whether the VALUES after a parenthesis is a name, because no row follows it. */
  private boolean atColumnNamedValues() {
    if (!tokens.isStandardMode() || !tokens.peek(1).equals("VALUES")) {
      return false;
    }
    return switch (tokens.peek(2)) {
      // In VALUES -1 the sign touches only its number.
      case "-", "+" ->
          tokens.touchesNext(1) || !tokens.touchesNext(2) || tokens.peek(3).equals(">");
      case "NOT" -> AFTER_OPERAND.contains(tokens.peek(3));
      case "DEFAULT" -> false;
      case "~" -> true;
      default -> AFTER_OPERAND.contains(tokens.peek(2)) || !expressions.beginsOperand(2);
    };
  }

  QueryTree subquery() throws StatementException {
    tokens.descend();
    tokens.expect("(");
    QueryTree query = query();
    tokens.expect(")");
    tokens.ascend();
    return query;
  }

  QueryTree query() throws StatementException {
    return query(tokens.start(), with());
  }

  /** Parses the rest of a query after its WITH clause. */
  QueryTree query(int start, List<CommonTable> with) throws StatementException {
    List<Select> selects = new ArrayList<>(List.of(term()));
    List<Connector> connectors = new ArrayList<>();
    boolean afterUnionOrExcept = false;
    while (true) {
      if (selects.get(selects.size() - 1).isValues() && tokens.accept(",")) {
        connectors.add(Connector.NEXT_ROW);
        selects.add(row(tokens.start()));
      } else if (tokens.atAny("UNION", "INTERSECT", "EXCEPT")
          || (tokens.isExtended() && tokens.at("MINUS"))) {
        afterUnionOrExcept |= !tokens.at("INTERSECT");
        connectors.add(setOperator(afterUnionOrExcept));
        selects.add(term());
      } else {
        break;
      }
    }
    if (!tokens.isExtended() && selects.get(selects.size() - 1).isValues()) {
      return new QueryTree(
          tokens.since(start), with, selects, connectors, List.of(), Limit.NONE, List.of());
    }
    List<Expression> orderBy = expressions.orderBy();
    // PostgreSQL accepts locking clauses before or after the limit.
    List<LockingClause> locks = new ArrayList<>(endings.locks());
    Limit limit = endings.limit();
    locks.addAll(endings.locks());
    return new QueryTree(tokens.since(start), with, selects, connectors, orderBy, limit, locks);
  }

  private Connector setOperator(boolean afterUnionOrExcept) throws StatementException {
    if (tokens.dialect == Dialect.UNAMBIGUOUS_SQLITE
        && afterUnionOrExcept
        && tokens.at("INTERSECT")) {
      throw Refusal.unsupported(
          "PostgreSQL computes INTERSECT before UNION and EXCEPT, and SQLite from left to right;"
              + " use a subquery");
    }
    String word = tokens.peek();
    if (!acceptSynonym("EXCEPT", "MINUS")) {
      tokens.skip(1);
    }
    boolean all = !acceptSynonym("", "DISTINCT") && tokens.accept("ALL");
    return switch (word) {
      case "UNION" -> all ? Connector.UNION_ALL : Connector.UNION;
      case "INTERSECT" -> all ? Connector.INTERSECT_ALL : Connector.INTERSECT;
      default -> all ? Connector.EXCEPT_ALL : Connector.EXCEPT;
    };
  }

  /** Accepts words of the extended dialect for which SQLite has others, or needs none. */
  boolean acceptSynonym(String inSqlite, String... words) {
    int start = tokens.start();
    boolean found = tokens.acceptExtended(words);
    if (found) {
      tokens.respell(start, inSqlite);
    }
    return found;
  }

  /** Whether the statement is HSQLDB's {@code CALL NEXT VALUE FOR s} or the like. */
  private boolean atSequenceCall() {
    return tokens.position() == 0
        && (tokens.peek(1).startsWith("NEXT") || tokens.peek(3).equals("NEXTVAL"));
  }

  private Select term() throws StatementException {
    int start = tokens.start();
    if (tokens.accept("VALUES")
        || acceptSynonym("VALUES", "VALUE")
        || (atSequenceCall() && acceptSynonym("VALUES", "CALL"))) {
      return row(start);
    } else if (acceptSynonym("SELECT * FROM", "TABLE")) {
      return allOf(start, from.named());
    } else if (tokens.isExtended() && tokens.at("(")) {
      return allOf(start, new QueryTree.Derived(subquery(), false));
    }
    return select();
  }

  private Select row(int start) throws StatementException {
    boolean isWrapped =
        tokens.at("(", "ROW", "(")
            && tokens.afterGroup(2) + 1 == tokens.afterGroup(0)
            && acceptSynonym("", "(", "ROW");
    acceptSynonym("", "ROW");
    List<Expression> values =
        tokens.isExtended() && !tokens.at("(")
            ? List.of(expressions.expression())
            : expressions.arguments();
    tokens.require(!isWrapped || acceptSynonym("", ")"));
    return new Select(
        tokens.since(start), true, values.stream().map(Output::new).toList(), List.of());
  }

  /**
   * Parses the table name in SQLite's shorthand {@code x IN table}, and returns the equivalent
   * subquery {@code SELECT * FROM table}.
   */
  QueryTree wholeTable() throws StatementException {
    Select select = allOf(tokens.start(), from.named());
    return new QueryTree(
        select.span(), List.of(), List.of(select), List.of(), List.of(), Limit.NONE, List.of());
  }

  private Select allOf(int start, QueryTree.Source source) {
    Span span = tokens.since(start);
    Output star = new Output(Expression.ofName(Form.STAR, span, null, "*"));
    Join table = new Join(span, Set.of(), source, null, List.of(), null, null, List.of());
    return new Select(span, false, List.of(star), List.of(table));
  }

  List<CommonTable> with() throws StatementException {
    if (!tokens.accept("WITH")) {
      return List.of();
    }
    boolean recursive = tokens.accept("RECURSIVE");
    return tokens.list(() -> commonTable(recursive));
  }

  private CommonTable commonTable(boolean recursive) throws StatementException {
    int start = tokens.start();
    String name = names.name();
    Span nameSpan = tokens.since(start);
    List<String> columns = names.list();
    tokens.expect("AS");
    QueryTree.Materialization hint = tokens.acceptOneOf(QueryTree.Materialization.values());
    if (tokens.isStandardMode() && Set.of("INSERT", "UPDATE", "DELETE").contains(tokens.peek(1))) {
      throw Refusal.unsupported(
          "a CTE can only change rows in the WITH that begins a statement, and not in a"
              + " routine, a definition or EXPLAIN; run the "
              + tokens.peek(1)
              + " of "
              + name
              + " as a statement of its own, in the same transaction");
    }
    QueryTree query = subquery();
    return new CommonTable(nameSpan, name, columns, recursive, hint, query, cycle());
  }

  /** Parses the clauses after a common table's query. Returns null if there is no CYCLE. */
  private QueryTree.Cycle cycle() throws StatementException {
    int start = tokens.start();
    if (!tokens.isStandardMode()) {
      return null;
    } else if (tokens.at("SEARCH", "DEPTH") || tokens.at("SEARCH", "BREADTH")) {
      throw Refusal.unsupported(
          "SEARCH %s FIRST is not supported; compute a path or a depth in the query, and sort by it"
              .formatted(tokens.peek(1)));
    } else if (!tokens.accept("CYCLE")) {
      return null;
    }
    List<String> columns = tokens.list(names::name);
    tokens.expect("SET");
    String mark = names.name();
    Expression ifCycle = tokens.accept("TO") ? expressions.operand() : null;
    tokens.require(ifCycle == null || tokens.accept("DEFAULT"));
    Expression otherwise = ifCycle == null ? null : expressions.operand();
    tokens.expect("USING");
    String path = names.name();
    return new QueryTree.Cycle(tokens.since(start), columns, mark, ifCycle, otherwise, path);
  }

  private Select select() throws StatementException {
    int start = tokens.start();
    tokens.expect("SELECT");
    boolean distinct = !tokens.accept("ALL") && tokens.accept("DISTINCT");
    List<Expression> distinctOn =
        distinct && tokens.isStandardMode() && tokens.accept("ON")
            ? tokens.inParentheses(expressions::list)
            : List.of();
    List<Output> outputs = outputs();
    List<Join> joins = from.clause();
    Expression where = expressions.conditionAfter("WHERE");
    boolean groups = tokens.accept("GROUP", "BY");
    boolean distinctGroups =
        groups && !acceptSynonym("", "ALL") && tokens.acceptExtended("DISTINCT");
    List<Expression> groupBy = groups ? tokens.list(this::groupingKey) : List.of();
    Expression having = expressions.conditionAfter("HAVING");
    List<QueryTree.NamedWindow> windows =
        atWindows() && tokens.accept("WINDOW") ? tokens.list(this::namedWindow) : List.of();
    Expression qualify = tokens.isExtended() ? expressions.conditionAfter("QUALIFY") : null;
    return new Select(
        tokens.since(start),
        false,
        distinct,
        distinctOn,
        outputs,
        joins,
        where,
        distinctGroups,
        groupBy,
        having,
        windows,
        qualify);
  }

  private Expression groupingKey() throws StatementException {
    int start = tokens.start();
    if (expressions.atWholeRow()) {
      return expressions.wholeRow();
    }
    String name = tokens.at("GROUPING") ? "GROUPING SETS" : tokens.peek();
    if (!tokens.acceptExtended("GROUPING", "SETS", "(")
        && !tokens.acceptExtended("ROLLUP", "(")
        && !tokens.acceptExtended("CUBE", "(")) {
      return expressions.expression();
    }
    tokens.descend();
    List<Expression> keys = tokens.list(this::groupingKey);
    tokens.expect(")");
    tokens.ascend();
    return Expression.of(Form.GROUPING, tokens.since(start), name, keys);
  }

  private boolean atWindows() {
    return tokens.at("WINDOW") && tokens.isName(1) && tokens.peek(2).equals("AS");
  }

  private QueryTree.NamedWindow namedWindow() throws StatementException {
    String name = tokens.name();
    tokens.expect("AS");
    return new QueryTree.NamedWindow(name, expressions.calls.window());
  }

  List<Output> outputs() throws StatementException {
    return tokens.list(this::output);
  }

  private Output output() throws StatementException {
    int start = tokens.start();
    String table = null;
    if (tokens.peek(3).equals(".") && tokens.peek(4).equals("*")) {
      acceptSynonym("", "MAIN", ".");
    }
    if (tokens.peek(1).equals(".") && tokens.peek(2).equals("*") && !expressions.atTestedRow()) {
      table = names.name();
      tokens.skip(1);
    }
    if (tokens.accept("*")) {
      return new Output(Expression.ofName(Form.STAR, tokens.since(start), table, "*"));
    }
    Expression value = expressions.beforeAlias();
    boolean hasBareBrackets = tokens.atCharacters("[");

    String alias = alias();
    return new Output(tokens.since(start), value, hasBareBrackets, alias);
  }

  /** Parses an alias with or without AS. Returns null if none comes next. */
  String alias() throws StatementException {
    if (tokens.accept("AS")) {
      return names.anyName();
    }
    boolean isKeyword =
        Keywords.BEFORE_JOIN.contains(tokens.peek())
            || tokens.at("INDEXED")
            || tokens.at("WITH", "DATA")
            || tokens.at("WITH", "NO", "DATA")
            || atWindows()
            || (tokens.isExtended() && atExtendedClause());
    return names.atName() && !isKeyword ? names.name() : null;
  }

  /** Whether a word that SQLite would take for an alias begins a clause. */
  private boolean atExtendedClause() {
    if (tokens.atAny("PIVOT", "UNPIVOT")) {
      return Set.of("(", "INCLUDE", "EXCLUDE").contains(tokens.peek(1));
    }
    boolean beforeJoin =
        Keywords.BEFORE_JOIN.contains(tokens.peek(1))
            && (tokens.peek(2).equals("JOIN") || Keywords.BEFORE_JOIN.contains(tokens.peek(2)));
    return tokens.atAny("OFFSET", "FETCH", "QUALIFY", "FOR", "WAIT", "MINUS")
        && !beforeJoin
        && (expressions.beginsOperand(1)
            || Set.of("UPDATE", "SELECT", "VALUES", "TABLE", "ALL", "DISTINCT")
                .contains(tokens.peek(1)));
  }
}
