package dev.lockstep.sql.lower.barrier;

import dev.lockstep.sql.runtime.inverted.Candidates;
import dev.lockstep.sql.syntax.Expression;
import dev.lockstep.sql.syntax.Expression.Form;
import dev.lockstep.sql.syntax.QueryTree;
import dev.lockstep.sql.syntax.QueryTree.Join;
import dev.lockstep.sql.syntax.text.SqlNames;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Resolves the names of one SELECT or change as SQLite does, and finds what expressions risk. */
final class Scope {
  /** These fail for no text, and indexes on them are often partial. */
  private static final Set<String> CASE_FUNCTIONS = Set.of("lockstep_lower", "lockstep_upper");

  private static final Set<String> ROWID = Set.of("rowid", "oid", "_rowid_");

  final List<Source> sources = new ArrayList<>();

  private final @Nullable Scope outer;
  private final QueryWalker queries;
  private final Map<String, Supplier<Rows>> commonTables = new HashMap<>();
  private final Map<String, Effects> aliases = new HashMap<>();
  private final Map<Expression, Effects> known = new IdentityHashMap<>();
  private final Map<QueryTree, Rows> subqueries = new IdentityHashMap<>();

  Scope(@Nullable Scope outer, QueryWalker queries) {
    this.outer = outer;
    this.queries = queries;
  }

  Relations relations() {
    return queries.relations();
  }

  void addCommonTable(String name, Supplier<Rows> rows) {
    commonTables.put(SqlNames.lower(name), rows);
  }

  @Nullable Rows commonTable(String name) {
    Supplier<Rows> rows = commonTables.get(SqlNames.lower(name));
    if (rows != null) {
      return rows.get();
    }
    return outer == null ? null : outer.commonTable(name);
  }

  /** Lets the clauses name a result, as SQLite does. */
  void addAlias(String name, Expression result) {
    Effects value = effectsOf(result);
    aliases.putIfAbsent(
        SqlNames.lower(name), new Effects(value.risk(), value.reads(), value.outerNames(), false));
  }

  /** The first call for a subquery also puts the barriers into it. */
  Rows rowsOf(QueryTree subquery) {
    Rows rows = subqueries.get(subquery);
    if (rows == null) {
      rows = queries.query(subquery, this, /* isSource= */ false);
      subqueries.put(subquery, rows);
    }
    return rows;
  }

  Effects effectsOf(List<Expression> nodes) {
    return Effects.ofAll(nodes.stream().map(this::effectsOf).toList());
  }

  Effects effectsOf(Expression node) {
    Effects effects = known.get(node);
    if (effects == null) {
      effects = node.form() == Form.COLUMN ? ofName(node) : ofOperation(node);
      known.put(node, effects);
    }
    return effects;
  }

  private Effects ofOperation(Expression node) {
    List<Effects> parts = new ArrayList<>(List.of(Effects.of(Risk.ofNode(node))));
    for (Expression operand : node.operands()) {
      parts.add(effectsOf(operand));
    }
    node.clauses().forEach(clause -> parts.add(effectsOf(clause)));
    if (node.query() != null) {
      Rows rows = rowsOf(node.query());
      parts.add(Effects.of(rows.wholeRisk()));
      rows.outerNames().forEach(name -> parts.add(ofName(name)));
    }
    Effects all = Effects.ofAll(parts);
    return all.risk() == Risk.FAILS && all.reads().size() == 1 && succeedsForStoredRows(node)
        ? all.withRisk(Risk.NONE)
        : all;
  }

  private boolean succeedsForStoredRows(Expression node) {
    if (node.form() == Form.CALL
        && CASE_FUNCTIONS.contains(node.name())
        && node.operands().size() == 1
        && originOf(node.operand(0)) != null) {
      return true;
    }
    return relations().indexes().hold(node, this);
  }

  private Effects ofName(Expression name) {
    List<Effects> meanings = new ArrayList<>();
    boolean isFound = false;
    for (Source source : sources) {
      Rows rows = source.rows;
      Rows.Column column = rows.column(name.name());
      boolean isPossible =
          column != null || !rows.hasAllNames() || ROWID.contains(SqlNames.lower(name.name()));
      if (isPossible && source.answersTo(name.qualifier())) {
        Risk risk = column != null && rows.hasAllNames() ? column.risk() : rows.riskOfColumns();
        meanings.add(new Effects(risk, Set.of(source), List.of(), column != null));
        isFound |= column != null;
      }
    }
    Effects alias = name.qualifier() == null ? aliases.get(SqlNames.lower(name.name())) : null;
    if (!isFound && alias != null) {
      meanings.add(alias);
    } else if (!isFound && !isBoolean(name)) {
      meanings.add(new Effects(riskOutside(name, meanings), Set.of(), List.of(name), true));
    }
    return Effects.ofAll(meanings);
  }

  /** A common table can name a column of the query that uses it, whose risk is not known yet. */
  private Risk riskOutside(Expression name, List<Effects> otherMeanings) {
    boolean isOfTrigger =
        SqlNames.same("new", name.qualifier()) || SqlNames.same("old", name.qualifier());
    if (!otherMeanings.isEmpty() && ROWID.contains(SqlNames.lower(name.name()))) {
      return Risk.NONE;
    } else if (outer == null) {
      return isOfTrigger ? Risk.NONE : Risk.FAILS;
    }
    return outer.ofName(name).risk();
  }

  private static boolean isBoolean(Expression name) {
    return name.isWord("TRUE") || name.isWord("FALSE");
  }

  /** Returns the table's column that a name of this SELECT shows unchanged, or else null. */
  Rows.@Nullable Origin originOf(Expression node) {
    Expression name = node.ungrouped();
    if (name.form() != Form.COLUMN) {
      return null;
    }
    Effects effects = effectsOf(name);
    if (!effects.isExact() || effects.reads().size() != 1) {
      return null;
    }
    Rows rows = effects.reads().iterator().next().rows;
    Rows.Column column = rows.column(name.name());
    return column == null || !rows.hasAllNames() ? null : column.origin();
  }

  /** Whether a virtual table answers this condition. SQLite cannot test it for a single row. */
  boolean isSearch(Expression node) {
    boolean isMatch = node.form() == Form.PREDICATE && node.name().equals("MATCH");
    Rows.Origin origin = isMatch ? originOf(node.operand(0)) : null;
    return origin != null && origin.table().virtual();
  }

  /** Whether this has the filter of an inverted index, which later stages find by its text. */
  boolean hasCandidates(Expression condition) {
    return condition.contains(node ->
        node.query() != null
            && Candidates.FILTER.equals(
                node.query().selects().getFirst().outputs().getFirst().alias()));
  }

  /** Returns the columns that {@code *} takes from a source, without those that it merges. */
  List<Rows.Column> starOf(Source source) {
    List<Source> before = sources.subList(0, sources.indexOf(source));
    return source.rows.columns().stream()
        .filter(column -> column.inStar() && !isMerged(column.name(), source.join, before))
        .toList();
  }

  private static boolean isMerged(String column, @Nullable Join join, List<Source> before) {
    if (join == null) {
      return false;
    } else if (!join.natural()) {
      return join.using().stream().anyMatch(name -> SqlNames.same(name, column));
    }
    return before.stream()
        .map(source -> source.rows.column(column))
        .anyMatch(left -> left != null && left.inStar());
  }
}
