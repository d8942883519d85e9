package dev.lockstep.sql.ddl.dependency;

import dev.lockstep.sql.catalog.Namespace;
import dev.lockstep.sql.catalog.Routines;
import dev.lockstep.sql.ddl.mode.Dependents;
import dev.lockstep.sql.runtime.error.Refusal;
import dev.lockstep.sql.runtime.error.SqlState;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.runtime.stored.StoredDefinition;
import dev.lockstep.sql.syntax.routine.Routine;
import dev.lockstep.sql.syntax.routine.RoutineText;
import dev.lockstep.sql.syntax.text.ClientTokens;
import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.syntax.text.Words;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** The objects into whose stored forms a function has been folded. */
public record FunctionCallers(SchemaPatch patch, Routine function) {
  /** Adds the translation of a definition, with all that follows from it. */
  public interface Steps {
    void define(String sql) throws StatementException, SQLException;
  }

  /** Stores the function's new form, and translates its callers again. */
  public void replace(Workspace.Work<?> store, Steps steps)
      throws StatementException, SQLException {
    List<CallingClauses> tables = tables();
    for (CallingClauses table : tables) {
      table.prepareRenewal();
    }
    Recompilation callers =
        new Recompilation("replace function " + function.name(), patch.texts(), patch.workspace());
    callers.drop(find());
    store.run();
    for (CallingClauses table : tables) {
      table.renew(steps);
    }
    callers.create();
  }

  /** Drops the callers and all that depends on them. Of a table, only those clauses go. */
  public void drop(Steps steps) throws StatementException, SQLException {
    Recompilation callers =
        new Recompilation("drop function " + function.name(), patch.texts(), patch.workspace());
    callers.drop(find());
    callers.abandon();
    for (CallingClauses table : tables()) {
      for (String drop : table.drops()) {
        steps.define(drop);
      }
    }
  }

  /** Refuses a change, such as "rename", if there is a caller. */
  public void refuse(String change) throws StatementException, SQLException {
    List<String> callers = new ArrayList<>();
    find().forEach(object -> callers.add(object.label()));
    tables().forEach(table -> callers.add(table.label()));
    if (!callers.isEmpty()) {
      throw Dependents.refusal(change + " function " + function.name(), callers.get(0));
    }
  }

  /**
   * Lets the callers' texts follow the function to another schema. Their stored forms have its
   * body, and their labels its plain name, so nothing else changes.
   */
  public void followMove(String stored) throws StatementException, SQLException {
    if (patch.workspace().catalog().routines().isOverloaded(function.name())) {
      refuse("move the overloaded");
      return;
    }
    for (StoredDefinition caller : findByName()) {
      String text = patch.texts().find(caller);
      Words words = new Words(text, ClientTokens.of(text));
      patch
          .texts()
          .record(
              caller.sql(),
              words.replaceEach(i ->
                  isCall(words, i) && SqlNames.same(function.name(), words.unquoted(i))
                      ? RoutineText.name(stored)
                      : null));
    }
  }

  private static boolean isCall(Words words, int at) {
    return at > 0 && words.isSymbol(at + 1, '(') && !isRelation(words, at);
  }

  private static boolean isRelation(Words words, int at) {
    boolean isOfIndex = words.isOneOf(1, "INDEX", "UNIQUE") && words.isOneOf(at - 1, "ON", "USING");
    return isOfIndex || words.isOneOf(at - 1, "VIEW", "INTO", "TABLE", "REFERENCES");
  }

  /** Returns the functions of each object that may call one of this name. */
  public Map<StoredDefinition, List<String>> choices() throws StatementException, SQLException {
    Map<StoredDefinition, List<String>> choices = new LinkedHashMap<>();
    for (StoredDefinition caller : findByName()) {
      choices.put(caller, calledBy(patch.texts().find(caller)));
    }
    return choices;
  }

  /** Refuses a new function that an object would call once it is compiled again. */
  public void requireSame(Map<StoredDefinition, List<String>> before)
      throws StatementException, SQLException {
    for (Map.Entry<StoredDefinition, List<String>> caller : before.entrySet()) {
      if (!caller.getValue().equals(calledBy(patch.texts().find(caller.getKey())))) {
        throw Refusal.of(
            SqlState.DEPENDENT_OBJECTS_STILL_EXIST,
            "a further routine %s would change what %s calls; cast the arguments there first"
                .formatted(function.name(), caller.getKey().label()));
      }
    }
  }

  /** Returns nothing if the object's text is not valid any more. */
  private List<String> calledBy(String text) throws StatementException, SQLException {
    patch.workspace().schema();
    try {
      return patch.workspace().functionsIn(text);
    } catch (StatementException invalid) {
      return List.of();
    }
  }

  /** Returns the callers other than tables. */
  private List<StoredDefinition> find() throws StatementException, SQLException {
    List<StoredDefinition> callers = new ArrayList<>();
    for (StoredDefinition object : findByName()) {
      if (!object.type().equals("table") && callsThisOverload(patch.texts().find(object))) {
        callers.add(object);
      }
    }
    return callers;
  }

  private List<CallingClauses> tables() throws StatementException, SQLException {
    List<CallingClauses> tables = new ArrayList<>();
    for (StoredDefinition object : findByName()) {
      if (object.type().equals("table")) {
        tables.add(
            new CallingClauses(
                object, text -> callsByName(object, text) && callsThisOverload(text), patch));
      }
    }
    tables.removeIf(CallingClauses::isEmpty);
    return tables;
  }

  private boolean callsThisOverload(String text) throws StatementException, SQLException {
    Routines routines = patch.workspace().catalog().routines();
    if (!routines.isOverloaded(function.name()) && !routines.hasNamesake(function.name())) {
      return true;
    }
    List<String> called = calledBy(text);
    return called.isEmpty() || called.contains(routines.specificName(function));
  }

  private List<StoredDefinition> findByName() throws StatementException, SQLException {
    Namespace stored = patch.workspace().catalog().namespace();
    List<StoredDefinition> callers = new ArrayList<>();
    for (StoredDefinition object : stored.schema().stored("view", "trigger", "index", "table")) {
      String text = patch.texts().find(object);
      if (text != null
          && calls(text, stored, stored.ofDefinition(object.table()), new HashSet<>())) {
        callers.add(object);
      }
    }
    return callers;
  }

  private boolean callsByName(StoredDefinition object, String text)
      throws StatementException, SQLException {
    Namespace stored = patch.workspace().catalog().namespace();
    return calls(text, stored, stored.ofDefinition(object.table()), new HashSet<>());
  }

  /**
   * Whether a text calls the function, also through others that are not yet visited.
   *
   * @param names gives the text's names their meaning
   * @param caller is what the routines that it calls inherit
   */
  private boolean calls(String text, Namespace names, Namespace caller, Set<String> visited) {
    Words words = new Words(text, ClientTokens.of(text));
    for (int i = 1; i < words.size(); i++) {
      if (!isCall(words, i)) {
        continue;
      }
      for (Routine called : names.routinesAt(words, i)) {
        Namespace inside = caller.inside(called);
        if (visited.add(called.sql() + inside.path())
            && (SqlNames.same(function.name(), called.name())
                || calls(called.sql(), names.ofStoredNames(), caller, visited)
                || calls(called.source(), inside, inside, visited))) {
          return true;
        }
      }
    }
    return false;
  }
}
