package dev.lockstep.sql.routine.fold;

import dev.lockstep.sql.catalog.Routines;
import dev.lockstep.sql.syntax.Expression;
import dev.lockstep.sql.syntax.ParsedStatement;
import dev.lockstep.sql.syntax.QueryTree;
import dev.lockstep.sql.syntax.StatementTree;
import dev.lockstep.sql.syntax.TreeWalker;
import dev.lockstep.sql.syntax.text.Span;
import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.type.function.SetFunctions;
import dev.lockstep.sql.type.function.StoredCall;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/** Finds a statement's calls of stored functions. Inner calls come before those around them. */
final class CallSites extends TreeWalker<RuntimeException> {

  /** A place in the statement that folding changes. */
  sealed interface Site {}

  /**
   * A call.
   *
   * @param source the entry of FROM that is the call; null for a call in an expression
   * @param rows the first entry of the nearest FROM clause, or null
   * @param statement the statement, or the step of a trigger, that has the call
   */
  record Invocation(
      String name,
      Span span,
      List<Expression> arguments,
      QueryTree.Join source,
      boolean isAfterOtherSource,
      QueryTree.Join rows,
      StatementTree statement)
      implements Site {}

  /** A result column with a call, which needs an alias to keep its label. */
  record Label(QueryTree.Output output) implements Site {}

  /**
   * A select list without FROM, whose set function makes several rows. A volatile body must mention
   * a column to run for each of them, so the query may need {@link #ADDED_FROM}.
   */
  record MissingFrom(List<QueryTree.Output> outputs) implements Site {}

  static final String ADDED_ALIAS = "lockstep_single";
  static final String ADDED_COLUMN = ADDED_ALIAS + ".lockstep_one";
  static final String ADDED_FROM = " FROM (SELECT 1 AS lockstep_one) AS " + ADDED_ALIAS;

  final List<Site> sites = new ArrayList<>();
  final List<QueryTree.CommonTable> commonTables = new ArrayList<>();

  /** The entries of FROM that name no common table. Views may have further calls. */
  final List<QueryTree.Join> namedSources = new ArrayList<>();

  /** Whether an alias takes the place of TRUE or FALSE, as it can in SQLite. */
  boolean hidesBoolean;

  private final String sql;
  private final Routines routines;
  private final List<String> commonTablesInScope = new ArrayList<>();
  private StatementTree statement;
  private QueryTree.Select select;
  private QueryTree.Join rows;

  /** The {@link #rows} that a subquery in the current FROM clause can see. */
  private QueryTree.Join outerRows;

  CallSites(ParsedStatement parsed, Routines routines) {
    this.sql = parsed.sql();
    this.routines = routines;
    statement(parsed.tree());
  }

  @Override
  public void statement(StatementTree tree) {
    statement = tree;
    rows = null;
    super.statement(tree);
  }

  @Override
  protected void target(StatementTree.Target target) {
    super.target(target);
    if (statement instanceof StatementTree.SearchedChange) {
      rows = targetAs(target.alias());
    }
  }

  @Override
  protected void assignment(StatementTree.Assignment assignment) {
    rows = targetAs(ChangedRows.target(statement).alias());
    super.assignment(assignment);
  }

  private QueryTree.Join targetAs(String alias) {
    StatementTree.Target target = ChangedRows.target(statement);
    QueryTree.Named table =
        new QueryTree.Named(target.name().span(), null, target.table(), List.of(), false);
    return new QueryTree.Join(
        target.span(), Set.of(), table, alias, List.of(), null, null, List.of());
  }

  @Override
  protected void commonTable(QueryTree.CommonTable table) {
    commonTables.add(table);
    if (table.recursive()) {
      commonTablesInScope.add(SqlNames.lower(table.name()));
    }
    super.commonTable(table);
    commonTablesInScope.add(SqlNames.lower(table.name()));
  }

  @Override
  public void query(QueryTree query) {
    if (statement instanceof StatementTree.Merge merge && query.equals(merge.values())) {
      // WHEN NOT MATCHED runs for each row of the source.
      rows = merge.source();
    }
    QueryTree.Select outerSelect = select;
    QueryTree.Join around = rows;
    QueryTree.Join further = outerRows;
    int outerTables = commonTablesInScope.size();
    query.with().forEach(this::commonTable);
    outerRows = around;
    for (QueryTree.Select each : query.selects()) {
      select = each;
      rows = each.from().isEmpty() ? around : each.from().get(0);
      if (rows == null && hasSetFunction(each)) {
        selectWithoutFrom(each);
      } else {
        select(each);
      }
    }
    query.orderBy().forEach(this::expression);
    rows = null;
    query.limits().forEach(this::expression);
    commonTablesInScope.subList(outerTables, commonTablesInScope.size()).clear();
    select = outerSelect;
    rows = around;
    outerRows = further;
  }

  private void selectWithoutFrom(QueryTree.Select each) {
    int before = sites.size();
    QueryTree.Named source = new QueryTree.Named(each.span(), null, ADDED_ALIAS, List.of(), false);
    rows =
        new QueryTree.Join(
            each.span(), Set.of(), source, ADDED_ALIAS, List.of(), null, null, List.of());
    select(each);
    rows = null;
    if (sites.size() > before) {
      sites.add(new MissingFrom(each.outputs()));
    }
  }

  private static boolean hasSetFunction(QueryTree.Select select) {
    return select.outputs().stream()
        .anyMatch(output -> output.expression().contains(SetFunctions::isCall));
  }

  @Override
  protected void join(QueryTree.Join join) {
    QueryTree.Join inner = rows;
    rows = outerRows;
    super.join(
        new QueryTree.Join(
            join.span(), join.words(), join.source(), null, List.of(), null, null, List.of()));
    if (join.source() instanceof QueryTree.Named named
        && StoredCall.isCalled(named.name(), routines)) {
      Fragment text = Fragment.of(sql);
      int name = join.span().firstToken(text.words().tokens());
      int open = name + (text.words().are(name, "LATERAL") ? 2 : 1);
      if (text.words().isSymbol(open, '(')) {
        add(named.name(), text.span(name, text.words().close(open)), named.arguments(), join);
      }
    }
    if (join.source() instanceof QueryTree.Named named
        && (named.schema() != null
            || !commonTablesInScope.contains(SqlNames.lower(named.name())))) {
      namedSources.add(join);
    }
    rows = inner;
    if (join.on() != null) {
      expression(join.on());
    }
  }

  @Override
  protected void output(QueryTree.Output output) {
    if (select == null) {
      // In RETURNING, SQLite knows the table only by its name.
      rows = targetAs(null);
    }
    hidesBoolean |= SqlNames.same("true", output.alias()) || SqlNames.same("false", output.alias());
    int before = sites.size();
    super.output(output);
    if (sites.size() > before && output.alias() == null && (select == null || !select.isValues())) {
      sites.add(new Label(output));
    }
  }

  @Override
  public void expression(Expression node) {
    super.expression(node);
    if (StoredCall.isCall(node, routines)) {
      add(node.name(), node.span(), node.operands(), null);
    }
  }

  private void add(String name, Span span, List<Expression> arguments, QueryTree.Join source) {
    boolean follows =
        source != null && select != null && !select.from().get(0).span().equals(source.span());
    sites.add(new Invocation(name, span, arguments, source, follows, rows, statement));
  }
}
