package dev.lockstep.sql.ddl.dependency;

import dev.lockstep.sql.catalog.ConstraintNames;
import dev.lockstep.sql.catalog.TableModel;
import dev.lockstep.sql.ddl.plan.RowChecks;
import dev.lockstep.sql.ddl.source.TableText;
import dev.lockstep.sql.ddl.source.WrittenTable;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.runtime.stored.StoredDefinition;
import dev.lockstep.sql.syntax.Constraint;
import dev.lockstep.sql.syntax.EditedText;
import dev.lockstep.sql.syntax.text.Span;
import dev.lockstep.sql.syntax.text.Words;
import java.sql.SQLException;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The defaults, checks and generated columns of one table that call a function. */
final class CallingClauses {
  /** Tells whether a CREATE TABLE calls the function. */
  interface Test {
    boolean calls(String createTable) throws StatementException, SQLException;
  }

  /** A clause, with its position among those of its place. */
  private record Caller(TableText.Place place, int position, WrittenTable.Computation clause) {
    boolean is(Class<?> rule) {
      return place.rule() == rule;
    }

    Span span() {
      return TableText.expression(clause.constraint()).span();
    }
  }

  private final StoredDefinition definition;
  private final WrittenTable table;
  private final SchemaPatch patch;
  private final Workspace workspace;
  private final List<Caller> callers = new ArrayList<>();
  private final Map<Caller, ZoneId> zones = new HashMap<>();

  CallingClauses(StoredDefinition definition, Test test, SchemaPatch patch)
      throws StatementException, SQLException {
    this.definition = definition;
    this.patch = patch;
    this.workspace = patch.workspace();
    this.table = new WrittenTable(definition.sql(), patch.texts().find(definition));
    for (TableText.Place place : table.computations.keySet()) {
      for (int i = 0; i < table.at(place).size(); i++) {
        Caller caller = new Caller(place, i, table.at(place).get(i));
        if (caller.clause().isTranslated() && test.calls(withWritten(caller))) {
          callers.add(caller);
        }
      }
    }
  }

  /** Returns the stored form, in which only this clause is as it was written. */
  private String withWritten(Caller caller) {
    EditedText text = new EditedText(definition.sql());
    text.replace(caller.span(), caller.clause().written());
    return text.current();
  }

  boolean isEmpty() {
    return callers.isEmpty();
  }

  /** Names the first clause for an error. */
  String label() {
    Caller first = callers.get(0);
    String column = definition.name() + "." + first.place().column();
    return first.is(Constraint.Check.class)
        ? "the constraint " + nameOf(first) + " of " + definition.name()
        : (first.is(Constraint.Default.class) ? "the default of " : "the generated column ")
            + column;
  }

  private String nameOf(Caller check) {
    TableModel model = TableModel.of(definition.sql());
    return new ConstraintNames(model).of(clauseAt(check.clause().constraint().span(), model));
  }

  private static TableModel.Clause clauseAt(Span span, TableModel model) {
    return model.clauses().stream()
        .filter(each -> each.span().equals(span))
        .findAny()
        .orElseThrow();
  }

  /** Returns the statements that drop the clauses. A generated column goes last, and as a whole. */
  List<String> drops() {
    List<String> actions = new ArrayList<>();
    for (Caller caller : callers) {
      if (caller.is(Constraint.Check.class)) {
        actions.add(0, "DROP CONSTRAINT " + Words.name(nameOf(caller)));
      } else if (caller.is(Constraint.Default.class)) {
        actions.add(0, "ALTER COLUMN " + Words.name(caller.place().column()) + " DROP DEFAULT");
      } else {
        actions.add("DROP COLUMN " + Words.name(caller.place().column()) + " CASCADE");
      }
    }
    return actions.stream().map(this::alter).toList();
  }

  private String alter(String action) {
    return "ALTER TABLE " + Words.name(definition.name()) + " " + action;
  }

  /** Finds the time zones of the clauses, while the function still has its old body. */
  void prepareRenewal() throws StatementException, SQLException {
    for (Caller caller : callers) {
      if (!caller.is(Constraint.Default.class)) {
        WrittenZone zone = new WrittenZone(definition, table, List.of(caller.clause()), workspace);
        zones.put(caller, zone.of(caller.place(), caller.position()));
      }
    }
  }

  /** Translates the clauses again, after the function was replaced. */
  void renew(FunctionCallers.Steps steps) throws StatementException, SQLException {
    EditedText changed = new EditedText(definition.sql());
    for (Map.Entry<Caller, ZoneId> each : zones.entrySet()) {
      Caller caller = each.getKey();
      changed.replace(caller.span(), workspace.inZone(each.getValue(), () -> translated(caller)));
    }
    if (!changed.current().equals(definition.sql())) {
      patch.set(definition, changed.current());
      checkRows(changed.current());
    }
    for (Caller caller : callers) {
      if (caller.is(Constraint.Default.class)) {
        String column = Words.name(caller.place().column());
        steps.define(alter("ALTER COLUMN " + column + " SET DEFAULT " + caller.clause().written()));
      }
    }
  }

  private String translated(Caller caller) throws StatementException, SQLException {
    TableText fresh =
        TableText.stored(workspace.compileAnew(definition.name(), withWritten(caller)));
    return fresh.expressionText(fresh.computations().get(caller.place()).get(caller.position()));
  }

  /**
   * SQLite takes a row that violates a check, or that differs from its index entry, for damage. A
   * stored generated value stays until its row is updated, as in PostgreSQL.
   */
  private void checkRows(String stored) throws StatementException, SQLException {
    boolean changesValues =
        callers.stream()
            .anyMatch(caller ->
                caller.clause().constraint().rule() instanceof Constraint.Generated generated
                    && !generated.stored());
    if (changesValues) {
      workspace.addVerbatim("REINDEX main." + Words.name(definition.name()));
    }
    if (changesValues || callers.stream().anyMatch(caller -> caller.is(Constraint.Check.class))) {
      new RowChecks(TableModel.of(stored), workspace.catalog())
          .ofValidChecks()
          .forEach(workspace::addVerbatim);
    }
  }
}
