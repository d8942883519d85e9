package dev.lockstep.sql.routine.fold;

import dev.lockstep.sql.catalog.Catalog;
import dev.lockstep.sql.resolve.NameResolution;
import dev.lockstep.sql.routine.fold.Environment.Row;
import dev.lockstep.sql.routine.fold.Environment.Slot;
import dev.lockstep.sql.routine.variable.RecordChoice;
import dev.lockstep.sql.routine.variable.RoutineCall;
import dev.lockstep.sql.routine.variable.VariableResolver;
import dev.lockstep.sql.routine.variable.VariableType;
import dev.lockstep.sql.runtime.error.Refusal;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.runtime.value.ColumnType;
import dev.lockstep.sql.syntax.StatementTree;
import dev.lockstep.sql.syntax.routine.PlStatement;
import dev.lockstep.sql.syntax.routine.Routine;
import dev.lockstep.sql.syntax.text.QualifiedName;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Iterator;
import java.util.List;

/**
 * Executes a body symbolically: each statement adds {@link Bindings} in the client's dialect. A
 * subclass says what it means to return.
 */
abstract class BodyEvaluator {

  final Routine routine;
  final Catalog catalog;
  final Bindings bindings;
  final ControlPath path;
  Environment variables;

  final CallStack stack;
  private final Slot found = new Slot(VariableType.BOOLEAN, "FALSE");
  private int line = 1;

  BodyEvaluator(CallStack stack, Bindings bindings) {
    this.stack = stack;
    this.routine = stack.routine();
    this.catalog = stack.catalog();
    this.bindings = bindings;
    this.path = new ControlPath(bindings);
    this.variables = new Environment(null, QualifiedName.localPart(routine.name()));
    variables.declare("found", found);
  }

  /** Executes RETURN, whose value may be null. */
  abstract void returns(String value) throws StatementException, SQLException;

  /** Executes a statement that adds rows to the result. Returns false for any other. */
  abstract boolean addsRows(PlStatement statement) throws StatementException, SQLException;

  /** Prepares a text of the body for the resolution of its variables. */
  String prepared(String sql) {
    return sql;
  }

  /** Executes an EXECUTE. */
  void executeDynamic(PlStatement.Sql statement) throws StatementException, SQLException {
    throw unfoldable("runs EXECUTE");
  }

  final void run() throws StatementException, SQLException {
    try {
      executeAll(List.of(routine.body()));
    } catch (StatementException e) {
      throw Refusal.of(e.error().sqlState(), e.error().message() + place());
    }
  }

  final String place() {
    return "\n  Where: " + routine.name() + " line " + line;
  }

  /** Returns the refusal of a body that does something, such as "has a loop". */
  final StatementException unfoldable(String reason) {
    return Refusal.unsupported(
        routine.isTriggerFunction()
            ? "a BEFORE trigger cannot run a function that " + reason + "; use an AFTER trigger"
            : "a function that %s cannot be part of a statement; call it alone, as SELECT %s(…)"
                .formatted(reason, routine.name()));
  }

  final String expression(String written) throws StatementException, SQLException {
    return storedExpression(NameResolution.ofExpression(written, stack.namespace()), stack);
  }

  /** Like {@link #expression}, for a text that has stored names. */
  final String storedExpression(String named, CallStack place)
      throws StatementException, SQLException {
    String sql = VariableResolver.inExpression(positional(named), catalog, variables, conflict());
    checkUser("SELECT (" + sql + ")", place);
    return place.foldValue(sql, variables.types());
  }

  final BodyQuery query(String written) throws StatementException, SQLException {
    String named = NameResolution.ofBody(written, stack.namespace());
    String sql = VariableResolver.inStatement(positional(named), catalog, variables, conflict());
    if (!(VariableResolver.parse(sql).tree() instanceof StatementTree.Read read)) {
      throw unfoldable("writes");
    } else if (!read.query().locks().isEmpty()) {
      throw unfoldable("locks rows");
    }
    checkUser(sql, stack);
    return BodyQuery.of(stack.fold(sql, variables.types()), catalog);
  }

  /** Fails where a query would take the statement's user for the owner of a definer. */
  private void checkUser(String query, CallStack place) throws StatementException, SQLException {
    String isOtherUser = DefinerUser.misleads(query, place.definers(), catalog);
    if (isOtherUser != null) {
      var refusal = unfoldable("reads, as a definer, a view that depends on current_user").error();
      path.failIf(isOtherUser, refusal.sqlState(), refusal.message() + place());
    }
  }

  private String positional(String written) throws StatementException {
    return RoutineCall.withPositionalArguments(prepared(written), catalog.routines());
  }

  private Routine.VariableConflict conflict() {
    return routine.variableConflict();
  }

  /** Returns the record that an expression names, or null if it is something else. */
  final Row rowNamed(String expression) throws StatementException {
    String name = RecordChoice.of(expression, variables).replaceAll("^[\\s(\"]+|[\\s)\"]+$", "");
    return variables.find(List.of(name)) instanceof Row row ? row : null;
  }

  static List<String> valuesOf(Row row) {
    return row.fields().values().stream().map(slot -> slot.value).toList();
  }

  /** Assigns by position. As in PostgreSQL, slots without a value become NULL. */
  final void assignAll(Collection<Slot> slots, List<String> values) throws StatementException {
    Iterator<String> value = values.iterator();
    for (Slot slot : slots) {
      path.assign(slot, value.hasNext() ? value.next() : "NULL");
    }
  }

  private void executeAll(List<PlStatement> statements) throws StatementException, SQLException {
    for (PlStatement statement : statements) {
      if (!path.isReachable()) {
        return;
      }
      line = statement.line();
      execute(statement);
    }
  }

  private void execute(PlStatement statement) throws StatementException, SQLException {
    if (statement instanceof PlStatement.Block block) {
      block(block);
    } else if (statement instanceof PlStatement.Assign assign) {
      assign(target(assign.target()), assign.value());
    } else if (statement instanceof PlStatement.If choice) {
      choose(null, choice.branches(), choice.otherwise());
    } else if (statement instanceof PlStatement.Case choice) {
      String subject = choice.subject() == null ? null : expression(choice.subject());
      if (subject != null && Fragment.of(subject).isVolatile()) {
        subject = path.compute(subject);
      }
      choose(subject, choice.branches(), choice.otherwise());
    } else if (statement instanceof PlStatement.Return exit) {
      returns(exit.value());
      path.end();
    } else if (statement instanceof PlStatement.Raise raise) {
      new Raising(this).raise(raise);
    } else if (statement instanceof PlStatement.Assert assertion) {
      new Raising(this).check(assertion);
    } else if (statement instanceof PlStatement.Perform perform) {
      perform(query(perform.query()));
    } else if (statement instanceof PlStatement.Sql sql && sql.execute() != null) {
      executeDynamic(sql);
    } else if (statement instanceof PlStatement.Sql sql
        && !sql.keyword().matches("SELECT|WITH|VALUES|TABLE|\\(")) {
      throw unfoldable("runs " + sql.keyword());
    } else if (statement instanceof PlStatement.Sql sql && !sql.into().isEmpty()) {
      BodyQuery query = query(sql.sql());
      selectInto(sql, query);
      setFound(query.exists());
    } else if (statement instanceof PlStatement.Loop || statement instanceof PlStatement.Exit) {
      throw unfoldable("has a loop or EXIT");
    } else if (!addsRows(statement)) {
      throw unfoldable(
          statement instanceof PlStatement.Sql
              ? "has a query without INTO"
              : "reads diagnostics or raises an error again");
    }
  }

  private void block(PlStatement.Block block) throws StatementException, SQLException {
    if (!block.handlers().isEmpty()) {
      throw unfoldable("has an EXCEPTION clause");
    }
    Environment outer = variables;
    variables = new Environment(outer, block.label());
    for (PlStatement.Declaration declaration : block.declarations()) {
      line = declaration.line();
      if (declaration instanceof PlStatement.Variable variable) {
        Object declared =
            variables.instantiate(
                NameResolution.ofVariable(variable.type(), stack.namespace()), catalog);
        if (declared instanceof Slot slot) {
          slot.isNotNull = variable.isNotNull();
        }
        if (variable.initial() != null) {
          assign(declared, variable.initial());
        }
        variables.declare(variable.name(), declared);
      } else if (declaration instanceof PlStatement.Alias alias) {
        variables.declare(alias.name(), variables.find(List.of(alias.target())));
      }
    }
    executeAll(block.body());
    variables = outer;
  }

  private Object target(PlStatement.Target target) throws StatementException {
    Object variable = variables.find(target.path());
    if (variable == null) {
      throw Refusal.of(Refusal.SYNTAX, String.join(".", target.path()) + " is not a variable");
    } else if (target.subscript() != null) {
      throw unfoldable("assigns to an element of an array");
    }
    return variable;
  }

  private void assign(Object target, String value) throws StatementException, SQLException {
    Row source = rowNamed(value);
    if (target instanceof Slot slot) {
      path.assign(slot, expression(value));
      bindings.force(slot.value);
    } else if (source == null) {
      throw unfoldable("assigns an expression to a whole record");
    } else if (target instanceof Row copy && copy.fields().isEmpty()) {
      // If a trigger returns this copy of NEW, its unchanged columns stay out of the statement.
      source
          .fields()
          .forEach((name, field) -> copy.fields().put(name, new Slot(field.type, field.value)));
    } else {
      assignAll(shaped((Row) target, List.copyOf(source.fields().keySet())), valuesOf(source));
    }
  }

  /** Returns the fields of a record that is about to receive a row with these labels. */
  private Collection<Slot> shaped(Row row, List<String> labels) throws StatementException {
    if (row.fields().isEmpty()) {
      labels.forEach(label -> row.fields().put(label, new Slot(VariableType.of(ColumnType.ANY))));
    }
    if (!row.hasFixedShape() && !List.copyOf(row.fields().keySet()).equals(labels)) {
      throw Refusal.unsupported("a RECORD needs the same, distinct column names in all its rows");
    }
    return row.fields().values();
  }

  private void choose(
      String subject, List<PlStatement.Branch> branches, List<PlStatement> otherwise)
      throws StatementException, SQLException {
    String before = path.condition();
    List<String> starts = new ArrayList<>();
    List<String> ends = new ArrayList<>();
    for (PlStatement.Branch branch : branches) {
      if (path.isReachable()) {
        line = branch.line();
        String rest = path.branch(test(subject, branch.condition()));
        starts.add(path.condition());
        executeAll(branch.body());
        ends.add(path.condition());
        path.resume(List.of(rest));
      }
    }
    starts.add(path.condition());
    if (otherwise == null) {
      path.fail("20000", "case not found" + place());
    } else {
      executeAll(otherwise);
    }
    ends.add(path.condition());
    path.resume(starts.equals(ends) ? List.of(before) : ends);
  }

  private String test(String subject, String condition) throws StatementException, SQLException {
    return subject == null
        ? expression(condition)
        : subject + " IN (" + String.join(", ", query("SELECT " + condition).firstRow()) + ")";
  }

  final void perform(BodyQuery query) throws StatementException, SQLException {
    if (query.isRow()) {
      query.firstRow().forEach(value -> bindings.force(path.compute(value)));
    } else if (Fragment.of(query.sql()).hasEffect()) {
      throw unfoldable("runs a query for the effects of its functions");
    }
    setFound(query.exists());
  }

  final void selectInto(PlStatement.Sql statement, BodyQuery query)
      throws StatementException, SQLException {
    List<Slot> slots = new ArrayList<>();
    for (PlStatement.Target each : statement.into()) {
      Object target = target(each);
      slots.addAll(
          target instanceof Row row ? shaped(row, query.labels()) : List.of((Slot) target));
    }
    boolean repeats =
        slots.size() > 1
            || statement.isStrict()
            || Fragment.of(routine.source()).names().contains("found");
    if (repeats && !query.isRow() && Fragment.of(query.sql()).isVolatile()) {
      throw unfoldable("takes more than one value from a query with a volatile function");
    }
    if (statement.isStrict() && !query.isRow()) {
      String count = path.compute(query.count());
      path.failIf(count + " = 0", "P0002", "query returned no rows" + place());
      path.failIf(count + " > 1", "P0003", "query returned more than one row" + place());
    }
    assignAll(slots, query.firstRow());
  }

  final void setFound(String value) {
    found.value = bindings.define(path.guarded(value, found.value));
  }
}
