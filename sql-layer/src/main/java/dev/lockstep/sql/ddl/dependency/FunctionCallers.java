package dev.lockstep.sql.ddl.dependency;

import dev.lockstep.sql.catalog.Catalog;
import dev.lockstep.sql.catalog.Routines;
import dev.lockstep.sql.ddl.mode.Dependents;
import dev.lockstep.sql.error.StatementException;
import dev.lockstep.sql.runtime.stored.StoredDefinition;
import dev.lockstep.sql.syntax.routine.Routine;
import dev.lockstep.sql.text.ClientTokens;
import dev.lockstep.sql.text.SqlNames;
import dev.lockstep.sql.text.Words;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** The views and SQLite triggers into whose stored forms a function has been folded. */
public record FunctionCallers(SchemaPatch patch, String function) {

  /** Drops the callers. The result creates them again, once the function is replaced. */
  public Recompilation dropForReplacement() throws StatementException, SQLException {
    Recompilation callers =
        new Recompilation("replace function " + function, patch.texts(), patch.workspace());
    callers.drop(find());
    return callers;
  }

  /** Drops the callers and all that depends on them. */
  public void drop() throws StatementException, SQLException {
    Recompilation callers =
        new Recompilation("drop function " + function, patch.texts(), patch.workspace());
    callers.drop(find());
    callers.abandon();
  }

  /** Refuses a change, such as "rename", if there is a caller. */
  public void refuse(String change) throws StatementException, SQLException {
    List<StoredDefinition> callers = find();
    if (!callers.isEmpty()) {
      throw Dependents.refusal(change + " function " + function, callers.get(0).label());
    }
  }

  private List<StoredDefinition> find() throws StatementException, SQLException {
    Connection schema = patch.workspace().schema();
    Routines routines = new Catalog(schema).routines();
    List<StoredDefinition> callers = new ArrayList<>();
    for (StoredDefinition object : StoredDefinition.ofTypes(schema, "view", "trigger")) {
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
      Routine called = words.isSymbol(i + 1, '(') ? routines.routine(words.unquoted(i)) : null;
      if (called != null
          && !words.isOneOf(i - 1, "VIEW", "INTO")
          && visited.add(called.name())
          && (SqlNames.same(function, called.name())
              || calls(called.sql() + "\n" + called.source(), routines, visited))) {
        return true;
      }
    }
    return false;
  }
}
