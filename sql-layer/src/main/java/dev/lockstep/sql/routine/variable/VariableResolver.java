package dev.lockstep.sql.routine.variable;

import dev.lockstep.sql.catalog.Catalog;
import dev.lockstep.sql.ddl.hint.MissingFeatures;
import dev.lockstep.sql.runtime.error.Refusal;
import dev.lockstep.sql.runtime.error.SqlState;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.syntax.Dialect;
import dev.lockstep.sql.syntax.EditedText;
import dev.lockstep.sql.syntax.Expression;
import dev.lockstep.sql.syntax.Expression.Form;
import dev.lockstep.sql.syntax.ParsedStatement;
import dev.lockstep.sql.syntax.QueryTree;
import dev.lockstep.sql.syntax.QueryTree.CommonTable;
import dev.lockstep.sql.syntax.QueryTree.Join;
import dev.lockstep.sql.syntax.QueryTree.Output;
import dev.lockstep.sql.syntax.QueryTree.Select;
import dev.lockstep.sql.syntax.Respelling;
import dev.lockstep.sql.syntax.StatementTree;
import dev.lockstep.sql.syntax.WritingWith;
import dev.lockstep.sql.syntax.routine.Routine.VariableConflict;
import dev.lockstep.sql.syntax.text.Span;
import dev.lockstep.sql.syntax.text.SqlNames;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;

/**
 * Decides which names in a routine's SQL are variables, by PostgreSQL's rules, and replaces them.
 * The result is still in the client's dialect, and its columns have PostgreSQL's labels.
 */
public final class VariableResolver {

  private static final String SELECT = "SELECT ";

  private final Variables variables;
  private final VariableConflict conflict;
  private final String original;
  private final EditedText text;

  private VariableResolver(String sql, Variables variables, VariableConflict conflict) {
    this.variables = variables;
    this.conflict = conflict;
    this.original = sql;
    this.text = new EditedText(sql);
  }

  /** Replaces the variables of a query or a change of rows. Other statements have none. */
  public static String inStatement(
      String sql, Catalog catalog, Variables variables, VariableConflict conflict)
      throws StatementException, SQLException {
    ParsedStatement parsed = parse(WholeRecords.withoutStars(sql, variables));
    VariableResolver resolver = new VariableResolver(parsed.sql(), variables, conflict);
    resolver.statement(parsed.tree(), new VisibleColumns(catalog, null));
    return resolver.text.current();
  }

  /** Like {@link #inStatement}, for a statement whose common tables change rows. */
  public static String inWritingWith(
      String written, Catalog catalog, Variables variables, VariableConflict conflict)
      throws StatementException, SQLException {
    String sql = WholeRecords.withoutStars(written, variables);
    WritingWith statement = WritingWith.parse(sql);
    VariableResolver resolver = new VariableResolver(sql, variables, conflict);
    VisibleColumns scope = new VisibleColumns(catalog, null);
    for (WritingWith.Table table : statement.tables()) {
      resolver.statement(table.body().tree(), scope.nested());
      String query = table.body().queryOfColumns(sql);
      if (query != null) {
        ParsedStatement with =
            parse("WITH " + table.head().in(sql) + " AS (" + query + ") SELECT 1");
        scope = scope.nested();
        scope.add(((StatementTree.Read) with.tree()).query().with().get(0));
      }
    }
    resolver.statement(statement.main().tree(), scope);
    return resolver.text.current();
  }

  /**
   * Replaces the variables of whatever may follow SELECT. Returns one expression, which is a
   * subquery if the text has further clauses.
   */
  public static String inExpression(
      String sql, Catalog catalog, Variables variables, VariableConflict conflict)
      throws StatementException, SQLException {
    ParsedStatement parsed = parse(WholeRecords.withoutStars(SELECT + sql, variables));
    VariableResolver resolver = new VariableResolver(parsed.sql(), variables, conflict);
    VisibleColumns scope = new VisibleColumns(catalog, null);
    QueryTree query = ((StatementTree.Read) parsed.tree()).query();
    Expression first = query.selects().get(0).outputs().get(0).expression();
    if (first.span().end() == query.span().end()) {
      resolver.expression(first, scope);
      return resolver.text.current(first.span());
    }
    resolver.query(query, scope);
    return "(" + resolver.text.current() + ")";
  }

  /** Parses a statement of a body, after the respellings that a client's statement gets. */
  public static ParsedStatement parse(String written) throws StatementException {
    String sql = Respelling.withJoinedStrings(written);
    try {
      return ParsedStatement.of(sql, Dialect.EXTENDED);
    } catch (StatementException failure) {
      try {
        return ParsedStatement.of(Respelling.of(sql), Dialect.EXTENDED);
      } catch (StatementException alsoInvalid) {
        throw MissingFeatures.explain(sql, failure).withoutPlace();
      }
    }
  }

  private void statement(StatementTree tree, VisibleColumns outer)
      throws StatementException, SQLException {
    if (tree instanceof StatementTree.Read read) {
      query(read.query(), outer);
    } else if (tree instanceof StatementTree.Insert insert) {
      VisibleColumns scope = target(insert.target(), outer);
      query(insert.rows(), scope.outer);
      outputs(insert.returning(), scope);
      scope.addTable("excluded", insert.target().table());
      for (StatementTree.Upsert upsert : insert.upserts()) {
        expressions(upsert.index(), scope);
        assignments(upsert.assignments(), scope);
        expression(upsert.where(), scope);
      }
    } else if (tree instanceof StatementTree.SearchedChange change) {
      VisibleColumns scope = target(change.target(), outer);
      joins(change.from(), scope);
      assignments(change.assignments(), scope);
      expressions(change.clauses(), scope);
      outputs(change.returning(), scope);
    } else if (tree instanceof StatementTree.Merge merge) {
      VisibleColumns scope = target(merge.target(), outer);
      joins(List.of(merge.source()), scope);
      assignments(merge.assignments(), scope);
      expression(merge.deletion() == null ? null : merge.deletion().condition(), scope);
      outputs(merge.returning(), scope);
      VisibleColumns unmatched = scope.outer.nested();
      unmatched.add(merge.source());
      query(merge.values(), unmatched);
    }
  }

  private VisibleColumns target(StatementTree.Target target, VisibleColumns outer)
      throws StatementException, SQLException {
    VisibleColumns scope = with(target.with(), outer).nested();
    scope.addTable(target.alias(), target.table());
    return scope;
  }

  private VisibleColumns with(List<CommonTable> tables, VisibleColumns outer)
      throws StatementException, SQLException {
    VisibleColumns scope = outer.nested();
    for (CommonTable table : tables) {
      VisibleColumns before = scope.nested();
      scope.add(table);
      query(table.query(), table.recursive() ? scope : before);
    }
    return scope;
  }

  private void query(QueryTree query, VisibleColumns outer)
      throws StatementException, SQLException {
    if (query == null) {
      return;
    }
    VisibleColumns common = with(query.with(), outer);
    for (Select select : query.selects()) {
      VisibleColumns scope = common.nested();
      select(select, scope);
      for (Expression key : query.orderBy()) {
        if (query.selects().size() == 1 && !namesResult(key.operand(0), select)) {
          expression(key, scope);
        }
      }
    }
    limit(query.limit().count(), Long.MAX_VALUE, common);
    limit(query.limit().offset(), 0, common);
  }

  /** Resolves LIMIT or OFFSET, where PostgreSQL ignores a NULL, and SQLite would fail. */
  private void limit(Expression value, long ifNull, VisibleColumns scope)
      throws StatementException, SQLException {
    expression(value, scope);
    if (value != null && !text.current(value.span()).equals(text.original(value.span()))) {
      text.replace(value.span(), "(coalesce(" + text.current(value.span()) + ", " + ifNull + "))");
    }
  }

  private void select(Select select, VisibleColumns scope) throws StatementException, SQLException {
    joins(select.from(), scope);
    if (select.isValues()) {
      expressions(select.outputs().stream().map(Output::expression).toList(), scope);
    } else {
      outputs(select.outputs(), scope);
    }
    if (!select.hasGroupingSets()) {
      scope.addAliases(select.outputs());
    }
    for (Expression clause : select.clauses()) {
      boolean mayNameResult =
          select.distinctOn().contains(clause)
              || (select.groupBy().contains(clause) && !scope.contains(null, clause.name()));
      if (!mayNameResult || !namesResult(clause, select)) {
        expression(clause, scope);
      }
    }
  }

  private static boolean namesResult(Expression key, Select select) {
    return key.form() == Form.COLUMN
        && key.qualifier() == null
        && select.outputs().stream()
            .anyMatch(output -> SqlNames.same(key.name(), VisibleColumns.label(output)));
  }

  private void joins(List<Join> joins, VisibleColumns scope)
      throws StatementException, SQLException {
    for (Join join : joins) {
      if (join.source() instanceof QueryTree.Named named) {
        expressions(named.arguments(), scope);
      } else if (join.source() instanceof QueryTree.Derived derived) {
        query(derived.query(), derived.lateral() ? scope : scope.outer);
      } else if (join.source() instanceof QueryTree.Nested nested) {
        joins(nested.joins(), scope.outer.nested());
      } else {
        throw Refusal.unsupported("PIVOT and UNPIVOT are not supported in a routine; use a view");
      }
      scope.add(join);
      expression(join.on(), scope);
    }
  }

  private void outputs(List<Output> outputs, VisibleColumns scope)
      throws StatementException, SQLException {
    for (Output output : outputs) {
      expression(output.expression(), scope);
      String sql = text.current(output.span());
      String label = VisibleColumns.label(output);
      boolean keepsLabel =
          output.expression().form() == Form.COLUMN && sql.equals(text.original(output.span()));
      if (output.alias() == null && label != null && !keepsLabel) {
        text.replace(output.span(), sql + " AS " + SqlNames.quoted(label));
      }
    }
  }

  private void assignments(List<StatementTree.Assignment> assignments, VisibleColumns scope)
      throws StatementException, SQLException {
    expressions(assignments.stream().map(StatementTree.Assignment::value).toList(), scope);
  }

  private void expressions(List<Expression> nodes, VisibleColumns scope)
      throws StatementException, SQLException {
    for (Expression node : nodes) {
      expression(node, scope);
    }
  }

  private void expression(Expression node, VisibleColumns scope)
      throws StatementException, SQLException {
    if (node == null) {
      return;
    }
    String value =
        switch (node.form()) {
          case COLUMN -> variable(node, scope);
          case PARAMETER -> parameter(text.original(node.span()));
          default -> onRecords(node, scope);
        };
    if (value != null) {
      text.replace(node.span(), value);
    } else {
      operands(node, scope);
      expressions(node.clauses(), scope);
      query(node.query(), scope);
    }
    if (node.form() == Form.SUBSCRIPT) {
      // After a replaced name, EditedText adds a blank, and the brackets would then quote an alias.
      Span array = node.operand(0).span();
      if (!text.current(array).equals(text.original(array))) {
        text.replace(array, "(" + text.current(array) + ")");
      }
    }
  }

  private String parameter(String written) throws StatementException {
    String value = variables.value(null, written);
    if (value == null) {
      throw Refusal.of(SqlState.UNDEFINED_PARAMETER, "there is no parameter " + written);
    }
    return value;
  }

  private String variable(Expression node, VisibleColumns scope) throws StatementException {
    String qualifier = node.qualifier() == null ? null : SqlNames.lower(node.qualifier());
    boolean isColumn = scope.contains(qualifier, node.name());
    if (isColumn && conflict == VariableConflict.USE_COLUMN) {
      return null;
    }
    String value = variables.value(qualifier, SqlNames.lower(node.name()));
    if (value != null && isColumn && conflict == VariableConflict.ERROR) {
      throw Refusal.of(
          SqlState.AMBIGUOUS_COLUMN,
          "column reference \"%s\" is ambiguous: it could be a variable or a column; qualify it"
              .formatted(text.original(node.span())));
    } else if (value == null && fields(node, scope) != null) {
      throw Refusal.unsupported(
          "the whole record " + node.name() + " cannot be used here; name its fields");
    }
    return value != null || isColumn || qualifier != null ? value : shielded(node, scope);
  }

  /**
   * Keeps a column of the calling statement from taking a name, once the body is folded into it. In
   * brackets, an alias comes before the columns of outer queries. Returns null for other names.
   */
  private static String shielded(Expression name, VisibleColumns scope) {
    String row = scope.rowOf(name.name());
    if (scope.isIncomplete() || name.isWord("TRUE") || name.isWord("FALSE")) {
      return null;
    } else if (scope.hasAlias(name.name())) {
      return row != null || name.name().contains("]") ? null : "([" + name.name() + "])";
    }
    return row == null && name.isWord("user") ? "current_user" : row;
  }

  private String onRecords(Expression node, VisibleColumns scope) throws StatementException {
    Map<String, String> first = node.operands().isEmpty() ? null : fields(node.operand(0), scope);
    if (first != null && node.form() == Form.CALL && node.name().matches("to_jsonb?|row_to_json")) {
      return asJson(node.operand(0), node.isCallOf("to_jsonb") ? "JSONB" : "JSON");
    }
    return first == null
        ? null
        : WholeRecords.operation(
            node, first, node.operands().size() == 2 ? fields(node.operand(1), scope) : null);
  }

  private String asJson(Expression record, String type) throws StatementException {
    String name = SqlNames.lower(RecordChoice.of(record, original, variables).name());
    return WholeRecords.asJson(variables.fields(name), type, variables.isAbsent(name));
  }

  private void operands(Expression node, VisibleColumns scope)
      throws StatementException, SQLException {
    boolean buildsJson =
        node.form() == Form.CALL && node.name().matches("jsonb?_build_(object|array)");
    for (Expression operand : node.operands()) {
      if (buildsJson && fields(operand, scope) != null) {
        text.replace(operand.span(), asJson(operand, "JSON"));
      } else {
        expression(operand, scope);
      }
    }
  }

  private Map<String, String> fields(Expression node, VisibleColumns scope)
      throws StatementException {
    Expression name = RecordChoice.of(node, original, variables);
    return name.form() == Form.COLUMN
            && name.qualifier() == null
            && !scope.contains(null, name.name())
        ? variables.fields(SqlNames.lower(name.name()))
        : null;
  }
}
