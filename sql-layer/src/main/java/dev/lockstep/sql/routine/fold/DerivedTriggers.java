package dev.lockstep.sql.routine.fold;

import dev.lockstep.sql.catalog.Catalog;
import dev.lockstep.sql.catalog.CatalogTable;
import dev.lockstep.sql.catalog.ForeignKey;
import dev.lockstep.sql.catalog.Namespace;
import dev.lockstep.sql.catalog.SchemaObject;
import dev.lockstep.sql.lower.analytical.DefaultValues;
import dev.lockstep.sql.runtime.compute.RaisedError;
import dev.lockstep.sql.runtime.error.Refusal;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.runtime.function.ForeignKeysFunction;
import dev.lockstep.sql.runtime.stored.InternalTables;
import dev.lockstep.sql.syntax.Definition.Event;
import dev.lockstep.sql.syntax.Dialect;
import dev.lockstep.sql.syntax.EditedText;
import dev.lockstep.sql.syntax.ParsedStatement;
import dev.lockstep.sql.syntax.StatementTree;
import dev.lockstep.sql.syntax.routine.FunctionTrigger;
import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.syntax.text.Words;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Derives the SQLite triggers that run BEFORE triggers where no statement has values to fold them
 * into. One kind checks a row before it is deleted. The other anticipates the action of a foreign
 * key, such as SET NULL, with a folded UPDATE, which leaves SQLite's own action nothing to do.
 */
public final class DerivedTriggers {

  private final Catalog catalog;
  private final TriggerFolding folding;

  /** The definitions by their triggers' names. */
  private final Map<String, String> derived = new TreeMap<>();

  /** Gives the namespace in which the triggers of a table are called. */
  private final Function<String, Namespace> callers;

  private DerivedTriggers(TriggerFolding folding, Function<String, Namespace> callers) {
    this.callers = callers;
    this.catalog = folding.catalog();
    this.folding = folding;
  }

  /** Returns the CREATE TRIGGER statements that a schema needs, by the triggers' names. */
  public static Map<String, String> of(TriggerFolding folding)
      throws StatementException, SQLException {
    DerivedTriggers triggers =
        new DerivedTriggers(folding, folding.catalog().namespace()::ofDefinition);
    Set<String> tables = new TreeSet<>(SqlNames.ORDER);
    folding.catalog().routines().triggers().stream()
        .filter(FunctionTrigger::isFolded)
        .forEach(trigger -> tables.add(trigger.table()));
    Set<String> parents = new TreeSet<>(SqlNames.ORDER);
    for (String table : tables) {
      parents.addAll(folding.catalog().parentsThatUpdate(table));
    }
    tables.addAll(parents);
    for (String name : tables) {
      CatalogTable table = folding.catalog().table(name);
      if (table != null) {
        triggers.derive(
            table, parents.contains(name) ? folding.catalog().referencesTo(name) : List.of());
      }
    }
    return triggers.derived;
  }

  /** Whether a derived trigger would be the same under the session's search path. */
  static boolean suitsSession(SchemaObject trigger, TriggerFolding folding)
      throws StatementException, SQLException {
    Namespace session = folding.catalog().namespace();
    return Objects.equals(
        new DerivedTriggers(folding, session::using).definitionOf(trigger),
        new DerivedTriggers(folding, session::ofDefinition).definitionOf(trigger));
  }

  private String definitionOf(SchemaObject trigger) throws StatementException, SQLException {
    String table = trigger.stored().table();
    derive(catalog.table(table), catalog.referencesTo(table));
    return derived.get(trigger.name());
  }

  private void derive(CatalogTable table, List<ForeignKey> references)
      throws StatementException, SQLException {
    List<String> onDelete = new ArrayList<>(guard(table));
    for (int i = 0; i < references.size(); i++) {
      ForeignKey reference = references.get(i);
      List<String> key = parentKey(table, reference);
      if (key.size() != reference.columns().size()
          || folding.fired(reference.child(), Event.UPDATE, reference.columns()).isEmpty()) {
        continue;
      }
      if (reference.onDelete().startsWith("SET")) {
        onDelete.addAll(action(table, reference, Event.DELETE));
      }
      if (reference.onUpdate().matches("SET.*|CASCADE")) {
        add(
            "update" + i,
            table,
            "UPDATE OF " + key.stream().map(Words::name).collect(Collectors.joining(", ")),
            " WHEN " + row("old", key) + " IS NOT " + row("new", key),
            action(table, reference, Event.UPDATE));
      }
    }
    add("delete", table, "DELETE", "", onDelete);
  }

  private void add(String kind, CatalogTable table, String event, String when, List<String> steps)
      throws StatementException {
    if (steps.isEmpty()) {
      return;
    }
    Words definition = Words.of(table.createTable());
    if (definition.contains(new Words.Range(0, definition.size()), "CONFLICT", "REPLACE")) {
      throw Refusal.unsupported(
          "ON CONFLICT REPLACE in table %s would skip a BEFORE trigger; remove the clause"
              .formatted(table.name()));
    }
    String name = InternalTables.DERIVED_PREFIX + kind + "_" + table.name();
    derived.put(
        name,
        "CREATE TRIGGER %s BEFORE %s ON %s%s BEGIN %s; END"
            .formatted(
                Words.name(name), event, Words.name(table.name()), when, String.join("; ", steps)));
  }

  private List<String> guard(CatalogTable table) throws SQLException {
    try {
      RowTransform transform =
          folding.transform(table.name(), Event.DELETE, List.of(), callers.apply(table.name()));
      if (transform == null || transform.checks().isEmpty()) {
        return List.of();
      }
      List<String> checks = List.of(Fragment.after(transform.checks(), "NULL"));
      Bindings bound = transform.bind("old", Map.of());
      return List.of("SELECT " + new LetExpression(bound, checks, false).value());
    } catch (StatementException e) {
      return List.of(failing(e));
    }
  }

  /** Returns the steps that update the children of the row {@code old}. */
  private List<String> action(CatalogTable parent, ForeignKey reference, Event event)
      throws SQLException {
    CatalogTable child = catalog.table(reference.child());
    List<String> key = parentKey(parent, reference);
    String table = Words.name(child.name());
    String children =
        " WHERE %s() AND %s = %s"
            .formatted(
                ForeignKeysFunction.NAME, row("old", key), row(child.name(), reference.columns()));
    List<String> steps = new ArrayList<>();
    if (child.equals(parent)) {
      // A BEFORE trigger of SQLite must not change its own row.
      children += " AND " + row(child.name(), key) + " IS NOT " + row("old", key);
      if (event == Event.UPDATE) {
        String message =
            "a BEFORE trigger cannot follow the new key of a row that refers to itself";
        steps.add(
            "%s WHERE %s = %s"
                .formatted(
                    failing(Refusal.unsupported(message + "; update both columns")),
                    row("new", reference.columns()),
                    row("old", key)));
      }
    }
    StringJoiner set = new StringJoiner(", ", "UPDATE " + table + " SET ", children);
    for (int i = 0; i < key.size(); i++) {
      CatalogTable.Column column = child.column(reference.columns().get(i));
      String value =
          switch (event == Event.DELETE ? reference.onDelete() : reference.onUpdate()) {
            case "CASCADE" -> OuterReferences.qualified("new", key.get(i));
            case "SET DEFAULT" -> DefaultValues.expressionOf(column);
            default -> "NULL";
          };
      set.add(Words.name(column.name()) + " = " + value);
    }
    try {
      steps.add(folded(set.toString(), parent, reference));
    } catch (StatementException e) {
      steps.add(failing(e) + " FROM " + table + children);
    }
    return steps;
  }

  private String folded(String update, CatalogTable parent, ForeignKey reference)
      throws StatementException, SQLException {
    RowTransform transform =
        folding.transform(
            reference.child(), Event.UPDATE, reference.columns(), callers.apply(reference.child()));
    // PostgreSQL runs the action later, when the parent's row has changed.
    if (transform.reads.reads(parent.name())
        || transform.reads.reads(reference.child())
        || reference.columns().stream().anyMatch(transform.assignedColumns()::contains)) {
      throw Refusal.unsupported(
          "%s cannot follow the action of a foreign key to %s; update the rows of %s first"
              .formatted(transform.label(), parent.name(), reference.child()));
    }
    EditedText text = new EditedText(update);
    StatementTree.Update tree =
        (StatementTree.Update) ParsedStatement.of(update, Dialect.SQLITE).tree();
    FoldedAssignments.fold(tree.assignments(), reference.child(), transform, text);
    return text.current();
  }

  /** Defers an error until a row needs the trigger. */
  private static String failing(StatementException e) {
    return "SELECT "
        + RaisedError.call(Words.string(e.error().sqlState()), Words.string(e.error().message()));
  }

  private static List<String> parentKey(CatalogTable parent, ForeignKey reference) {
    return reference.parentColumns().isEmpty()
        ? parent.columns().stream()
            .filter(column -> column.primaryKey() > 0)
            .sorted(Comparator.comparingInt(CatalogTable.Column::primaryKey))
            .map(CatalogTable.Column::name)
            .toList()
        : reference.parentColumns();
  }

  private static String row(String table, List<String> columns) {
    return columns.stream()
        .map(column -> OuterReferences.qualified(table, column))
        .collect(Collectors.joining(", ", "(", ")"));
  }
}
