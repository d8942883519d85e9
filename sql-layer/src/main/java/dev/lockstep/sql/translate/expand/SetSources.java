package dev.lockstep.sql.translate.expand;

import dev.lockstep.sql.catalog.Catalog;
import dev.lockstep.sql.catalog.CatalogTable;
import dev.lockstep.sql.error.Refusal;
import dev.lockstep.sql.error.StatementException;
import dev.lockstep.sql.function.FunctionTable;
import dev.lockstep.sql.syntax.Expression;
import dev.lockstep.sql.syntax.Expression.Form;
import dev.lockstep.sql.syntax.ParsedStatement;
import dev.lockstep.sql.syntax.QueryTree;
import dev.lockstep.sql.syntax.QueryTree.CommonTable;
import dev.lockstep.sql.syntax.QueryTree.Join;
import dev.lockstep.sql.syntax.QueryTree.Output;
import dev.lockstep.sql.syntax.QueryTree.Select;
import dev.lockstep.sql.syntax.StatementTree;
import dev.lockstep.sql.syntax.TreeWalker;
import dev.lockstep.sql.text.Span;
import dev.lockstep.sql.text.SqlNames;
import dev.lockstep.sql.text.Words;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Replaces each call of a {@link SetFunction} with its query. The query is LATERAL if it may read
 * the sources before it. Calls in a select list become the last source of their SELECT.
 */
final class SetSources extends FormExpander {
  private final Catalog catalog;

  /** The statement's references to columns. */
  private final List<Expression> references = new ArrayList<>();

  /** The columns of each source, as far as they are known. */
  private final Map<Span, List<String>> columns = new HashMap<>();

  /** The sources so far of the innermost FROM clause. */
  private List<Join> sources = new ArrayList<>();

  SetSources(ParsedStatement statement, Catalog catalog) {
    super(statement);
    this.catalog = catalog;
  }

  @Override
  String expand() throws StatementException, SQLException {
    Survey survey = new Survey();
    survey.statement(statement.tree());
    if (!survey.hasSets) {
      return statement.sql();
    }
    for (Map.Entry<Span, String> table : survey.tables.entrySet()) {
      if (!survey.commonTables.contains(table.getValue())) {
        columns.put(
            table.getKey(),
            catalog.columnsOf(table.getValue()).stream().map(CatalogTable.Column::name).toList());
      }
    }
    return super.expand();
  }

  @Override
  public void statement(StatementTree tree) throws StatementException {
    sources = new ArrayList<>();
    super.statement(tree);
  }

  @Override
  protected void select(Select select) throws StatementException {
    List<Join> outer = sources;
    sources = new ArrayList<>();
    super.select(select);
    List<Expression> calls = new ArrayList<>();
    select.outputs().forEach(output -> addCalls(output.expression(), calls));
    if (!calls.isEmpty()) {
      requireSetAmongDistinctKeys(select);
      select.groupBy().forEach(key -> addCalls(key, calls));
      select.distinctOn().forEach(key -> addCalls(key, calls));
      moveToFrom(select, calls);
    } else if (!select.isValues()) {
      keepLabels(select.outputs());
    }
    sources = outer;
  }

  @Override
  protected void join(Join join) throws StatementException {
    super.join(join);
    if (join.source() instanceof QueryTree.Named call && isCall(call)) {
      String condition = join.on() == null ? "" : " ON " + sql(join.on());
      String using = join.using().isEmpty() ? "" : " USING (" + names(join.using()) + ")";
      replace(join.span(), inFrom(join, call) + condition + using);
    } else if (join.source() instanceof QueryTree.Derived derived && join.alias() != null) {
      columns.put(
          join.span(),
          derived.query().selects().get(0).outputs().stream()
              .map(FormExpander::labelOf)
              .filter(Objects::nonNull)
              .toList());
    }
    sources.add(join);
  }

  /** PostgreSQL may compute any other set after DISTINCT ON, and then keeps all its rows. */
  private static void requireSetAmongDistinctKeys(Select select) throws StatementException {
    boolean isSafe = select.distinctOn().isEmpty();
    for (Expression key : select.distinctOn()) {
      isSafe |= QueryForms.resolved(key, select).contains(SetSources::isCall);
    }
    if (!isSafe) {
      throw Refusal.unsupported(
          "a function that returns rows cannot follow DISTINCT ON; call it in FROM or in an outer"
              + " query");
    }
  }

  private String inFrom(Join join, QueryTree.Named call) throws StatementException {
    SetFunction function = SetFunctions.find(call.name());
    if (function == null) {
      throw Refusal.unsupported(call.name() + " takes no WITH ORDINALITY; use row_number()")
          .at(join.span());
    }
    List<String> arguments = qualified(call.arguments());
    List<String> queries = new ArrayList<>();
    List<String> names = new ArrayList<>();
    // Only unnest takes several sets.
    for (List<String> each :
        function.name().equals("unnest")
            ? arguments.stream().map(List::of).toList()
            : List.of(arguments)) {
      queries.add(function.rows(each));
      names.addAll(function.columns());
    }
    List<String> values = new ArrayList<>(numbered("c", names.size()));
    if (names.size() == 1 && join.alias() != null && join.columns().isEmpty()) {
      names = new ArrayList<>(namesOfOnlyColumn(function, join.alias()));
      values = new ArrayList<>(Collections.nCopies(names.size(), "c1"));
    }
    if (call.withOrdinality()) {
      values.add("ordinal");
      names.add("ordinality");
    }
    if (join.columns().size() > names.size()) {
      throw Refusal.of(Refusal.SYNTAX, "too many column names for " + call.name() + "()")
          .at(join.span());
    }
    Collections.copy(names, join.columns());
    columns.put(join.span(), names);
    return source(call.arguments(), values, names, queries) + " AS " + Words.name(nameOf(join));
  }

  /**
   * The alias names a function's only column. If that has a name of its own, either one reads it.
   */
  private List<String> namesOfOnlyColumn(SetFunction function, String alias) {
    String own = function.columns().get(0);
    if (own.equals(function.name()) || SqlNames.same(own, alias)) {
      return List.of(alias);
    } else if (!isRead(alias, alias)) {
      return List.of(own);
    }
    return isRead(alias, own) ? List.of(own, alias) : List.of(alias);
  }

  private boolean isRead(String source, String column) {
    return references.stream()
        .anyMatch(
            node ->
                SqlNames.same(node.name(), column)
                    && (node.qualifier() == null || SqlNames.same(node.qualifier(), source)));
  }

  private void moveToFrom(Select select, List<Expression> calls) throws StatementException {
    List<String> queries = new ArrayList<>();
    for (Expression call : calls) {
      SetFunction function = SetFunctions.find(call.name());
      if (function.columns().size() > 1 || !canMove(call, select)) {
        throw Refusal.unsupported(
                call.name() + "() is not supported in this place; call it in FROM")
            .at(call.span());
      }
      String rows = function.rows(qualified(call.operands()));
      if (!queries.contains(rows)) {
        queries.add(rows);
      }
      replace(call.span(), "lockstep_selected.lockstep_" + (queries.indexOf(rows) + 1));
    }
    for (Output output : select.outputs()) {
      if (isStar(output)) {
        replace(
            output.span(),
            select.from().stream()
                .map(join -> Words.name(nameOf(join)) + ".*")
                .collect(Collectors.joining(", ")));
      }
    }
    String source =
        source(calls, numbered("c", queries.size()), numbered("lockstep_", queries.size()), queries)
            + " AS lockstep_selected";
    keepLabels(select.outputs());
    if (select.from().isEmpty()) {
      append(select.outputs().get(select.outputs().size() - 1).span(), " FROM " + source);
    } else {
      append(select.from().get(select.from().size() - 1).span(), " CROSS JOIN " + source);
    }
  }

  /** Whether a join gives the same rows. PostgreSQL computes aggregates and windows before sets. */
  private static boolean canMove(Expression call, Select select) {
    boolean canListStar =
        select.from().stream()
            .allMatch(join -> nameOf(join) != null && !join.natural() && join.using().isEmpty());
    return !select.isValues()
        && call.operands().stream()
            .noneMatch(
                operand ->
                    operand.contains(part -> isCall(part) || FunctionTable.isAggregateCall(part)))
        && select.outputs().stream()
            .noneMatch(
                output ->
                    (isStar(output) && !canListStar)
                        || output.expression().contains(part -> part.form() == Form.WINDOW));
  }

  private String source(
      List<Expression> arguments, List<String> values, List<String> names, List<String> queries)
      throws StatementException {
    boolean isLateral =
        !sources.isEmpty()
            && arguments.stream()
                .anyMatch(
                    argument ->
                        argument.contains(
                            part -> part.form() == Form.COLUMN || part.query() != null));
    String results =
        IntStream.range(0, names.size())
            .mapToObj(i -> values.get(i) + " AS " + Words.name(names.get(i)))
            .collect(Collectors.joining(", "));
    return "%s(SELECT %s FROM (%s))"
        .formatted(isLateral ? "LATERAL " : "", results, SetFunction.zip(queries));
  }

  /** Returns the SQL of arguments, whose columns name their source so that LATERAL finds them. */
  private List<String> qualified(List<Expression> arguments) throws StatementException {
    for (Expression argument : arguments) {
      qualify(argument);
    }
    return arguments.stream().map(this::sql).toList();
  }

  private void qualify(Expression node) throws StatementException {
    for (Expression operand : node.operands()) {
      qualify(operand);
    }
    if (node.form() == Form.COLUMN && node.qualifier() == null) {
      List<Join> owners =
          sources.stream()
              .filter(
                  join ->
                      (join.columns().isEmpty()
                              ? columns.getOrDefault(join.span(), List.of())
                              : join.columns())
                          .stream().anyMatch(name -> SqlNames.same(name, node.name())))
              .toList();
      if (owners.size() == 1) {
        replace(node.span(), Words.name(nameOf(owners.get(0))) + "." + sql(node));
      }
    }
  }

  private static void addCalls(Expression node, List<Expression> calls) {
    if (isCall(node)) {
      calls.add(node);
    } else {
      node.operands().forEach(operand -> addCalls(operand, calls));
    }
  }

  static boolean isCall(Expression node) {
    return node.form() == Form.CALL && SetFunctions.find(node.name()) != null;
  }

  private static boolean isCall(QueryTree.Named source) {
    return source.withOrdinality()
        || (source.schema() == null
            && !source.arguments().isEmpty()
            // With a path, the function is SQLite's.
            && !(SqlNames.same("jsonb_each", source.name()) && source.arguments().size() > 1)
            && SetFunctions.find(source.name()) != null);
  }

  private static boolean isStar(Output output) {
    return output.expression().form() == Form.STAR && output.expression().qualifier() == null;
  }

  private static List<String> numbered(String prefix, int count) {
    return IntStream.rangeClosed(1, count).mapToObj(i -> prefix + i).toList();
  }

  /** Finds out whether a statement has sets, and which names it uses. */
  private final class Survey extends TreeWalker<RuntimeException> {
    private final Map<Span, String> tables = new HashMap<>();
    private final Set<String> commonTables = new HashSet<>();
    private boolean hasSets;

    @Override
    public void expression(Expression node) {
      hasSets |= isCall(node);
      if (node.form() == Form.COLUMN) {
        references.add(node);
      }
      super.expression(node);
    }

    @Override
    protected void join(Join join) {
      if (join.source() instanceof QueryTree.Named named) {
        hasSets |= isCall(named);
        tables.put(join.span(), SqlNames.lower(named.name()));
      }
      super.join(join);
    }

    @Override
    protected void commonTable(CommonTable table) {
      commonTables.add(SqlNames.lower(table.name()));
      super.commonTable(table);
    }
  }
}
