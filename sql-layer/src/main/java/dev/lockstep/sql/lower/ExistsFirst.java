package dev.lockstep.sql.lower;

import dev.lockstep.sql.bind.tree.Bound;
import dev.lockstep.sql.bind.tree.BoundChange;
import dev.lockstep.sql.bind.tree.BoundJoin;
import dev.lockstep.sql.bind.tree.BoundQuery;
import dev.lockstep.sql.bind.tree.BoundSelect;
import dev.lockstep.sql.bind.tree.Reference;
import dev.lockstep.sql.bind.tree.Source;
import dev.lockstep.sql.lower.rewrite.RewriteRule;
import dev.lockstep.sql.lower.value.Context;
import dev.lockstep.sql.lower.value.StoredColumn;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.syntax.EditedText;
import dev.lockstep.sql.syntax.Expression.Form;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The rule for an EXISTS in WHERE whose own filter has an index. SQLite tests EXISTS for each outer
 * row, and never starts with its table. The rule adds the implied {@code outer IN (SELECT inner
 * …)}, for which SQLite searches the outer table's index.
 *
 * <p>A filter may also leave many rows. So unless it fixes a key, the rule needs a statement that
 * would read its whole table, and an inner table with at most one row for each outer value.
 */
record ExistsFirst(Context context, ExpressionLowering expressions) {
  /** Edits a SELECT whose clauses are lowered, if the rule applies. */
  void apply(BoundQuery query, BoundSelect select, EditedText text) throws StatementException {
    Bound where = select.where();
    if (where != null && context.allows(RewriteRule.EXISTS_FIRST)) {
      List<Source> sources = select.from().joins().stream().map(BoundJoin::source).toList();
      Conditions all = Conditions.of(where).withJoins(select.from());
      apply(sources, where, query.limits().isEmpty() ? all : null, text);
    }
  }

  /** Edits an UPDATE or DELETE whose clauses are lowered, if the rule applies. */
  void apply(BoundChange.Searched change, EditedText text) throws StatementException {
    if (change.tree().where() != null && context.allows(RewriteRule.EXISTS_FIRST)) {
      Bound where = change.clauses().get(0);
      boolean isPlain = change.limits().isEmpty() && change.from().joins().isEmpty();
      apply(List.of(change.target()), where, isPlain ? Conditions.of(where) : null, text);
    }
  }

  /** Takes all conditions on the sources, or null if something else may limit their rows. */
  private void apply(List<Source> sources, Bound where, @Nullable Conditions all, EditedText text)
      throws StatementException {
    for (Bound condition : Conditions.of(where).all()) {
      SemiJoin exists = SemiJoin.of(condition.ungrouped(), context, expressions);
      SemiJoin.Link link = exists == null ? null : indexedLink(exists, sources);
      if (exists == null || link == null) {
        continue;
      }
      List<Bound> searched = searchedFilters(exists);
      boolean readsAll =
          all != null && all.all().stream().noneMatch(each -> mayNarrow(each, sources));
      if (!searched.isEmpty()
          && (hasOneRow(exists, List.of()) || (readsAll && hasOneRow(exists, exists.links())))
          && context.applies(RewriteRule.EXISTS_FIRST)) {
        Set<Bound> filters = new LinkedHashSet<>(searched);
        filters.addAll(exists.filters().filtersOf(exists.join().source()));
        text.replace(
            where.place(),
            "(%1$s) AND %2$s IN (WITH %3$s AS (%4$s) SELECT * FROM %3$s)"
                .formatted(
                    text.current(where.place()),
                    link.outer(),
                    AddedQueries.COPY,
                    exists.select(List.of(link), List.copyOf(filters), expressions)));
      }
    }
  }

  /** Returns a link to a column of the sources with which an index begins, or null. */
  private SemiJoin.@Nullable Link indexedLink(SemiJoin exists, List<Source> sources)
      throws StatementException {
    for (SemiJoin.Link link : exists.links()) {
      Bound outer = link.equality().value();
      if (outer.ungrouped().meaning() instanceof Reference name
          && sources.contains(name.source())
          && link.outer().equals(expressions.lower(outer).sql())
          && isFirstKey(name)) {
        return link;
      }
    }
    return null;
  }

  private boolean isFirstKey(Reference name) {
    StoredColumn column = StoredColumn.ofTable(name.column());
    return column != null
        && context.indexes().of(column.table()).stream()
            .anyMatch(index ->
                !index.isPartial() && index.continuesWith(Set.of(), List.of(column.name())));
  }

  /** Returns the equalities between a constant and the first key of an index, which cannot fail. */
  private List<Bound> searchedFilters(SemiJoin exists) throws StatementException {
    List<Bound> searched = new ArrayList<>();
    for (Bound filter : exists.filters().all()) {
      Bound test = filter.ungrouped();
      for (int side = 0; side < 2 && Conditions.isBinary(test) && test.name().equals("="); side++) {
        Bound key = test.operand(side).ungrouped();
        if (Conditions.referencesIn(test.operand(1 - side)).isEmpty()
            && (key.meaning() instanceof Reference name
                ? isFirstKey(name)
                : new IndexedExpression(context, expressions)
                    .isFirstKey(key, expressions.asKey(expressions.checked(key)).sql()))) {
          searched.add(filter);
        }
      }
    }
    return searched;
  }

  /** Whether the filters and some links fix a unique key of the inner table. */
  private boolean hasOneRow(SemiJoin exists, List<SemiJoin.Link> links) {
    Set<String> fixed =
        new HashSet<>(exists.filters().fixedColumns(exists.join().source(), value -> true));
    links.forEach(link -> fixed.add(link.equality().name()));
    return context.indexes().of(exists.table()).stream()
        .anyMatch(
            index -> index.unique() && !index.isPartial() && index.keysAfter(fixed).isEmpty());
  }

  /** Whether a condition may let an index find the outer rows, or is tested for another query. */
  private boolean mayNarrow(Bound condition, List<Source> sources) {
    List<Reference> names =
        condition.is(Form.EXISTS) ? List.of() : Conditions.referencesIn(condition);
    boolean joins = names.stream().map(Reference::source).distinct().count() > 1;
    for (Reference name : names) {
      StoredColumn column = StoredColumn.ofTable(name.column());
      if (column == null
          || !sources.contains(name.source())
          || (!joins
              && context.indexes().of(column.table()).stream()
                  .anyMatch(index -> index.beginsWith(column.name())))) {
        return true;
      }
    }
    return false;
  }
}
