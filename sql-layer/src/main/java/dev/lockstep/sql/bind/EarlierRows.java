package dev.lockstep.sql.bind;

import dev.lockstep.sql.bind.tree.Bound;
import dev.lockstep.sql.bind.tree.Reference;
import dev.lockstep.sql.bind.tree.Results;
import dev.lockstep.sql.bind.tree.Subquery;
import dev.lockstep.sql.bind.tree.WholeRow;
import dev.lockstep.sql.catalog.Catalog;
import dev.lockstep.sql.catalog.CatalogTable;
import dev.lockstep.sql.catalog.Routines;
import dev.lockstep.sql.runtime.error.Refusal;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.syntax.Definition.Event;
import dev.lockstep.sql.syntax.Expression;
import dev.lockstep.sql.syntax.Expression.Form;
import dev.lockstep.sql.syntax.QueryTree;
import dev.lockstep.sql.syntax.Resolution;
import dev.lockstep.sql.syntax.StatementTree;
import dev.lockstep.sql.syntax.Template;
import dev.lockstep.sql.syntax.TreeWalker;
import dev.lockstep.sql.syntax.routine.FunctionTrigger;
import dev.lockstep.sql.syntax.routine.Routine;
import dev.lockstep.sql.syntax.text.Span;
import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.type.function.Application;
import dev.lockstep.sql.type.paraphrase.Name;
import dev.lockstep.sql.type.paraphrase.Paraphrases;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Lets the subqueries of RETURNING see the changed table as it was before the statement, as in
 * PostgreSQL. SQLite shows them the changes so far. Where it cannot hide those, the statement is
 * refused.
 */
final class EarlierRows extends TreeWalker<RuntimeException> {
  /** Treats a result that has a subquery, in the way that suits the kind of statement. */
  interface Remedy {
    Bound apply(EarlierRows earlier, Bound value) throws StatementException, SQLException;
  }

  private final ExpressionBinder expressions;
  private final Tables tables;
  private final StatementTree.Target target;
  private final CatalogTable table;

  /** The scope of RETURNING, which has the changed row. */
  private final Scope scope;

  /** The names in FROM clauses. */
  private final List<QueryTree.Named> sources = new ArrayList<>();

  private final Set<Span> ignoredStars = new HashSet<>();

  /** Whether a source has the name by which RETURNING knows the changed row. */
  private boolean hidesRow;

  /** Whether a subquery uses columns that it does not name. */
  private boolean hidesColumns;

  EarlierRows(QueryBinder queries, StatementTree.Target target, CatalogTable table, Scope scope) {
    this.expressions = queries.expressions();
    this.tables = queries.tables();
    this.target = target;
    this.table = table;
    this.scope = scope;
  }

  /** Takes a RETURNING clause that reads the table. */
  Results shownTo(Results results, Remedy remedy) throws StatementException, SQLException {
    results.items().stream().filter(item -> !item.isStar()).forEach(item -> output(item.tree()));
    require(readsDirectly());
    List<Results.Item> items = new ArrayList<>();
    for (Results.Item item : results.items()) {
      boolean hasSubquery = item.tree().expression().contains(part -> part.query() != null);
      items.add(
          hasSubquery
              ? new Results.Item(
                  item.tree(), List.of(remedy.apply(this, item.values().get(0))), item.label())
              : item);
    }
    return new Results(items, results.relation());
  }

  Bound refuse() throws StatementException {
    throw refusal();
  }

  /** Hides the only row of an INSERT from a result. */
  Bound beforeInsert(StatementTree.Insert insert, Bound value)
      throws StatementException, SQLException {
    QueryTree rows = insert.rows();
    boolean addsOneRow =
        (rows == null || (rows.selects().size() == 1 && rows.selects().get(0).from().isEmpty()))
            && insert.target().resolution() != Resolution.REPLACE
            && insert.upserts().stream().allMatch(upsert -> upsert.assignments().isEmpty());
    require(addsOneRow);
    return overOtherRows(List.of(), value);
  }

  /** Shows a result the only row of a DELETE. */
  Bound beforeDelete(boolean findsOneRow, Bound value) throws StatementException, SQLException {
    require(findsOneRow && !cascadesToItself());
    List<Name> deleted =
        table.columns().stream().map(column -> Name.of(table.name(), column.name())).toList();
    return overOtherRows(deleted, value);
  }

  /** Accepts a result whose subqueries read only columns that an UPDATE leaves alone. */
  Bound beforeUpdate(StatementTree.SearchedChange update, Bound value)
      throws StatementException, SQLException {
    require(!hidesColumns);
    Set<String> changing = new HashSet<>();
    update
        .assignments()
        .forEach(each -> each.columns().forEach(name -> changing.add(SqlNames.lower(name))));
    Routines routines = catalog().routines();
    for (FunctionTrigger trigger : routines.triggersOf(table.name())) {
      if (trigger.isFolded() && trigger.events().contains(Event.UPDATE)) {
        Routine function = routines.withoutInputs(trigger.function());
        table.columns().stream()
            .filter(column -> function == null || function.mayAssignToRow(column.name()))
            .forEach(column -> changing.add(SqlNames.lower(column.name())));
      }
    }
    // A new key may cascade.
    require(
        table.columns().stream()
            .noneMatch(
                each -> each.primaryKey() > 0 && changing.contains(SqlNames.lower(each.name()))));
    table.columns().stream()
        .filter(CatalogTable.Column::generated)
        .forEach(column -> changing.add(SqlNames.lower(column.name())));
    List<Bound> parts = new ArrayList<>();
    value.forEach(parts::add);
    require(parts.stream().noneMatch(part -> mayRead(part, changing)));
    return value;
  }

  private boolean mayRead(Bound node, Set<String> columns) {
    return node.meaning() instanceof WholeRow
        || (node.meaning() instanceof Reference name
            && !scope.owns(name)
            && columns.contains(SqlNames.lower(node.name()))
            && SqlNames.same(name.column().label(), table.name() + "." + node.name()));
  }

  /** Whether the clause reads the table only by its bare name, and not through other queries. */
  private boolean readsDirectly() throws SQLException {
    for (QueryTree.Named source : sources) {
      CatalogTable read = catalog().table(source.name());
      if ((source.schema() != null && SqlNames.same(source.name(), table.name()))
          || (read != null && tables.readBy(read).contains(SqlNames.lower(table.name())))
          || target.with().stream()
              .anyMatch(common -> SqlNames.same(common.name(), source.name()))) {
        return false;
      }
    }
    return true;
  }

  private boolean cascadesToItself() throws SQLException {
    return catalog().referencesTo(table.name()).stream()
        .anyMatch(key ->
            SqlNames.same(key.child(), table.name())
                && !List.of("NO ACTION", "RESTRICT").contains(key.onDelete()));
  }

  /** Puts a result under a common table that has the table's name and other rows. */
  private Bound overOtherRows(List<Name> deleted, Bound value)
      throws StatementException, SQLException {
    require(
        catalog().isTable(table.name())
            && !catalog().isWithoutRowid(table.name())
            && table.column("_rowid_") == null);
    // SQLite resolves the names of a common table where it is used, so one source could see
    // another.
    List<Bound> parts = new ArrayList<>();
    value.forEach(parts::add);
    require(!hidesRow || parts.stream().filter(Bound::isSubquery).allMatch(EarlierRows::isFlat));
    List<Bound> operands = List.of(value);
    Template definition = Paraphrases.overOtherRows(Name.of(table.name()), deleted);
    Application call =
        new Application(
            "RETURNING", value.written(), operands, List.of(), operands, expressions.site());
    return expressions.inliner().inline(definition, call, scope).inlinedFor(value.written());
  }

  private static boolean isFlat(Bound subquery) {
    return ((Subquery) subquery.meaning())
        .expressions().stream().noneMatch(each -> each.contains(Bound::isSubquery));
  }

  private void require(boolean isPossible) throws StatementException {
    if (!isPossible) {
      throw refusal();
    }
  }

  private StatementException refusal() {
    return Refusal.unsupported(
        "a subquery in RETURNING would see the changes to "
            + table.name()
            + "; read the earlier rows with SELECT … FOR UPDATE, in the same transaction");
  }

  private Catalog catalog() {
    return expressions.site().catalog();
  }

  @Override
  public void expression(Expression node) {
    if (node.form() == Form.EXISTS && node.query().selects().size() == 1) {
      node.query().selects().get(0).outputs().forEach(output -> ignoredStars.add(output.span()));
    }
    hidesColumns |= node.form() == Form.STAR && !ignoredStars.contains(node.span());
    super.expression(node);
  }

  @Override
  protected void commonTable(QueryTree.CommonTable common) {
    hidesColumns |= !common.columns().isEmpty();
    super.commonTable(common);
  }

  @Override
  protected void join(QueryTree.Join join) {
    hidesColumns |= join.natural() || !join.using().isEmpty() || !join.columns().isEmpty();
    hidesRow |= SqlNames.same(table.name(), join.name());
    if (join.source() instanceof QueryTree.Named named) {
      sources.add(named);
    }
    super.join(join);
  }
}
