package dev.lockstep.sql.routine.variable;

import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.syntax.Dialect;
import dev.lockstep.sql.syntax.Expression;
import dev.lockstep.sql.syntax.Expression.Form;
import dev.lockstep.sql.syntax.SqlParser;
import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.syntax.text.Words;
import java.util.regex.Pattern;

/**
 * Decides which record {@code coalesce(NEW, OLD)} or a CASE on TG_OP stands for. A trigger's
 * function is translated for each event, so the choice is known before it runs.
 */
public final class RecordChoice {

  private static final Pattern CHOICE = Pattern.compile("(?i)[\\s(]*+(coalesce|case)\\b");

  private RecordChoice() {}

  /** Returns the name of the chosen record, or else the expression unchanged. */
  public static String of(String expression, Variables variables) throws StatementException {
    if (!CHOICE.matcher(expression).lookingAt()) {
      return expression;
    }
    Expression node;
    try {
      node = parse(expression);
    } catch (StatementException reportedWhenResolved) {
      return expression;
    }
    Expression chosen = of(node, expression, variables);
    return isRecord(chosen, variables) ? chosen.span().in(expression) : expression;
  }

  /** Returns the operand that the event chooses, or else the node without its parentheses. */
  static Expression of(Expression choice, String sql, Variables variables)
      throws StatementException {
    Expression node = choice.ungrouped();
    if (node.isCallOf("coalesce") && node.operands().size() == 2) {
      String first = SqlNames.lower(node.operand(0).span().in(sql));
      return first.matches("new|old") ? node.operand(variables.isAbsent(first) ? 1 : 0) : node;
    }
    boolean isCase = node.form() == Form.SEARCHED_CASE || node.form() == Form.SIMPLE_CASE;
    String event = isCase ? variables.value(null, "tg_op") : null;
    return event == null ? node : branch(node, sql, event).ungrouped();
  }

  private static Expression branch(Expression node, String sql, String event)
      throws StatementException {
    boolean hasSubject = node.form() == Form.SIMPLE_CASE;
    String subject = hasSubject ? "(" + node.operand(0).span().in(sql) + ") IN " : "";
    int when = hasSubject ? 1 : 0;
    for (; when + 1 < node.operands().size(); when += 2) {
      Words test = Words.of(subject + "(" + node.operand(when).span().in(sql) + ")");
      String resolved = test.replaceEach(i -> isEvent(test, i) ? event : null);
      Boolean holds =
          resolved.equals(test.sql()) ? null : ConstantConditions.valueOf(parse(resolved));
      if (holds == null) {
        return node;
      } else if (holds) {
        return node.operand(when + 1);
      }
    }
    return when < node.operands().size() ? node.operand(when) : node;
  }

  private static boolean isEvent(Words test, int index) {
    return test.are(index, "TG_OP") && !test.isSymbol(index - 1, '.');
  }

  private static boolean isRecord(Expression node, Variables variables) throws StatementException {
    return node.form() == Form.COLUMN
        && node.qualifier() == null
        && variables.fields(SqlNames.lower(node.name())) != null;
  }

  private static Expression parse(String sql) throws StatementException {
    return new SqlParser(sql, Dialect.EXTENDED).parseExpression();
  }
}
