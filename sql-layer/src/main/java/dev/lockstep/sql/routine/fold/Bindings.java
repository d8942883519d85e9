package dev.lockstep.sql.routine.fold;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * A computation in static single assignment form: named SQL expressions, each of which may use the
 * names before it. <em>Inputs</em> come from the surrounding statement, and use none of the names.
 */
final class Bindings {

  /** Begins the names of all bindings, which no column of a user's table is likely to hide. */
  static final String PREFIX = "lockstep_v";

  private final String prefix;
  private final Map<String, String> expressions = new LinkedHashMap<>();
  private final Set<String> inputs = new HashSet<>();
  private final Set<String> forced = new LinkedHashSet<>();
  private final String row;

  /** Begins a computation inside {@code depth} others, whose names must differ. */
  Bindings(int depth) {
    prefix = PREFIX + depth + "_";
    row = input("NULL");
  }

  private Bindings(Bindings original) {
    prefix = original.prefix;
    row = original.row;
    expressions.putAll(original.expressions);
    inputs.addAll(original.inputs);
    forced.addAll(original.forced);
  }

  Bindings copy() {
    return new Bindings(this);
  }

  /** Returns the input for any column of the current row; see {@link Fragment#correlatedWith}. */
  String row() {
    return row;
  }

  /** Adds an input, and returns its name. */
  String input(String sql) {
    String name = add(sql);
    inputs.add(name);
    return name;
  }

  /** Returns a name for an expression. */
  String define(String sql) {
    return expressions.containsKey(sql) ? sql : add(Fragment.of(sql).correlatedWith(row));
  }

  private String add(String sql) {
    String name = prefix + expressions.size();
    expressions.put(name, sql);
    return name;
  }

  void replace(String name, String sql) {
    expressions.put(name, sql);
  }

  /** Has a binding evaluated even if no result needs it, because it may raise an error. */
  void force(String name) {
    forced.add(name);
  }

  /** Returns the forced bindings that evaluating these results does not cover. */
  List<String> forcedBesides(Collection<String> results) {
    return forced.stream().filter(name -> !results.contains(name)).toList();
  }

  String sql(String name) {
    return expressions.get(name);
  }

  boolean isInput(String name) {
    return inputs.contains(name);
  }

  /** Returns the bindings that some expressions need, in the order of their definition. */
  List<String> neededBy(Collection<String> results) {
    Set<String> needed = new HashSet<>();
    results.forEach(result -> needed.addAll(Fragment.of(result).names()));
    List<String> names = new ArrayList<>(expressions.keySet());
    for (int i = names.size() - 1; i >= 0; i--) {
      if (needed.contains(names.get(i)) && !isInput(names.get(i))) {
        needed.addAll(Fragment.of(sql(names.get(i))).names());
      }
    }
    names.retainAll(needed);
    return names;
  }
}
