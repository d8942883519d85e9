package dev.lockstep.sql.routine.trigger;

import dev.lockstep.sql.catalog.Catalog;
import dev.lockstep.sql.catalog.CatalogTable;
import dev.lockstep.sql.catalog.ForeignKey;
import dev.lockstep.sql.catalog.SchemaObject;
import dev.lockstep.sql.syntax.Constraint;
import dev.lockstep.sql.syntax.Definition;
import dev.lockstep.sql.syntax.Definition.Event;
import dev.lockstep.sql.syntax.Expression;
import dev.lockstep.sql.syntax.Resolution;
import dev.lockstep.sql.syntax.StatementTree;
import dev.lockstep.sql.syntax.TreeWalker;
import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.syntax.text.Words;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * A way in which a statement may change a table. Names are in lower case.
 *
 * @param columns those that an UPDATE assigns
 * @param replaces whether it deletes the rows that it conflicts with
 */
public record TableChange(String table, Event event, Set<String> columns, boolean replaces) {

  private static TableChange of(String table, Event event, List<String> columns, boolean replaces) {
    Set<String> names = columns.stream().map(SqlNames::lower).collect(Collectors.toSet());
    return new TableChange(SqlNames.lower(table), event, names, replaces);
  }

  /** Returns the changes of a statement's own table. */
  public static List<TableChange> of(StatementTree tree) {
    List<TableChange> changes = new ArrayList<>();
    if (tree instanceof StatementTree.Insert insert) {
      changes.add(of(insert.target(), Event.INSERT, List.of()));
      for (StatementTree.Upsert upsert : insert.upserts()) {
        if (!upsert.assignments().isEmpty()) {
          changes.add(of(insert.target(), Event.UPDATE, upsert.assignments()));
        }
      }
    } else if (tree instanceof StatementTree.Update update) {
      changes.add(of(update.target(), Event.UPDATE, update.assignments()));
    } else if (tree instanceof StatementTree.Delete delete) {
      changes.add(of(delete.target(), Event.DELETE, List.of()));
    } else if (tree instanceof StatementTree.Merge merge) {
      if (merge.values() != null) {
        changes.add(of(merge.target(), Event.INSERT, List.of()));
      }
      if (!merge.assignments().isEmpty()) {
        changes.add(of(merge.target(), Event.UPDATE, merge.assignments()));
      }
      if (merge.deletion() != null) {
        changes.add(of(merge.target(), Event.DELETE, List.of()));
      }
    }
    return changes;
  }

  private static TableChange of(
      StatementTree.Target target, Event event, List<StatementTree.Assignment> assignments) {
    List<String> columns = assignments.stream().flatMap(each -> each.columns().stream()).toList();
    return of(target.table(), event, columns, target.resolution() == Resolution.REPLACE);
  }

  /** Whether it may delete rows without telling triggers, by its own or its table's REPLACE. */
  boolean mayReplace(Catalog catalog) throws SQLException {
    CatalogTable stored = catalog.table(table);
    if (event == Event.DELETE || stored == null || stored.createTable() == null) {
      return false;
    }
    Words words = Words.of(stored.createTable());
    return replaces
        || IntStream.range(0, words.size()).anyMatch(i -> words.are(i, "CONFLICT", "REPLACE"));
  }

  /** Returns the changes that the actions of foreign keys make in response. */
  List<TableChange> cascades(Catalog catalog) throws SQLException {
    List<TableChange> changes = new ArrayList<>();
    if (event == Event.INSERT) {
      return changes;
    }
    for (ForeignKey key : catalog.referencesTo(table)) {
      String action = event == Event.DELETE ? key.onDelete() : key.onUpdate();
      if (event == Event.DELETE && action.equals("CASCADE")) {
        changes.add(of(key.child(), Event.DELETE, List.of(), false));
      } else if ((action.equals("CASCADE") || action.startsWith("SET"))
          && (event == Event.DELETE || assignsAny(parentColumns(key, catalog), catalog))) {
        changes.add(of(key.child(), Event.UPDATE, key.columns(), false));
      }
    }
    return changes;
  }

  /** Searches breadth first for all consequences of some changes, and returns their levels. */
  static Map<TableChange, Integer> reach(List<TableChange> start, Catalog catalog)
      throws SQLException {
    Map<TableChange, Integer> levels = new LinkedHashMap<>();
    List<TableChange> current = start;
    for (int level = 0; !current.isEmpty(); level++) {
      List<TableChange> next = new ArrayList<>();
      for (TableChange change : current) {
        if (levels.putIfAbsent(change, level) == null) {
          next.addAll(change.cascades(catalog));
          next.addAll(change.ofSqliteTriggers(catalog));
        }
      }
      current = next;
    }
    return levels;
  }

  private List<String> parentColumns(ForeignKey key, Catalog catalog) throws SQLException {
    return key.parentColumns().isEmpty()
        ? catalog.columnsOf(table).stream()
            .filter(column -> column.primaryKey() > 0)
            .map(CatalogTable.Column::name)
            .toList()
        : key.parentColumns();
  }

  /** Returns the changes that triggers in SQLite's style make in response. */
  public List<TableChange> ofSqliteTriggers(Catalog catalog) throws SQLException {
    List<TableChange> changes = new ArrayList<>();
    for (SchemaObject stored : catalog.triggers(table)) {
      // The triggers that are generated for BEFORE functions only anticipate the cascades.
      if (stored.kind() == SchemaObject.Kind.TRIGGER
          && stored.parsedStored() != null
          && stored.parsedStored().tree() instanceof Definition.CreateTrigger trigger
          && fires(Set.of(trigger.event()), trigger.columns(), catalog)) {
        for (StatementTree step : trigger.body()) {
          for (TableChange each : of(step)) {
            changes.add(
                new TableChange(each.table, each.event, each.columns, replaces || each.replaces));
          }
        }
      }
    }
    return changes;
  }

  /** Whether it fires a trigger with these events, and these columns after UPDATE OF. */
  public boolean fires(Set<Event> events, List<String> updateOf, Catalog catalog)
      throws SQLException {
    return events.contains(event)
        && (event != Event.UPDATE || updateOf.isEmpty() || assignsAny(updateOf, catalog));
  }

  /** A generated column counts as assigned if one of its inputs is, or a trigger may assign it. */
  private boolean assignsAny(List<String> names, Catalog catalog) throws SQLException {
    CatalogTable stored = catalog.table(table);
    for (String name : names) {
      CatalogTable.Column column = stored.column(name);
      if (columns.contains(SqlNames.lower(name))
          || (column != null && column.rowid() && assignsRowid(stored))
          || (column != null
              && column.generated()
              && (hasBeforeUpdateTrigger(catalog) || assignsAny(inputs(stored, name), catalog)))) {
        return true;
      }
    }
    return false;
  }

  private boolean hasBeforeUpdateTrigger(Catalog catalog) {
    return catalog.routines().triggersOf(table).stream()
        .anyMatch(trigger -> trigger.isFolded() && trigger.events().contains(Event.UPDATE));
  }

  private boolean assignsRowid(CatalogTable stored) {
    return columns.stream().anyMatch(name -> stored.column(name) == null);
  }

  private static List<String> inputs(CatalogTable table, String generated) {
    List<String> names = new ArrayList<>();
    new TreeWalker<RuntimeException>() {
      @Override
      protected void column(Definition.Column column) {
        if (SqlNames.same(column.name(), generated)) {
          super.column(column);
        }
      }

      @Override
      protected void constraint(Constraint constraint) {
        if (constraint.rule() instanceof Constraint.Generated) {
          super.constraint(constraint);
        }
      }

      @Override
      public void expression(Expression node) {
        if (node.form() == Expression.Form.COLUMN) {
          names.add(node.name());
        }
        super.expression(node);
      }
    }.statement(table.model().tree());
    return names;
  }
}
