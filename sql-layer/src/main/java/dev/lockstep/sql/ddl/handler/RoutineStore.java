package dev.lockstep.sql.ddl.handler;

import dev.lockstep.sql.catalog.Catalog;
import dev.lockstep.sql.catalog.ObjectId;
import dev.lockstep.sql.catalog.Routines;
import dev.lockstep.sql.ddl.dependency.Workspace;
import dev.lockstep.sql.legacy.schema.RoutineView;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.syntax.routine.FunctionTrigger;
import dev.lockstep.sql.syntax.routine.Routine;
import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.syntax.text.Words;
import java.sql.SQLException;
import java.util.List;

/** Writes {@link RoutineView}s. */
record RoutineStore(Workspace workspace) {
  Catalog catalog() throws StatementException, SQLException {
    return workspace.catalog();
  }

  Routines routines() throws StatementException, SQLException {
    return catalog().routines();
  }

  /** Creates or replaces a view. The DROP also makes a script read its catalog again. */
  void put(RoutineView view) {
    remove(view);
    workspace.addVerbatim(view.sql());
  }

  void remove(RoutineView view) {
    workspace.addVerbatim("DROP VIEW IF EXISTS " + Words.name(view.name()));
  }

  void remove(FunctionTrigger trigger) {
    remove(RoutineView.of(trigger, null));
  }

  /** Replaces a trigger, and keeps its comment. */
  void replace(FunctionTrigger old, FunctionTrigger now) throws StatementException, SQLException {
    RoutineView view = RoutineView.of(routines().objectOf(old.table(), old.name()));
    RoutineView replacement = RoutineView.of(now, view.comment());
    remove(view);
    put(replacement);
    noteRename(view, replacement.name());
  }

  /** Says that the view of this name has taken the place of another, so that the OID stays. */
  void noteRename(RoutineView old, String name) throws SQLException {
    workspace.catalogChanges().rename(ObjectId.ofRelation(old.name()), name);
  }

  /** Returns a table's triggers, including the disabled ones. */
  List<FunctionTrigger> triggersOn(String table) throws StatementException, SQLException {
    return routines().triggers().stream()
        .filter(each -> SqlNames.same(table, each.table()))
        .toList();
  }

  List<FunctionTrigger> triggersCalling(Routine function) throws StatementException, SQLException {
    return routines().triggers().stream()
        .filter(
            each -> function.inputs().isEmpty() && SqlNames.same(function.name(), each.function()))
        .toList();
  }
}
