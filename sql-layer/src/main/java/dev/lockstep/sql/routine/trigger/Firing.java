package dev.lockstep.sql.routine.trigger;

import dev.lockstep.sql.catalog.Catalog;
import dev.lockstep.sql.pipeline.statement.AnalyzedStatement;
import dev.lockstep.sql.runtime.error.Refusal;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.runtime.routine.Op;
import dev.lockstep.sql.syntax.Definition.Event;
import dev.lockstep.sql.syntax.Dialect;
import dev.lockstep.sql.syntax.ParsedStatement;
import dev.lockstep.sql.syntax.SqlParser;
import dev.lockstep.sql.syntax.StatementTree;
import dev.lockstep.sql.syntax.routine.FunctionTrigger;
import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.syntax.text.StatementKind;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/**
 * What a write fires for each row that it changes in one table by one operation.
 *
 * @param table in lower case
 * @param level how many cascades lie between the write's own table and this one
 * @param triggers in their order. Empty if the rows are reported, but UPDATE OF names other columns
 */
public record Firing(
    String table,
    Event event,
    int level,
    List<FunctionTrigger> triggers,
    Op.CascadeUse cascadeUse) {

  /** Returns a firing that discards its rows. */
  public Firing muted() {
    return new Firing(table, event, level, List.of(), Op.CascadeUse.NONE);
  }

  /** Returns what a translated statement fires, parents first. */
  public static List<Firing> of(AnalyzedStatement write, Catalog catalog)
      throws StatementException, SQLException {
    if (write.kind() != StatementKind.DML
        || write.program() != null
        || catalog.routines().triggers().stream().allMatch(FunctionTrigger::isBefore)) {
      return List.of();
    }
    Map<String, Firing> firings = new LinkedHashMap<>();
    for (Map.Entry<TableChange, Integer> each : reach(ownChanges(write), catalog).entrySet()) {
      TableChange change = each.getKey();
      if (change.mayReplace(catalog)) {
        refuseHiddenDeletions(change.table(), catalog);
      }
      if (isReported(change, catalog)) {
        Firing firing = of(change, each.getValue(), catalog);
        Firing first = firings.putIfAbsent(change.event() + change.table(), firing);
        if (first != null && !first.triggers.equals(firing.triggers)) {
          throw Refusal.unsupported(
              "the statement updates different columns of "
                  + change.table()
                  + " on several paths, which UPDATE OF cannot tell apart; give the trigger a WHEN"
                  + " instead");
        }
      }
    }
    return List.copyOf(firings.values());
  }

  private static Firing of(TableChange change, int level, Catalog catalog) throws SQLException {
    List<FunctionTrigger> fired = new ArrayList<>();
    for (FunctionTrigger trigger : catalog.routines().triggersOf(change.table())) {
      if (!trigger.isBefore() && change.fires(trigger.events(), trigger.columns(), catalog)) {
        fired.add(trigger);
      }
    }
    return new Firing(
        change.table(), change.event(), level, fired, cascadeUse(change, fired, catalog));
  }

  private static Op.CascadeUse cascadeUse(
      TableChange change, List<FunctionTrigger> fired, Catalog catalog) throws SQLException {
    Op.CascadeUse use = Op.CascadeUse.NONE;
    List<TableChange> children = change.cascades(catalog);
    if (children.isEmpty()) {
      return use;
    }
    List<TableChange> grandchildren = new ArrayList<>();
    for (TableChange child : children) {
      grandchildren.addAll(child.cascades(catalog));
    }
    Set<TableChange> deeper = reach(grandchildren, catalog).keySet();
    for (FunctionTrigger trigger : fired) {
      Set<String> used = UsedTables.of(trigger, catalog);
      boolean usesChildren = children.stream().map(TableChange::table).anyMatch(used::contains);
      // PostgreSQL's cascades are triggers too, and all fire in the order of their names.
      boolean precedesCascade = trigger.name().compareTo("RI_ConstraintTrigger") < 0;
      if ((usesChildren && precedesCascade)
          || deeper.stream().map(TableChange::table).anyMatch(used::contains)) {
        return Op.CascadeUse.ANY;
      }
      use = usesChildren ? Op.CascadeUse.CHILDREN : use;
    }
    return use;
  }

  /** UPDATE OF follows the client's SET list, to which BEFORE triggers may have added columns. */
  private static List<TableChange> ownChanges(AnalyzedStatement write) throws StatementException {
    String sql = Objects.requireNonNullElse(write.mode().originalSql(), write.sql());
    StatementTree tree = SqlParser.tryParse(sql);
    return TableChange.of(tree != null ? tree : ParsedStatement.of(sql, Dialect.EXTENDED).tree());
  }

  /** Searches breadth first for all consequences of some changes, and returns their levels. */
  private static Map<TableChange, Integer> reach(List<TableChange> start, Catalog catalog)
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

  /** Whether replicas report the changed rows, as the views of the stored triggers tell them. */
  private static boolean isReported(TableChange change, Catalog catalog) {
    return catalog.routines().triggers().stream()
        .filter(trigger -> trigger.isEnabled() && !trigger.isBefore())
        .filter(trigger -> trigger.events().contains(change.event()))
        .anyMatch(trigger -> SqlNames.same(trigger.table(), change.table()));
  }

  private static void refuseHiddenDeletions(String table, Catalog catalog)
      throws StatementException, SQLException {
    TableChange deletion = new TableChange(table, Event.DELETE, Set.of(), false);
    for (TableChange change : reach(List.of(deletion), catalog).keySet()) {
      if (isReported(change, catalog)) {
        throw Refusal.unsupported(
            "REPLACE cannot fire the AFTER triggers of %s; use ON CONFLICT DO UPDATE"
                .formatted(change.table()));
      }
    }
  }
}
