package dev.lockstep.sql.routine.fold;

import dev.lockstep.sql.catalog.Catalog;
import dev.lockstep.sql.catalog.CatalogTable;
import dev.lockstep.sql.catalog.Namespace;
import dev.lockstep.sql.routine.fold.Environment.Row;
import dev.lockstep.sql.routine.fold.Environment.Slot;
import dev.lockstep.sql.routine.variable.VariableType;
import dev.lockstep.sql.runtime.error.Refusal;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.runtime.value.ColumnType;
import dev.lockstep.sql.syntax.Definition.Event;
import dev.lockstep.sql.syntax.Dialect;
import dev.lockstep.sql.syntax.EditedText;
import dev.lockstep.sql.syntax.Expression;
import dev.lockstep.sql.syntax.ParsedStatement;
import dev.lockstep.sql.syntax.QueryTree;
import dev.lockstep.sql.syntax.TreeWalker;
import dev.lockstep.sql.syntax.routine.FunctionTrigger;
import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.syntax.text.Words;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What all BEFORE triggers of one event do to a row, as lowered {@link Bindings} whose inputs are
 * the columns of OLD and NEW.
 */
final class RowTransform {

  final CatalogTable table;
  final List<FunctionTrigger> triggers;
  final ReadSet reads;
  final BodyRights rights;

  private final Catalog catalog;
  private final Bindings bindings = new Bindings(0);

  /** The inputs for the stored row, by column. */
  private final Map<String, String> stored = new TreeMap<>(SqlNames.ORDER);

  /** The inputs for the statement's values, by column. */
  private final Map<String, String> given = new TreeMap<>(SqlNames.ORDER);

  /** The final value of each column that a trigger assigns. */
  private final Map<String, String> assigned = new TreeMap<>(SqlNames.ORDER);

  private final List<String> needed;

  /**
   * Executes the triggers in their order.
   *
   * @param updated the columns in the SET clause of an UPDATE
   */
  RowTransform(
      List<FunctionTrigger> triggers,
      Event event,
      Collection<String> updated,
      Catalog catalog,
      Namespace caller,
      Translator translator)
      throws StatementException, SQLException {
    this.triggers = triggers;
    this.catalog = catalog;
    this.table = catalog.table(triggers.get(0).table());
    addInputs(event, updated);
    Map<String, String> initial = new TreeMap<>(SqlNames.ORDER);
    if (event != Event.DELETE) {
      for (CatalogTable.Column column : table.insertable()) {
        initial.put(column.name(), given.getOrDefault(column.name(), stored.get(column.name())));
      }
    }
    Row newRow = row(initial);
    CallStack stack = CallStack.empty(new FunctionFolding(catalog, translator), caller);
    this.reads = stack.reads();
    this.rights = stack.rights();
    for (FunctionTrigger trigger : triggers) {
      CallStack inside = stack.push(catalog.routines().withoutInputs(trigger.function()), trigger);
      new TriggerBody(inside, bindings, trigger, event, row(stored), newRow).evaluate();
    }
    initial.forEach((column, before) -> {
      String value = newRow.fields().get(column).value;
      if (!value.equals(before)) {
        assigned.put(column, value);
      }
    });
    needed =
        bindings.neededBy(Stream.concat(checks().stream(), assigned.values().stream()).toList());
    lower(translator);
  }

  private void addInputs(Event event, Collection<String> updated) {
    for (CatalogTable.Column column : table.columns()) {
      String name = column.name();
      if (event != Event.INSERT) {
        stored.put(name, bindings.input(Words.name(name)));
      }
      if (event == Event.INSERT || updated.stream().anyMatch(each -> SqlNames.same(each, name))) {
        given.put(name, bindings.input(Words.name(name)));
      }
    }
  }

  private Row row(Map<String, String> values) {
    Map<String, Slot> fields = new LinkedHashMap<>();
    for (CatalogTable.Column column : table.columns()) {
      Slot slot = new Slot(VariableType.ofColumn(table, column));
      slot.value = values.getOrDefault(column.name(), slot.value);
      fields.put(column.name(), slot);
    }
    return new Row(fields, true);
  }

  /**
   * Lowers the bindings as a chain of common tables, each of which adds one column. The first one
   * reads the table, so that the inputs get the types of its columns.
   */
  private void lower(Translator translator) throws StatementException, SQLException {
    List<String> computed = needed.stream().filter(name -> !bindings.isInput(name)).toList();
    StringBuilder chain = new StringBuilder("WITH lockstep_step0 AS (SELECT 1");
    needed.stream()
        .filter(bindings::isInput)
        .forEach(name -> chain.append(", " + bindings.sql(name) + " AS " + name));
    chain.append(" FROM " + Words.name(table.name()) + ")");
    for (int i = 0; i < computed.size(); i++) {
      chain.append(
          ", lockstep_step%s AS (SELECT %s AS %s, * FROM lockstep_step%s)"
              .formatted(i + 1, bindings.sql(computed.get(i)), computed.get(i), i));
    }
    String sql;
    try {
      // Only a write may call nextval().
      sql = translator.lower(chain + " DELETE FROM " + Words.name(table.name()));
    } catch (StatementException e) {
      throw Refusal.of(e.error().sqlState(), e.error().message() + " (" + label() + ")");
    }
    List<QueryTree.CommonTable> steps =
        ChangedRows.target(ParsedStatement.of(sql, Dialect.SQLITE).tree()).with();
    for (int i = 0; i < computed.size(); i++) {
      QueryTree.Select step = steps.get(i + 1).query().selects().get(0);
      if (!computed.get(i).equals(step.outputs().get(0).alias())
          || step.from().size() != 1
          || !(step.from().get(0).source() instanceof QueryTree.Named)) {
        throw Refusal.unsupported(label() + " uses a set as a value; put it in a subquery");
      }
      bindings.replace(computed.get(i), withBareBindings(step.outputs().get(0).expression(), sql));
    }
  }

  /**
   * Returns a lowered expression that stands without the chain. The translation may have qualified
   * a binding with the name of its common table.
   */
  private static String withBareBindings(Expression value, String sql) {
    EditedText text = new EditedText(sql);
    new TreeWalker<RuntimeException>() {
      @Override
      public void expression(Expression node) {
        if (OuterReferences.isBinding(node)) {
          text.replace(node.span(), node.name());
        }
        super.expression(node);
      }
    }.expression(value);
    return text.current(value.span());
  }

  String label() {
    return triggers.stream()
        .map(FunctionTrigger::name)
        .collect(Collectors.joining(" or ", "trigger ", " on " + table.name()));
  }

  Set<String> assignedColumns() {
    return assigned.keySet();
  }

  /** Whether two copies of an expression may differ. A view can hide a volatile function. */
  boolean mayVary(String sql) throws SQLException {
    Fragment fragment = Fragment.of(sql);
    for (String name : fragment.hasQuery() ? fragment.names() : Set.<String>of()) {
      CatalogTable source = catalog.table(name);
      if (source != null && source.view() != null) {
        return true;
      }
    }
    return fragment.isVolatile();
  }

  boolean readsGiven(String column) {
    return needed.contains(given.get(column));
  }

  /** Returns the bindings that are evaluated only for their errors. */
  List<String> checks() {
    return bindings.forcedBesides(assigned.values());
  }

  /**
   * Returns the bindings for one row.
   *
   * @param alias qualifies the columns of the stored row; null for an INSERT
   * @param values the lowered SQL of the statement's values, by column
   */
  Bindings bind(String alias, Map<String, String> values) {
    Bindings bound = bindings.copy();
    stored.forEach((column, name) -> bound.replace(name, OuterReferences.qualified(alias, column)));
    values.forEach((column, sql) -> bound.replace(given.get(column), withAffinity(column, sql)));
    if (alias != null) {
      bound.replace(bound.row(), OuterReferences.qualified(alias, table.columns().get(0).name()));
    }
    return bound;
  }

  /** Makes the conversions that lowering leaves to the column, such as from 1 to 1.0. */
  private String withAffinity(String column, String sql) {
    ColumnType.Kind kind = VariableType.ofColumn(table, table.column(column)).column().kind();
    boolean converts =
        kind == ColumnType.Kind.REAL || (kind == ColumnType.Kind.TEXT && !sql.matches("\\?\\d+"));
    return converts && readsGiven(column) ? "CAST(" + sql + " AS " + kind + ")" : sql;
  }

  /**
   * Returns the expressions over the bindings for the values to store.
   *
   * @param carrier the column whose expression also evaluates the {@link #checks}
   */
  List<String> results(Bindings bound, List<String> columns, String carrier) {
    List<String> results = new ArrayList<>();
    for (String column : columns) {
      List<String> forced = new ArrayList<>();
      String input = given.get(column);
      if (input != null && assigned.containsKey(column)) {
        // A replaced value keeps its parameters in the statement, and uses up its numbers.
        Fragment replaced = Fragment.of(bound.sql(input));
        if (replaced.hasEffect() || (replaced.hasParameter() && !readsGiven(column))) {
          forced.add(input);
        }
      }
      if (SqlNames.same(column, carrier)) {
        forced.addAll(checks());
      }
      results.add(Fragment.after(forced, assigned.getOrDefault(column, input)));
    }
    return results;
  }

  /** Chooses the carrier of the checks. A plain key is spared, so that its lock stays narrow. */
  String carrierAmong(List<String> columns) {
    return Stream.concat(
            assigned.keySet().stream(),
            columns.stream().filter(column -> table.column(column).primaryKey() == 0))
        .findFirst()
        .orElse(columns.get(0));
  }
}
