package dev.lockstep.sql.function;

import dev.lockstep.sql.error.Refusal;
import dev.lockstep.sql.error.SqlState;
import dev.lockstep.sql.error.StatementException;
import dev.lockstep.sql.function.SqlFunction.Kind;
import dev.lockstep.sql.syntax.Detail;
import dev.lockstep.sql.syntax.EditedText;
import dev.lockstep.sql.syntax.Expression;

/**
 * Checks and expands the calls of a statement in the standard mode, as the {@link FunctionTable}
 * says.
 */
public final class FunctionCalls {
  private FunctionCalls() {}

  /**
   * Returns one self-contained operand in SQLite's dialect that replaces a call, or null if the
   * call stays. The replacement may repeat and reorder the call's operands.
   *
   * @param text the statement, in which the call's operands and clauses are already expanded
   * @param portable whether the SQL is stored in a table, index or view, which other programs must
   *     be able to evaluate
   */
  public static String expand(Expression call, EditedText text, boolean portable)
      throws StatementException {
    SqlFunction function = FunctionTable.find(call.name());
    if (function == null) {
      MissingFunctions.refuse(call.name());
    }
    Call written = new Call(function, call, text, portable);
    if (written.options().ignoresNulls()) {
      throw written.unsupported("IGNORE NULLS");
    } else if (written.options().withinGroup()
        && (function == null || !function.takesWithinGroup())) {
      throw written.unsupported("WITHIN GROUP");
    } else if (call.detail() instanceof Detail.Keywords words
        && words.beforeOperands().contains("TO")
        && function.expansion() == null) {
      throw written.unsupported("TO and a unit");
    } else if (function == null
        || function.expansion() == null
        || call.name().equals(function.placeholder())) {
      return written.respectsNulls() ? written.withClauses(written.callOf(call.name())) : null;
    }
    requireValid(call);
    String sql = function.expansion().expand(written);
    // A renamed call has kept its clauses.
    boolean isComplete = function.kind() == Kind.SCALAR || function.placeholder() != null;
    return sql == null || isComplete ? sql : written.withClauses(sql);
  }

  /** Whether the function exists, and takes the call's arguments and clauses. */
  public static boolean isValid(Expression call) {
    return FunctionTable.isCallOf(
        call,
        function ->
            function.takes(call.operands().size())
                && (function.kind() != Kind.SCALAR || call.clauses().isEmpty()));
  }

  /** Refuses a call that is not {@linkplain #isValid valid}. */
  public static void requireValid(Expression call) throws StatementException {
    SqlFunction function = FunctionTable.find(call.name());
    if (function == null) {
      throw Refusal.of(SqlState.UNDEFINED_FUNCTION, "no such function: " + call.name());
    } else if (!function.takes(call.operands().size())) {
      throw Call.wrongArgumentCount(call);
    } else if (!isValid(call)) {
      throw Refusal.of(
          SqlState.WRONG_OBJECT_TYPE,
          call.name() + "() is no aggregate, so it takes no ORDER BY, FILTER or OVER");
    }
  }
}
