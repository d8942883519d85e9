package dev.lockstep.sql.routine.procedure;

import dev.lockstep.sql.routine.procedure.Assembler.Label;
import dev.lockstep.sql.routine.variable.RoutineCall;
import dev.lockstep.sql.routine.variable.VariableType;
import dev.lockstep.sql.runtime.error.Refusal;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.syntax.EditedText;
import dev.lockstep.sql.syntax.Expression;
import dev.lockstep.sql.syntax.Expression.Form;
import dev.lockstep.sql.syntax.ParsedStatement;
import dev.lockstep.sql.syntax.QueryTree;
import dev.lockstep.sql.syntax.StatementTree;
import dev.lockstep.sql.syntax.text.Words;
import dev.lockstep.sql.type.function.StoredCall;
import java.sql.SQLException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;

/**
 * Takes the calls of routines out of an expression that is evaluated once. They run first, and the
 * expression reads their results from registers. A call under CASE, AND, OR or {@code coalesce}
 * runs only if its value is needed. Calls in subqueries stay, and are folded.
 */
public final class CallHoisting {

  private final Unit unit;
  private final EditedText text;

  /** Whether {@code nextval} and {@code setval} are hoisted too, which no query can call. */
  private final boolean hoistsSequences;

  private boolean hasWritten;

  private CallHoisting(String sql, Unit unit, boolean hoistsSequences) {
    this.unit = unit;
    this.text = new EditedText(sql);
    this.hoistsSequences = hoistsSequences;
  }

  static String inExpression(String sql, Unit unit) throws StatementException, SQLException {
    CallHoisting hoisting = new CallHoisting(sql, unit, true);
    hoisting.hoistAll(List.of(Values.parse(sql)));
    return hoisting.text.current();
  }

  /** Hoists the calls of a SELECT without FROM, or of an INSERT of one row. */
  static String inStatement(ParsedStatement statement, Unit unit)
      throws StatementException, SQLException {
    StatementTree tree = statement.tree();
    CallHoisting hoisting =
        new CallHoisting(statement.sql(), unit, tree instanceof StatementTree.Read);
    hoisting.hoistAll(evaluatedOnce(tree));
    return hoisting.text.current();
  }

  /** Returns the values of a SELECT without FROM, or of an INSERT of one row; else none. */
  public static List<Expression> evaluatedOnce(StatementTree tree) {
    QueryTree.Select select = null;
    if (tree instanceof StatementTree.Read read && read.waiting() == null) {
      select = FunctionSource.plainSelect(read.query());
    } else if (tree instanceof StatementTree.Insert insert
        && insert.rows() != null
        && insert.target().with().isEmpty()) {
      select = FunctionSource.plainSelect(insert.rows());
    }
    return select == null || !select.from().isEmpty()
        ? List.of()
        : select.outputs().stream().map(QueryTree.Output::expression).toList();
  }

  /** Hoists the calls in the arguments of a call, and returns these arguments. */
  static List<String> inArguments(String sql, List<Expression> arguments, Unit unit)
      throws StatementException, SQLException {
    return new CallHoisting(sql, unit, true).hoistAll(arguments);
  }

  private List<String> hoistAll(List<Expression> nodes) throws StatementException, SQLException {
    List<String> texts = new ArrayList<>();
    for (Expression node : nodes) {
      texts.add(hoist(node));
    }
    for (String sql : texts) {
      refuseSubqueryAfterWrite(sql);
    }
    return texts;
  }

  /** In PostgreSQL, a subquery does not see what a function of the same statement has written. */
  private void refuseSubqueryAfterWrite(String sql) throws StatementException {
    Words words = Words.of(hasWritten ? sql : "");
    if (words.contains(new Words.Range(0, words.size()), "SELECT")) {
      throw Refusal.unsupported(
          "a subquery cannot stand beside a function that writes; assign one of them first");
    }
  }

  private boolean isHoisted(Expression node) {
    return unit.calls.isCall(node)
        || (hoistsSequences && (node.isCallOf("nextval") || node.isCallOf("setval")));
  }

  private String hoist(Expression node) throws StatementException, SQLException {
    if (!node.contains(this::isHoisted)) {
      return text.current(node.span());
    } else if (isHoisted(node)) {
      text.replace(node.span(), call(node).sql());
    } else if (node.form() == Form.SEARCHED_CASE || node.form() == Form.SIMPLE_CASE) {
      text.replace(node.span(), choice(node));
    } else if (node.isCallOf("coalesce")) {
      shortCircuit(node, " IS NULL");
    } else if (node.form() == Form.PREDICATE && node.name().matches("AND|OR")) {
      shortCircuit(node, node.name().equals("AND") ? " IS NOT FALSE" : " IS NOT TRUE");
    } else {
      hoistAll(node.operands());
    }
    return text.current(node.span());
  }

  private Slot call(Expression node) throws StatementException, SQLException {
    List<String> arguments = hoistAll(node.operands());
    if (!unit.calls.isCall(node)) {
      return unit.calls.sequence(text.current(node.span()));
    }
    StoredCall choice = unit.calls.choose(node.name(), arguments);
    hasWritten |= unit.calls.mayWrite(choice.routine(), new HashSet<>());
    return unit.calls.scalar(choice.routine(), RoutineCall.arranged(choice, arguments));
  }

  /** Evaluates operands from the left, as long as each passes a test. */
  private void shortCircuit(Expression node, String test) throws StatementException, SQLException {
    Label end = new Label();
    List<Expression> operands = node.operands();
    for (int i = 0; i < operands.size(); i++) {
      Expression operand = operands.get(i);
      if (operands.stream().skip(i + 1L).anyMatch(later -> later.contains(this::isHoisted))) {
        text.replace(operand.span(), stored(operand));
        unit.values.jumpUnless(text.current(operand.span()) + test, end);
      } else {
        hoist(operand);
      }
    }
    unit.code.place(end);
  }

  private String choice(Expression node) throws StatementException, SQLException {
    Deque<Expression> rest = new ArrayDeque<>(node.operands());
    String subject = node.form() == Form.SIMPLE_CASE ? stored(rest.remove()) + " = " : "";
    StringBuilder sql = new StringBuilder("CASE");
    Label end = new Label();
    while (rest.size() > 1) {
      String condition = subject + "(" + hoistAll(List.of(rest.remove())).get(0) + ")";
      Slot holds = unit.values.evaluate(condition, VariableType.BOOLEAN);
      Label next = new Label();
      unit.code.jumpUnless(holds.register(), next);
      sql.append(" WHEN " + holds.sql() + " THEN " + hoist(rest.remove()));
      unit.code.jump(end);
      unit.code.place(next);
    }
    sql.append(rest.isEmpty() ? "" : " ELSE " + hoist(rest.remove()));
    unit.code.place(end);
    return sql + " END";
  }

  /** Evaluates a node now, and returns the SQL for its value. A literal stays untyped. */
  private String stored(Expression node) throws StatementException, SQLException {
    String sql = hoistAll(List.of(node)).get(0);
    return switch (node.ungrouped().form()) {
      case NULL, STRING -> sql;
      default -> unit.values.evaluate(sql).sql();
    };
  }
}
