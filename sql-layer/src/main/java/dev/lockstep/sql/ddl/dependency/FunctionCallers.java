package dev.lockstep.sql.ddl.dependency;

import dev.lockstep.sql.catalog.Routines;
import dev.lockstep.sql.catalog.Schema;
import dev.lockstep.sql.ddl.mode.Dependents;
import dev.lockstep.sql.runtime.error.Refusal;
import dev.lockstep.sql.runtime.error.SqlState;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.runtime.stored.StoredDefinition;
import dev.lockstep.sql.syntax.routine.Routine;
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

/** The views and SQLite triggers into whose stored forms a function has been folded. */
public record FunctionCallers(SchemaPatch patch, Routine function) {

  /** Drops the callers. The result creates them again, once the function is replaced. */
  public Recompilation dropForReplacement() throws StatementException, SQLException {
    Recompilation callers =
        new Recompilation("replace function " + function.name(), patch.texts(), patch.workspace());
    callers.drop(find());
    return callers;
  }

  /** Drops the callers and all that depends on them. */
  public void drop() throws StatementException, SQLException {
    Recompilation callers =
        new Recompilation("drop function " + function.name(), patch.texts(), patch.workspace());
    callers.drop(find());
    callers.abandon();
  }

  /** Refuses a change, such as "rename", if there is a caller. */
  public void refuse(String change) throws StatementException, SQLException {
    List<StoredDefinition> callers = find();
    if (!callers.isEmpty()) {
      throw Dependents.refusal(change + " function " + function.name(), callers.get(0).label());
    }
  }

  /** Returns the functions of each object that may call one of this name. */
  public Map<StoredDefinition, List<String>> choices() throws StatementException, SQLException {
    Map<StoredDefinition, List<String>> choices = new LinkedHashMap<>();
    for (StoredDefinition caller : findByName()) {
      choices.put(caller, calledBy(caller));
    }
    return choices;
  }

  /** Refuses a new function that an object would call once it is compiled again. */
  public void requireSame(Map<StoredDefinition, List<String>> before)
      throws StatementException, SQLException {
    for (Map.Entry<StoredDefinition, List<String>> caller : before.entrySet()) {
      if (!caller.getValue().equals(calledBy(caller.getKey()))) {
        throw Refusal.of(
            SqlState.DEPENDENT_OBJECTS_STILL_EXIST,
            "a further routine %s would change what %s calls; cast the arguments there first"
                .formatted(function.name(), caller.getKey().label()));
      }
    }
  }

  /** Returns nothing if the object's text is not valid any more. */
  private List<String> calledBy(StoredDefinition caller) throws StatementException, SQLException {
    patch.workspace().schema();
    try {
      return patch.workspace().functionsIn(patch.texts().find(caller));
    } catch (StatementException invalid) {
      return List.of();
    }
  }

  private List<StoredDefinition> find() throws StatementException, SQLException {
    Routines routines = patch.workspace().catalog().routines();
    if (!routines.isOverloaded(function.name())) {
      return findByName();
    }
    String name = routines.specificName(function);
    return choices().entrySet().stream()
        .filter(caller -> caller.getValue().isEmpty() || caller.getValue().contains(name))
        .map(Map.Entry::getKey)
        .toList();
  }

  private List<StoredDefinition> findByName() throws StatementException, SQLException {
    Schema schema = patch.workspace().model();
    Routines routines = schema.routines();
    List<StoredDefinition> callers = new ArrayList<>();
    for (StoredDefinition object : schema.stored("view", "trigger")) {
      String text = patch.texts().find(object);
      if (text != null && calls(text, routines, new HashSet<>())) {
        callers.add(object);
      }
    }
    return callers;
  }

  /** Whether a text calls the function, also through others that are not yet visited. */
  private boolean calls(String text, Routines routines, Set<String> visited) {
    Words words = new Words(text, ClientTokens.of(text));
    for (int i = 1; i < words.size(); i++) {
      if (!words.isSymbol(i + 1, '(') || words.isOneOf(i - 1, "VIEW", "INTO")) {
        continue;
      }
      for (Routine called : routines.named(words.unquoted(i))) {
        if (visited.add(called.sql())
            && (SqlNames.same(function.name(), called.name())
                || calls(called.sql() + "\n" + called.source(), routines, visited))) {
          return true;
        }
      }
    }
    return false;
  }
}
