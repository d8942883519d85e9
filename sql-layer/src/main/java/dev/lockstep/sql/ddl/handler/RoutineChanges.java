package dev.lockstep.sql.ddl.handler;

import dev.lockstep.sql.catalog.Catalog;
import dev.lockstep.sql.catalog.Routines;
import dev.lockstep.sql.ddl.dependency.FunctionCallers;
import dev.lockstep.sql.ddl.dependency.SchemaPatch;
import dev.lockstep.sql.ddl.dependency.Workspace;
import dev.lockstep.sql.ddl.mode.Dependents;
import dev.lockstep.sql.legacy.schema.RoutineView;
import dev.lockstep.sql.runtime.error.Refusal;
import dev.lockstep.sql.runtime.error.SqlState;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.runtime.stored.AccessTable;
import dev.lockstep.sql.runtime.stored.StoredDefinition;
import dev.lockstep.sql.syntax.routine.FunctionTrigger;
import dev.lockstep.sql.syntax.routine.Routine;
import dev.lockstep.sql.syntax.routine.RoutineCommand;
import dev.lockstep.sql.syntax.routine.RoutineCommand.Reference;
import dev.lockstep.sql.syntax.routine.RoutineCommandParser;
import dev.lockstep.sql.syntax.routine.RoutineParser;
import dev.lockstep.sql.syntax.routine.RoutineText;
import dev.lockstep.sql.syntax.text.QualifiedName;
import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.syntax.text.Words;
import dev.lockstep.sql.type.function.FunctionTable;
import dev.lockstep.sql.type.function.SqlFunction;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** Carries out the statements on functions and procedures. */
final class RoutineChanges {
  private final SchemaPatch patch;
  private final Workspace workspace;
  private final RoutineStore store;
  private final FunctionCallers.Steps steps;

  RoutineChanges(SchemaPatch patch, FunctionCallers.Steps steps) {
    this.steps = steps;
    this.patch = patch;
    this.workspace = patch.workspace();
    this.store = new RoutineStore(workspace);
  }

  /** Carries out a statement, or returns false if it concerns no routine or function trigger. */
  boolean define(String sql) throws StatementException, SQLException {
    RoutineView dumped = RoutineView.parse(sql);
    if (dumped != null) {
      restore(dumped);
      return true;
    }
    RoutineCommand command = RoutineCommandParser.parse(sql);
    if (command instanceof RoutineCommand.Create create) {
      create(create.routine(), create.orReplace(), false);
    } else if (command instanceof RoutineCommand.Drop drop) {
      drop(drop);
    } else if (command instanceof RoutineCommand.Rename rename) {
      Routine routine = existing(rename.routine());
      String name = rename.newName();
      rename(
          routine,
          Routines.isJoint(name)
              ? QualifiedName.beside(routine.name(), QualifiedName.localPart(name))
              : name);
    } else if (command instanceof RoutineCommand.Alter alter) {
      RoutineView old = viewOf(existing(alter.routine()));
      create(
          RoutineParser.routine(old.definition() + " " + alter.attributes()),
          true,
          old.hasOldPath());
    } else if (command instanceof RoutineCommand.SetOwner owner) {
      String view = Words.name(viewOf(existing(owner.routine())).name());
      workspace.add(
          workspace.compile("ALTER VIEW %s OWNER TO %s".formatted(view, role(owner.owner()))));
    } else if (command instanceof RoutineCommand.Comment comment) {
      store.put(viewOf(existing(comment.routine())).withComment(comment.text()));
    } else if (command instanceof RoutineCommand.Grant grant) {
      grant(grant);
    } else {
      return command != null && new TriggerChanges(patch, store).define(command);
    }
    return true;
  }

  /** Takes a view from a dump, in which the objects that it uses may come later. */
  private void restore(RoutineView view) throws StatementException, SQLException {
    boolean fits =
        view.isTrigger()
            ? RoutineView.of(RoutineParser.trigger(view.definition()), null)
                .name()
                .equals(view.name())
            : view.isNameFor(RoutineParser.routine(view.definition()));
    if (!fits || store.catalog().isUsed(view.name())) {
      throw Refusal.of(
          SqlState.DUPLICATE_OBJECT,
          "the name " + view.name() + " belongs to another routine or trigger");
    }
    store.put(view);
  }

  private void create(Routine routine, boolean orReplace, boolean hasOldPath)
      throws StatementException, SQLException {
    Catalog catalog = store.catalog();
    Signatures signatures = new Signatures(catalog);
    String name = routine.name();
    String definition = signatures.resolved(routine, name);
    // Readers of the catalog rely on a definition that can be parsed.
    Routine resolved = RoutineParser.routine(definition);
    Routine old = signatures.twinOf(routine, name);
    if (old == null || !orReplace) {
      add(
          new RoutineView(
              viewNameFor(name, resolved), definition, null, !routine.isSecurityDefiner()));
      if (store.routines().hasNamesake(name)) {
        // The bodies that are folded into stored forms may find this routine from now on.
        new FunctionCallers(patch, resolved).replace(() -> null, steps);
      }
      return;
    }
    signatures.checkReplacement(old, routine);
    RoutineView view = viewOf(old);
    boolean gainsRights = routine.isSecurityDefiner() && !old.isSecurityDefiner();
    RoutineView replacement =
        new RoutineView(
            view.name(), definition, view.comment(), view.isEnabled() && !gainsRights, hasOldPath);
    // A repeated migration should rebuild no index.
    if (definition.equals(view.definition())
        && (hasOldPath || Objects.equals(catalog.schema().pathOf(old), old.searchPath()))) {
      store.put(replacement);
      return;
    }
    new FunctionCallers(patch, old)
        .replace(
            () -> {
              store.put(replacement);
              return null;
            },
            steps);
  }

  /** Stores a new routine, unless that would change what a view calls. */
  private void add(RoutineView view) throws StatementException, SQLException {
    FunctionCallers callers = new FunctionCallers(patch, view.routine());
    Map<StoredDefinition, List<String>> before =
        store.routines().has(view.routineName()) ? callers.choices() : Map.of();
    store.put(view);
    callers.requireSame(before);
  }

  /** Returns the name of the view for a new routine, or refuses the routine's name. */
  private String viewNameFor(String name, Routine routine) throws StatementException, SQLException {
    Catalog catalog = store.catalog();
    boolean isOverload = catalog.routines().has(name);
    if (isOverload
        ? new Signatures(catalog).twinOf(routine, name) != null
        : catalog.isUsed(RoutineView.nameOf(name))) {
      throw Refusal.of(SqlState.DUPLICATE_FUNCTION, "routine " + name + " already exists");
    } else if (routine.kind() == Routine.Kind.FUNCTION
        && isReserved(QualifiedName.localPart(name))) {
      throw Refusal.unsupported(
          "overloading the built-in function "
              + name
              + " is not supported; use that function, or choose another name");
    }
    return isOverload
        ? new Signatures(catalog).viewOfOverload(routine, name)
        : RoutineView.nameOf(name);
  }

  private boolean isReserved(String name) throws StatementException, SQLException {
    SqlFunction builtIn = FunctionTable.find(name);
    try (PreparedStatement lookup =
        workspace
            .schema()
            .prepareStatement("SELECT 1 FROM temp.pragma_function_list WHERE name = lower(?)")) {
      lookup.setString(1, name);
      try (ResultSet row = lookup.executeQuery()) {
        return row.next() || (builtIn != null && builtIn.reservesNames());
      }
    }
  }

  private void drop(RoutineCommand.Drop drop) throws StatementException, SQLException {
    for (Reference reference : drop.routines()) {
      if (drop.ifExists() && new RoutineReferences(store.catalog()).find(reference) == null) {
        patch.warn("nothing is dropped: there is no such routine as " + reference.name());
        continue;
      }
      Routine routine = existing(reference);
      for (FunctionTrigger trigger : store.triggersCalling(routine)) {
        if (!drop.cascades()) {
          throw Dependents.refusal(
              "drop function " + routine.name(),
              "trigger " + trigger.name() + " on " + trigger.table());
        }
        store.remove(trigger);
      }
      FunctionCallers callers = new FunctionCallers(patch, routine);
      if (drop.cascades()) {
        callers.drop(steps);
      } else {
        callers.refuse("drop");
      }
      store.remove(viewOf(routine));
    }
  }

  private void rename(Routine routine, String name) throws StatementException, SQLException {
    String viewName = viewNameFor(name, routine);
    if (QualifiedName.localPart(name).equals(QualifiedName.localPart(routine.name()))) {
      new FunctionCallers(patch, routine).followMove(name);
    } else {
      new FunctionCallers(patch, routine).refuse("rename");
    }
    RoutineView view = viewOf(routine);
    add(
        new RoutineView(
            viewName,
            new RoutineText(routine).definition(name),
            view.comment(),
            view.isEnabled(),
            view.hasOldPath()));
    for (FunctionTrigger trigger : store.triggersCalling(routine)) {
      store.replace(trigger, trigger.withFunction(name));
    }
    store.remove(view);
    store.noteRename(view, viewName);
  }

  /** PUBLIC's right is stored with the routine, and the rights of users with those on tables. */
  private void grant(RoutineCommand.Grant grant) throws StatementException, SQLException {
    List<RoutineView> views = new ArrayList<>();
    for (Routine routine : new RoutineReferences(store.catalog()).of(grant)) {
      views.add(viewOf(routine));
    }
    if (views.isEmpty()) {
      patch.doNothing();
    }
    for (String grantee : grant.grantees()) {
      for (RoutineView view : views) {
        if (grantee.equals(AccessTable.EVERYBODY)) {
          store.put(view.withEnabled(grant.grants()));
        } else {
          String onView =
              grant.grants() ? "GRANT EXECUTE ON %s TO %s" : "REVOKE EXECUTE ON %s FROM %s";
          workspace.add(
              workspace.compile(onView.formatted(Words.name(view.name()), role(grantee))));
        }
      }
    }
  }

  private static String role(String name) {
    return name.matches("current_(user|role)|session_user") ? name : SqlNames.quoted(name);
  }

  private RoutineView viewOf(Routine routine) throws StatementException, SQLException {
    return RoutineView.of(store.routines().objectOf(routine));
  }

  private Routine existing(Reference reference) throws StatementException, SQLException {
    return new RoutineReferences(store.catalog()).existing(reference);
  }
}
