package dev.lockstep.sql.syntax;

import dev.lockstep.sql.runtime.error.Refusal;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.syntax.Expression.Form;
import dev.lockstep.sql.syntax.QueryTree.Limit;
import dev.lockstep.sql.syntax.text.Span;
import dev.lockstep.sql.syntax.text.SqlNames;
import java.util.ArrayList;
import java.util.List;

/** Parses the clauses that follow ORDER BY: limits, locks and WAIT. */
final class QueryEndParser {
  private final TokenCursor tokens;
  private final ExpressionParser expressions;

  QueryEndParser(TokenCursor tokens, ExpressionParser expressions) {
    this.tokens = tokens;
    this.expressions = expressions;
  }

  Limit limit() throws StatementException {
    int start = tokens.start();
    boolean isStandard = !tokens.at("LIMIT") || tokens.at("LIMIT", "ALL");
    Expression offset = tokens.isExtended() ? offset() : null;
    Expression count = null;
    boolean withTies = false;
    if (tokens.accept("LIMIT")) {
      count = tokens.acceptExtended("ALL") ? null : expressions.expression();
      if (offset == null && tokens.accept(",")) {
        return tokens.acceptExtended("ALL")
            ? new Limit(null, count, false, tokens.since(start))
            : new Limit(expressions.expression(), count, false, null);
      }
    } else if (tokens.acceptExtended("FETCH")) {
      tokens.require(tokens.acceptAny("FIRST", "NEXT"));
      count =
          tokens.atAny("ROW", "ROWS")
              ? expressions.node(Form.NUMBER, tokens.start(), "1")
              : expressions.expression();
      tokens.require(tokens.acceptAny("ROW", "ROWS"));
      withTies = tokens.accept("WITH", "TIES");
      tokens.require(withTies || tokens.accept("ONLY"));
    } else if (offset == null) {
      return Limit.NONE;
    }
    offset = offset == null ? offset() : offset;
    Span span = tokens.since(start);
    isStandard |= offset != null && offset.span().end() < span.end();
    return new Limit(count, offset, withTies, isStandard ? span : null);
  }

  private Expression offset() throws StatementException {
    if (!tokens.accept("OFFSET")) {
      return null;
    }
    Expression offset = expressions.expression();
    if (tokens.isExtended()) {
      tokens.acceptAny("ROW", "ROWS");
    }
    return offset;
  }

  List<LockingClause> locks() throws StatementException {
    List<LockingClause> locks = new ArrayList<>();
    while (tokens.isExtended() && tokens.at("FOR")) {
      locks.add(locking());
    }
    return locks;
  }

  LockingClause locking() throws StatementException {
    int start = tokens.start();
    tokens.expect("FOR");
    // As in 0.2.0, KEY and NO KEY may precede either word.
    tokens.skip(tokens.at("KEY", "UPDATE") || tokens.at("NO", "KEY", "SHARE") ? 1 : 0);
    LockingClause.Strength strength = tokens.expectOneOf(LockingClause.Strength.values());
    List<ObjectName> targets =
        tokens.accept("OF") ? tokens.list(() -> tokens.objectName(tokens::anyName)) : List.of();
    LockingClause.Policy policy =
        atWait() ? null : tokens.acceptOneOf(LockingClause.Policy.values());
    String seconds = null;
    if (policy == LockingClause.Policy.WAIT && !tokens.atEnd()) {
      seconds = (tokens.accept("-") ? "-" : "") + tokens.next();
    }
    return new LockingClause(tokens.since(start), strength, targets, policy, seconds);
  }

  /** Whether the WAIT of a query is next. Unlike that of a locking clause, it has a unit. */
  boolean atWait() {
    return tokens.isExtended()
        && tokens.at("WAIT")
        && tokens.peek(2).matches("(MILLISECOND|SECOND|MINUTE|HOUR)S?");
  }

  StatementTree.Wait waiting() throws StatementException {
    tokens.expect("WAIT");
    Expression amount = waitArgument();
    String unit = SqlNames.upper(tokens.next());
    boolean forChange = tokens.accept("FOR", "CHANGE");
    Expression fingerprint =
        forChange && tokens.type(1) != null && tokens.accept("FROM") ? waitArgument() : null;
    if (!tokens.atEnd()) {
      throw malformedWait();
    }
    return new StatementTree.Wait(amount, unit, forChange, fingerprint);
  }

  private Expression waitArgument() throws StatementException {
    Expression value = expressions.literal();
    if (value == null) {
      throw malformedWait();
    }
    return value;
  }

  private StatementException malformedWait() {
    return Refusal.of(
        Refusal.SYNTAX,
        tokens.unexpected().error().message()
            + "; WAIT n SECONDS [FOR CHANGE [FROM ?]] must end the statement");
  }
}
