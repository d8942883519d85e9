package dev.lockstep.sql.bind;

import dev.lockstep.sql.bind.tree.BoundQuery;
import dev.lockstep.sql.bind.tree.Reference;
import dev.lockstep.sql.bind.tree.Relation;
import dev.lockstep.sql.runtime.error.Refusal;
import dev.lockstep.sql.runtime.error.SqlState;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.syntax.Expression.Form;
import dev.lockstep.sql.syntax.QueryTree;
import dev.lockstep.sql.syntax.QueryTree.Select;
import dev.lockstep.sql.syntax.text.Span;
import dev.lockstep.sql.type.SqlType;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** A common table. It is bound at its first use, since those of one WITH may come in any order. */
final class CommonTable {
  private final QueryTree.CommonTable tree;
  private final Scope scope;
  private final QueryBinder queries;
  private final Set<String> tablesRead = new HashSet<>();
  private final List<Reference> correlations = new ArrayList<>();
  private @Nullable String otherName;
  private boolean isBegun;
  private boolean isPassed;
  private @Nullable Relation firstSelect;
  private @Nullable Relation assumed;
  private @Nullable BoundQuery query;

  CommonTable(QueryTree.CommonTable tree, Scope scope, QueryBinder queries) {
    this.tree = tree;
    this.scope = scope;
    this.queries = queries;
  }

  String name() {
    return tree.name();
  }

  /** Binds the table in its turn. */
  BoundQuery.CommonTable bind() throws StatementException, SQLException {
    if (tree.cycle() != null) {
      throw Refusal.unsupported("CYCLE is not supported in this place");
    }
    relation();
    isPassed = true;
    BoundQuery bound = Objects.requireNonNull(query);
    List<String> names = names(bound.result());
    return new BoundQuery.CommonTable(
        tree, bound, names.subList(tree.columns().size(), names.size()), otherName);
  }

  /** Whether PostgreSQL lets the present place use the name. SQLite lets the whole clause do so. */
  boolean isVisible() {
    return isPassed || tree.recursive();
  }

  /**
   * Returns the common table that PostgreSQL finds under this one's name. If that belongs to an
   * outer query, this one gets another name in SQLite.
   */
  CommonTable meantHere() {
    Scope outer = scope.outer();
    CommonTable next = isVisible() || outer == null ? null : outer.commonTable(name());
    CommonTable meant = next == null ? null : next.meantHere();
    if (meant == null || !meant.isVisible()) {
      return this;
    }
    otherName = "lockstep_common_" + tree.nameSpan().start();
    return meant;
  }

  @Nullable String otherName() {
    return otherName;
  }

  /** SQLite seeks the outer columns of a common table where the table is used. */
  void checkUse(Scope use, Span place) throws StatementException {
    for (Reference column : isBeingBound() ? List.<Reference>of() : correlations) {
      if (!use.findsQualified(column)) {
        throw queries
            .expressions()
            .located(
                Refusal.unsupported(
                    "another table named %s hides the one that %s reads; give it another alias"
                        .formatted(column.source().alias(), name())),
                place);
      }
      use.noteUse(column);
    }
  }

  /** Returns null while the table is being bound. */
  @Nullable BoundQuery query() {
    return query;
  }

  /** Notes that the rows are needed first. If they are materialized, later uses read no table. */
  void noteComputedFirst() {
    if (tree.materialized()) {
      tablesRead.clear();
    }
  }

  private boolean isBeingBound() {
    return isBegun && query == null;
  }

  Relation relation() throws StatementException, SQLException {
    if (isBeingBound()) {
      return assumeForRecursion();
    } else if (query == null) {
      isBegun = true;
      query =
          queries.noting(
              tablesRead,
              () ->
                  queries.query(
                      tree.query(),
                      Scope.ofCommonTable(scope, correlations),
                      first -> firstSelect = first.renamed(names(first)).nullable()));
      Widths.checkNames(tree, query.result());
      if (assumed != null) {
        checkAssumption(assumed, query.result());
      }
    }
    queries.tablesRead().addAll(tablesRead);
    return query.result().renamed(names(query.result()));
  }

  /** A list may name only the first columns. The others keep their names. */
  private List<String> names(Relation rows) {
    List<String> names = new ArrayList<>(tree.columns());
    Select first = tree.query().selects().get(0);
    boolean hasStar =
        first.outputs().stream().anyMatch(each -> each.expression().form() == Form.STAR);
    for (int i = names.size(); i > 0 && rows.complete() && i < rows.columns().size(); i++) {
      String implied = hasStar || first.isValues() ? null : ImpliedNames.of(first.outputs().get(i));
      names.add(implied == null ? rows.columns().get(i).name() : implied);
    }
    return names;
  }

  /** Widens the types of the first SELECT, since a value such as {@code n + 1} grows each time. */
  private Relation assumeForRecursion() throws StatementException {
    if (firstSelect == null) {
      throw Refusal.of(SqlState.INVALID_RECURSION, "circular reference: " + tree.name());
    }
    assumed =
        new Relation(
            firstSelect.columns().stream().map(each -> each.withType(grown(each.type()))).toList(),
            firstSelect.complete());
    return assumed;
  }

  private static SqlType grown(SqlType type) {
    return switch (type.kind()) {
      case NULL -> SqlType.DYNAMIC;
      case BOOLEAN, DATE, CUSTOM -> type;
      case INTEGER -> type.withMagnitude(SqlType.LONG_MAGNITUDE);
      case TIME, TIMESTAMP -> type.withScale(Math.max(type.scale(), SqlType.TIME.scale()));
      default -> SqlType.of(type.kind()).withParameters(type.parameters());
    };
  }

  private void checkAssumption(Relation start, Relation result) throws StatementException {
    for (int i = 0; i < start.columns().size(); i++) {
      SqlType first = start.type(i);
      SqlType all = result.type(i);
      boolean holds =
          first.isUntyped()
              ? !all.is(SqlType.Kind.DECIMAL) && !all.isInterval()
              : all.isUntyped() || all.is(first.kind());
      if (!holds) {
        throw Refusal.of(
            SqlState.DATATYPE_MISMATCH,
            "column %s of the recursive query %s begins as %s but becomes %s; cast its first value"
                .formatted(
                    start.columns().get(i).name(),
                    tree.name(),
                    first.description(),
                    all.description()));
      }
    }
  }
}
