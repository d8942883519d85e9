package dev.lockstep.sql.catalog;

import dev.lockstep.sql.syntax.routine.FunctionTrigger;
import dev.lockstep.sql.syntax.routine.Routine;
import dev.lockstep.sql.syntax.text.SqlNames;
import java.util.ArrayList;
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

  /** The views of the routines of each name in lower case. */
  private final Map<String, List<RoutineView>> overloads = new TreeMap<>();

  private final Map<String, Routine> parsed = new HashMap<>();
  private List<FunctionTrigger> triggers;

  /** Picks the {@link RoutineView}s out of some stored definitions. */
  public Routines(List<String> definitions) {
    definitions.stream()
        .map(RoutineView::parse)
        .filter(Objects::nonNull)
        .forEach(view -> views.put(view.name(), view));
    for (RoutineView view : views.values()) {
      if (!view.isTrigger()) {
        overloads.computeIfAbsent(view.routineName(), name -> new ArrayList<>()).add(view);
      }
    }
  }

  /** Whether there is no routine and no function trigger. */
  public boolean isEmpty() {
    return views.isEmpty();
  }

  public boolean has(String name) {
    return !views(name).isEmpty();
  }

  public boolean isOverloaded(String name) {
    return views(name).size() > 1;
  }

  /** Returns the functions and procedures of a name. */
  public List<Routine> named(String name) {
    return views(name).stream().map(this::routineIn).toList();
  }

  /** Returns the routine of a name that has no inputs, as a trigger calls it; or null. */
  public Routine withoutInputs(String name) {
    return named(name).stream().filter(each -> each.inputs().isEmpty()).findAny().orElse(null);
  }

  private Routine routineIn(RoutineView view) {
    return parsed.computeIfAbsent(view.name(), key -> view.routine());
  }

  public List<Routine> all() {
    return overloads.values().stream().flatMap(List::stream).map(this::routineIn).toList();
  }

  /** Returns the views of the routines of a name. */
  public List<RoutineView> views(String name) {
    return overloads.getOrDefault(SqlNames.lower(name), List.of());
  }

  /** Returns the view of a stored routine. */
  public RoutineView view(Routine routine) {
    return views(routine.name()).stream()
        .filter(view -> routineIn(view).sql().equals(routine.sql()))
        .findAny()
        .orElseThrow();
  }

  /** Returns a name that no other routine has. */
  public String specificName(Routine routine) {
    RoutineView view = view(routine);
    return view.isOverload()
        ? view.name().substring(RoutineView.ROUTINE_PREFIX.length())
        : routine.name();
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
        .filter(each -> each.isEnabled() && withoutInputs(each.function()) != null)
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
