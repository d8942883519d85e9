package dev.lockstep.sql.ddl.handler;

import dev.lockstep.sql.catalog.Catalog;
import dev.lockstep.sql.catalog.CatalogTable;
import dev.lockstep.sql.catalog.ForeignKey;
import dev.lockstep.sql.ddl.dependency.SchemaPatch;
import dev.lockstep.sql.legacy.schema.RoutineView;
import dev.lockstep.sql.runtime.error.Refusal;
import dev.lockstep.sql.runtime.error.SqlState;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.runtime.stored.SequenceUpdate;
import dev.lockstep.sql.syntax.Definition;
import dev.lockstep.sql.syntax.routine.FunctionTrigger;
import dev.lockstep.sql.syntax.routine.Routine;
import dev.lockstep.sql.syntax.routine.RoutineCommand;
import dev.lockstep.sql.syntax.text.ClientTokens;
import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.syntax.text.Words;
import java.sql.SQLException;
import java.util.List;
import java.util.Objects;
import java.util.Set;

/** Carries out the statements on function triggers. */
record TriggerChanges(SchemaPatch patch, RoutineStore store) {
  /** Returns false if the command names a trigger that is missing or has no function. */
  boolean define(RoutineCommand command) throws StatementException, SQLException {
    if (command instanceof RoutineCommand.CreateTrigger create) {
      create(create.trigger(), create.orReplace());
      return true;
    } else if (command instanceof RoutineCommand.SwitchTriggers switches) {
      switchAll(switches);
      return true;
    }
    RoutineCommand.OnTrigger named = (RoutineCommand.OnTrigger) command;
    RoutineView view = RoutineView.of(store.routines().objectOf(named.table(), named.name()));
    if (view == null) {
      return false;
    } else if (command instanceof RoutineCommand.RenameTrigger rename) {
      requireUnused(rename.table(), rename.newName());
      store.replace(view.trigger(), view.trigger().withName(rename.newName()));
    } else if (command instanceof RoutineCommand.CommentOnTrigger comment) {
      store.put(view.withComment(comment.text()));
    } else {
      store.remove(view);
    }
    return true;
  }

  private void create(FunctionTrigger trigger, boolean orReplace)
      throws StatementException, SQLException {
    Catalog catalog = store.catalog();
    CatalogTable table = existingTable(trigger.table(), catalog);
    boolean isView = table.view() != null;
    if (isView
        ? SqlNames.lower(table.name()).startsWith("lockstep_")
        : catalog.definition(table.name()) == null
            || !catalog.isTable(table.name())
            || SequenceUpdate.isSequence(table.createTable())) {
      throw Refusal.of(
          SqlState.WRONG_OBJECT_TYPE,
          table.name() + " is not an ordinary table, so it cannot have this trigger");
    }
    TriggerRules.check(trigger, isView);
    for (String column : trigger.columns()) {
      existingColumn(column, table);
    }
    if (trigger.when() != null) {
      checkCondition(trigger, table);
    }
    Routine function = catalog.routines().withoutInputs(trigger.function());
    if (function == null) {
      throw Refusal.of(
          SqlState.UNDEFINED_FUNCTION, "no such function: " + trigger.function() + "()");
    } else if (!function.isTriggerFunction()) {
      throw Refusal.of(
          Refusal.INVALID_DEFINITION,
          "function " + function.name() + " must return the type trigger");
    }
    RoutineView old = RoutineView.of(catalog.routines().objectOf(table.name(), trigger.name()));
    if (old == null || !orReplace) {
      requireUnused(table.name(), trigger.name());
    } else if (old.trigger().kind().deferral() != null) {
      throw Refusal.of(
          SqlState.DUPLICATE_OBJECT,
          "the constraint trigger " + trigger.name() + " cannot be replaced; drop it first");
    }
    store.put(RoutineView.of(trigger, old == null ? null : old.comment()));
  }

  private static void checkCondition(FunctionTrigger trigger, CatalogTable table)
      throws StatementException {
    Words words = conditionOf(trigger);
    for (int i = 0; i < words.size(); i++) {
      if (words.are(i, "SELECT")) {
        throw Refusal.unsupported(
            "a trigger's WHEN cannot have a subquery; test it in the function");
      } else if (words.isOneOf(i, "OLD", "NEW") && !trigger.kind().isForEachRow()) {
        throw Refusal.of(
            Refusal.INVALID_DEFINITION, "a statement trigger's WHEN cannot use OLD or NEW");
      } else if (isField(words, i)) {
        existingColumn(words.unquoted(i), table);
      } else if ((words.are(i, "OLD") && trigger.events().contains(Definition.Event.INSERT))
          || (words.are(i, "NEW") && trigger.events().contains(Definition.Event.DELETE))) {
        throw Refusal.of(
            Refusal.INVALID_DEFINITION,
            "a trigger's WHEN cannot use OLD for INSERT, or NEW for DELETE");
      }
    }
  }

  static Words conditionOf(FunctionTrigger trigger) {
    String condition = Objects.toString(trigger.when(), "");
    return new Words(condition, ClientTokens.of(condition));
  }

  /** Whether a token is a column of OLD or NEW. */
  static boolean isField(Words words, int index) {
    return index >= 2
        && words.afterName(index - 2) == index + 1
        && words.unquoted(index - 2).matches("(?i)old|new");
  }

  private void requireUnused(String table, String name) throws StatementException, SQLException {
    if (store.catalog().isUsed(RoutineView.nameOf(table, name)) || hasPlainTrigger(table, name)) {
      throw Refusal.of(
          SqlState.DUPLICATE_OBJECT, "trigger " + name + " on " + table + " already exists");
    }
  }

  /** Looks for a trigger with BEGIN and END. Without a name, any of the user's counts. */
  private boolean hasPlainTrigger(String table, String name)
      throws StatementException, SQLException {
    return store.catalog().triggers(table).stream()
        .anyMatch(each ->
            name == null ? !each.name().startsWith("lockstep_") : SqlNames.same(name, each.name()));
  }

  private void switchAll(RoutineCommand.SwitchTriggers command)
      throws StatementException, SQLException {
    patch.doNothing();
    if (command.ifExists() && store.catalog().table(command.table()) == null) {
      return;
    }
    String table = existingTable(command.table(), store.catalog()).name();
    for (RoutineCommand.Switch action : command.switches()) {
      String name = action.trigger();
      if (hasPlainTrigger(table, name)) {
        if (!action.enables()) {
          throw Refusal.unsupported(
              "triggers cannot be disabled unless they execute a function; drop the trigger and"
                  + " create it again");
        }
      } else if (name != null && store.routines().objectOf(table, name) == null) {
        throw Refusal.of(SqlState.UNDEFINED_OBJECT, "no such trigger: " + name + " on " + table);
      }
      if (action.isAll() && !action.enables()) {
        requireNoActions(table);
        patch.warn(
            "DISABLE TRIGGER ALL leaves foreign keys on: PRAGMA foreign_keys turns them off");
      }
      for (FunctionTrigger trigger : store.triggersOn(table)) {
        if (name == null || SqlNames.same(name, trigger.name())) {
          store.replace(trigger, trigger.withEnabled(action.enables()));
        }
      }
    }
  }

  /** A client that takes a cascade for disabled would lose rows by it. */
  private void requireNoActions(String table) throws StatementException, SQLException {
    for (ForeignKey key : store.catalog().referencesTo(table)) {
      if (!Set.of("NO ACTION", "RESTRICT").containsAll(List.of(key.onDelete(), key.onUpdate()))) {
        throw Refusal.unsupported(
            "DISABLE TRIGGER ALL cannot stop the foreign key actions on "
                + key.child()
                + "; use DISABLE TRIGGER USER and PRAGMA foreign_keys");
      }
    }
  }

  static CatalogTable existingTable(String name, Catalog catalog)
      throws StatementException, SQLException {
    CatalogTable table = catalog.table(name);
    if (table == null) {
      throw Refusal.of(SqlState.UNDEFINED_TABLE, "no such table: " + name);
    }
    return table;
  }

  static CatalogTable.Column existingColumn(String name, CatalogTable table)
      throws StatementException {
    CatalogTable.Column column = table.column(name);
    if (column == null) {
      throw Refusal.of(Refusal.NO_SUCH_COLUMN, "no such column: " + table.name() + "." + name);
    }
    return column;
  }
}
