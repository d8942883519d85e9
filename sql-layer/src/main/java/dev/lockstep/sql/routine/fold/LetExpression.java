package dev.lockstep.sql.routine.fold;

import dev.lockstep.sql.runtime.error.Refusal;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.syntax.EditedText;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Writes {@link Bindings} as SQL. Where that is safe and short, a binding is copied to its uses, so
 * that indexes and locks see through it. The others are <em>shared</em>: they become columns of
 * nested subqueries, as in {@code SELECT v1 * v1 FROM (SELECT random() AS v1)}.
 */
final class LetExpression {

  /** Keeps SQLite from merging a subquery, which would copy its columns to their uses. */
  static final String FENCE = " LIMIT -1 OFFSET 0";

  private static final int COPIED_CHARACTERS_MAX = 1_000;
  private static final int INLINED_CHARACTERS_MAX = 10_000;
  private static final int CHARACTERS_MAX = 200_000;

  private final Bindings bindings;
  private final Map<String, Integer> uses = new HashMap<>();
  private final Set<String> usedInSubquery = new HashSet<>();

  /** The names in the body, any of which may be the alias of a table. */
  private final Set<String> bodyNames = new HashSet<>();

  /** The SQL of the bindings that are copied to their uses. */
  private final Map<String, String> inlined = new HashMap<>();

  /** The inlined bindings that would mean something else inside a subquery of the body. */
  private final Set<String> capturable = new HashSet<>();

  /** The shared bindings of each subquery, from the innermost one on. */
  private final List<Map<String, String>> levels = new ArrayList<>();

  private final List<String> results = new ArrayList<>();
  private boolean isVolatile;

  /**
   * Writes some expressions over the bindings.
   *
   * @param sharesLittle whether to share only what cannot be copied, whatever its length
   */
  LetExpression(Bindings bindings, List<String> expressions, boolean sharesLittle)
      throws StatementException {
    this.bindings = bindings;
    List<String> needed = bindings.neededBy(expressions);
    expressions.forEach(this::countUses);
    needed.stream()
        .filter(name -> !bindings.isInput(name))
        .forEach(name -> countUses(bindings.sql(name)));
    for (String name : needed) {
      place(name, sharesLittle);
    }
    for (String expression : expressions) {
      results.add(substituted(expression));
    }
  }

  /** Whether the {@link #results} are valid only inside {@link #select}. */
  boolean shares() {
    return !levels.isEmpty();
  }

  /** Whether {@link Bindings#row} is needed to draw volatile values anew for each row. */
  boolean needsRow() {
    return (isVolatile && shares()) || uses.containsKey(bindings.row());
  }

  List<String> results() {
    return results;
  }

  /** Returns the only result as an expression, or several as a row value. */
  String value() {
    if (shares()) {
      return "(" + select(null) + ")";
    }
    return results.size() == 1 ? results.get(0) : "(" + String.join(", ", results) + ")";
  }

  /** Returns a query for the results: one row for each of a source, or one in all for null. */
  String select(String source) {
    String from = source;
    for (Map<String, String> level : levels) {
      List<String> columns = new ArrayList<>();
      level.forEach((name, sql) -> columns.add(sql + " AS " + name));
      if (from == null && isVolatile) {
        columns.add(bindings.sql(bindings.row()) + " AS " + bindings.row() + "_row");
      }
      String list = String.join(", ", columns);
      from = "(SELECT " + (from == null ? list : "*, " + list + " FROM " + from) + FENCE + ")";
    }
    return "SELECT " + String.join(", ", results) + " FROM " + from;
  }

  private void countUses(String sql) {
    Fragment fragment = Fragment.of(sql);
    bodyNames.addAll(fragment.names());
    boolean[] inSubquery = fragment.inSubquery();
    for (int i = 0; i < inSubquery.length; i++) {
      String token = fragment.nameAt(i);
      uses.merge(token, 1, Integer::sum);
      if (inSubquery[i]) {
        usedInSubquery.add(token);
      }
    }
  }

  private void place(String name, boolean sharesLittle) throws StatementException {
    String written = bindings.sql(name);
    String sql = bindings.isInput(name) ? written : substituted(written);
    Fragment fragment = Fragment.of(sql);
    boolean isCapturable =
        bindings.isInput(name)
            ? OuterReferences.mayBeCaptured(sql, bodyNames)
            : !Collections.disjoint(Fragment.of(written).names(), capturable);
    long copies = uses.getOrDefault(name, 1) - 1L;
    boolean entersSubquery = usedInSubquery.contains(name);
    boolean repeats = copies > 0 || entersSubquery;
    boolean isWrong = (repeats && fragment.isVolatile()) || (entersSubquery && isCapturable);
    boolean isCostly =
        (repeats && fragment.hasQuery())
            || copies * sql.length() > COPIED_CHARACTERS_MAX
            || sql.length() > INLINED_CHARACTERS_MAX;
    isVolatile |= fragment.isVolatile();
    if (isWrong || (isCostly && !sharesLittle)) {
      if (levels.isEmpty()
          || !Collections.disjoint(fragment.names(), levels.get(levels.size() - 1).keySet())) {
        levels.add(new LinkedHashMap<>());
      }
      levels.get(levels.size() - 1).put(name, sql);
    } else {
      inlined.put(name, sql);
      if (isCapturable) {
        capturable.add(name);
      }
    }
  }

  private String substituted(String sql) throws StatementException {
    if (inlined.containsKey(sql)) {
      return inlined.get(sql);
    }
    Fragment fragment = Fragment.of(sql);
    EditedText text = new EditedText(sql);
    int length = sql.length();
    for (int i = 0; i < fragment.words().size(); i++) {
      String value = inlined.get(fragment.nameAt(i));
      if (value != null) {
        length += value.length();
        text.replace(fragment.span(i, i), "(" + value + ")");
      }
      if (length > CHARACTERS_MAX) {
        throw Refusal.tooDeep();
      }
    }
    return text.current();
  }
}
