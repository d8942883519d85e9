package dev.lockstep.sql.syntax;

import dev.lockstep.sql.error.Refusal;
import dev.lockstep.sql.error.StatementException;
import dev.lockstep.sql.syntax.Expression.Form;
import dev.lockstep.sql.syntax.QueryTree.CommonTable;
import dev.lockstep.sql.syntax.QueryTree.Join;
import dev.lockstep.sql.syntax.QueryTree.Output;
import dev.lockstep.sql.syntax.QueryTree.Select;
import dev.lockstep.sql.text.SqlNames;
import dev.lockstep.sql.text.SqlToken;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Parses queries (sqlite.org/lang_select.html). */
final class QueryParser {
  private static final Set<String> QUERY_STARTS = Set.of("SELECT", "VALUES", "WITH");
  private static final Set<String> JOIN_WORDS =
      Set.of("NATURAL", "LEFT", "RIGHT", "FULL", "OUTER", "INNER", "CROSS");

  /** Keywords that must not be mistaken for an alias without AS. */
  private static final Set<String> NO_ALIASES =
      Set.of(
          ("FROM WHERE GROUP HAVING ORDER LIMIT UNION INTERSECT EXCEPT ON USING JOIN INDEXED NOT"
                  + " RETURNING")
              .split(" "));

  final ExpressionParser expressions;
  private final TokenCursor tokens;
  private final Set<String> sources = new HashSet<>();

  /** Whether to refuse queries that PostgreSQL would group differently. */
  private final boolean standard;

  QueryParser(TokenCursor tokens, boolean standard) {
    this.standard = standard;
    this.tokens = tokens;
    this.expressions = new ExpressionParser(tokens, this);
  }

  /** Returns the lower-case table names in all FROM clauses parsed so far. */
  Set<String> sources() {
    return sources;
  }

  boolean atQuery() {
    return QUERY_STARTS.contains(tokens.peek());
  }

  boolean atSubquery() {
    return tokens.at("(") && QUERY_STARTS.contains(tokens.peek(1));
  }

  QueryTree subquery() throws StatementException {
    tokens.expect("(");
    QueryTree query = query();
    tokens.expect(")");
    return query;
  }

  QueryTree query() throws StatementException {
    return query(tokens.start(), with());
  }

  /** Parses the rest of a query after its WITH clause. */
  QueryTree query(int start, List<CommonTable> with) throws StatementException {
    List<Select> selects = new ArrayList<>();
    boolean afterUnionOrExcept = false;
    do {
      if (tokens.accept("VALUES")) {
        do {
          List<Output> row =
              expressions.arguments().stream().map(value -> new Output(value)).toList();
          selects.add(new Select(true, false, row, List.of(), null, List.of(), List.of()));
        } while (tokens.accept(","));
      } else {
        selects.add(select());
      }
      if (standard && afterUnionOrExcept && tokens.at("INTERSECT")) {
        throw Refusal.unsupported(
            "PostgreSQL computes INTERSECT before UNION and EXCEPT, and SQLite from left to right;"
                + " use a subquery");
      }
      afterUnionOrExcept |= tokens.at("UNION") || tokens.at("EXCEPT");
    } while (tokens.accept("UNION", "ALL") || tokens.acceptAny("UNION", "INTERSECT", "EXCEPT"));
    List<Expression> orderBy = expressions.orderBy();
    List<Expression> limits = limits();
    return new QueryTree(tokens.since(start), with, selects, orderBy, limits);
  }

  List<Expression> limits() throws StatementException {
    List<Expression> limits = new ArrayList<>(expressions.clause("LIMIT"));
    limits.addAll(expressions.clause("OFFSET"));
    return limits;
  }

  /**
   * Parses the table name in SQLite's shorthand {@code x IN table}, and returns the equivalent
   * subquery {@code SELECT * FROM table}.
   */
  QueryTree wholeTable() throws StatementException {
    int start = tokens.start();
    Join table = new Join(source(), null, Set.of(), List.of(), null);
    Span span = tokens.since(start);
    Output star = new Output(Expression.ofName(Form.STAR, span, null, "*"));
    Select select =
        new Select(false, false, List.of(star), List.of(table), null, List.of(), List.of());
    return new QueryTree(span, List.of(), List.of(select), List.of(), List.of());
  }

  List<CommonTable> with() throws StatementException {
    List<CommonTable> with = new ArrayList<>();
    if (tokens.accept("WITH")) {
      tokens.accept("RECURSIVE");
      do {
        String name = tokens.next();
        List<String> columns = tokens.names();
        tokens.expect("AS");
        tokens.accept("NOT", "MATERIALIZED");
        boolean materialized = tokens.accept("MATERIALIZED");
        with.add(new CommonTable(name, columns, materialized, subquery()));
      } while (tokens.accept(","));
    }
    return with;
  }

  private Select select() throws StatementException {
    tokens.expect("SELECT");
    boolean mergesRows = tokens.accept("DISTINCT");
    tokens.accept("ALL");
    List<Output> outputs = outputs();
    List<Join> from = from();
    List<Expression> clauses = new ArrayList<>(expressions.conditionAfter("WHERE"));
    Expression where = clauses.isEmpty() ? null : clauses.get(0);
    mergesRows |= tokens.at("GROUP");
    List<Expression> groupBy = expressions.clause("GROUP", "BY");
    clauses.addAll(groupBy);
    clauses.addAll(expressions.conditionAfter("HAVING"));
    if (tokens.accept("WINDOW")) {
      do {
        tokens.next();
        tokens.expect("AS");
        clauses.add(expressions.window());
      } while (tokens.accept(","));
    }
    return new Select(false, mergesRows, outputs, from, where, groupBy, clauses);
  }

  List<Output> outputs() throws StatementException {
    List<Output> outputs = new ArrayList<>();
    do {
      int start = tokens.start();
      String table = null;
      if (tokens.peek(1).equals(".") && tokens.peek(2).equals("*")) {
        table = tokens.next();
        tokens.skip(1);
      }
      outputs.add(
          tokens.accept("*")
              ? new Output(Expression.ofName(Form.STAR, tokens.since(start), table, "*"))
              : new Output(expressions.expression(), tokens.atCharacters("["), alias()));
    } while (tokens.accept(","));
    return outputs;
  }

  private String alias() throws StatementException {
    if (tokens.accept("AS")) {
      return tokens.next();
    }
    boolean none =
        tokens.atEnd()
            || tokens.type() == SqlToken.Type.SYMBOL
            || NO_ALIASES.contains(tokens.peek())
            || JOIN_WORDS.contains(tokens.peek())
            || (tokens.at("WINDOW") && tokens.peek(2).equals("AS"));
    return none ? null : tokens.next();
  }

  List<Join> from() throws StatementException {
    return tokens.accept("FROM") ? joins() : List.of();
  }

  private List<Join> joins() throws StatementException {
    List<Join> joins = new ArrayList<>();
    Set<String> words = new HashSet<>();
    do {
      QueryTree.Source source = source();
      String alias = alias();
      skipIndexHint();
      Expression on = tokens.accept("ON") ? expressions.condition() : null;
      List<String> using = tokens.accept("USING") ? tokens.names() : List.of();
      joins.add(new Join(source, alias, Set.copyOf(words), using, on));
      words.clear();
      while (JOIN_WORDS.contains(tokens.peek())) {
        words.add(tokens.peek());
        tokens.skip(1);
      }
    } while (tokens.acceptAny(",", "JOIN"));
    return joins;
  }

  void skipIndexHint() {
    tokens.skip(tokens.at("INDEXED", "BY") ? 3 : 0);
    tokens.accept("NOT", "INDEXED");
  }

  private QueryTree.Source source() throws StatementException {
    if (atSubquery()) {
      return new QueryTree.Derived(subquery());
    } else if (tokens.accept("(")) {
      List<Join> joins = joins();
      tokens.expect(")");
      return new QueryTree.Nested(joins);
    }
    String schema = null;
    String name = tokens.next();
    if (tokens.accept(".")) {
      schema = name;
      name = tokens.next();
    }
    sources.add(SqlNames.lower(name));
    return new QueryTree.Named(schema, name, tokens.at("(") ? expressions.arguments() : List.of());
  }
}
