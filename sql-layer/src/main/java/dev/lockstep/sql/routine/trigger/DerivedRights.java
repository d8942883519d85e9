package dev.lockstep.sql.routine.trigger;

import dev.lockstep.sql.catalog.Catalog;
import dev.lockstep.sql.pipeline.statement.Actor;
import dev.lockstep.sql.routine.fold.TriggerFolding;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.syntax.Definition.Event;
import dev.lockstep.sql.syntax.StatementTree;
import dev.lockstep.sql.syntax.routine.FunctionTrigger;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;

/** Finds the rights for the BEFORE triggers that SQLite runs, and that no write has folded in. */
public final class DerivedRights {

  private DerivedRights() {}

  /**
   * As in PostgreSQL, the action of a foreign key runs as the owner of the table that it changes.
   */
  public static void collect(StatementTree write, TriggerFolding folding)
      throws StatementException, SQLException {
    Catalog catalog = folding.catalog();
    if (catalog.routines().triggers().stream().noneMatch(FunctionTrigger::isFolded)) {
      return;
    }
    for (Map.Entry<TableChange, Integer> each :
        TableChange.reach(TableChange.of(write), catalog).entrySet()) {
      TableChange change = each.getKey();
      boolean isOwn = each.getValue() == 0;
      if (!isOwn || change.event() == Event.DELETE) {
        folding.requireForStored(
            change.table(),
            change.event(),
            List.copyOf(change.columns()),
            isOwn ? Actor.CALLER : Actor.ownerOf(change.table()));
      }
    }
  }
}
