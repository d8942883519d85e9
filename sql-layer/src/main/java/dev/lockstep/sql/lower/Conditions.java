package dev.lockstep.sql.lower;

import dev.lockstep.sql.bind.tree.Bound;
import dev.lockstep.sql.bind.tree.BoundFrom;
import dev.lockstep.sql.bind.tree.BoundJoin;
import dev.lockstep.sql.bind.tree.Reference;
import dev.lockstep.sql.bind.tree.Source;
import dev.lockstep.sql.lower.value.Context;
import dev.lockstep.sql.lower.value.Operand;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.syntax.Detail;
import dev.lockstep.sql.syntax.Expression.Form;
import dev.lockstep.sql.syntax.QueryTree;
import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.type.SqlType.Kind;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The conditions that AND joins, and what they say about the columns of a source. */
record Conditions(List<Bound> all) {
  private static final Set<String> EQUALITIES = Set.of("=", "==", "IS");

  /** A condition {@code column = value}, in either order. */
  record Equality(Bound condition, Bound column, Bound value) {
    String name() {
      return SqlNames.lower(column.ungrouped().name());
    }
  }

  static Conditions of(@Nullable Bound condition) {
    return new Conditions(condition == null ? List.of() : joinedBy("AND", condition));
  }

  /** Returns these conditions together with those of the joins. */
  Conditions withJoins(BoundFrom from) {
    List<Bound> more = new ArrayList<>(all);
    from.expressions().forEach(on -> more.addAll(joinedBy("AND", on)));
    return new Conditions(more);
  }

  /** Returns the operands of a chain of AND or OR. */
  static List<Bound> joinedBy(String operator, Bound condition) {
    List<Bound> parts = new ArrayList<>();
    Deque<Bound> pending = new ArrayDeque<>(List.of(condition));
    while (!pending.isEmpty()) {
      Bound next = pending.pollLast();
      if (isChain(operator, next.ungrouped())) {
        pending.addAll(next.ungrouped().operands());
      } else {
        parts.add(next);
      }
    }
    Collections.reverse(parts);
    return parts;
  }

  static boolean isChain(String operator, Bound node) {
    return node.form() == Form.PREDICATE && node.name().equals(operator);
  }

  /** Whether the node is {@code a = b}, {@code a IS b} or its standard spelling. */
  static boolean isEquality(Bound node) {
    boolean isNegated = node.detail() instanceof Detail.Is is && is.not() != is.distinctFrom();
    return isBinary(node) && EQUALITIES.contains(node.name()) && !isNegated;
  }

  /** Whether the node compares two values or rows, without ANY or ALL. */
  static boolean isBinary(Bound node) {
    return node.form() == Form.COMPARISON
        && node.operands().size() == 2
        && node.operand(1).form() != Form.QUANTIFIED;
  }

  /** Returns the equalities between a column of the source and a value that does not read it. */
  List<Equality> equalitiesOf(Source source) {
    List<Equality> found = new ArrayList<>();
    for (Bound condition : all) {
      Bound test = condition.ungrouped();
      for (int side = 0; side < 2 && isEquality(test); side++) {
        Bound value = test.operand(1 - side);
        if (isColumnOf(source, test.operand(side)) && columnsOf(source, value).isEmpty()) {
          found.add(new Equality(condition, test.operand(side), value));
        }
      }
    }
    return found;
  }

  /** Returns the columns that equal a value which passes a test. */
  Set<String> fixedColumns(Source source, Predicate<Bound> test) {
    return equalitiesOf(source).stream()
        .filter(equality -> test.test(equality.value()))
        .map(Equality::name)
        .collect(Collectors.toSet());
  }

  /** Returns the columns of the source that any condition reads. */
  Set<String> columnsOf(Source source) {
    Set<String> columns = new HashSet<>();
    all.forEach(condition -> columns.addAll(columnsOf(source, condition)));
    return columns;
  }

  static Set<String> columnsOf(Source source, Bound node) {
    return referencesIn(node).stream()
        .filter(name -> name.source() == source)
        .map(name -> SqlNames.lower(name.column().name()))
        .collect(Collectors.toSet());
  }

  /** Returns the conditions on the source alone that can be tested for any of its rows. */
  List<Bound> filtersOf(Source source) {
    return all.stream().filter(each -> isLocal(each, source) && !mayFail(each)).toList();
  }

  static boolean isLocal(Bound condition, Source source) {
    List<Reference> names = Conditions.referencesIn(condition);
    return !names.isEmpty()
        && !condition.contains(Bound::isSubquery)
        && names.stream().allMatch(name -> name.source() == source);
  }

  /** Only comparisons of typed columns and constants are known not to fail. */
  static boolean mayFail(Bound condition) {
    return condition.contains(part ->
        switch (part.form()) {
          case NULL, NUMBER, STRING, BLOB, PARAMETER, GROUP, CONDITION, COMPARISON -> false;
          case COLUMN -> part.is(Kind.DYNAMIC);
          case PREDICATE -> part.name().endsWith("REGEXP") || part.name().endsWith("MATCH");
          case CAST, POSTFIX_CAST -> !part.operand(0).adapts();
          default -> true;
        });
  }

  static boolean isColumnOf(Source source, Bound node) {
    return node.ungrouped().meaning() instanceof Reference name && name.source() == source;
  }

  /** Returns the columns that an expression reads, also in its subqueries. */
  static List<Reference> referencesIn(Bound node) {
    List<Reference> names = new ArrayList<>();
    node.forEach(part -> {
      if (part.meaning() instanceof Reference name) {
        names.add(name);
      }
    });
    return names;
  }

  /** Whether an expression may be evaluated once more, and adds no query if it is copied. */
  static boolean isRepeatable(Bound node) {
    return !node.contains(part -> part.isSubquery() || part.meaning().isVolatile());
  }

  /** Whether an expression is {@linkplain #isRepeatable repeatable}, and reads no other source. */
  static boolean readsOnly(Source source, Bound node) {
    return isRepeatable(node)
        && referencesIn(node).stream().allMatch(name -> name.source() == source);
  }

  /** Whether a column sorts by its stored values, and its equal values are stored alike. */
  static boolean comparesAsStored(Bound column, Context context) throws StatementException {
    return !column.type().isWide()
        && !column.type().ignoresCase()
        && !column.is(Kind.DYNAMIC)
        && !column.is(Kind.CUSTOM)
        && context.sortKey(Operand.of(column.name(), column.type())) == null;
  }

  /** Returns the ordinary table that a join reads under its own column names, or null. */
  static @Nullable String tableOf(BoundJoin join, Context context) {
    if (!(join.origin() instanceof BoundJoin.Table)
        || !(join.tree().source() instanceof QueryTree.Named named)
        || join.tree().hint() != null
        || !join.tree().columns().isEmpty()
        || (named.schema() != null && !SqlNames.same("main", named.schema()))) {
      return null;
    }
    return context.indexes().isOrdinary(named.name()) ? named.name() : null;
  }
}
