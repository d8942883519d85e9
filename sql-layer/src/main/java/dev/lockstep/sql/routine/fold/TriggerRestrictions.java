package dev.lockstep.sql.routine.fold;

import dev.lockstep.sql.catalog.Catalog;
import dev.lockstep.sql.catalog.CatalogTable;
import dev.lockstep.sql.runtime.error.Refusal;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.runtime.stored.StoredDefinition;
import dev.lockstep.sql.syntax.Definition.Event;
import dev.lockstep.sql.syntax.Dialect;
import dev.lockstep.sql.syntax.ParsedStatement;
import dev.lockstep.sql.syntax.StatementTree;
import dev.lockstep.sql.syntax.routine.FunctionTrigger;
import dev.lockstep.sql.syntax.routine.PlStatement;
import java.sql.SQLException;
import java.util.List;

/** Refuses the definitions that would leave a BEFORE trigger unable to run, or bypassed. */
public record TriggerRestrictions(TriggerFolding folding) {

  /**
   * Refuses a trigger whose function cannot be folded. As in PostgreSQL, a missing table or column
   * is an error only when the trigger fires.
   */
  public void checkFoldable(FunctionTrigger trigger) throws StatementException, SQLException {
    Catalog catalog = folding.catalog();
    List<String> columns =
        catalog.columnsOf(trigger.table()).stream().map(CatalogTable.Column::name).toList();
    for (Event event : trigger.events()) {
      try {
        new RowTransform(
            List.of(trigger), event, columns, catalog, catalog.namespace(), folding.translator());
      } catch (StatementException e) {
        if (List.of(Refusal.UNSUPPORTED, Refusal.SYNTAX).contains(e.error().sqlState())) {
          throw e;
        }
      }
    }
  }

  /** Returns what to tell the author of a trigger. */
  public List<String> warnings(FunctionTrigger trigger) {
    boolean hasNotice =
        folding.catalog().routines().withoutInputs(trigger.function()).body().flattened().stream()
            .anyMatch(each ->
                each instanceof PlStatement.Raise raise
                    && raise.level() != PlStatement.Level.EXCEPTION);
    return hasNotice
        ? List.of("the BEFORE trigger " + trigger.name() + " sends no notices or warnings")
        : List.of();
  }

  /** Refuses a trigger with BEGIN and END that writes a table with a BEFORE trigger function. */
  public void checkNotBypassedBy(StoredDefinition trigger) throws StatementException, SQLException {
    for (StatementTree step : ParsedStatement.of(trigger.sql(), Dialect.SQLITE).steps()) {
      if (step instanceof StatementTree.Update update) {
        check(trigger, update.target(), Event.UPDATE, update.assignments());
      } else if (step instanceof StatementTree.Insert insert) {
        check(trigger, insert.target(), Event.INSERT, List.of());
        for (StatementTree.Upsert upsert : insert.upserts()) {
          if (!upsert.assignments().isEmpty()) {
            check(trigger, insert.target(), Event.UPDATE, upsert.assignments());
          }
        }
      }
    }
  }

  private void check(
      StoredDefinition writer,
      StatementTree.Target target,
      Event event,
      List<StatementTree.Assignment> assignments)
      throws StatementException, SQLException {
    folding.refuseReplace(target);
    List<FunctionTrigger> skipped =
        folding.fired(target.table(), event, ChangedRows.columns(assignments));
    if (!skipped.isEmpty()) {
      throw Refusal.unsupported(
          "%s writes %s, and would skip its trigger %s; let both triggers execute functions"
              .formatted(writer.label(), target.table(), skipped.get(0).name()));
    }
  }
}
