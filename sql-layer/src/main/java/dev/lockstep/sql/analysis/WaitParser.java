package dev.lockstep.sql.analysis;

import dev.lockstep.sql.error.Refusal;
import dev.lockstep.sql.error.StatementException;
import dev.lockstep.sql.statement.AnalyzedStatement;
import dev.lockstep.sql.statement.WaitClause;
import dev.lockstep.sql.text.SqlToken;
import dev.lockstep.sql.text.SqlTokens;
import dev.lockstep.sql.text.StatementKind;
import dev.lockstep.sql.text.StatementShape;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.Map;

/**
 * Parses the {@link WaitClause} at the end of a query, such as {@code WAIT 5 SECONDS}. A column or
 * table may still be named WAIT. That is unambiguous, because SQLite never allows a number or a
 * parameter directly after a name.
 */
final class WaitParser {
  private static final int PARAMETER_NUMBER_MAX = 32_766;

  private final StatementShape shape;

  /** The index of the token WAIT. */
  private final int start;

  private final Map<String, Integer> namedParameters = new HashMap<>();
  private int parameterCount;

  private WaitParser(StatementShape shape, int start) {
    this.shape = shape;
    this.start = start;
  }

  /** Returns a parser for the statement, or null if the statement has no WAIT clause. */
  static WaitParser of(StatementShape shape) {
    int start = WaitClause.indexIn(shape.sql(), shape.tokens());
    return start < 0 || ExplainLockstep.isMeantBy(shape) ? null : new WaitParser(shape, start);
  }

  /** Analyses the query without its WAIT clause, then attaches the parsed clause to the result. */
  AnalyzedStatement analyze(StatementCompiler compiler) throws StatementException, SQLException {
    String sql = shape.sql().substring(0, shape.tokens().get(start - 1).end());
    for (SqlToken token : SqlTokens.withCasts(sql)) {
      if (token.type() == SqlToken.Type.VARIABLE) {
        parameterNumber(token.unquoted(sql));
      }
    }
    WaitClause clause = clause();
    AnalyzedStatement query =
        shape.kind() == StatementKind.QUERY ? compiler.analyze(sql).get(0) : null;
    if (query == null || query.writes()) {
      throw Refusal.unsupported("WAIT is only for queries that change nothing");
    }
    if (query.lock() != null) {
      throw Refusal.unsupported(
          "WAIT cannot be combined with FOR UPDATE: wait first, then lock in a transaction");
    }
    return query.withWaitClause(clause);
  }

  private WaitClause clause() throws StatementException {
    WaitClause.Argument amount = argument(start + 1);
    int next = start + 3;
    boolean forChange = shape.word(next).equals("FOR") && shape.word(next + 1).equals("CHANGE");
    WaitClause.Argument fingerprint = null;
    if (forChange) {
      next += 2;
      if (shape.word(next).equals("FROM") && next + 1 < shape.tokens().size()) {
        fingerprint = argument(next + 1);
        next += 2;
      }
    }
    if (next < shape.tokens().size()) {
      throw syntaxError(shape.text(next));
    }
    return new WaitClause(
        amount, WaitClause.unitOf(shape.word(start + 2)), forChange, fingerprint, parameterCount);
  }

  private WaitClause.Argument argument(int index) throws StatementException {
    if (shape.word(index).equals("NULL")) {
      return new WaitClause.Argument(0, null);
    }
    String text = shape.text(index);
    return switch (shape.tokens().get(index).type()) {
      case VARIABLE -> new WaitClause.Argument(parameterNumber(text), null);
      case NUMBER, STRING -> new WaitClause.Argument(0, text);
      case WORD, QUOTED, SYMBOL -> throw syntaxError(text);
    };
  }

  /**
   * Returns the number that SQLite would assign to the statement's next parameter.
   *
   * @param name the parameter as written, such as {@code ?}, {@code ?3} or {@code :id}
   */
  private int parameterNumber(String name) throws StatementException {
    int number;
    if (name.equals("?")) {
      number = parameterCount + 1;
    } else if (name.startsWith("?")) {
      number = name.length() > 10 ? 0 : Integer.parseInt(name.substring(1));
    } else {
      number = namedParameters.computeIfAbsent(name, unused -> parameterCount + 1);
    }
    if (number < 1 || number > PARAMETER_NUMBER_MAX) {
      throw Refusal.of(
          Refusal.SYNTAX, "variable number must be between ?1 and ?" + PARAMETER_NUMBER_MAX);
    }
    parameterCount = Math.max(parameterCount, number);
    return number;
  }

  private static StatementException syntaxError(String near) {
    return Refusal.of(
        Refusal.SYNTAX,
        "near \""
            + near
            + "\": syntax error; WAIT n SECONDS [FOR CHANGE [FROM ?]] must end the statement");
  }
}
