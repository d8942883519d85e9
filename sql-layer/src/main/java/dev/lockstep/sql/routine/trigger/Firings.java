package dev.lockstep.sql.routine.trigger;

import dev.lockstep.sql.catalog.Catalog;
import dev.lockstep.sql.pipeline.statement.AnalyzedStatement;
import dev.lockstep.sql.routine.variable.Constants;
import dev.lockstep.sql.runtime.error.Refusal;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.runtime.routine.Op;
import dev.lockstep.sql.runtime.routine.Op.Moment;
import dev.lockstep.sql.syntax.Definition.Event;
import dev.lockstep.sql.syntax.Definition.Timing;
import dev.lockstep.sql.syntax.Dialect;
import dev.lockstep.sql.syntax.ParsedStatement;
import dev.lockstep.sql.syntax.SqlParser;
import dev.lockstep.sql.syntax.StatementTree;
import dev.lockstep.sql.syntax.routine.FunctionTrigger;
import dev.lockstep.sql.syntax.routine.TriggerKind;
import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.syntax.text.StatementKind;
import dev.lockstep.sql.syntax.text.Words;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** Follows a write through foreign keys and SQLite's triggers, to find all that it fires. */
public record Firings(Catalog catalog, Constants constants) {
  /** Returns what a translated statement fires, parents first. */
  public List<Firing> of(AnalyzedStatement write) throws StatementException, SQLException {
    if (!mayFire(write)) {
      return List.of();
    }
    Map<String, List<Firing>> byTarget = new LinkedHashMap<>();
    for (Map.Entry<TableChange, Integer> each : reach(ownChanges(write)).entrySet()) {
      TableChange change = each.getKey();
      if (change.mayReplace(catalog)) {
        refuseHiddenDeletions(change.table());
      }
      refuseHiddenStatements(change);
      if (isReported(change)) {
        List<Firing> firings = of(change, each.getValue());
        List<Firing> first = byTarget.putIfAbsent(change.event() + change.table(), firings);
        if (first != null && !triggersOf(first).equals(triggersOf(firings))) {
          throw Refusal.unsupported(
              "the statement updates different columns of "
                  + change.table()
                  + " on several paths, which UPDATE OF cannot tell apart; give the trigger a WHEN"
                  + " instead");
        }
      }
    }
    List<Firing> all = new ArrayList<>();
    List<Firing> afterStatement = new ArrayList<>();
    for (List<Firing> firings : byTarget.values()) {
      for (Firing firing : firings) {
        refuseVisibleWrites(firing, write);
        (firing.moment().compareTo(Moment.AFTER_ROW) > 0 ? afterStatement : all).add(firing);
      }
    }
    // An upsert or MERGE ends its own operations in the reverse order.
    afterStatement.sort(
        Comparator.comparingInt(
            each -> each.level() == 0 ? -Event.valueOf(each.operation()).ordinal() : 1));
    all.addAll(afterStatement);
    return all;
  }

  /** Returns the firings that discard the rows of a write. */
  public List<Firing> muted(AnalyzedStatement write) throws StatementException, SQLException {
    Map<TableChange, Integer> changes = mayFire(write) ? reach(ownChanges(write)) : Map.of();
    return changes.keySet().stream()
        .filter(this::isReported)
        .map(each ->
            new Firing(
                each.table(),
                each.event().name(),
                changes.get(each),
                Moment.AFTER_ROW,
                List.of(),
                Op.CascadeUse.NONE))
        .toList();
  }

  private boolean mayFire(AnalyzedStatement write) {
    return write.kind() == StatementKind.DML
        && write.program() == null
        && !catalog.routines().triggers().stream().allMatch(FunctionTrigger::isFolded);
  }

  /** Returns what a statement fires if it is a TRUNCATE, whose steps also show the cascade. */
  public List<Firing> ofTruncation(String sql, List<AnalyzedStatement> steps, Timing timing)
      throws StatementException {
    List<Firing> firings = new ArrayList<>();
    if (catalog.routines().triggers().stream().noneMatch(each -> each.kind().onTruncate())
        || !Words.of(sql).are(0, TriggerKind.TRUNCATE)
        || !(ParsedStatement.of(sql, Dialect.EXTENDED).tree()
            instanceof StatementTree.Truncate truncate)) {
      return firings;
    }
    Set<String> tables = new LinkedHashSet<>();
    truncate.tables().forEach(table -> tables.add(SqlNames.lower(table.name())));
    for (AnalyzedStatement step : steps) {
      if (mayFire(step) && SqlParser.tryParse(step.sql()) instanceof StatementTree.Delete delete) {
        tables.add(SqlNames.lower(delete.target().table()));
      }
    }
    Moment moment = timing == Timing.BEFORE ? Moment.BEFORE_STATEMENT : Moment.AFTER_STATEMENT;
    for (String table : tables) {
      List<FunctionTrigger> fired =
          catalog.routines().triggersOf(table).stream()
              .filter(each -> each.kind().onTruncate() && each.kind().timing() == timing)
              .toList();
      if (!fired.isEmpty()) {
        firings.add(new Firing(table, TriggerKind.TRUNCATE, 0, moment, fired, Op.CascadeUse.NONE));
      }
    }
    return firings;
  }

  private static List<FunctionTrigger> triggersOf(List<Firing> firings) {
    return firings.stream().flatMap(firing -> firing.triggers().stream()).toList();
  }

  private List<Firing> of(TableChange change, int level) throws SQLException {
    Map<Moment, List<FunctionTrigger>> fired =
        new TreeMap<>(Map.of(Moment.AFTER_ROW, new ArrayList<>()));
    List<FunctionTrigger> triggers = firedBy(change);
    boolean needsRows = triggers.stream().anyMatch(each -> each.kind().hasTransitionTables());
    Moment after = needsRows ? Moment.AFTER_STATEMENT_WITH_ROWS : Moment.AFTER_STATEMENT;
    for (FunctionTrigger trigger : triggers) {
      Moment ofStatement =
          trigger.kind().timing() == Timing.BEFORE ? Moment.BEFORE_STATEMENT : after;
      fired
          .computeIfAbsent(
              trigger.kind().isForEachRow() ? Moment.AFTER_ROW : ofStatement,
              moment -> new ArrayList<>())
          .add(trigger);
    }
    List<Firing> firings = new ArrayList<>();
    for (Map.Entry<Moment, List<FunctionTrigger>> each : fired.entrySet()) {
      Op.CascadeUse use =
          each.getKey() == Moment.BEFORE_STATEMENT
              ? lateUse(change, each.getValue())
              : cascadeUse(change, each.getValue());
      firings.add(
          new Firing(
              change.table(), change.event().name(), level, each.getKey(), each.getValue(), use));
    }
    return firings;
  }

  /** Returns the triggers of a change that are not folded. */
  private List<FunctionTrigger> firedBy(TableChange change) throws SQLException {
    List<FunctionTrigger> fired = new ArrayList<>();
    for (FunctionTrigger trigger : catalog.routines().triggersOf(change.table())) {
      if (!trigger.isFolded() && change.fires(trigger.events(), trigger.columns(), catalog)) {
        fired.add(trigger);
      }
    }
    return fired;
  }

  /** In a cascade, a BEFORE statement trigger runs late, so it must not see the changed tables. */
  private Op.CascadeUse lateUse(TableChange change, List<FunctionTrigger> fired)
      throws SQLException {
    Set<TableChange> changes = reach(List.of(change)).keySet();
    for (FunctionTrigger trigger : fired) {
      if (usesAny(UsedTables.of(trigger, catalog, constants).all(), changes)) {
        return Op.CascadeUse.ANY;
      }
    }
    return Op.CascadeUse.NONE;
  }

  private Op.CascadeUse cascadeUse(TableChange change, List<FunctionTrigger> fired)
      throws SQLException {
    Op.CascadeUse use = Op.CascadeUse.NONE;
    List<TableChange> children = change.cascades(catalog);
    if (children.isEmpty()) {
      return use;
    }
    List<TableChange> grandchildren = new ArrayList<>();
    for (TableChange child : children) {
      grandchildren.addAll(child.cascades(catalog));
    }
    Set<TableChange> deeper = reach(grandchildren).keySet();
    for (FunctionTrigger trigger : fired) {
      Set<String> used =
          trigger.kind().isInitiallyDeferred()
              ? Set.of()
              : UsedTables.of(trigger, catalog, constants).all();
      // A statement trigger follows the cascades of all rows.
      boolean usesChildren = trigger.kind().isForEachRow() && usesAny(used, children);
      // PostgreSQL's cascades are triggers too, and all fire in the order of their names.
      boolean precedesCascade = trigger.name().compareTo("RI_ConstraintTrigger") < 0;
      if ((usesChildren && precedesCascade) || usesAny(used, deeper)) {
        return Op.CascadeUse.ANY;
      }
      use = usesChildren ? Op.CascadeUse.CHILDREN : use;
    }
    return use;
  }

  private static boolean usesAny(Set<String> used, Collection<TableChange> changes) {
    return changes.stream().map(TableChange::table).anyMatch(used::contains);
  }

  /** In PostgreSQL, a statement does not see what its BEFORE statement triggers write. */
  private void refuseVisibleWrites(Firing firing, AnalyzedStatement write)
      throws StatementException, SQLException {
    if (firing.moment() != Moment.BEFORE_STATEMENT || firing.level() > 0) {
      return;
    }
    Set<String> read =
        UsedTables.readBy(
            Objects.requireNonNullElse(write.mode().originalSql(), write.sql()), catalog);
    for (FunctionTrigger trigger : firing.triggers()) {
      for (String table : new TreeSet<>(UsedTables.of(trigger, catalog, constants).written())) {
        if (read.contains(table)) {
          throw Refusal.unsupported(
              "the statement searches %s, which its BEFORE trigger %s writes; use an AFTER trigger"
                  .formatted(table, trigger.name()));
        }
      }
    }
  }

  /** Nothing reports when a statement of a trigger in SQLite's style begins or ends. */
  private void refuseHiddenStatements(TableChange change) throws StatementException, SQLException {
    for (TableChange inner : reach(change.ofSqliteTriggers(catalog)).keySet()) {
      for (FunctionTrigger trigger : firedBy(inner)) {
        if (!trigger.kind().isForEachRow() || trigger.isInsteadOf()) {
          throw Refusal.unsupported(
              "a trigger with BEGIN and END on %s would skip the trigger %s of %s; let both execute functions"
                  .formatted(change.table(), trigger.name(), inner.table()));
        }
      }
    }
  }

  /** UPDATE OF follows the client's SET list, to which BEFORE triggers may have added columns. */
  private static List<TableChange> ownChanges(AnalyzedStatement write) throws StatementException {
    String sql = Objects.requireNonNullElse(write.mode().originalSql(), write.sql());
    StatementTree tree = SqlParser.tryParse(sql);
    return TableChange.of(tree != null ? tree : ParsedStatement.of(sql, Dialect.EXTENDED).tree());
  }

  private Map<TableChange, Integer> reach(List<TableChange> start) throws SQLException {
    return TableChange.reach(start, catalog);
  }

  /** Whether replicas report the changed rows, as the views of the stored triggers tell them. */
  private boolean isReported(TableChange change) {
    return catalog.routines().triggers().stream()
        .filter(trigger -> trigger.isEnabled() && !trigger.isFolded() && !trigger.isInsteadOf())
        .filter(trigger -> trigger.events().contains(change.event()))
        .anyMatch(trigger -> SqlNames.same(trigger.table(), change.table()));
  }

  private void refuseHiddenDeletions(String table) throws StatementException, SQLException {
    TableChange deletion = new TableChange(table, Event.DELETE, Set.of(), false);
    for (TableChange change : reach(List.of(deletion)).keySet()) {
      if (isReported(change)) {
        throw Refusal.unsupported(
            "REPLACE cannot fire the AFTER triggers of %s; use ON CONFLICT DO UPDATE"
                .formatted(change.table()));
      }
    }
  }
}
