package dev.lockstep.sql.lower;

import dev.lockstep.sql.error.Refusal;
import dev.lockstep.sql.error.SqlState;
import dev.lockstep.sql.error.StatementException;
import dev.lockstep.sql.lower.OperandType.Kind;
import dev.lockstep.sql.runtime.value.InvalidValueException;

/** Creates the exceptions for type errors, with PostgreSQL's SQLSTATEs. */
final class TypeErrors {

  private TypeErrors() {}

  static StatementException noOperator(Operand left, String operator, Operand right) {
    return Refusal.of(
        SqlState.UNDEFINED_FUNCTION,
        "operator does not exist: " + describe(left) + " " + operator + " " + describe(right));
  }

  static StatementException noFunction(String name, Operand argument) {
    return Refusal.of(
        SqlState.UNDEFINED_FUNCTION,
        name.replace("lockstep_", "") + " cannot take " + describe(argument));
  }

  static StatementException mismatch(Operand operand, String expected) {
    return Refusal.of(
        SqlState.DATATYPE_MISMATCH, describe(operand) + " cannot be used as " + expected);
  }

  static StatementException invalid(InvalidValueException cause) {
    return Refusal.of(cause.sqlState(), cause.getMessage());
  }

  /** Throws if the type is an interval. Intervals are supported only as intermediate results. */
  static void refuseInterval(OperandType type) throws StatementException {
    if (type.isInterval()) {
      throw Refusal.unsupported(
          type.is(OperandType.Kind.PERIOD)
              ? "an interval that may have months can only be added to a date or subtracted from it"
              : "an interval cannot be returned, stored or used in this place;"
                  + " EXTRACT(EPOCH FROM interval) gives its seconds");
    }
  }

  /** Throws if the operand is a decimal whose trailing zeros in PostgreSQL are unknown. */
  static void requireFixedScale(Operand operand) throws StatementException {
    OperandType type = operand.type();
    if (type.is(Kind.DECIMAL) && (type.scale() < 0 || type.hasMixedScale())) {
      throw Refusal.unsupported(
          describe(operand)
              + " has no fixed number of decimal places, so it cannot become a text; use round(x,"
              + " 2) or cast it to DECIMAL(p,s)");
    }
  }

  /** Refuses idioms such as {@code random() % 10}, which expect SQLite's random integer. */
  static void refuseRandomAsInteger(Operand operand) throws StatementException {
    if (operand.node() != null && operand.node().ungrouped().isCallOf("random")) {
      throw Refusal.unsupported(
          "random() is between 0 and 1 in the standard mode; for an integer below n, write"
              + " floor(random() * n)");
    }
  }

  private static String describe(Operand operand) {
    return operand.type().description()
        + (operand.column() == null ? "" : " (" + operand.column() + ")");
  }
}
