package dev.lockstep.sql.routine.fold;

import dev.lockstep.sql.routine.fold.Environment.Row;
import dev.lockstep.sql.routine.fold.Environment.Slot;
import dev.lockstep.sql.routine.variable.ExecutedStatement;
import dev.lockstep.sql.routine.variable.ExecutedTexts;
import dev.lockstep.sql.routine.variable.VariableType;
import dev.lockstep.sql.runtime.error.Refusal;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.runtime.value.ColumnType;
import dev.lockstep.sql.syntax.Definition.Event;
import dev.lockstep.sql.syntax.EditedText;
import dev.lockstep.sql.syntax.routine.FunctionTrigger;
import dev.lockstep.sql.syntax.routine.PlStatement;
import dev.lockstep.sql.syntax.text.QualifiedName;
import dev.lockstep.sql.syntax.text.Words;
import java.sql.SQLException;
import java.util.Map;

/** Executes one BEFORE trigger symbolically, which leaves its changes in the slots of NEW. */
final class TriggerBody extends BodyEvaluator {

  private final FunctionTrigger trigger;
  private final Event event;
  private final Row newRow;

  /** The record that is NULL for this event, or null. */
  private final Row absent;

  TriggerBody(
      CallStack stack,
      Bindings bindings,
      FunctionTrigger trigger,
      Event event,
      Row oldRow,
      Row newRow) {
    super(stack, bindings);
    this.trigger = trigger;
    this.event = event;
    this.newRow = newRow;
    this.absent = event == Event.UPDATE ? null : event == Event.INSERT ? oldRow : newRow;
    variables.setAbsent(absent);
    variables.declare("old", oldRow);
    variables.declare("new", newRow);
    variables.declare(
        "tg_nargs", new Slot(VariableType.INTEGER, String.valueOf(trigger.arguments().size())));
    Map.of(
            "tg_op", event.name(),
            "tg_name", trigger.name(),
            "tg_when", "BEFORE",
            "tg_level", "ROW",
            "tg_table_name", QualifiedName.localPart(trigger.table()),
            "tg_relname", QualifiedName.localPart(trigger.table()),
            "tg_table_schema", QualifiedName.ofStored(trigger.table()).schema())
        .forEach(
            (name, value) -> variables.declare(name, new Slot(VariableType.TEXT, text(value))));
  }

  void evaluate() throws StatementException, SQLException {
    if (trigger.when() != null) {
      path.branch(storedExpression(trigger.when(), stack.beforeBody()));
    }
    run();
    path.fail("2F005", "control reached end of trigger procedure without RETURN" + place());
  }

  /** Replaces {@code TG_ARGV[i]}, which unlike other arrays counts from 0. */
  @Override
  String prepared(String sql) {
    Fragment fragment = Fragment.of(sql);
    Words words = fragment.words();
    EditedText edited = new EditedText(sql);
    for (int i = 0; i < words.size(); i++) {
      if (words.are(i, "TG_ARGV") && words.isSymbol(i + 1, '[') && words.isSymbol(i + 3, ']')) {
        edited.replace(fragment.span(i, i + 3), argument(words.text(i + 2, i + 3)));
      }
    }
    return edited.current();
  }

  private String argument(String index) {
    StringBuilder choice = new StringBuilder("(CASE " + index + " WHEN -1 THEN CAST(NULL AS TEXT)");
    for (int i = 0; i < trigger.arguments().size(); i++) {
      String value = text(trigger.arguments().get(i));
      if (index.equals(String.valueOf(i))) {
        return value;
      }
      choice.append(" WHEN ").append(i).append(" THEN ").append(value);
    }
    return choice + " END)";
  }

  @Override
  void executeDynamic(PlStatement.Sql statement) throws StatementException, SQLException {
    ExecutedStatement executed =
        new ExecutedTexts(
                routine,
                trigger,
                event.name(),
                catalog,
                stack.namespace(),
                stack.folding().translator())
            .of(statement);
    if (executed == null) {
      return;
    }
    Environment parameters = new Environment(null, null);
    parameters.setAbsent(absent);
    for (int i = 0; i < executed.using().size(); i++) {
      String value = executed.using().get(i);
      Row row = rowNamed(value);
      parameters.declare(
          ExecutedStatement.parameter(i),
          row != null
              ? row
              : new Slot(VariableType.of(ColumnType.ANY), path.compute(expression(value))));
    }
    Environment outer = variables;
    variables = parameters;
    BodyQuery query = query(executed.sql());
    variables = outer;
    if (statement.into().isEmpty()) {
      throw unfoldable("has an EXECUTE without INTO");
    }
    selectInto(statement, query);
  }

  private static String text(String value) {
    return VariableType.TEXT.typed(Words.string(value));
  }

  @Override
  void returns(String value) throws StatementException {
    Row row = rowNamed(String.valueOf(value));
    if (row == null || row.equals(absent) || row.fields().size() != newRow.fields().size()) {
      throw Refusal.unsupported(
          "a BEFORE %s trigger must return %s, and cannot skip the row; raise an error instead"
              .formatted(event, event == Event.DELETE ? "OLD" : "NEW"));
    } else if (event != Event.DELETE) {
      assignAll(newRow.fields().values(), valuesOf(row));
    }
  }

  @Override
  boolean addsRows(PlStatement statement) {
    return false;
  }
}
