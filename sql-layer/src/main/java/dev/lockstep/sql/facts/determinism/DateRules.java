package dev.lockstep.sql.facts.determinism;

import dev.lockstep.sql.runtime.error.Refusal;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.runtime.function.DateCalls;
import dev.lockstep.sql.runtime.function.DateFunction;
import dev.lockstep.sql.syntax.text.StatementShape;
import java.util.Set;

/**
 * Refuses constraints, index expressions and generated columns that depend on the current time,
 * such as {@code CHECK (due > date('now'))}. SQLite's own date functions detect such use when a row
 * is written, but Lockstep's replacements for those functions cannot.
 */
public final class DateRules {

  private DateRules() {}

  static void check(StatementShape shape) throws StatementException {
    if (!definesExpressions(shape)) {
      return;
    }
    if (DateCalls.storesSessionZone(shape)) {
      throw Refusal.of(
          Refusal.INVALID_DEFINITION,
          "a constraint, an index or a generated column cannot depend on the session's time zone");
    }
    DateFunction function = DateCalls.firstUnstable(shape);
    if (function != null) {
      throw Refusal.of(
          Refusal.INVALID_DEFINITION,
          "non-deterministic use of "
              + function.sqlName()
              + "() in a constraint, an index or a generated column");
    }
  }

  /**
   * Checks a compiled CREATE INDEX again: SQLite takes {@code "now"} for a text if it is no column.
   *
   * @param texts the literals of its program that {@link DateCalls#isEnvironment} accepts
   */
  public static void checkQuotedTexts(StatementShape shape, Set<String> texts)
      throws StatementException {
    if (shape.word(0).equals("CREATE") && Set.of("INDEX", "UNIQUE").contains(shape.word(1))) {
      String sql = shape.sql();
      for (String text : texts) {
        sql = sql.replace('"' + text + '"', "'" + text + "'");
      }
      check(StatementShape.of(sql));
    }
  }

  private static boolean definesExpressions(StatementShape shape) {
    String object = shape.word(1).equals("UNIQUE") ? shape.word(2) : shape.word(1);
    if (!object.equals("TABLE") && !object.equals("INDEX")) {
      return false;
    }
    // Exempt CREATE TABLE … AS SELECT, whose expressions are evaluated only once, at creation.
    int depth = 0;
    for (int i = 0; i < shape.tokens().size(); i++) {
      if (shape.isSymbol(i, '(')) {
        depth++;
      } else if (shape.isSymbol(i, ')')) {
        depth--;
      } else if (depth == 0
          && shape.word(i).equals("AS")
          && (shape.word(i + 1).equals("SELECT")
              || shape.word(i + 1).equals("WITH")
              || shape.word(i + 1).equals("VALUES"))) {
        return false;
      }
    }
    return true;
  }
}
