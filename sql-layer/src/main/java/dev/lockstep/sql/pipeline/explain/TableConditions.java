package dev.lockstep.sql.pipeline.explain;

import dev.lockstep.sql.bind.tree.Bound;
import dev.lockstep.sql.bind.tree.Reference;
import dev.lockstep.sql.bind.tree.Source;
import dev.lockstep.sql.pipeline.statement.PlanRequest.Filter;
import dev.lockstep.sql.pipeline.statement.PlanRequest.TableRead;
import dev.lockstep.sql.runtime.format.TextTemplate;
import dev.lockstep.sql.syntax.Detail;
import dev.lockstep.sql.syntax.EditedText;
import dev.lockstep.sql.syntax.Expression.Form;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What a query's conditions and order say about one of its tables. The indexes that this proposes
 * are guesses, which {@link IndexHints} tries.
 */
final class TableConditions {
  /** A key of ORDER BY. */
  record Sorted(Bound value, @Nullable Detail order) {}

  /** An expression over the table that is compared with a value from elsewhere. */
  private record Key(String text, boolean isEquality, boolean isJoin) {}

  private static final Set<String> EQUALITIES = Set.of("=", "==", "IS", "IN", "ISNULL");

  private final String sql;
  private final Predicate<Source> isTable;
  private final List<Bound> conjuncts = new ArrayList<>();
  private final List<Sorted> order;

  TableConditions(
      String sql, Predicate<Source> isTable, List<Bound> conditions, List<Sorted> order) {
    this.sql = sql;
    this.isTable = isTable;
    this.order = order;
    conditions.forEach(this::addConjuncts);
  }

  private void addConjuncts(Bound condition) {
    Bound test = condition.ungrouped();
    if (isWritten(test) && test.form() == Form.PREDICATE && test.name().equals("AND")) {
      test.operands().forEach(this::addConjuncts);
    } else {
      conjuncts.add(condition);
    }
  }

  TableRead of(String table, String alias) {
    List<Filter> filters =
        conjuncts.stream()
            .filter(this::readsOnlyTable)
            .map(each -> new Filter(each.place().in(sql), columnsOutsideSubqueries(each)))
            .toList();
    List<String> sortKeys = sortKeys();
    return new TableRead(table, alias, filters, indexes(sortKeys), !sortKeys.isEmpty());
  }

  /** A subquery searches its own tables for the columns of the outer row. */
  private List<String> columnsOutsideSubqueries(Bound condition) {
    return columnsIn(condition).stream()
        .filter(column -> condition.contains(column::equals))
        .map(Bound::name)
        .toList();
  }

  /** Proposes the equalities with the order, then with a range, and then each key alone. */
  private List<String> indexes(List<String> sortKeys) {
    List<Key> required = conjuncts.stream().flatMap(each -> keysOf(each.ungrouped())).toList();
    List<String> equal =
        required.stream().filter(key -> key.isEquality() && !key.isJoin()).map(Key::text).toList();
    List<String> range =
        required.stream()
            .filter(key -> !key.isEquality() && !key.isJoin())
            .map(Key::text)
            .limit(1)
            .toList();
    Set<String> indexes = new LinkedHashSet<>();
    indexes.add(joined(equal, sortKeys.isEmpty() ? range : sortKeys));
    indexes.add(joined(equal, range));
    conjuncts.stream().flatMap(this::keysWithin).map(Key::text).forEach(indexes::add);
    indexes.remove("");
    return List.copyOf(indexes);
  }

  private static String joined(List<String> first, List<String> second) {
    return Stream.concat(first.stream(), second.stream())
        .distinct()
        .collect(Collectors.joining(", "));
  }

  private Stream<Key> keysWithin(Bound condition) {
    Bound test = condition.ungrouped();
    return isWritten(test) && test.form() == Form.PREDICATE && test.operands().size() > 1
        ? test.operands().stream().flatMap(this::keysWithin)
        : keysOf(test);
  }

  private Stream<Key> keysOf(Bound test) {
    boolean compares =
        test.form() == Form.COMPARISON || test.form() == Form.LIKE || test.name().equals("ISNULL");
    if (!compares || !isWritten(test) || hasNoRange(test)) {
      return Stream.empty();
    }
    List<Bound> own = test.operands().stream().filter(side -> !columnsIn(side).isEmpty()).toList();
    return own.size() == 1 && readsOnlyTable(own.get(0))
        ? Stream.of(
            new Key(keyText(own.get(0)), EQUALITIES.contains(test.name()), !readsOnlyTable(test)))
        : Stream.empty();
  }

  /** Whether the matches of a test lie all over an index. */
  private static boolean hasNoRange(Bound test) {
    return test.name().matches("<>|!=|NOT .*")
        || (test.form() == Form.LIKE
            && test.operand(1).literal() instanceof String pattern
            && pattern.startsWith("%"));
  }

  private List<String> sortKeys() {
    if (!order.stream().allMatch(key -> readsOnlyTable(key.value()))) {
      return List.of();
    }
    return order.stream().map(key -> keyText(key.value()) + direction(key.order())).toList();
  }

  private static String direction(@Nullable Detail detail) {
    if (!(detail instanceof Detail.Order order)) {
      return "";
    }
    return (order.descending() ? " DESC" : "")
        + (order.nulls() == null ? "" : " " + order.nulls().name().replace('_', ' '));
  }

  /** Returns an expression as the key of an index, where columns have no qualifier. */
  private String keyText(Bound value) {
    if (value.ungrouped().meaning() instanceof Reference column && isWritten(value.ungrouped())) {
      return TextTemplate.identifier(column.column().name());
    }
    EditedText text = new EditedText(sql);
    columnsIn(value).stream()
        .filter(column -> column.source().equals(sql) && column.written().form() == Form.COLUMN)
        .map(Bound::written)
        .distinct()
        .forEach(column -> text.replace(column.span(), TextTemplate.identifier(column.name())));
    String key = text.current(value.place());
    return value.written().form() == Form.CALL ? key : "(" + key + ")";
  }

  /** Whether the user wrote this node, so that the places of its operands are in the statement. */
  private static boolean isWritten(Bound node) {
    return node.written().equals(node.syntax());
  }

  private List<Bound> columnsIn(Bound value) {
    List<Bound> columns = new ArrayList<>();
    value.forEach(node -> {
      if (node.meaning() instanceof Reference name && isTable.test(name.source())) {
        columns.add(node);
      }
    });
    return columns;
  }

  private boolean readsOnlyTable(Bound value) {
    return !columnsIn(value).isEmpty()
        && !value.contains(
            node -> node.meaning() instanceof Reference name && !isTable.test(name.source()));
  }
}
