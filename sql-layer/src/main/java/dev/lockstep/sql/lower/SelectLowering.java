package dev.lockstep.sql.lower;

import dev.lockstep.sql.bind.tree.Bound;
import dev.lockstep.sql.bind.tree.BoundJoin;
import dev.lockstep.sql.bind.tree.BoundQuery;
import dev.lockstep.sql.bind.tree.BoundSelect;
import dev.lockstep.sql.bind.tree.Reference;
import dev.lockstep.sql.bind.tree.Relation;
import dev.lockstep.sql.lower.value.EqualityKeys;
import dev.lockstep.sql.lower.value.Operand;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.syntax.EditedText;
import dev.lockstep.sql.syntax.Expression.Form;
import dev.lockstep.sql.syntax.QueryTree.Join;
import dev.lockstep.sql.syntax.QueryTree.Output;
import dev.lockstep.sql.syntax.QueryTree.Select;
import dev.lockstep.sql.syntax.text.Span;
import dev.lockstep.sql.syntax.text.Words;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.StringJoiner;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Lowers one SELECT. DISTINCT and GROUP BY are made to compare {@link EqualityKeys}. */
final class SelectLowering {
  private final BoundSelect select;
  private final EditedText text;
  private final ResultList results;
  private final QueryLowering queries;

  /** The keys of the GROUP BY that replaces DISTINCT, if one does. */
  private @Nullable String groupBy;

  /** Lowers the clauses. The results are written by {@link #finish}. */
  SelectLowering(BoundSelect select, QueryLowering queries, EditedText text)
      throws StatementException {
    this.select = select;
    this.text = text;
    this.queries = queries;
    queries.temporaryIndex().enter(select);
    FromLowering from = new FromLowering(queries, text);
    from.sources(select.from().joins());
    boolean hasSets = select.tree().hasGroupingSets();
    // Calcite finds the keys of grouping sets by their SQL, so all uses take that of a result.
    queries.context().setComputesResults(hasSets);
    for (Bound item : hasSets ? select.groupBy() : List.<Bound>of()) {
      text.replace(item.place(), new GroupingKeys(queries.expressions()).sets(item));
    }
    this.results = new ResultList(select.results(), queries);
    from.expressions(select.from());
    for (Bound clause :
        select.clauses().subList(select.distinctOn().size(), select.clauses().size())) {
      if (hasSets && select.groupBy().contains(clause)) {
        continue;
      }
      queries.context().setComputesResults(hasSets && !clause.equals(select.where()));
      text.replace(
          clause.place(),
          select.groupBy().contains(clause)
              ? keysOf(clause)
              : queries.expressions().checked(clause).sql());
    }
    queries.context().setComputesResults(false);
  }

  ResultList results() {
    return results;
  }

  /** A whole row is bound as the list of its columns. */
  private String keysOf(Bound key) throws StatementException {
    StringJoiner keys = new StringJoiner(", ");
    for (Bound each : key.is(Form.ROW) ? key.ungrouped().operands() : List.of(key)) {
      keys.add(keyOf(queries.expressions().checked(each)).sql());
    }
    return keys.toString();
  }

  private Operand keyOf(Operand key) {
    List<Operand> values = results.values();
    if (!(key.literal() instanceof Long position)) {
      return EqualityKeys.orValue(key);
    } else if (position < 1 || position > values.size()) {
      return key;
    }
    int index = position.intValue() - 1;
    if (values.get(index).isRepeatable()) {
      return Objects.requireNonNullElse(EqualityKeys.of(values.get(index)), key);
    }
    values.set(index, EqualityKeys.guarded(values.get(index)));
    return key;
  }

  /**
   * Makes DISTINCT or a set operator find equal rows.
   *
   * @param result has the types of the whole query
   * @param mergesByValue whether a set operator compares the values themselves
   */
  void mergeDuplicates(Relation result, boolean mergesByValue) {
    if (!mergesByValue && !select.tree().distinct()) {
      return;
    }
    List<Operand> values = new ArrayList<>();
    for (Operand value : results.values()) {
      values.add(value.withType(result.type(values.size())));
    }
    boolean needsKeys = !mergesByValue && needsKeys(values);
    if (needsKeys && canGroup(values)) {
      groupBy = groupByAll(values);
    } else if (needsKeys || mergesByValue) {
      for (int i = 0; i < values.size(); i++) {
        results.values().set(i, EqualityKeys.guarded(values.get(i)));
      }
    }
  }

  private boolean needsKeys(List<Operand> values) {
    List<Bound> nodes = select.results().values();
    return IntStream.range(0, values.size())
        .anyMatch(i ->
            EqualityKeys.of(values.get(i)) != null
                && !(nodes.get(i).meaning() instanceof Reference name
                    && name.source().hasKeyAmong(nodes)));
  }

  private boolean canGroup(List<Operand> values) {
    Select tree = select.tree();
    return tree.groupBy().isEmpty()
        && tree.having() == null
        && tree.windows().isEmpty()
        && tree.qualify() == null
        && !select.hasAggregate()
        && values.stream().allMatch(value -> EqualityKeys.of(value) == null || value.isRepeatable())
        && select.results().values().stream()
            .noneMatch(value ->
                value.contains(part -> part.form() == Form.WINDOW || part.meaning().isVolatile()));
  }

  static String groupByAll(List<Operand> values) {
    StringJoiner keys = new StringJoiner(", ", " GROUP BY ", "");
    for (int i = 0; i < values.size(); i++) {
      Operand key = EqualityKeys.of(values.get(i));
      keys.add(key == null ? Integer.toString(i + 1) : key.sql());
    }
    return keys.toString();
  }

  /** Writes the results. No part of the SELECT can be edited afterwards. */
  void finish(boolean keepsLabels, List<BoundQuery.SortKey> orderBy) throws StatementException {
    Select tree = select.tree();
    results.write(text, keepsLabels && !tree.isValues());
    BoundJoin.Inlined sets = select.from().sets();
    if (sets != null) {
      join(sets);
    }
    addToWhere(new SampledFilters(queries.context(), queries.expressions(), text).apply(select));
    boolean hasNewWhere =
        addToWhere(
            queries.context().site().isStored()
                ? List.of()
                : new MixedJoins(queries.context()).conditions(select.from().joins()));
    // Without WHERE, SQLite would take a following ON CONFLICT for the condition of a join.
    String where =
        queries.precedesUpsert(select) && endsWithSource() && !hasNewWhere ? " WHERE true" : "";
    String ending = select.distinctOn().isEmpty() ? groupBy : firstOfEachGroup(orderBy);
    if (ending != null) {
      Span rest = tree.outputs().get(0).span().through(tree.span());
      text.replace(tree.span(), "SELECT " + text.current(rest) + where + ending);
    } else if (!where.isEmpty()) {
      text.replace(tree.span(), text.current(tree.span()) + where);
    }
  }

  /** Returns whether the conditions have become a WHERE clause of their own. */
  private boolean addToWhere(List<String> conditions) {
    if (conditions.isEmpty()) {
      return false;
    }
    String all = String.join(" AND ", conditions);
    Bound where = select.where();
    List<Join> from = select.tree().from();
    Span place = where == null ? from.get(from.size() - 1).span() : where.place();
    text.replace(
        place,
        where == null
            ? text.current(place) + " WHERE " + all
            : "(" + text.current(place) + ") AND " + all);
    return where == null;
  }

  private boolean endsWithSource() {
    List<Join> from = select.tree().from();
    boolean hasClauses = select.clauses().size() > select.distinctOn().size();
    if (hasClauses || select.from().sets() != null) {
      return !hasClauses;
    }
    return !from.isEmpty()
        && from.get(from.size() - 1).on() == null
        && from.get(from.size() - 1).using().isEmpty();
  }

  /** Adds the sets of the select list as the last source, which {@code *} must leave out. */
  private void join(BoundJoin.Inlined sets) throws StatementException {
    List<Join> from = select.tree().from();
    List<Output> outputs = select.tree().outputs();
    for (Output output : outputs) {
      if (output.expression().form() == Form.STAR && output.expression().qualifier() == null) {
        text.replace(
            output.span(),
            from.stream()
                .map(join -> Words.name(join.name()) + ".*")
                .collect(Collectors.joining(", ")));
      }
    }
    Span last =
        from.isEmpty() ? outputs.get(outputs.size() - 1).span() : from.get(from.size() - 1).span();
    text.replace(
        last,
        text.current(last)
            + (from.isEmpty() ? " FROM " : " CROSS JOIN ")
            + new FromLowering(queries, text).source(sets));
  }

  /** Returns the clause that stands for DISTINCT ON. */
  private String firstOfEachGroup(List<BoundQuery.SortKey> orderBy) throws StatementException {
    queries.context().noteAnalyticalForm();
    ExpressionLowering expressions = queries.expressions();
    StringJoiner keys = new StringJoiner(", ");
    for (Bound key : select.distinctOn()) {
      keys.add(EqualityKeys.orValue(expressions.checked(key)).sql());
    }
    String order = orderBy.isEmpty() ? "" : " ORDER BY " + String.join(", ", sortKeys(orderBy));
    return " QUALIFY row_number() OVER (PARTITION BY " + keys + order + ") = 1";
  }

  /** Returns the keys of ORDER BY as expressions, for a place that does not know the results. */
  List<String> sortKeys(List<BoundQuery.SortKey> orderBy) throws StatementException {
    ExpressionLowering expressions = queries.expressions();
    List<String> keys = new ArrayList<>();
    for (BoundQuery.SortKey key : orderBy) {
      Operand value = expressions.checked(select.valueOf(key));
      String sql = Objects.requireNonNullElse(queries.context().sortKey(value), value.sql());
      Operand sorted = value.isLong() ? value : value.with(sql, value.type());
      keys.add(expressions.sortKey(key.node(), sorted, key.notNull()).sql());
    }
    return keys;
  }
}
