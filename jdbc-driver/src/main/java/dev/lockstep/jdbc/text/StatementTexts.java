package dev.lockstep.jdbc.text;

import dev.lockstep.jdbc.cache.SqlCache;
import dev.lockstep.jdbc.error.DriverSqlState;
import dev.lockstep.jdbc.metadata.DriverSqlToken;
import dev.lockstep.protocol.Limits;
import dev.lockstep.protocol.StatementCall;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * Splits a text of several statements, and gives each statement its own parameters. A node takes
 * parameters only for a single statement, but it runs all calls of a request as one atomic write.
 */
public final class StatementTexts {
  private static final SqlCache<List<String>> STATEMENTS = new SqlCache<>();

  private StatementTexts() {}

  /** Returns the statements without their semicolons, or the text itself if it has only one. */
  public static List<String> of(String sql) {
    List<String> statements = sql.indexOf(';') < 0 ? List.of(sql) : STATEMENTS.get(sql);
    if (statements == null) {
      statements = find(sql);
      STATEMENTS.put(sql, statements);
    }
    return statements;
  }

  private static List<String> find(String sql) {
    List<String> statements = new ArrayList<>();
    DriverSqlToken first = null;
    DriverSqlToken last = null;
    boolean isInBody = false;
    for (DriverSqlToken token : DriverSqlToken.of(sql)) {
      if (!token.is(";") || isInBody) {
        first = first == null ? token : first;
        // The statements within a trigger or routine end with semicolons too.
        isInBody =
            isInBody ? !(last.is(";") && token.is("END")) : first.is("CREATE") && token.is("BEGIN");
        last = token;
      } else if (first != null) {
        statements.add(sql.substring(first.start(), last.end()));
        first = null;
      }
    }
    if (first != null) {
      statements.add(sql.substring(first.start(), last.end()));
    }
    return statements.size() > 1 ? List.copyOf(statements) : List.of(sql);
  }

  /** Returns the calls such that each one with parameters is a single statement. */
  public static List<StatementCall> split(List<StatementCall> calls) throws SQLException {
    if (calls.stream().noneMatch(StatementTexts::needsSplit)) {
      return calls;
    }
    List<StatementCall> split = new ArrayList<>();
    for (StatementCall call : calls) {
      List<StatementCall> parts = needsSplit(call) ? shareOut(call, of(call.sql())) : List.of(call);
      if (parts == null) {
        throw DriverSqlState.SYNTAX_ERROR.exception(
            "in a text of several statements, each parameter needs its own ? and value");
      }
      split.addAll(parts);
      if (split.size() > Limits.STATEMENTS_MAX) {
        throw DriverSqlState.TOO_LARGE.exception(
            "the batch has more than " + Limits.STATEMENTS_MAX + " statements in its texts");
      }
    }
    return split;
  }

  /** Whether a node would refuse the call. It takes one statement between BEGIN and COMMIT. */
  public static boolean needsSplit(StatementCall call) {
    if (call.parameterCount() == 0) {
      return false;
    }
    List<String> statements = of(call.sql());
    boolean isFramed =
        statements.size() == 3
            && TransactionControl.of(statements.get(0)) == TransactionControl.BEGIN
            && TransactionControl.of(statements.get(2)) == TransactionControl.COMMIT;
    return statements.size() > 1 && !isFramed;
  }

  /**
   * Gives each part of a call its own parameters, row by row. Returns null if parts share a
   * parameter, or if the values do not match the parameters.
   */
  public static List<StatementCall> shareOut(StatementCall call, List<String> parts) {
    int[] starts = new int[parts.size() + 1];
    for (int i = 0; i < parts.size(); i++) {
      List<String> names = SqlText.parameterNames(parts.get(i));
      // A number counts from the start of the whole text.
      if (starts[i] > 0 && names.stream().anyMatch(name -> name != null && name.startsWith("?"))) {
        return null;
      }
      starts[i + 1] = starts[i] + names.size();
    }
    if (starts[parts.size()] != call.parameterCount()) {
      return null;
    }
    List<StatementCall> calls = new ArrayList<>();
    for (Object[] row : call.parameterRows()) {
      for (int i = 0; i < parts.size(); i++) {
        calls.add(
            new StatementCall(
                parts.get(i),
                List.<Object[]>of(Arrays.copyOfRange(row, starts[i], starts[i + 1])),
                call.types().isEmpty()
                    ? List.of()
                    : call.types().subList(starts[i], starts[i + 1])));
      }
    }
    return calls;
  }
}
