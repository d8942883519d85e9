package dev.lockstep.sql.function;

import dev.lockstep.sql.syntax.Expression;
import dev.lockstep.sql.syntax.Expression.Form;

/**
 * Marks a template that keeps SQLite's meaning in the standard mode. The binder takes the type from
 * the cast around the template, and rewrites only the marked arguments inside. No mark changes a
 * value, so SQLite can also compile the SQL before it is bound.
 */
public final class Verbatim {
  private static final String ARGUMENT_TYPE = "LOCKSTEP_ARGUMENT";

  private Verbatim() {}

  static String typed(String sql, ResultType result) {
    String type =
        switch (result) {
          case BOOLEAN, INTEGER, REAL, TEXT -> result.name();
          case BIGINT -> "INTEGER(64)";
          case DATE, UUID -> result + "_TEXT";
          case TIME, TIMESTAMP -> result + "_TEXT(6)";
          default -> throw new IllegalArgumentException("no verbatim template can give " + result);
        };
    return "CAST(" + sql + " AS LOCKSTEP_" + type + ")";
  }

  static String argument(String sql) {
    return "ifnull(" + sql + ", CAST(NULL AS " + ARGUMENT_TYPE + "))";
  }

  /** Whether the node marks its first operand as an argument of a verbatim template. */
  public static boolean isArgument(Expression node) {
    return node.isCallOf("ifnull")
        && node.operands().size() == 2
        && node.operand(1).form() == Form.CAST
        && node.operand(1).name().equals(ARGUMENT_TYPE);
  }
}
