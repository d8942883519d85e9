package dev.lockstep.sql.lower.barrier;

import dev.lockstep.sql.runtime.system.CancelFunction;
import dev.lockstep.sql.syntax.Expression;
import dev.lockstep.sql.syntax.Expression.Form;
import java.util.List;
import java.util.Set;

/** What the evaluation of an expression can give away, apart from its value. */
enum Risk {
  /** Nothing. PostgreSQL calls such an expression leakproof. */
  NONE,

  /** It may fail, but it does so each time for the same input. */
  FAILS,

  /** It may have effects, or another outcome each time. */
  VOLATILE;

  /** SQLite's functions that take any value, and whose result is no longer than an argument. */
  private static final Set<String> LEAKPROOF =
      namesIn(
          """
          coalesce count dense_rank if ifnull iif instr length likelihood likely lockstep_in_utc \
          lower ltrim max min nullif octet_length rank round row_number rtrim substr substring \
          trim typeof unlikely upper\
          """);

  private static final Set<String> VOLATILE_FUNCTIONS =
      namesIn(
          """
          changes gen_random_uuid last_insert_rowid lockstep_currval lockstep_held lockstep_hold \
          lockstep_key lockstep_lock lockstep_setval lockstep_statement_key lockstep_unlock \
          lockstep_uuid_v1 lockstep_uuid_v7 nextval random randomblob total_changes\
          """);

  /** SQLite refuses a much longer pattern when it tests a row. */
  private static final int PATTERN_LENGTH_MAX = 1_000;

  Risk and(Risk other) {
    return compareTo(other) < 0 ? other : this;
  }

  /** Returns the risk of a node without its operands. SQLite's casts and arithmetic never fail. */
  static Risk ofNode(Expression node) {
    return switch (node.form()) {
      case NULL, NUMBER, STRING, BLOB, PARAMETER, NOW, COLUMN, STAR, GROUP, CONDITION, ROW -> NONE;
      case COLLATE, SIGN, ARITHMETIC, BITWISE, COMPARISON, SEARCHED_CASE, SIMPLE_CASE, CAST -> NONE;
      case SORT_KEY, SUBQUERY, EXISTS -> NONE;
      case WINDOW -> node.clauses().isEmpty() ? NONE : FAILS;
      case LIKE, PREDICATE -> ofTest(node);
      case CALL -> isPartOfNow(node) ? NONE : ofFunction(node.name());
      default -> FAILS;
    };
  }

  /** {@code now()} is lowered to a call of datetime, from which replace removes a text. */
  private static boolean isPartOfNow(Expression call) {
    List<Expression> arguments = call.operands();
    if (call.isCallOf("replace")) {
      return arguments.size() == 3 && isText(arguments.get(2), 0);
    }
    return call.isCallOf("datetime")
        && arguments.stream()
            .allMatch(each ->
                each.form() == Form.STRING
                    && Set.of("now", "subsec", "subsecond").contains(each.name()));
  }

  private static Risk ofFunction(String name) {
    if (VOLATILE_FUNCTIONS.contains(name)
        || name.equals(CancelFunction.CANCEL)
        || name.equals(CancelFunction.TERMINATE)) {
      return VOLATILE;
    }
    return LEAKPROOF.contains(name) ? NONE : FAILS;
  }

  private static Risk ofTest(Expression test) {
    if (!hasPattern(test)) {
      return test.name().endsWith("REGEXP") || test.name().endsWith("MATCH") ? FAILS : NONE;
    }
    boolean hasValidEscape = test.operands().size() == 2 || isText(test.operand(2), 1);
    Expression pattern = test.operand(1).ungrouped();
    return hasValidEscape
            && pattern.form() == Form.STRING
            && pattern.name().length() <= PATTERN_LENGTH_MAX
        ? NONE
        : FAILS;
  }

  /** Whether this is LIKE or GLOB, which can fail only for their pattern and escape character. */
  static boolean hasPattern(Expression node) {
    return node.form() == Form.LIKE
        || (node.form() == Form.PREDICATE && node.name().endsWith("GLOB"));
  }

  private static boolean isText(Expression node, int length) {
    return node.form() == Form.STRING && node.name().length() == length;
  }

  private static Set<String> namesIn(String list) {
    return Set.of(list.split(" "));
  }
}
