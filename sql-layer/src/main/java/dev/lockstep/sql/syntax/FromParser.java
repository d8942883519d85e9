package dev.lockstep.sql.syntax;

import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.syntax.QueryTree.IndexHint;
import dev.lockstep.sql.syntax.QueryTree.Join;
import dev.lockstep.sql.syntax.QueryTree.Output;
import dev.lockstep.sql.syntax.text.Span;
import dev.lockstep.sql.syntax.text.SqlNames;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Parses FROM clauses. */
final class FromParser {
  private final TokenCursor tokens;
  private final QueryParser queries;
  private final ExpressionParser expressions;
  private final Set<String> sources = new HashSet<>();

  FromParser(TokenCursor tokens, QueryParser queries, ExpressionParser expressions) {
    this.tokens = tokens;
    this.queries = queries;
    this.expressions = expressions;
  }

  /** Returns the lower-case table names in all FROM clauses parsed so far. */
  Set<String> sources() {
    return sources;
  }

  /** Parses a FROM clause. Returns an empty list if none comes next. */
  List<Join> clause() throws StatementException {
    return tokens.accept("FROM") ? joins() : List.of();
  }

  List<Join> joins() throws StatementException {
    List<Join> joins = new ArrayList<>();
    do {
      joins.addAll(joinsBeforeComma());
    } while (tokens.accept(","));
    return joins;
  }

  /** Reads {@code a JOIN b JOIN c ON x ON y} as {@code a JOIN (b JOIN c ON x) ON y}. */
  private List<Join> joinsBeforeComma() throws StatementException {
    List<Join> joins = new ArrayList<>(List.of(join(Set.of())));
    // The indexes of the joins that a later condition may belong to, with the last one first.
    Deque<Integer> open = new ArrayDeque<>();
    int depth = 0;
    while (tokens.at("JOIN") || Keywords.BEFORE_JOIN.contains(tokens.peek())) {
      Set<String> words = joinWords();
      boolean takesCondition = !words.contains("CROSS") && !words.contains("NATURAL");
      // SQLite lets every join have a condition. After an inner join, that gives the same rows.
      boolean leavesCondition =
          !takesCondition
              && !open.isEmpty()
              && tokens.isStandardMode()
              && (words.contains("NATURAL") || isOuter(joins.get(open.peek())));
      Join join = leavesCondition ? withoutCondition(words) : join(words);
      if (takesCondition && join.on() == null && join.using().isEmpty()) {
        open.push(joins.size());
      }
      joins.add(join);
      while (!open.isEmpty() && tokens.isExtended() && atCondition()) {
        tokens.descend();
        depth++;
        nest(joins.subList(open.pop(), joins.size()));
      }
    }
    while (depth-- > 0) {
      tokens.ascend();
    }
    return joins;
  }

  private static boolean isOuter(Join join) {
    return join.isLeftOuter() || join.isRightOuter();
  }

  /** Replaces joins with one that has them as its source, and parses its condition. */
  private void nest(List<Join> joins) throws StatementException {
    Join first = joins.get(0);
    List<Join> inner = new ArrayList<>(joins);
    inner.set(0, withWords(Set.of(), first));
    Span span = tokens.since(first.span().start());
    QueryTree.Source nested = new QueryTree.Nested(inner);
    joins.clear();
    joins.add(
        withCondition(
            new Join(span, first.words(), nested, null, List.of(), null, null, List.of())));
  }

  private static Join withWords(Set<String> words, Join table) {
    return new Join(
        table.span(),
        words,
        table.source(),
        table.alias(),
        table.columns(),
        table.hint(),
        null,
        List.of());
  }

  private Set<String> joinWords() throws StatementException {
    Set<String> words = new HashSet<>();
    while (Keywords.BEFORE_JOIN.contains(tokens.peek())) {
      words.add(SqlNames.upper(tokens.next()));
    }
    words.add(tokens.peek());
    tokens.require(tokens.accept("JOIN") || tokens.acceptExtended("APPLY"));
    return Set.copyOf(words);
  }

  /** Parses one source with its alias and its condition. */
  Join join(Set<String> words) throws StatementException {
    return withCondition(withoutCondition(words));
  }

  private Join withoutCondition(Set<String> words) throws StatementException {
    int start = tokens.start();
    Join table = aliased(start, source());
    if (tokens.acceptExtended("PIVOT")) {
      table = aliased(start, pivot(table));
    } else if (tokens.acceptExtended("UNPIVOT")) {
      table = aliased(start, unpivot(table));
    }
    return withWords(words, table);
  }

  private boolean atCondition() {
    boolean atUpsert =
        tokens.isExtended()
            && (tokens.at("ON", "CONFLICT", "(")
                || tokens.at("ON", "CONFLICT", "DO")
                || tokens.at("ON", "CONFLICT", "ON"));
    return tokens.atAny("ON", "USING") && !atUpsert;
  }

  private Join withCondition(Join table) throws StatementException {
    Expression on = atCondition() ? expressions.conditionAfter("ON") : null;
    List<String> using =
        on == null && tokens.accept("USING")
            ? tokens.listInParentheses(queries.names::name)
            : List.of();
    return new Join(
        tokens.since(table.span().start()),
        table.words(),
        table.source(),
        table.alias(),
        table.columns(),
        table.hint(),
        on,
        using);
  }

  private Join aliased(int start, QueryTree.Source source) throws StatementException {
    String alias = queries.alias();
    List<String> columns = alias != null && tokens.isExtended() ? queries.names.list() : List.of();
    IndexHint hint =
        source instanceof QueryTree.Named named && named.arguments().isEmpty() ? indexHint() : null;
    return new Join(tokens.since(start), Set.of(), source, alias, columns, hint, null, List.of());
  }

  IndexHint indexHint() throws StatementException {
    if (tokens.accept("INDEXED", "BY")) {
      return new IndexHint(tokens.name());
    }
    return tokens.accept("NOT", "INDEXED") ? new IndexHint(null) : null;
  }

  private QueryTree.Source source() throws StatementException {
    if (tokens.peek(2).equals("(")
        && (tokens.isName(1) || tokens.peek(1).equals("TABLE"))
        && !tokens.peek(1).endsWith("PIVOT")) {
      // In SQLite, the arguments of a function always see the tables on its left.
      queries.acceptSynonym("", "LATERAL");
    }
    if (queries.acceptSynonym("", "TABLE", "(")) {
      QueryTree.Named function = named();
      tokens.require(queries.acceptSynonym(" ", ")"));
      return function;
    }
    boolean lateral = tokens.at("LATERAL", "(") && tokens.acceptExtended("LATERAL");
    if (lateral || queries.atSubquery()) {
      return new QueryTree.Derived(queries.subquery(), lateral);
    } else if (!tokens.at("(")) {
      return named();
    }
    tokens.descend();
    List<Join> joins = tokens.inParentheses(this::joins);
    tokens.ascend();
    return new QueryTree.Nested(joins);
  }

  /** Skips the ONLY before a table's name. It changes nothing, since no table inherits. */
  void only() {
    if (tokens.isStandardMode()
        && tokens.isName(1)
        && !Keywords.BEFORE_JOIN.contains(tokens.peek(1))) {
      queries.acceptSynonym("", "ONLY");
    }
  }

  QueryTree.Named named() throws StatementException {
    only();
    ObjectName table = tokens.objectName(queries.names::name);
    sources.add(SqlNames.lower(table.name()));
    return new QueryTree.Named(
        table.span(),
        table.schema(),
        table.name(),
        tokens.at("(") ? expressions.arguments() : List.of(),
        tokens.isStandardMode() && tokens.accept("WITH", "ORDINALITY"));
  }

  private QueryTree.Pivot pivot(Join input) throws StatementException {
    tokens.expect("(");
    List<Output> aggregates = queries.outputs();
    List<String> keys = pivotKeys();
    List<Output> values = tokens.inParentheses(queries::outputs);
    tokens.expect(")");
    return new QueryTree.Pivot(input, aggregates, keys, values);
  }

  private QueryTree.Unpivot unpivot(Join input) throws StatementException {
    boolean includesNulls = !tokens.accept("EXCLUDE", "NULLS") && tokens.accept("INCLUDE", "NULLS");
    tokens.expect("(");
    List<String> measures = tokens.nameOrNames();
    List<String> keys = pivotKeys();
    List<QueryTree.UnpivotGroup> groups = tokens.listInParentheses(this::unpivotGroup);
    tokens.expect(")");
    return new QueryTree.Unpivot(input, includesNulls, measures, keys, groups);
  }

  private QueryTree.UnpivotGroup unpivotGroup() throws StatementException {
    return new QueryTree.UnpivotGroup(tokens.nameOrNames(), expressions.expressionAfter("AS"));
  }

  private List<String> pivotKeys() throws StatementException {
    tokens.expect("FOR");
    List<String> keys = tokens.nameOrNames();
    tokens.expect("IN");
    return keys;
  }
}
