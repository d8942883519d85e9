package dev.lockstep.sql.type;

import dev.lockstep.sql.runtime.error.Refusal;
import dev.lockstep.sql.runtime.error.SqlState;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.runtime.value.InvalidValueException;
import dev.lockstep.sql.type.SqlType.Kind;

/** Creates the exceptions for type errors, with PostgreSQL's SQLSTATEs. */
public final class TypeErrors {

  private TypeErrors() {}

  public static StatementException noOperator(Typed left, String operator, Typed right) {
    return Refusal.of(
        SqlState.UNDEFINED_FUNCTION,
        "operator does not exist: " + describe(left) + " " + operator + " " + describe(right));
  }

  public static StatementException noFunction(String name, Typed argument) {
    return Refusal.of(
        SqlState.UNDEFINED_FUNCTION,
        name.replace("lockstep_", "") + " cannot take " + describe(argument));
  }

  public static StatementException mismatch(Typed operand, String expected) {
    return Refusal.of(
        SqlState.DATATYPE_MISMATCH, describe(operand) + " cannot be used as " + expected);
  }

  public static StatementException otherPrecedence(String first, String second) {
    return Refusal.unsupported(
        "SQLite computes "
            + first
            + " before "
            + second
            + ", and PostgreSQL after; add parentheses");
  }

  public static StatementException invalid(InvalidValueException cause) {
    return Refusal.of(cause.sqlState(), cause.getMessage());
  }

  /** Throws for a DURATION or a PERIOD, which only the columns of older views have. */
  public static void refuseInterval(SqlType type) throws StatementException {
    if (type.is(Kind.DURATION) || type.is(Kind.PERIOD)) {
      throw Refusal.unsupported(
          "this interval is from an older view; cast it to INTERVAL, or create the view again");
    }
  }

  /** Throws if the operand is a decimal whose trailing zeros in PostgreSQL are unknown. */
  public static void requireFixedScale(Typed operand) throws StatementException {
    SqlType type = operand.type();
    if (type.is(Kind.DECIMAL) && (type.scale() < 0 || type.hasMixedScale())) {
      throw Refusal.unsupported(
          describe(operand)
              + " has no fixed number of decimal places, so it cannot become a text; use round(x,"
              + " 2) or cast it to DECIMAL(p,s)");
    }
  }

  public static String describe(Typed operand) {
    return operand.type().description()
        + (operand.column() == null ? "" : " (" + operand.column() + ")");
  }
}
