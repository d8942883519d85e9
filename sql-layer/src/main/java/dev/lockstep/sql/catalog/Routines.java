package dev.lockstep.sql.catalog;

import dev.lockstep.sql.syntax.routine.FunctionTrigger;
import dev.lockstep.sql.syntax.routine.Routine;
import dev.lockstep.sql.text.SqlNames;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

/**
 * The routines and function triggers of one version of the schema. Each is parsed when it is first
 * asked for. Names are compared without case. Not thread-safe.
 */
public final class Routines {

  /** Begins the names of the SQLite triggers that are derived from BEFORE triggers. */
  public static final String DERIVED_PREFIX = "lockstep_before_";

  private final Map<String, RoutineView> views = new TreeMap<>();
  private final Map<String, Routine> parsed = new HashMap<>();
  private List<FunctionTrigger> triggers;

  /** Picks the {@link RoutineView}s out of some stored definitions. */
  public Routines(List<String> definitions) {
    definitions.stream()
        .map(RoutineView::parse)
        .filter(Objects::nonNull)
        .forEach(view -> views.put(view.name(), view));
  }

  /** Whether there is no routine and no function trigger. */
  public boolean isEmpty() {
    return views.isEmpty();
  }

  /** Returns the function or procedure of this name, or null. */
  public Routine routine(String name) {
    RoutineView view = view(name);
    return view == null ? null : routineIn(view);
  }

  private Routine routineIn(RoutineView view) {
    return parsed.computeIfAbsent(view.name(), key -> view.routine());
  }

  public List<Routine> all() {
    return views.values().stream().filter(view -> !view.isTrigger()).map(this::routineIn).toList();
  }

  /** Returns the view of a routine, or null. */
  public RoutineView view(String routine) {
    return views.get(RoutineView.nameOf(routine));
  }

  /** Returns the view of a trigger, or null. */
  public RoutineView view(String table, String trigger) {
    return views.get(RoutineView.nameOf(table, trigger));
  }

  /**
   * Returns the triggers of a table that fire, in that order. A tool that drops all views may have
   * dropped a function before its triggers, which then do not count.
   */
  public List<FunctionTrigger> triggersOf(String table) {
    return triggers().stream()
        .filter(each -> SqlNames.same(table, each.table()))
        .filter(each -> each.isEnabled() && view(each.function()) != null)
        .toList();
  }

  /** Returns the triggers of all tables by name, including the disabled ones. */
  public List<FunctionTrigger> triggers() {
    if (triggers == null) {
      triggers =
          views.values().stream()
              .filter(RoutineView::isTrigger)
              .map(RoutineView::trigger)
              .sorted(Comparator.comparing(FunctionTrigger::name))
              .toList();
    }
    return triggers;
  }

  public static boolean isDerivedTrigger(String name) {
    return name.startsWith(DERIVED_PREFIX);
  }
}
