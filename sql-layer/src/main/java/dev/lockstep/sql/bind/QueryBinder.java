package dev.lockstep.sql.bind;

import dev.lockstep.sql.bind.tree.Bound;
import dev.lockstep.sql.bind.tree.BoundFrom;
import dev.lockstep.sql.bind.tree.BoundQuery;
import dev.lockstep.sql.bind.tree.BoundSelect;
import dev.lockstep.sql.bind.tree.Lineage;
import dev.lockstep.sql.bind.tree.Relation;
import dev.lockstep.sql.bind.tree.Results;
import dev.lockstep.sql.bind.tree.Source;
import dev.lockstep.sql.catalog.CatalogTable;
import dev.lockstep.sql.runtime.error.Refusal;
import dev.lockstep.sql.runtime.error.SqlState;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.syntax.Expression;
import dev.lockstep.sql.syntax.Expression.Form;
import dev.lockstep.sql.syntax.Labels;
import dev.lockstep.sql.syntax.QueryTree;
import dev.lockstep.sql.syntax.QueryTree.Output;
import dev.lockstep.sql.syntax.QueryTree.Select;
import dev.lockstep.sql.syntax.text.Span;
import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.type.CommonTypes;
import dev.lockstep.sql.type.Site;
import dev.lockstep.sql.type.SqlType;
import dev.lockstep.sql.type.function.DomainCasts;
import dev.lockstep.sql.type.function.SetFunctions;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Binds the queries of one text. */
final class QueryBinder {
  /** A part of the work. */
  interface Step<T> {
    T run() throws StatementException, SQLException;
  }

  private final Tables tables;
  private final ExpressionBinder expressions;
  private final NameBinder names;
  private final NameErrors errors;

  /** The implied names that label results, by the spans of those. */
  private Map<Span, String> impliedNames = Map.of();

  /** The lower-case names of the tables and views that have been read, also through others. */
  private Set<String> tablesRead = new HashSet<>();

  /** Null unless only the names are bound. */
  private @Nullable MentionRecorder recorder;

  QueryBinder(String sql, Site site, Tables tables) {
    this.tables = tables;
    this.expressions = new ExpressionBinder(sql, site, this);
    this.errors = new NameErrors(expressions);
    this.names = new NameBinder(expressions, errors);
  }

  ExpressionBinder expressions() {
    return expressions;
  }

  NameBinder names() {
    return names;
  }

  NameErrors errors() {
    return errors;
  }

  void setImpliedNames(Map<Span, String> bySpan) {
    impliedNames = bySpan;
  }

  /** Makes this binder record what the names refer to, and neither type nor check anything. */
  MentionRecorder recordMentions() {
    recorder = new MentionRecorder(this);
    return recorder;
  }

  @Nullable MentionRecorder recorder() {
    return recorder;
  }

  Tables tables() {
    return tables;
  }

  BoundQuery query(QueryTree query, Scope outer) throws StatementException, SQLException {
    return query(query, outer, first -> {});
  }

  /** Tells the columns of the first SELECT as soon as they are known, for a recursion. */
  BoundQuery query(QueryTree query, Scope outer, Consumer<Relation> afterFirstSelect)
      throws StatementException, SQLException {
    return bind(query, outer, ResultBinder.Kind.LABELLED, afterFirstSelect);
  }

  /** Binds a query that stands in an expression. */
  BoundQuery subquery(QueryTree query, Scope outer) throws StatementException, SQLException {
    boolean takesRow = query.selects().size() == 1 && !query.selects().get(0).mergesRows();
    return bind(
        query,
        outer,
        takesRow ? ResultBinder.Kind.OF_SUBQUERY : ResultBinder.Kind.LABELLED,
        first -> {});
  }

  private BoundQuery bind(
      QueryTree query, Scope outer, ResultBinder.Kind kind, Consumer<Relation> afterFirstSelect)
      throws StatementException, SQLException {
    Scope common = new Scope(outer);
    List<BoundQuery.CommonTable> with = with(query.with(), common);
    List<BoundSelect> selects = new ArrayList<>();
    List<Scope> scopes = new ArrayList<>();
    for (Select select : query.selects()) {
      Scope scope = new Scope(common);
      scopes.add(scope);
      selects.add(select(select, kind, scope, common));
      if (selects.size() == 1) {
        afterFirstSelect.accept(selects.get(0).results().relation());
      }
    }
    Widths.checkCompound(query, selects);
    Relation result = union(selects);
    BoundSelect first = selects.get(0);
    boolean keepsRows = selects.size() == 1 && !first.tree().mergesRows() && !first.hasAggregate();
    OrderBinder order = new OrderBinder(this, scopes, first.results(), result, keepsRows);
    List<BoundQuery.SortKey> orderBy = new ArrayList<>();
    if (recorder != null) {
      recorder.sortKeys(query);
    }
    for (Expression key : query.orderBy()) {
      orderBy.add(order.bind(key));
    }
    for (int i = 0; i < selects.size(); i++) {
      check(selects.get(i), selects.size() == 1 ? orderBy : List.of(), scopes.get(i));
    }
    return new BoundQuery(
        query, expressions.source(), with, selects, orderBy, limits(query.limit(), common), result);
  }

  /**
   * Binds rows that need no common type, since each is assigned to columns. They are not sorted.
   */
  BoundQuery separateRows(QueryTree query, Scope outer) throws StatementException, SQLException {
    Scope common = new Scope(outer);
    List<BoundQuery.CommonTable> with = with(query.with(), common);
    List<BoundSelect> rows = new ArrayList<>();
    for (Select select : query.selects()) {
      Scope scope = new Scope(common);
      BoundSelect row = select(select, ResultBinder.Kind.LABELLED, scope, common);
      check(row, List.of(), scope);
      rows.add(row);
    }
    Widths.checkCompound(query, rows);
    return new BoundQuery(
        query,
        expressions.source(),
        with,
        rows,
        List.of(),
        limits(query.limit(), common),
        rows.get(0).results().relation());
  }

  private void check(BoundSelect select, List<BoundQuery.SortKey> orderBy, Scope scope)
      throws StatementException {
    if (recorder != null) {
      recorder.results(select, scope);
      return;
    } else if (!expressions.site().isStored()) {
      new Placement(scope).check(select, orderBy);
      // The scale of a stored function's result is known only after its body is folded in.
      if (expressions.storedCalls() == null) {
        Frames.check(select, orderBy);
      }
    }
    Grouping.check(select, orderBy, scope);
    DistinctOn.check(select, orderBy, expressions);
  }

  /** Binds a WITH clause, and adds its tables to the scope. */
  List<BoundQuery.CommonTable> with(List<QueryTree.CommonTable> clause, Scope scope)
      throws StatementException, SQLException {
    List<CommonTable> declared = new ArrayList<>();
    for (QueryTree.CommonTable tree : clause) {
      CommonTable table = new CommonTable(tree, scope, this);
      declared.add(table);
      scope.addCommonTable(tree.name(), table);
      if (recorder != null) {
        recorder.declareSource(tree.name());
      }
    }
    List<BoundQuery.CommonTable> bound = new ArrayList<>();
    for (CommonTable table : declared) {
      bound.add(table.bind());
    }
    return bound;
  }

  private BoundSelect select(Select select, ResultBinder.Kind kind, Scope scope, Scope outer)
      throws StatementException, SQLException {
    for (Output output : select.outputs()) {
      if (output.alias() != null) {
        scope.addAlias(output.alias(), output.expression());
      }
    }
    FromBinder from = new FromBinder(this, select.from(), scope, outer);
    from.addSetsOf(select);
    scope.setWhere(select.where());
    scope.setGroupingSets(select.hasGroupingSets());
    Results results =
        new ResultBinder(this, scope)
            .bind(select.outputs(), select.isValues() ? ResultBinder.Kind.VALUES : kind);
    if (hasGroupingSets(select)) {
      results = withOptionalKeys(results);
    }
    scope.setResults(results.relation());
    for (Results.Item item : results.items()) {
      // The lowering turns the label of any result but a column into an alias.
      if (item.tree().expression().form() != Form.COLUMN && !item.label().isEmpty()) {
        scope.addAlias(item.label(), item.tree().expression());
      }
    }
    names.standard().noteGroupKeys(select.groupBy(), false, results, scope);
    Aggregates aggregates = new Aggregates(scope);
    BoundFrom sources = from.finish();
    List<Bound> clauses = new DistinctOn(this, select, results, scope).keys();
    List<Expression> written = select.clauses();
    clauses.addAll(values(written.subList(clauses.size(), written.size()), scope));
    return new BoundSelect(
        select,
        sources,
        results,
        clauses,
        results.values().stream().anyMatch(value -> aggregates.firstIn(value) != null));
  }

  private static boolean hasGroupingSets(Select select) {
    return select.groupBy().stream().anyMatch(key -> key.form() == Form.GROUPING);
  }

  /** A grouping set gives NULL for the keys that it lacks. */
  private static Results withOptionalKeys(Results results) {
    List<Relation.Column> columns = new ArrayList<>();
    for (Bound value : results.values()) {
      Relation.Column column = results.relation().columns().get(columns.size());
      columns.add(value.isAggregate() ? column : column.nullable());
    }
    return new Results(results.items(), new Relation(columns, results.relation().complete()));
  }

  private static Relation union(List<BoundSelect> selects) throws StatementException {
    Relation first = selects.get(0).results().relation();
    if (selects.size() == 1) {
      return first;
    }
    List<List<Bound>> known = new ArrayList<>();
    for (BoundSelect select : selects) {
      Relation own = select.results().relation();
      if (own.complete() && own.columns().size() == first.columns().size()) {
        known.add(select.results().values().stream().map(ExpressionBinder::checked).toList());
      }
    }
    List<Relation.Column> columns = new ArrayList<>();
    for (Relation.Column column : first.columns()) {
      int index = columns.size();
      List<Bound> values = known.stream().map(row -> row.get(index)).toList();
      SqlType type = CommonTypes.of(values);
      Lineage lineage = known.size() == selects.size() ? Lineage.of(values) : Lineage.UNKNOWN;
      boolean isOptional = selects.stream().anyMatch(each -> hasGroupingSets(each.tree()));
      columns.add(
          column
              .withType(known.size() == selects.size() ? type : SqlType.DYNAMIC)
              .withLineage(isOptional ? lineage.optional() : lineage)
              .withNotNull(
                  selects.stream().allMatch(each -> each.results().relation().isNotNull(index))));
    }
    return new Relation(columns, first.complete());
  }

  /** Binds the expressions of LIMIT and OFFSET. */
  List<Bound> limits(QueryTree.Limit limit, Scope scope) throws StatementException, SQLException {
    for (Expression rows : limit.expressions()) {
      // LIMIT -1 is SQLite's way to say LIMIT ALL.
      if (limit.standardSpelling() != null
          && rows.form() == Form.NUMBER
          && rows.name().startsWith("-")) {
        throw expressions.located(
            Refusal.of(SqlState.INVALID_PARAMETER_VALUE, "a number of rows cannot be negative"),
            rows.span());
      }
    }
    return values(limit.expressions(), scope);
  }

  /** Binds whole expressions of clauses. */
  List<Bound> values(List<Expression> nodes, Scope scope) throws StatementException, SQLException {
    List<Bound> values = new ArrayList<>(nodes.size());
    for (Expression node : nodes) {
      values.add(expressions.requireValue(expressions.root(node, scope)));
    }
    return values;
  }

  /** Binds expressions that are computed from one row, and so cannot aggregate. */
  List<Bound> ofOneRow(List<Expression> nodes, Scope scope)
      throws StatementException, SQLException {
    List<Bound> values = values(nodes, scope);
    new Placement(scope).checkSingleRow(values);
    return values;
  }

  /** Returns the name of a result. */
  String label(Output output, Scope scope) {
    String implied = expressions.inliner().isInlining() ? null : impliedNames.get(output.span());
    return implied == null
        ? Labels.of(
            output,
            expressions.source(),
            node -> DomainCasts.isCastToDomain(node, expressions.site()),
            node -> SetFunctions.isCall(node) || isOfReturnedAlias(node, scope))
        : implied;
  }

  private static boolean isOfReturnedAlias(Expression node, Scope scope) {
    Source source = node.qualifier() == null ? null : scope.source(node.qualifier());
    return source != null && source.role() == Source.Role.RETURNED_ALIAS;
  }

  /** Returns the table or view that a place of the text names. */
  CatalogTable table(@Nullable String schema, String name, Span place, Scope scope)
      throws StatementException, SQLException {
    CatalogTable table = expressions.site().catalog().table(name);
    if (table == null) {
      throw errors.noTable(schema, name, place, scope);
    }
    errors.note(table);
    return table;
  }

  /** Returns the columns of a table or view that the statement reads. */
  Relation read(CatalogTable table) throws StatementException, SQLException {
    Relation relation = tables.relation(table);
    tablesRead.add(SqlNames.lower(table.name()));
    tablesRead.addAll(tables.readBy(table));
    return relation;
  }

  Set<String> tablesRead() {
    return tablesRead;
  }

  /** Runs a step, and collects the tables that it reads. */
  <T> T noting(Set<String> read, Step<T> step) throws StatementException, SQLException {
    Set<String> all = tablesRead;
    tablesRead = read;
    try {
      return step.run();
    } finally {
      all.addAll(read);
      tablesRead = all;
    }
  }
}
