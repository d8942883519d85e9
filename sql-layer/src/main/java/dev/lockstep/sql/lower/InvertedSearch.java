package dev.lockstep.sql.lower;

import dev.lockstep.sql.bind.tree.Bound;
import dev.lockstep.sql.bind.tree.BoundChange;
import dev.lockstep.sql.bind.tree.BoundFrom;
import dev.lockstep.sql.bind.tree.BoundJoin;
import dev.lockstep.sql.bind.tree.BoundQuery;
import dev.lockstep.sql.bind.tree.BoundSelect;
import dev.lockstep.sql.bind.tree.Reference;
import dev.lockstep.sql.bind.tree.Source;
import dev.lockstep.sql.lower.rewrite.RewriteRule;
import dev.lockstep.sql.lower.value.Context;
import dev.lockstep.sql.lower.value.StoredColumn;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.runtime.inverted.Candidates;
import dev.lockstep.sql.syntax.EditedText;
import dev.lockstep.sql.syntax.text.SqlNames;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The rule that adds the {@link Candidates} of inverted indexes to a WHERE clause. All conditions
 * stay, and decide among the candidates.
 */
final class InvertedSearch {
  /** Each search adds subqueries, and SQLite limits their number and depth in a statement. */
  private static final int SEARCHES_MAX = 32;

  private final Context context;
  private final ExpressionLowering expressions;
  private boolean isInReturning;
  private int searches;

  InvertedSearch(Context context, ExpressionLowering expressions) {
    this.context = context;
    this.expressions = expressions;
  }

  /** SQLite may compute RETURNING before the triggers that give a changed row its terms. */
  void enterReturning() {
    isInReturning = true;
  }

  /** Edits a SELECT whose clauses are lowered, if the rule applies. */
  void apply(BoundSelect select, EditedText text) throws StatementException {
    Bound where = select.where();
    List<BoundJoin> joins = select.from().joins();
    if (where == null || !isAllowed() || joins.stream().anyMatch(InvertedSearch::hidesRowids)) {
      return;
    }
    List<String> filters = new ArrayList<>();
    for (BoundJoin join : joins) {
      String table = Conditions.tableOf(join, context);
      String alias = join.tree().name();
      if (table != null
          && !join.tree().isLeftOuter()
          && findsOthersByKeys(join.source(), select.from(), where)
          && joins.stream().filter(each -> each.source().isNamed(alias)).count() == 1) {
        filters.addAll(filter(table, alias, join.source(), Conditions.of(where)));
      }
    }
    append(filters, where, text);
  }

  /** Returns the query as a page, or null if it is none or the rule cannot apply. */
  @Nullable IndexedPage pageOf(BoundQuery query) throws StatementException {
    return isAllowed() ? IndexedPage.of(query, context) : null;
  }

  /** Edits a page whose clauses are lowered, and returns whether the rule applies. */
  boolean apply(IndexedPage page, QueryLowering.Limit limit, EditedText text)
      throws StatementException {
    BoundJoin join = page.query().first().from().joins().get(0);
    Candidates searched =
        isAllowed() ? candidates(page.table(), join.source(), Conditions.of(page.where())) : null;
    if (searched != null) {
      String filter = page.orScan(searched, limit, text).filter(join.tree().name());
      append(List.of(filter), page.where(), text);
    }
    return searched != null;
  }

  /** Edits an UPDATE or DELETE whose clauses are lowered, if the rule applies. */
  void apply(BoundChange.Searched change, EditedText text) throws StatementException {
    if (change.tree().where() != null && isAllowed()) {
      Bound where = change.clauses().get(0);
      if (!findsOthersByKeys(change.target(), change.from(), where)) {
        return;
      }
      String alias = change.tree().target().alias();
      append(
          filter(change.table().name(), alias, change.target(), Conditions.of(where)), where, text);
    }
  }

  private boolean isAllowed() {
    return context.allows(RewriteRule.INVERTED_INDEX)
        && !context.hasAnalyticalForm()
        && !isInReturning;
  }

  /** A row that a RIGHT JOIN makes up has no rowid, but may pass a test of an expression. */
  private static boolean hidesRowids(BoundJoin join) {
    return join.tree().isRightOuter();
  }

  /**
   * Whether B-trees find the rows that are joined to a candidate. SQLite expects 25 candidates, and
   * for so few it would rather read another table for each than build a temporary index.
   */
  private boolean findsOthersByKeys(Source searched, BoundFrom from, Bound where) {
    Conditions conditions = Conditions.of(where).withJoins(from);
    for (BoundJoin join : from.joins()) {
      String table = Conditions.tableOf(join, context);
      Set<String> joined = new HashSet<>(conditions.fixedColumns(join.source(), value -> true));
      from.joins().stream()
          .flatMap(each -> each.merged().stream())
          .forEach(match -> joined.add(SqlNames.lower(match.left().name())));
      if (join.source() != searched && (table == null || !leadsIndex(table, joined))) {
        return false;
      }
    }
    return true;
  }

  private boolean leadsIndex(String table, Set<String> columns) {
    return context.indexes().of(table).stream()
        .anyMatch(index -> !index.isPartial() && index.keys().get(0).isAmong(columns));
  }

  private void append(List<String> filters, Bound where, EditedText text) {
    if (!filters.isEmpty() && context.applies(RewriteRule.INVERTED_INDEX)) {
      text.replace(where.place(), Candidates.beside(text.current(where.place()), filters));
    }
  }

  /** Returns one filter, or none if no inverted index serves the conditions. */
  private List<String> filter(String table, String alias, Source source, Conditions where)
      throws StatementException {
    Candidates all = candidates(table, source, where);
    return all == null ? List.of() : List.of(all.filter(alias));
  }

  private @Nullable Candidates candidates(String table, Source source, Conditions where)
      throws StatementException {
    if (context.indexes().invertedOf(table).isEmpty() || hasBetterKey(table, source, where)) {
      return null;
    }
    List<Candidates> all = new ArrayList<>();
    for (Bound condition : where.all()) {
      Candidates some = candidates(table, source, condition);
      if (some != null && searches + some.searches() <= SEARCHES_MAX) {
        searches += some.searches();
        all.add(some);
      }
    }
    return all.isEmpty() ? null : Candidates.ofAll(all);
  }

  private @Nullable Candidates candidates(String table, Source source, Bound condition)
      throws StatementException {
    if (!Conditions.isLocal(condition, source)
        || !Conditions.isRepeatable(condition)
        || !StoredColumn.isInvertedIn(condition, context)) {
      return null;
    }
    String sql;
    context.setKeepsUsualForms(true);
    try {
      sql = expressions.checked(condition).sql();
    } finally {
      context.setKeepsUsualForms(false);
    }
    return new SearchedCondition(sql, context.indexes().invertedOf(table), context).candidates();
  }

  /**
   * Whether an equality finds the rows: by a B-tree, or as the link to an outer query. SQLite would
   * collect all candidates even for one such row.
   */
  private boolean hasBetterKey(String table, Source source, Conditions where) {
    Set<String> constant =
        where.fixedColumns(source, value -> Conditions.referencesIn(value).isEmpty());
    return where.equalitiesOf(source).stream()
            .map(equality -> Conditions.referencesIn(equality.value()))
            .anyMatch(names -> names.stream().anyMatch(Reference::isOuter))
        || leadsIndex(table, constant);
  }
}
