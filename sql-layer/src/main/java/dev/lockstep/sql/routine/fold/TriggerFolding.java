package dev.lockstep.sql.routine.fold;

import dev.lockstep.sql.catalog.Catalog;
import dev.lockstep.sql.catalog.CatalogTable;
import dev.lockstep.sql.catalog.Namespace;
import dev.lockstep.sql.pipeline.inference.NumberedText;
import dev.lockstep.sql.pipeline.statement.Actor;
import dev.lockstep.sql.runtime.error.Refusal;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.runtime.stored.InternalTables;
import dev.lockstep.sql.syntax.Definition.Event;
import dev.lockstep.sql.syntax.Dialect;
import dev.lockstep.sql.syntax.EditedText;
import dev.lockstep.sql.syntax.ParsedStatement;
import dev.lockstep.sql.syntax.Resolution;
import dev.lockstep.sql.syntax.StatementTree;
import dev.lockstep.sql.syntax.routine.FunctionTrigger;
import dev.lockstep.sql.syntax.text.SqlNames;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * Folds BEFORE triggers into a lowered INSERT or UPDATE. Its values already have the types of their
 * columns, as they have when PostgreSQL fires a trigger.
 *
 * @param rights collects what the triggers of the writes need
 */
public record TriggerFolding(Catalog catalog, Translator translator, BodyRights rights) {

  public TriggerFolding(Catalog catalog, Translator translator) {
    this(catalog, translator, new BodyRights(catalog));
  }

  /**
   * Returns the SQL that also runs the triggers. Its parameters have the same numbers.
   *
   * @param written the statement before its translation
   */
  public String fold(StatementTree written, String lowered)
      throws StatementException, SQLException {
    StatementTree.Target target = ChangedRows.target(written.explained());
    if (target == null) {
      return lowered;
    }
    refuseReplace(target);
    if (catalog.routines().triggersOf(target.table()).stream()
        .noneMatch(FunctionTrigger::isFolded)) {
      return lowered;
    } else if (written.explained() instanceof StatementTree.Merge) {
      throw Refusal.unsupported(
          "MERGE cannot fire the BEFORE triggers of %s; use INSERT … ON CONFLICT or UPDATE … FROM"
              .formatted(target.table()));
    }
    boolean isOneRow = ChangedRows.atMostOne(written.explained(), catalog.table(target.table()));
    String sql = NumberedText.of(lowered).text();
    StatementTree tree = ParsedStatement.of(sql, Dialect.SQLITE).tree().explained();
    EditedText text = new EditedText(sql);
    if (tree instanceof StatementTree.Insert insert) {
      foldInsert(insert, isOneRow, text);
    } else if (tree instanceof StatementTree.Update update) {
      foldSet(update, update.assignments(), isOneRow, text);
    }
    return text.current().equals(sql) ? lowered : text.current();
  }

  private void foldInsert(StatementTree.Insert insert, boolean isOneRow, EditedText text)
      throws StatementException, SQLException {
    RowTransform transform = transform(insert.target().table(), Event.INSERT, insert.columns());
    if (transform != null) {
      rights.add(transform.rights, Actor.CALLER);
      transform.reads.refuseHiding(insert.target().with());
      if (!isOneRow && transform.reads.reads(transform.table.name())) {
        throw seesOtherRows(transform);
      }
      new FoldedInsert(insert, transform, text).fold();
    }
    for (StatementTree.Upsert upsert : insert.upserts()) {
      if (!upsert.assignments().isEmpty()) {
        foldSet(insert, upsert.assignments(), isOneRow, text);
      }
    }
  }

  private void foldSet(
      StatementTree write,
      List<StatementTree.Assignment> assignments,
      boolean isOneRow,
      EditedText text)
      throws StatementException, SQLException {
    StatementTree.Target target = ChangedRows.target(write);
    List<String> columns = new ArrayList<>(ChangedRows.columns(assignments));
    RowTransform transform = transform(target.table(), Event.UPDATE, columns);
    if (transform == null) {
      return;
    }
    rights.add(transform.rights, Actor.CALLER);
    transform.reads.refuseHiding(target.with());
    columns.addAll(transform.assignedColumns());
    boolean seesChanges =
        write instanceof StatementTree.Insert
            ? transform.reads.reads(target.table())
            : transform.reads.reads(transform.table, columns);
    if (!isOneRow && seesChanges) {
      throw seesOtherRows(transform);
    }
    FoldedAssignments.fold(assignments, target.alias(), transform, text);
  }

  /** Throws the error that {@link DerivedTriggers} would raise for each deleted row. */
  public void checkDeletion(String table) throws StatementException, SQLException {
    transform(table, Event.DELETE, List.of());
  }

  /** Adds the rights for the triggers that SQLite stores for a change. */
  public void requireForStored(String table, Event event, List<String> columns, Actor writer)
      throws SQLException {
    try {
      RowTransform transform =
          fired(table, event, columns).isEmpty()
              ? null
              : transform(table, event, columns, catalog.namespace().ofDefinition(table));
      if (transform != null) {
        rights.add(transform.rights, writer);
      }
    } catch (StatementException e) {
      // The stored trigger only raises this error.
    }
  }

  /** Returns the effect of the triggers for a write of these columns, or null if none fires. */
  private RowTransform transform(String table, Event event, List<String> columns)
      throws StatementException, SQLException {
    return transform(table, event, columns, catalog.namespace());
  }

  RowTransform transform(String table, Event event, List<String> columns, Namespace caller)
      throws StatementException, SQLException {
    List<FunctionTrigger> fired = fired(table, event, columns);
    for (String column : columns) {
      if (catalog.table(table).column(column) == null) {
        throw Refusal.unsupported(
            "%s has a BEFORE trigger, so its %s cannot be assigned".formatted(table, column));
      }
    }
    return fired.isEmpty()
        ? null
        : new RowTransform(fired, event, columns, catalog, caller, translator);
  }

  List<FunctionTrigger> fired(String table, Event event, List<String> columns) throws SQLException {
    Set<String> assigned = new TreeSet<>(SqlNames.ORDER);
    assigned.addAll(columns);
    // As in PostgreSQL, all generated columns count, because a trigger may change their inputs.
    catalog.columnsOf(table).stream()
        .filter(CatalogTable.Column::generated)
        .forEach(column -> assigned.add(column.name()));
    return catalog.routines().triggersOf(table).stream()
        .filter(trigger -> trigger.isFolded() && trigger.events().contains(event))
        .filter(trigger ->
            event != Event.UPDATE
                || trigger.columns().isEmpty()
                || trigger.columns().stream().anyMatch(assigned::contains))
        .toList();
  }

  /** REPLACE deletes rows without firing SQLite's triggers. */
  void refuseReplace(StatementTree.Target target) throws StatementException, SQLException {
    if (target.resolution() == Resolution.REPLACE
        && catalog.triggers(target.table()).stream()
            .anyMatch(trigger -> trigger.name().startsWith(InternalTables.DERIVED_PREFIX))) {
      throw Refusal.unsupported(
          "REPLACE on %s would skip a BEFORE trigger; use INSERT … ON CONFLICT"
              .formatted(target.table()));
    }
  }

  private static StatementException seesOtherRows(RowTransform transform) {
    return Refusal.unsupported(
        transform.label()
            + " reads rows that this statement changes; insert one row at a time, or update by"
            + " primary key");
  }
}
