package dev.lockstep.sql.catalog;

import dev.lockstep.sql.syntax.routine.FunctionTrigger;
import dev.lockstep.sql.syntax.routine.Routine;
import dev.lockstep.sql.text.SqlNames;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The routines and function triggers of one version of the schema. */
public final class Routines {
  private final Map<String, Routine> routines = new TreeMap<>(SqlNames.ORDER);
  private final List<FunctionTrigger> triggers = new ArrayList<>();

  /** Whether there is no routine, and so no function trigger either. */
  public boolean isEmpty() {
    return routines.isEmpty();
  }

  /** Returns the function or procedure of this name, ignoring case, or null. */
  public Routine routine(String name) {
    return routines.get(name);
  }

  public List<Routine> all() {
    return List.copyOf(routines.values());
  }

  /** Returns a table's enabled triggers in the order in which they fire, which is by name. */
  public List<FunctionTrigger> triggersOf(String table) {
    return triggers.stream().filter(t -> t.isEnabled() && SqlNames.same(table, t.table())).toList();
  }

  /** Returns the triggers of all tables by name, including the disabled ones. */
  public List<FunctionTrigger> triggers() {
    return List.copyOf(triggers);
  }
}
