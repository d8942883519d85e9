package dev.lockstep.sql.routine.procedure;

import dev.lockstep.sql.catalog.CatalogTable;
import dev.lockstep.sql.pipeline.statement.Actor;
import dev.lockstep.sql.pipeline.statement.AnalyzedStatement;
import dev.lockstep.sql.routine.variable.ExecutedStatement;
import dev.lockstep.sql.routine.variable.ExecutedTexts;
import dev.lockstep.sql.routine.variable.RecordChoice;
import dev.lockstep.sql.routine.variable.TriggerConstants;
import dev.lockstep.sql.routine.variable.VariableType;
import dev.lockstep.sql.runtime.error.Refusal;
import dev.lockstep.sql.runtime.error.SqlState;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.runtime.routine.Op;
import dev.lockstep.sql.syntax.routine.FunctionTrigger;
import dev.lockstep.sql.syntax.routine.PlStatement;
import dev.lockstep.sql.syntax.routine.Routine;
import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.syntax.text.Words;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/**
 * Compiles a trigger's function for one operation. A row trigger takes all columns of the old row,
 * and then those of the new one. A statement trigger takes its two transition tables. An INSTEAD OF
 * trigger returns 1 and its row, or nothing.
 */
final class TriggerUnit {
  /** What calls the unit. */
  enum Origin {
    WRITE,
    /** A foreign key, which is a trigger in PostgreSQL, and calls BEFORE triggers inside itself. */
    KEY_ACTION,
    /** The queue of deferred events, which have passed WHEN already. */
    QUEUE
  }

  private final FunctionTrigger trigger;
  private final String operation;
  private final Routine function;
  private final Unit unit;
  private final List<Field> fields;
  private final TransitionTables transitions;
  private final ExecutedTexts texts;

  TriggerUnit(FunctionTrigger trigger, String operation, Routine function, Unit unit)
      throws StatementException, SQLException {
    this.trigger = trigger;
    this.operation = operation;
    this.function = function;
    this.unit = unit;
    this.fields = fieldsOf(trigger.table(), unit);
    this.transitions = new TransitionTables(trigger.kind(), fields, unit.code);
    this.texts =
        new ExecutedTexts(
            function, trigger, operation, unit.catalog, unit.namespace, unit.program.translator);
  }

  /** Returns the columns of a table or view, with PostgreSQL's names. */
  static List<Field> fieldsOf(String name, Unit unit) throws StatementException, SQLException {
    CatalogTable table = unit.catalog.table(name);
    if (table.view() != null) {
      return columnsOf(unit.translate("SELECT * FROM " + Words.name(name)).statement());
    }
    List<Field> fields = new ArrayList<>();
    for (Field each : Field.of(table)) {
      String column =
          table.model().tree().columns().get(fields.size()).span().in(table.createTable());
      fields.add(new Field(TriggerConstants.folded(each.name(), column), each.type()));
    }
    return fields;
  }

  /** Only the description of a query knows how wide a serial key is. */
  private static List<Field> columnsOf(AnalyzedStatement query) {
    List<Field> fields = new ArrayList<>(Field.of(query));
    var described = query.mode().description().padded(fields.size(), 0).columns();
    for (int i = 0; i < fields.size(); i++) {
      if (fields.get(i).type().isKey()
          && described.get(i).type().declaration().matches("SERIAL|INTEGER")) {
        fields.set(i, new Field(fields.get(i).name(), VariableType.INTEGER));
      }
    }
    return fields;
  }

  /** Takes the actor that calls the function. It evaluates WHEN, also for a definer. */
  void compile(Origin origin, Actor firing) throws StatementException, SQLException {
    boolean wasDeferred = origin == Origin.QUEUE;
    unit.trigger = this;
    Scope scope = newScope();
    List<Slot> row = new ArrayList<>();
    for (String name : List.of("old", "new")) {
      RecordVariable record = new RecordVariable(name, fields, unit.code);
      record.isAbsent =
          !trigger.kind().isForEachRow()
              || operation.equals(name.equals("old") ? "INSERT" : "DELETE");
      scope.declare(name, record);
      row.addAll(record.slotsFor(fields));
    }
    TriggerConstants.of(trigger, operation, unit.catalog).forEach(scope::declareConstant);
    if (trigger.when() != null && !wasDeferred) {
      Actor ofBody = unit.actor;
      unit.actor = firing;
      unit.values.jumpUnless(
          unit.resolveStored(TriggerDepth.inCondition(trigger.when()), scope), scope.exit);
      unit.actor = ofBody;
    }
    if (trigger.kind().isDeferrable() && !wasDeferred) {
      String form = DeferredFiring.formOf(operation, fields);
      unit.code.add(line ->
          new Op.Defer(
              line,
              DeferredFiring.keyOf(trigger),
              form,
              trigger.kind().isInitiallyDeferred(),
              Slot.registers(row)));
    }
    BodyCompiler.compile(function, unit, scope);
    unit.code.place(scope.exit);
  }

  private Scope newScope() {
    Scope scope = new Scope(null, null);
    transitions.declareIn(scope);
    return scope;
  }

  TransitionTables transitions() {
    return transitions;
  }

  /** Compiles RETURN, whose value only counts for INSTEAD OF. */
  void leave(String value, Scope scope, Assignments statements)
      throws StatementException, SQLException {
    if (!trigger.isInsteadOf() || SqlNames.same("NULL", value)) {
      unit.code.leave(List.of());
      return;
    }
    Rows rows = statements.row(value, scope);
    if (rows.columns().size() != fields.size()) {
      throw Refusal.of(
          SqlState.DATATYPE_MISMATCH,
          "the returned row does not match the columns of " + trigger.table());
    }
    Destination row = Destination.of(unit.code.slots(fields), null, rows.columns(), unit);
    rows.first(Op.Expect.FIRST, row.received(), Op.NONE);
    row.complete(scope);
    RecordVariable record = recordNamedBy(value, scope);
    String exists =
        record == null || !record.isAbsent
            ? "TRUE"
            : row.targets().stream()
                .map(slot -> slot.sql() + " IS NOT NULL")
                .collect(Collectors.joining(", ", "TRUE IN (", ")"));
    List<Slot> results =
        new ArrayList<>(List.of(unit.values.evaluate(exists, VariableType.BOOLEAN)));
    results.addAll(row.targets());
    unit.code.leave(results);
  }

  /** Evaluates the USING of an EXECUTE, and prepares its statement. Null if it is never reached. */
  Rows rowsOf(PlStatement execute, Scope scope, Assignments statements)
      throws StatementException, SQLException {
    ExecutedStatement executed = texts.of(execute);
    if (executed == null) {
      return null;
    }
    Scope parameters = newScope();
    for (int i = 0; i < executed.using().size(); i++) {
      String value = executed.using().get(i);
      RecordVariable record = recordNamedBy(value, scope);
      if (record != null) {
        parameters.declare(ExecutedStatement.parameter(i), record);
      } else {
        parameters.declare(
            ExecutedStatement.parameter(i), unit.values.evaluate(unit.resolve(value, scope)));
      }
    }
    return statements.rows(executed.sql(), parameters, false);
  }

  private static RecordVariable recordNamedBy(String expression, Scope scope)
      throws StatementException {
    Words words = Words.of(RecordChoice.of(expression, scope));
    boolean isName =
        words.size() == 1
            || (words.size() == 3 && words.isSymbol(1, '.') && words.isSymbol(2, '*'));
    return isName ? scope.record(List.of(words.unquoted(0))) : null;
  }
}
