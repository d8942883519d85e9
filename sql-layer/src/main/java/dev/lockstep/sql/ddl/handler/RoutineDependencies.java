package dev.lockstep.sql.ddl.handler;

import dev.lockstep.sql.ddl.dependency.Rename;
import dev.lockstep.sql.ddl.mode.Dependents;
import dev.lockstep.sql.legacy.schema.RoutineView;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.syntax.Alteration;
import dev.lockstep.sql.syntax.Definition;
import dev.lockstep.sql.syntax.Definition.DropBehavior;
import dev.lockstep.sql.syntax.ObjectName;
import dev.lockstep.sql.syntax.TypeAction;
import dev.lockstep.sql.syntax.routine.FunctionTrigger;
import dev.lockstep.sql.syntax.routine.Routine;
import dev.lockstep.sql.syntax.routine.RoutineText;
import dev.lockstep.sql.syntax.routine.RoutineType;
import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.syntax.text.Words;
import java.sql.SQLException;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Makes triggers and signatures follow the tables, columns and types that they name. As in
 * PostgreSQL, bodies stay as they are.
 */
record RoutineDependencies(RoutineStore store, Definer steps) {
  /** Drops what depends on the objects that a definition is about to drop, or refuses. */
  void before(Definition definition) throws StatementException, SQLException {
    if (definition instanceof Definition.Drop drop
        && (drop.kind() == Definition.ObjectKind.TABLE
            || drop.kind() == Definition.ObjectKind.VIEW)) {
      for (ObjectName table : drop.names()) {
        if (isHere(table) && !store.routines().isEmpty() && store.catalog().isUsed(table.name())) {
          dropType(table.name(), drop.behavior() == DropBehavior.CASCADE);
          store.triggersOn(table.name()).forEach(store::remove);
        }
      }
    } else if (definition instanceof Definition.AlterTable alter
        && isHere(alter.name())
        && alter.actions().get(0) instanceof Alteration.DropColumn drop) {
      for (FunctionTrigger trigger : store.triggersOn(alter.name().name())) {
        if (!withColumnRenamed(trigger, drop.column(), "").equals(trigger)) {
          if (drop.behavior() != DropBehavior.CASCADE) {
            throw Dependents.refusal("drop column " + drop.column(), "trigger " + trigger.name());
          }
          store.remove(trigger);
        }
      }
    }
  }

  private static boolean isHere(ObjectName table) {
    return table.schema() == null || SqlNames.same("main", table.schema());
  }

  /** Drops the routines whose signatures have an enum, a domain or a table's row, or refuses. */
  void dropType(String type, boolean cascades) throws StatementException, SQLException {
    for (Routine routine : usersOf(type)) {
      if (!cascades) {
        throw Dependents.refusal("drop " + type, "routine " + routine.name());
      }
      String inputs =
          routine.inputs().stream()
              .map(each -> each.type().text())
              .collect(Collectors.joining(", "));
      steps.define(
          "DROP ROUTINE %s(%s) CASCADE".formatted(SqlNames.quoted(routine.name()), inputs));
    }
  }

  /**
   * Returns the renaming in a definition, or null if there is none that anything may have to
   * follow.
   */
  Rename renameIn(Definition definition, String sql) throws StatementException, SQLException {
    Rename rename =
        definition instanceof Definition.AlterTable alter
                && isHere(alter.name())
                && alter.actions().size() == 1
            ? Rename.of(alter, sql)
            : null;
    return rename != null && !store.routines().isEmpty() && store.catalog().isUsed(rename.table())
        ? rename
        : null;
  }

  void follow(Rename rename) throws StatementException, SQLException {
    String name =
        rename.spelling().equals(rename.newName())
            ? SqlNames.lower(rename.newName())
            : rename.newName();
    for (FunctionTrigger trigger : store.triggersOn(rename.table())) {
      store.replace(
          trigger,
          rename.column() == null
              ? trigger.withTable(name)
              : withColumnRenamed(trigger, rename.column(), name));
    }
    if (rename.column() == null) {
      renameType(rename.table(), name);
    }
  }

  private void renameType(String name, String newName) throws StatementException, SQLException {
    Function<RoutineType, String> renamed =
        type ->
            names(type, name)
                ? Words.of(type.text()).replace(new Words.Range(0, 1), RoutineText.name(newName))
                : type.text();
    for (Routine routine : usersOf(name)) {
      RoutineView view = RoutineView.of(store.routines().objectOf(routine));
      store.put(
          new RoutineView(
              view.name(),
              new RoutineText(routine, renamed).definition(routine.name()),
              view.comment(),
              view.isEnabled(),
              view.hasOldPath()));
    }
  }

  /**
   * Follows ALTER TYPE. A condition is stored as text, in which a label looks like any other
   * string.
   */
  void follow(String type, TypeAction action) throws StatementException, SQLException {
    if (action instanceof TypeAction.RenameType rename) {
      renameType(type, rename.newName());
    }
    for (FunctionTrigger trigger : store.routines().triggers()) {
      if (trigger.when() == null) {
        continue;
      }
      if (action instanceof TypeAction.RenameType rename) {
        String query = TypeStore.renamed("SELECT " + trigger.when(), type, rename.newName());
        store.replace(
            trigger, trigger.withFilter(trigger.columns(), query.substring("SELECT ".length())));
      } else if (action instanceof TypeAction.RenameValue rename
          && trigger.when().contains(Words.string(rename.label()))) {
        throw Dependents.refusal(
            "rename the value " + rename.label(),
            "trigger " + trigger.name() + " on " + trigger.table());
      }
    }
  }

  private List<Routine> usersOf(String name) throws StatementException, SQLException {
    return store.routines().all().stream()
        .filter(routine -> Signatures.typesOf(routine).stream().anyMatch(type -> names(type, name)))
        .toList();
  }

  /** A table may have the name of a built-in type, which then takes precedence. */
  private static boolean names(RoutineType type, String name) {
    return type.kind() == RoutineType.Kind.NAMED
        && SqlNames.same(name, type.name())
        && !TypeStore.BUILT_IN.contains(type.name());
  }

  private static FunctionTrigger withColumnRenamed(
      FunctionTrigger trigger, String column, String name) {
    Words words = TriggerChanges.conditionOf(trigger);
    String when =
        words.replaceEach(i ->
            TriggerChanges.isField(words, i) && SqlNames.same(column, words.unquoted(i))
                ? SqlNames.quoted(name)
                : null);
    return trigger.withFilter(
        trigger.columns().stream().map(each -> SqlNames.same(column, each) ? name : each).toList(),
        when.isEmpty() ? null : when);
  }
}
