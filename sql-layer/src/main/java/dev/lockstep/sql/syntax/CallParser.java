package dev.lockstep.sql.syntax;

import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.syntax.Detail.Bound;
import dev.lockstep.sql.syntax.Expression.Form;
import dev.lockstep.sql.syntax.text.SqlNames;
import java.util.ArrayList;
import java.util.List;

/** Parses calls of functions, and windows (sqlite.org/windowfunctions.html). */
final class CallParser {
  private final TokenCursor tokens;
  private final QueryParser queries;
  private final ExpressionParser expressions;

  CallParser(TokenCursor tokens, QueryParser queries, ExpressionParser expressions) {
    this.queries = queries;
    this.tokens = tokens;
    this.expressions = expressions;
  }

  Expression call() throws StatementException {
    int start = tokens.start();
    ObjectName function = tokens.objectName();
    String name = SqlNames.lower(function.name());
    if (tokens.isExtended() && tokens.at("(", "SELECT")) {
      return callOfQuery(start, name);
    }
    tokens.expect("(");
    boolean distinct = tokens.at("DISTINCT");
    boolean star = tokens.at("*");
    tokens.acceptAny("DISTINCT", "ALL", "*");
    List<Expression> arguments = star || tokens.atAny(")", "ORDER") ? List.of() : arguments(name);
    List<Expression> clauses = new ArrayList<>(expressions.orderBy());
    tokens.expect(")");
    boolean ignoresNulls =
        !queries.acceptSynonym("", "RESPECT", "NULLS") && tokens.acceptExtended("IGNORE", "NULLS");
    boolean withinGroup =
        clauses.isEmpty() && tokens.acceptExtended("WITHIN", "GROUP", "(", "ORDER", "BY");
    if (withinGroup) {
      clauses.addAll(tokens.list(expressions::sortKey));
      tokens.expect(")");
    }
    if (tokens.accept("FILTER", "(", "WHERE")) {
      clauses.add(expressions.condition());
      tokens.expect(")");
    }
    // Before anything else, OVER is an alias.
    if ((tokens.peek(1).equals("(") || tokens.isName(1)) && tokens.accept("OVER")) {
      clauses.add(tokens.at("(") ? window() : windowName());
    }
    Detail detail = new Detail.Call(distinct, star, withinGroup, ignoresNulls);
    return new Expression(
        Form.CALL, tokens.since(start), name, function.schema(), arguments, clauses, null, detail);
  }

  /**
   * Parses a call's arguments. Those that count rows or turn them into JSON also take {@code t.*}.
   */
  private List<Expression> arguments(String function) throws StatementException {
    if (!tokens.isExtended()
        || !tokens.peek(1).equals(".")
        || !tokens.peek(2).equals("*")
        || !function.matches("count|row_to_json|to_jsonb?|jsonb?_agg")) {
      return expressions.list();
    }
    int start = tokens.start();
    String table = tokens.name();
    tokens.skip(2);
    return List.of(Expression.ofName(Form.STAR, tokens.since(start), table, "*"));
  }

  /** Parses {@code f(SELECT …)}, whose parentheses serve both the call and the subquery. */
  private Expression callOfQuery(int start, String name) throws StatementException {
    int open = tokens.start();
    queries.acceptSynonym("((", "(");
    QueryTree query = queries.query();
    tokens.require(queries.acceptSynonym("))", ")"));
    Expression argument = Expression.ofQuery(Form.SUBQUERY, tokens.since(open), query);
    return expressions
        .node(Form.CALL, start, name, argument)
        .with(new Detail.Call(false, false, false, false));
  }

  Expression raise() throws StatementException {
    int start = tokens.start();
    tokens.expect("RAISE", "(");
    Detail detail = new Detail.Raise(tokens.expectOneOf(Resolution.values()));
    List<Expression> message = tokens.accept(",") ? List.of(expressions.expression()) : List.of();
    tokens.expect(")");
    return Expression.of(Form.CALL, tokens.since(start), "raise", message).with(detail);
  }

  private Expression windowName() throws StatementException {
    int start = tokens.start();
    Detail detail = new Detail.WindowName(tokens.name());
    return expressions.node(Form.WINDOW, start, "").with(detail);
  }

  /**
   * Parses a window definition, the parenthesized part after OVER. Frame offsets, such as the 3 in
   * {@code ROWS 3 PRECEDING}, are stored in the returned expression's {@code clauses}.
   */
  Expression window() throws StatementException {
    int start = tokens.start();
    tokens.expect("(");
    String base =
        tokens.atAny("PARTITION", "ORDER", "ROWS", "RANGE", "GROUPS", ")") ? null : tokens.name();
    List<Expression> keys =
        new ArrayList<>(tokens.accept("PARTITION", "BY") ? expressions.list() : List.of());
    keys.addAll(expressions.orderBy());
    Detail.FrameUnit unit = tokens.acceptOneOf(Detail.FrameUnit.values());
    List<Bound> bounds = new ArrayList<>();
    List<Expression> offsets = new ArrayList<>();
    if (unit != null) {
      if (tokens.accept("BETWEEN")) {
        bounds.add(bound(offsets));
        tokens.expect("AND");
      }
      bounds.add(bound(offsets));
    }
    Detail.Exclusion exclusion =
        unit != null && tokens.accept("EXCLUDE")
            ? tokens.expectOneOf(Detail.Exclusion.values())
            : null;
    queries.acceptSynonym("", "ALLOW", "PARTIAL");
    tokens.expect(")");
    String name = offsets.isEmpty() ? "" : unit.name();
    Detail detail = new Detail.Window(base, unit, bounds, exclusion);
    return new Expression(
        Form.WINDOW, tokens.since(start), name, null, keys, offsets, null, detail);
  }

  private Bound bound(List<Expression> offsets) throws StatementException {
    if (!tokens.atAny("UNBOUNDED", "CURRENT")) {
      offsets.add(expressions.expression());
      tokens.require(tokens.atAny("PRECEDING", "FOLLOWING"));
    }
    return tokens.expectOneOf(Bound.values());
  }
}
