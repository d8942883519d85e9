package dev.lockstep.sql.bind;

import dev.lockstep.sql.bind.tree.Bound;
import dev.lockstep.sql.bind.tree.BoundChange;
import dev.lockstep.sql.bind.tree.BoundFrom;
import dev.lockstep.sql.bind.tree.BoundQuery;
import dev.lockstep.sql.bind.tree.BoundSelect;
import dev.lockstep.sql.bind.tree.Relation;
import dev.lockstep.sql.bind.tree.Results;
import dev.lockstep.sql.bind.tree.Rows;
import dev.lockstep.sql.bind.tree.Source;
import dev.lockstep.sql.catalog.Catalog;
import dev.lockstep.sql.catalog.CatalogTable;
import dev.lockstep.sql.catalog.ConstraintNames;
import dev.lockstep.sql.catalog.Exclusions;
import dev.lockstep.sql.catalog.RequiredKey;
import dev.lockstep.sql.catalog.TableModel;
import dev.lockstep.sql.runtime.error.Refusal;
import dev.lockstep.sql.runtime.error.SqlState;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.syntax.Definition.Event;
import dev.lockstep.sql.syntax.Expression;
import dev.lockstep.sql.syntax.Expression.Form;
import dev.lockstep.sql.syntax.ObjectName;
import dev.lockstep.sql.syntax.QueryTree;
import dev.lockstep.sql.syntax.QueryTree.Join;
import dev.lockstep.sql.syntax.QueryTree.Output;
import dev.lockstep.sql.syntax.StatementTree;
import dev.lockstep.sql.syntax.text.QualifiedName;
import dev.lockstep.sql.syntax.text.Span;
import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.type.Casts;
import dev.lockstep.sql.type.Site;
import dev.lockstep.sql.type.Typed;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Binds one INSERT, UPDATE, DELETE or MERGE. */
final class ChangeBinder {
  private final QueryBinder queries;
  private final ExpressionBinder expressions;
  private final StatementTree.Target target;
  private final CatalogTable table;
  private final Relation columns;
  private final Scope outer;
  private final List<BoundQuery.CommonTable> with;

  ChangeBinder(QueryBinder queries, StatementTree.Target target, CatalogTable table, Scope scope)
      throws StatementException, SQLException {
    this.queries = queries;
    this.expressions = queries.expressions();
    this.target = target;
    this.table = table;
    this.columns = queries.tables().relation(table);
    this.outer = new Scope(scope);
    this.with = queries.with(target.with(), outer);
  }

  BoundChange insert(StatementTree.Insert insert) throws StatementException, SQLException {
    QueryTree tree = insert.rows();
    for (String name : insert.columns()) {
      requireColumn(
          name,
          "table " + target.table() + " has no column named " + name,
          new Span(target.span().end(), insert.source().start()));
    }
    List<BoundChange.Target> targets = targets(insert.columns(), tree);
    boolean assignsEachRow =
        tree != null && tree.hasIndependentResults() && tree.orderBy().isEmpty();
    BoundQuery rows = null;
    if (assignsEachRow) {
      rows = queries.separateRows(tree, outer);
      Widths.checkInsert(insert, targets.size(), rows.result());
      for (BoundSelect row : rows.selects()) {
        check(targets, row.results().values());
      }
    } else if (tree != null) {
      rows = queries.query(tree, outer);
      Widths.checkInsert(insert, targets.size(), rows.result());
      check(targets, Rows.valuesOf(rows.result()));
    }
    if (tree != null && tree.with().isEmpty()) {
      commonTableTestedBy(tree.selects().get(0).where()).ifPresent(CommonTable::noteComputedFirst);
    }
    List<BoundChange.Upsert> upserts = new ArrayList<>();
    for (StatementTree.Upsert upsert : insert.upserts()) {
      upserts.add(upsert(upsert));
    }
    return new BoundChange.Insert(
        insert,
        expressions.source(),
        expressions.site(),
        table,
        with,
        targets,
        rows,
        assignsEachRow,
        referringKey(),
        upserts,
        returning(
            insert.returning(),
            List.of(),
            (earlier, value) -> earlier.beforeInsert(insert, value)));
  }

  /** Without a list of columns, rows that are shorter than the table fill its first columns. */
  private List<BoundChange.Target> targets(List<String> listed, @Nullable QueryTree rows)
      throws StatementException, SQLException {
    if (!listed.isEmpty()) {
      return targets(listed);
    }
    List<Output> row = rows == null ? List.of() : rows.selects().get(0).outputs();
    boolean isCounted =
        !row.isEmpty() && row.stream().noneMatch(value -> value.expression().form() == Form.STAR);
    return targets(
        table.insertable().stream()
            .limit(isCounted ? row.size() : Long.MAX_VALUE)
            .map(CatalogTable.Column::name)
            .toList());
  }

  BoundChange merge(StatementTree.Merge merge) throws StatementException, SQLException {
    Scope scope = new Scope(outer);
    FromBinder sources = new FromBinder(queries, List.of(merge.source()), scope, outer);
    List<BoundChange.Target> targets = List.of();
    BoundQuery values = null;
    RequiredKey key = referringKey();
    // A row that is not matched sees only the source.
    if (merge.values() != null) {
      targets = targets(merge.columns(), null);
      values = queries.separateRows(merge.values(), scope);
      check(targets, values.first().results().values());
      if (key != null && targets.stream().noneMatch(each -> key.isNamed(each.name()))) {
        throw Refusal.of(
            SqlState.NOT_NULL_VIOLATION,
            "MERGE gives no value for " + table.name() + "." + key.column());
      }
    }
    scope.add(new Source(target.alias(), columns), List.of());
    Expression deletion = merge.deletion() == null ? null : merge.deletion().condition();
    return new BoundChange.Merge(
        merge,
        expressions.source(),
        expressions.site(),
        table,
        with,
        sources.finish(),
        set(merge.assignments(), scope),
        hasRowid(),
        queries.values(Stream.ofNullable(deletion).toList(), scope),
        targets,
        values,
        key,
        returning(
            merge.returning(), List.of(merge.source()), (earlier, value) -> earlier.refuse()));
  }

  /** Whether a subquery can read the target's rowid, which no other name hides. */
  private boolean hasRowid() throws SQLException {
    Catalog catalog = expressions.site().catalog();
    return catalog.isTable(table.name())
        && !catalog.isWithoutRowid(table.name())
        && table.column("_rowid_") == null
        && outer.commonTable(table.name()) == null;
  }

  /** Returns the columns of the key that ON CONFLICT ON CONSTRAINT names. */
  private List<Relation.Column> keyColumns(@Nullable ObjectName constraint)
      throws StatementException, SQLException {
    if (constraint == null) {
      return List.of();
    }
    TableModel.Clause key =
        table.createTable() == null
            ? null
            : new ConstraintNames(TableModel.of(table.createTable())).find(constraint.name());
    List<String> names =
        key != null
                && (key.kind() == TableModel.Kind.PRIMARY_KEY
                    || key.kind() == TableModel.Kind.UNIQUE)
            ? key.columns()
            : expressions
                .site()
                .catalog()
                .uniqueIndexes(table.name())
                .get(QualifiedName.beside(table.name(), constraint.name()));
    if (names == null) {
      throw expressions.located(
          Refusal.of(
              SqlState.UNDEFINED_OBJECT,
              table.name() + " has no primary key or unique constraint " + constraint.name()),
          constraint.span());
    }
    return names.stream().map(name -> Objects.requireNonNull(columns.column(name))).toList();
  }

  /** A BEFORE trigger may still supply the key, so the check is then left to its folding. */
  private @Nullable RequiredKey referringKey() throws SQLException {
    RequiredKey key = RequiredKey.ofInsert(table);
    return key == null || hasFoldedTrigger(Event.INSERT) ? null : key;
  }

  private @Nullable RequiredKey updatedKey() throws SQLException {
    Site site = expressions.site();
    RequiredKey key =
        site.destination() == Site.Destination.STATEMENT ? RequiredKey.ofUpdate(table) : null;
    return key == null || hasFoldedTrigger(Event.UPDATE) ? null : key;
  }

  private boolean hasFoldedTrigger(Event event) throws SQLException {
    return expressions.site().catalog().routines().triggersOf(table.name()).stream()
        .anyMatch(trigger -> trigger.isFolded() && trigger.events().contains(event));
  }

  private BoundChange.Upsert upsert(StatementTree.Upsert upsert)
      throws StatementException, SQLException {
    Scope scope = Scope.of(target.alias(), columns, outer);
    // SQLite finds the index only if the expressions are those that CREATE INDEX has stored.
    Site site = expressions.site();
    expressions.moveTo(site.with(Site.Destination.TABLE));
    List<Bound> index = queries.values(upsert.index(), scope);
    expressions.moveTo(site);
    scope.addQualified(new Source("excluded", columns));
    List<String> exclusions = skippedExclusions(upsert);
    return new BoundChange.Upsert(
        exclusions,
        index,
        exclusions.isEmpty() ? keyColumns(upsert.constraint()) : List.of(),
        set(upsert.assignments(), scope),
        queries.ofOneRow(upsert.clauses(), scope));
  }

  /** Returns the exclusion constraints whose violations an ON CONFLICT covers. */
  private List<String> skippedExclusions(StatementTree.Upsert upsert)
      throws StatementException, SQLException {
    ObjectName named = upsert.constraint();
    boolean doesNothing = upsert.assignments().isEmpty();
    if (named == null && (upsert.key() != null || !doesNothing)) {
      return List.of();
    }
    List<String> names =
        Exclusions.namesOn(table.name(), expressions.site().catalog()).stream()
            .filter(
                name -> named == null || SqlNames.same(QualifiedName.localPart(name), named.name()))
            .toList();
    if (!names.isEmpty() && !doesNothing) {
      throw Refusal.of(
          SqlState.WRONG_OBJECT_TYPE,
          "ON CONFLICT DO UPDATE not supported with exclusion constraints");
    } else if (!names.isEmpty() && expressions.site().destination() == Site.Destination.TRIGGER) {
      throw Refusal.unsupported(
          "ON CONFLICT cannot cover an exclusion constraint here; let the trigger execute a"
              + " function");
    }
    return names;
  }

  BoundChange searched(StatementTree.SearchedChange change)
      throws StatementException, SQLException {
    Scope scope = new Scope(outer);
    FromBinder sources = new FromBinder(queries, change.from(), scope, outer);
    Source changed = new Source(target.alias(), columns);
    scope.add(changed, List.of());
    BoundFrom from = sources.finish();
    new Placement(scope).checkSingleRow(from.expressions());
    boolean isJoinedDelete = change instanceof StatementTree.Delete && !change.from().isEmpty();
    Set<String> read = new HashSet<>();
    List<BoundChange.Assignment> assignments =
        queries.noting(read, () -> set(change.assignments(), scope));
    List<Expression> clauses = new ArrayList<>(Stream.ofNullable(change.where()).toList());
    clauses.addAll(change.orderBy());
    List<Bound> conditions = queries.values(clauses, scope);
    new Placement(scope)
        .checkSingleRow(conditions.subList(0, conditions.size() - change.orderBy().size()));
    commonTableTestedBy(change.where()).ifPresent(CommonTable::noteComputedFirst);
    boolean findsOneRow =
        change.where() != null
            && changed.hasKeyFixedBy(conditions.get(0))
            && change.from().isEmpty();
    return new BoundChange.Searched(
        change,
        expressions.source(),
        expressions.site(),
        table,
        changed,
        with,
        from,
        assignments,
        assignments.isEmpty() ? null : updatedKey(),
        mayBeTable(read),
        isJoinedDelete && hasRowid(),
        conditions,
        queries.limits(change.limit(), scope),
        returning(
            change,
            scope,
            changed,
            (earlier, value) ->
                change instanceof StatementTree.Delete
                    ? earlier.beforeDelete(findsOneRow, value)
                    : earlier.beforeUpdate(change, value)));
  }

  /** Finds the table of {@code WHERE EXISTS (SELECT 1 FROM t)}, which precedes the first change. */
  private Optional<CommonTable> commonTableTestedBy(@Nullable Expression where) {
    Expression test = where == null ? null : where.ungrouped();
    if (test == null || test.form() != Form.EXISTS || !test.query().with().isEmpty()) {
      return Optional.empty();
    }
    List<Join> from = test.query().selects().get(0).from();
    return from.size() == 1
            && from.get(0).source() instanceof QueryTree.Named named
            && named.schema() == null
        ? Optional.ofNullable(outer.commonTable(named.name()))
        : Optional.empty();
  }

  /** Any view may read the table, now or after it is replaced. */
  private boolean mayBeTable(Set<String> names) throws SQLException {
    for (String name : names) {
      CatalogTable read = expressions.site().catalog().table(name);
      if (SqlNames.same(name, table.name()) || (read != null && read.view() != null)) {
        return true;
      }
    }
    return false;
  }

  private List<BoundChange.Assignment> set(List<StatementTree.Assignment> assignments, Scope scope)
      throws StatementException, SQLException {
    List<BoundChange.Assignment> bound = new ArrayList<>();
    for (StatementTree.Assignment assignment : assignments) {
      for (String name : assignment.columns()) {
        requireColumn(name, "no such column: " + name, assignment.span());
      }
      List<BoundChange.Target> targets = targets(assignment.columns());
      Bound value = queries.ofOneRow(List.of(assignment.value()), scope).get(0);
      Widths.checkAssignment(targets.size(), value);
      check(targets, targets.size() == 1 ? List.of(value) : Rows.valuesOf(value));
      bound.add(new BoundChange.Assignment(targets, value));
    }
    return bound;
  }

  private List<BoundChange.Target> targets(List<String> names)
      throws StatementException, SQLException {
    List<BoundChange.Target> targets = new ArrayList<>();
    for (String name : names) {
      targets.add(queries.tables().target(table, name));
    }
    return targets;
  }

  private void requireColumn(String name, String message, Span list) throws StatementException {
    if (table.column(name) == null && !Scope.isRowid(name)) {
      throw queries.errors().noColumn(message, name, columns, list);
    }
  }

  private static void check(List<BoundChange.Target> targets, List<? extends Typed> values)
      throws StatementException {
    for (int i = 0; i < Math.min(targets.size(), values.size()); i++) {
      Casts.checkAssignment(values.get(i), targets.get(i).type(), targets.get(i).label());
    }
  }

  /** Binds the RETURNING of an INSERT or a MERGE, which cannot read the joined tables. */
  private Results returning(List<Output> outputs, List<Join> joined, EarlierRows.Remedy remedy)
      throws StatementException, SQLException {
    for (Output output : outputs) {
      if (output.expression().contains(part -> isOfJoined(part, joined))) {
        throw joinedRefusal("in MERGE", output.expression().span());
      }
    }
    return returning(
        outputs,
        new ReturningBinder(queries, target, columns, outer, List.of(), List.of(), false),
        remedy);
  }

  /** Binds the RETURNING of an UPDATE or DELETE, whose other tables are in the scope. */
  private Results returning(
      StatementTree.SearchedChange change, Scope scope, Source changed, EarlierRows.Remedy remedy)
      throws StatementException, SQLException {
    List<Source> joined = scope.sources().stream().filter(each -> each != changed).toList();
    String obstacle = joined.isEmpty() ? null : obstacleToJoinedValues(change);
    boolean starHasJoined =
        !joined.isEmpty()
            && (change instanceof StatementTree.Delete
                || (obstacle == null && joined.stream().allMatch(each -> each.alias() != null)));
    ReturningBinder binder =
        new ReturningBinder(
            queries, target, columns, outer, joined, scope.slots(null), starHasJoined);
    Results results = returning(change.returning(), binder, remedy);
    for (Results.Item item : joined.isEmpty() ? List.<Results.Item>of() : results.items()) {
      List<Bound> parts = new ArrayList<>();
      item.values().forEach(value -> value.forEach(parts::add));
      if (parts.stream().anyMatch(binder::needsJoinedTable)) {
        throw joinedRefusal("as whole rows, in subqueries or without a name", item.tree().span());
      } else if (obstacle != null && parts.stream().anyMatch(Bound::isReturnedFromJoin)) {
        throw joinedRefusal(obstacle, item.tree().span());
      }
    }
    return results;
  }

  /** The joined values are held under the changed row's rowid, while SET is computed. */
  private @Nullable String obstacleToJoinedValues(StatementTree.SearchedChange change)
      throws SQLException {
    if (!hasRowid()) {
      return "beside a view, or a table without a rowid";
    } else if (change.assignments().stream()
        .flatMap(each -> each.columns().stream())
        .anyMatch(this::isRowid)) {
      return "while the primary key changes";
    }
    return change instanceof StatementTree.Delete
            || change.assignments().stream().anyMatch(each -> each.columns().size() == 1)
        ? null
        : "if SET only assigns lists of columns";
  }

  private boolean isRowid(String name) {
    CatalogTable.Column column = table.column(name);
    return column == null || column.rowid();
  }

  private StatementException joinedRefusal(String where, Span place) {
    return expressions.located(
        Refusal.unsupported(
            "RETURNING cannot read joined tables %s; return columns of %s, or use a subquery"
                .formatted(where, target.alias())),
        place);
  }

  private Results returning(List<Output> outputs, ReturningBinder binder, EarlierRows.Remedy remedy)
      throws StatementException, SQLException {
    Scope scope = binder.scope();
    Set<String> read = new HashSet<>();
    Results results = queries.noting(read, () -> binder.bind(outputs, scope));
    new Placement(scope).checkSingleRow(results.values());
    return read.contains(SqlNames.lower(table.name()))
        ? new EarlierRows(queries, target, table, scope).shownTo(results, remedy)
        : results;
  }

  private boolean isOfJoined(Expression node, List<Join> joined) {
    String table = node.qualifier();
    return table != null
        && !SqlNames.same(table, target.alias())
        && joined.stream().anyMatch(join -> SqlNames.same(table, join.name()));
  }
}
