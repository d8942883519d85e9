package dev.lockstep.sql.routine.procedure;

import dev.lockstep.sql.catalog.CatalogTable;
import dev.lockstep.sql.catalog.MaterializedView;
import dev.lockstep.sql.ddl.handler.MaterializedViewRules;
import dev.lockstep.sql.pipeline.statement.AnalyzedStatement;
import dev.lockstep.sql.resolve.NameResolution;
import dev.lockstep.sql.routine.variable.RecordChoice;
import dev.lockstep.sql.routine.variable.VariableResolver;
import dev.lockstep.sql.routine.variable.VariableType;
import dev.lockstep.sql.runtime.error.Refusal;
import dev.lockstep.sql.runtime.error.SqlState;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.runtime.routine.Op;
import dev.lockstep.sql.runtime.value.ArrayType;
import dev.lockstep.sql.syntax.Definition;
import dev.lockstep.sql.syntax.Expression;
import dev.lockstep.sql.syntax.routine.PlStatement;
import dev.lockstep.sql.syntax.routine.Routine;
import dev.lockstep.sql.syntax.routine.RoutineType;
import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.syntax.text.Words;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;

/** Compiles the statements that declare variables or store values in them. */
record Assignments(Unit unit, Routine routine, Status status) {

  void declare(PlStatement.Variable variable, Scope scope) throws StatementException, SQLException {
    RoutineType type = NameResolution.ofVariable(variable.type(), unit.namespace);
    CatalogTable table = Signature.table(type, unit.catalog);
    if (table != null || type.kind() == RoutineType.Kind.RECORD) {
      declareRecord(variable, table == null ? List.of() : Field.of(table), scope);
      return;
    }
    Slot model = type.kind() == RoutineType.Kind.TYPE_OF ? scope.slot(type.path()) : null;
    Slot slot =
        unit.code.slot(
            model == null ? Signature.scalar(type, unit.catalog) : model.type(), rulesOf(variable));
    if (variable.initial() != null || scope.isInLoop() || slot.type().domain() != null) {
      String initial = Objects.requireNonNullElse(variable.initial(), "NULL");
      unit.code.attempt(() -> unit.values.assign(unit.resolve(initial, scope), slot));
    }
    scope.declare(variable.name(), slot);
  }

  private void declareRecord(PlStatement.Variable variable, List<Field> fields, Scope scope)
      throws StatementException, SQLException {
    if (variable.isConstant() || variable.isNotNull()) {
      throw Refusal.unsupported("a record cannot be CONSTANT or NOT NULL; leave that out");
    }
    RecordVariable record = new RecordVariable(variable.name(), fields, unit.code);
    if (variable.initial() != null) {
      assignRecord(record, variable.initial(), scope);
    } else if (scope.isInLoop()) {
      record.clear();
    }
    scope.declare(variable.name(), record);
  }

  private Set<Slot.Rule> rulesOf(PlStatement.Variable variable) {
    Set<Slot.Rule> rules = new HashSet<>();
    if (variable.isConstant()) {
      rules.add(Slot.Rule.CONSTANT);
    }
    if (variable.isNotNull()) {
      rules.add(Slot.Rule.NOT_NULL);
    }
    if (Errors.receivesWording(variable.name(), routine)) {
      rules.add(Slot.Rule.WORDING);
    }
    return rules;
  }

  void assign(PlStatement.Assign assign, Scope scope) throws StatementException, SQLException {
    PlStatement.Target target = assign.target();
    RecordVariable record = scope.record(target.path());
    if (target.subscript() != null) {
      assignElement(assign, scope);
    } else if (record != null) {
      assignRecord(record, assign.value(), scope);
    } else {
      unit.values.assign(unit.resolve(assign.value(), scope), scope.target(target));
    }
  }

  private void assignElement(PlStatement.Assign assign, Scope scope)
      throws StatementException, SQLException {
    Slot array = scope.target(assign.target());
    if (!(array.type().column().custom() instanceof ArrayType type)) {
      throw Refusal.unsupported("only an array's element can be assigned; for JSON use jsonb_set");
    }
    Slot index =
        unit.values.evaluate(
            unit.resolve(assign.target().subscript(), scope), VariableType.INTEGER);
    unit.requireNotNull(index, "the subscript in an assignment");
    Slot value =
        unit.values.evaluate(unit.resolve(assign.value(), scope), VariableType.of(type.element()));
    unit.code.raiseIf(
        unit.values.evaluate(ArrayElements.leavesGap(array.sql(), index.sql())).register(),
        Refusal.UNSUPPORTED,
        ArrayElements.GAP);
    unit.values.assign(ArrayElements.replaced(array.sql(), index.sql(), value.sql()), array);
  }

  private void assignRecord(RecordVariable record, String value, Scope scope)
      throws StatementException, SQLException {
    if (SqlNames.same("NULL", value)) {
      record.clear();
      return;
    }
    Rows row = row(value, scope);
    Destination destination =
        Destination.of(record.slotsFor(row.columns()), record, row.columns(), unit);
    row.first(Op.Expect.FIRST, destination.received(), Op.NONE);
    destination.complete(scope);
  }

  /** Prepares an expression whose value is a record: a variable, a call or a row constructor. */
  Rows row(String written, Scope scope) throws StatementException, SQLException {
    String value = RecordChoice.of(written, scope);
    Words words = Words.of(value);
    int open = words.are(0, "ROW") ? 1 : 0;
    String list = value;
    if (words.size() == 1 && scope.record(List.of(words.unquoted(0))) != null) {
      list = value + ".*";
    } else if (words.isSymbol(open, '(')
        && words.close(open) == words.size() - 1
        && !words.isOneOf(open + 1, "SELECT", "WITH")) {
      list = words.text(open + 1, words.size() - 1);
    } else {
      Expression call = Values.parse(unit.resolve(value, scope));
      if (!unit.calls.isCall(call)
          || unit.catalog.routines().named(call.name()).stream().allMatch(Routine::returnsSet)) {
        throw Refusal.unsupported(
            "a record can only come from a record, a function or ROW(…); use SELECT … INTO");
      }
    }
    return Rows.of(unit.resolveStatement("SELECT " + list, scope), unit, true);
  }

  void perform(String query, Scope scope) throws StatementException, SQLException {
    rows(query, scope, true).first(Op.Expect.ANY, List.of(), status.count());
    status.setFound(status.count());
  }

  void execute(PlStatement.Sql sql, Scope scope) throws StatementException, SQLException {
    if (sql.keyword().equals("CALL")) {
      call(sql.sql().substring("CALL".length()), scope);
      return;
    } else if (sql.keyword().equals("REFRESH")) {
      refresh(sql.sql());
      return;
    } else if (sql.execute() != null) {
      executeDynamic(sql, scope);
      return;
    }
    Rows rows = rows(sql.sql(), scope, false);
    if (sql.into().isEmpty() != rows.columns().isEmpty()) {
      throw Refusal.of(
          Refusal.SYNTAX,
          sql.into().isEmpty()
              ? "query has no destination for result data; add INTO, or use PERFORM"
              : "INTO is used with a statement that returns no data");
    }
    Op.Expect lenient = writes(rows) ? Op.Expect.AT_MOST_ONE : Op.Expect.FIRST;
    Op.Expect expect = sql.isStrict() ? Op.Expect.ONE : lenient;
    Destination destination = Destination.of(sql.into(), rows.columns(), unit, scope);
    if (sql.into().isEmpty()) {
      rows.first(Op.Expect.ANY, List.of(), status.count());
    } else if (scope.openTries == 0 || expect == Op.Expect.FIRST) {
      rows.first(expect, destination.received(), status.count());
    } else {
      status.alsoOnWrongCount(() -> rows.first(expect, destination.received(), status.count()));
    }
    status.setFound(status.count());
    destination.complete(scope);
  }

  /** Compiles the EXECUTE of a trigger function, which may discard rows, and leaves FOUND alone. */
  private void executeDynamic(PlStatement.Sql sql, Scope scope)
      throws StatementException, SQLException {
    Rows rows = unit.trigger.rowsOf(sql, scope, this);
    if (rows == null) {
      return;
    } else if (!sql.into().isEmpty() && rows.columns().isEmpty()) {
      throw Refusal.of(Refusal.SYNTAX, "INTO is used with a statement that returns no data");
    }
    Destination destination = Destination.of(sql.into(), rows.columns(), unit, scope);
    rows.first(
        sql.isStrict() ? Op.Expect.ONE : Op.Expect.ANY, destination.received(), status.count());
    destination.complete(scope);
  }

  /** Only a trigger function gets here. Other routines run REFRESH as a step. */
  private void refresh(String written) throws StatementException, SQLException {
    String sql = NameResolution.ofBody(written, unit.namespace);
    Definition.Refresh refresh = (Definition.Refresh) VariableResolver.parse(sql).tree();
    MaterializedView view = MaterializedViewRules.refreshedBy(refresh, unit.catalog);
    if (!refresh.withData()) {
      throw Refusal.unsupported("a trigger cannot refresh WITH NO DATA; run that by itself");
    } else if (!view.isPopulated()) {
      throw Refusal.of(
          SqlState.NOT_IN_PREREQUISITE_STATE,
          "a trigger cannot populate %s; refresh it once by itself".formatted(view.name()));
    }
    for (AnalyzedStatement write : unit.program.translator.refresh(view)) {
      unit.run(new Unit.Translated(write, List.of()), Op.Expect.ANY, List.of(), Op.NONE);
    }
  }

  /** Resolves and prepares a statement of the body; see {@link Rows#of}. */
  Rows rows(String sql, Scope scope, boolean spreadsRecord)
      throws StatementException, SQLException {
    Rows rows = Rows.of(unit.resolveStatement(sql, scope), unit, spreadsRecord);
    if (writes(rows) && routine.volatility() != Routine.Volatility.VOLATILE) {
      throw Refusal.unsupported(
          "a function that is " + routine.volatility() + " cannot write; declare it VOLATILE");
    }
    return rows;
  }

  private static boolean writes(Rows rows) {
    return rows instanceof Rows.OfStatement sql && sql.translated().statement().writes();
  }

  private void call(String call, Scope scope) throws StatementException, SQLException {
    Calls.Outcome outcome = unit.calls.procedure(unit.resolve(call, scope));
    List<Slot> targets = new ArrayList<>();
    for (String argument : outcome.outputArguments()) {
      Slot target = unit.code.slotReadBy(argument);
      if (target == null) {
        throw Refusal.of(Refusal.SYNTAX, "the argument for an output must be a variable");
      } else if (target.rules().contains(Slot.Rule.CONSTANT)) {
        throw Refusal.of(SqlState.ERROR_IN_ASSIGNMENT, "the argument for an output is CONSTANT");
      }
      targets.add(target);
    }
    unit.values.assign(outcome.outputs(), targets);
  }
}
