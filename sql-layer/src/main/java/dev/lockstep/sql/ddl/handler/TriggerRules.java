package dev.lockstep.sql.ddl.handler;

import dev.lockstep.sql.runtime.error.Refusal;
import dev.lockstep.sql.runtime.error.SqlState;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.syntax.Definition.Event;
import dev.lockstep.sql.syntax.Definition.Timing;
import dev.lockstep.sql.syntax.routine.FunctionTrigger;
import dev.lockstep.sql.syntax.routine.TriggerKind;
import java.util.Objects;

/** Refuses the combinations of a trigger's clauses that make no sense, as PostgreSQL does. */
final class TriggerRules {
  private TriggerRules() {}

  static void check(FunctionTrigger trigger, boolean isOnView) throws StatementException {
    TriggerKind kind = trigger.kind();
    if (isOnView
        ? kind.onTruncate()
            || kind.hasTransitionTables()
            || (kind.isForEachRow() && !trigger.isInsteadOf())
        : trigger.isInsteadOf()) {
      throw Refusal.of(
          SqlState.WRONG_OBJECT_TYPE,
          trigger.table()
              + (isOnView ? " is a view" : " is a table")
              + ", so it cannot have this trigger");
    }
    refuse(
        kind.onTruncate() && kind.isForEachRow(), "a TRUNCATE trigger must be FOR EACH STATEMENT");
    refuse(
        trigger.isInsteadOf()
            && (!kind.isForEachRow() || trigger.when() != null || !trigger.columns().isEmpty()),
        "an INSTEAD OF trigger must be FOR EACH ROW, without WHEN and UPDATE OF");
    if (kind.hasTransitionTables()) {
      checkTransitionTables(trigger, kind);
    }
  }

  private static void checkTransitionTables(FunctionTrigger trigger, TriggerKind kind)
      throws StatementException {
    invalid(kind.timing() != Timing.AFTER, "only an AFTER trigger can have transition tables");
    refuse(
        kind.onTruncate() || trigger.events().size() > 1 || !trigger.columns().isEmpty(),
        "a trigger with transition tables must have one of INSERT, UPDATE and DELETE, without OF");
    invalid(
        trigger.events().contains(Event.INSERT) && kind.oldTable() != null,
        "INSERT has no OLD TABLE");
    invalid(
        trigger.events().contains(Event.DELETE) && kind.newTable() != null,
        "DELETE has no NEW TABLE");
    invalid(
        Objects.equals(kind.oldTable(), kind.newTable()),
        "OLD TABLE and NEW TABLE need different names");
    refuse(
        kind.isForEachRow(),
        "transition tables are not supported in a row trigger; use FOR EACH STATEMENT");
  }

  private static void refuse(boolean isBroken, String rule) throws StatementException {
    if (isBroken) {
      throw Refusal.unsupported(rule);
    }
  }

  private static void invalid(boolean isBroken, String rule) throws StatementException {
    if (isBroken) {
      throw Refusal.of(Refusal.INVALID_DEFINITION, rule);
    }
  }
}
