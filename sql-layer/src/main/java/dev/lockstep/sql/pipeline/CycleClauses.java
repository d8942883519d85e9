package dev.lockstep.sql.pipeline;

import dev.lockstep.sql.catalog.Catalog;
import dev.lockstep.sql.routine.variable.VisibleColumns;
import dev.lockstep.sql.runtime.error.Refusal;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.syntax.EditedText;
import dev.lockstep.sql.syntax.Expression;
import dev.lockstep.sql.syntax.Expression.Form;
import dev.lockstep.sql.syntax.ParsedStatement;
import dev.lockstep.sql.syntax.QueryTree;
import dev.lockstep.sql.syntax.QueryTree.CommonTable;
import dev.lockstep.sql.syntax.QueryTree.Cycle;
import dev.lockstep.sql.syntax.QueryTree.Join;
import dev.lockstep.sql.syntax.QueryTree.Named;
import dev.lockstep.sql.syntax.QueryTree.Output;
import dev.lockstep.sql.syntax.QueryTree.Select;
import dev.lockstep.sql.syntax.TreeWalker;
import dev.lockstep.sql.syntax.text.Span;
import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.syntax.text.Words;
import dev.lockstep.sql.type.NumberTypes;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Writes out the CYCLE clause of a recursive common table. An inner table does the recursion, and
 * keeps for each row the path that leads to it. A row whose key is on that path closes a cycle, and
 * has no successors. The path is an array of texts, which look like PostgreSQL's records.
 */
final class CycleClauses extends TreeWalker<RuntimeException> {
  private static final String ROWS = "lockstep_cycle";
  private static final String BEFORE = "lockstep_before";

  /** A field of a record's text, in quotes where PostgreSQL has them. */
  private static final String FIELD =
      """
      CASE WHEN %1$s IS NULL THEN '' WHEN concat(%1$s) ~ '^$|[\\s"(),\\\\]' \
      THEN '"' || replace(replace(concat(%1$s), '\\', '\\\\'), '"', '""') || '"' \
      ELSE concat(%1$s) END\
      """;

  private final EditedText text;

  /** All common tables, with the inner ones before those that contain them. */
  private final List<CommonTable> tables = new ArrayList<>();

  private final List<QueryTree> queries = new ArrayList<>();
  private final List<Expression> sortKeys = new ArrayList<>();

  private CycleClauses(String sql) {
    this.text = new EditedText(sql);
  }

  static String expand(ParsedStatement statement, Catalog catalog)
      throws StatementException, SQLException {
    CycleClauses found = new CycleClauses(statement.sql());
    found.statement(statement.tree());
    for (int i = 0; i < found.tables.size(); i++) {
      CommonTable table = found.tables.get(i);
      if (table.cycle() != null) {
        found.refuseSorting(table.cycle().path(), catalog);
        found.expand(table, columnsOf(found.tables.subList(0, i + 1), catalog));
      }
    }
    return found.text.current();
  }

  @Override
  protected void commonTable(CommonTable table) {
    super.commonTable(table);
    tables.add(table);
  }

  @Override
  public void query(QueryTree query) {
    super.query(query);
    queries.add(query);
  }

  @Override
  public void expression(Expression node) {
    super.expression(node);
    if (node.form() == Form.SORT_KEY) {
      sortKeys.add(node.operand(0));
    }
  }

  /** Texts would sort otherwise than records: {@code (10)} before {@code (9)}. */
  private void refuseSorting(String path, Catalog catalog) throws StatementException, SQLException {
    Set<String> names = new TreeSet<>(SqlNames.ORDER);
    names.add(path);
    boolean sortsByPosition = false;
    for (QueryTree query : queries) {
      List<Output> outputs = query.selects().get(0).outputs();
      for (Output output : outputs) {
        if (output.alias() != null && isAmong(output.expression(), names)) {
          names.add(output.alias());
        }
      }
      for (Expression key : query.orderBy()) {
        if (key.operand(0).form() == Form.NUMBER
            && NumberTypes.parse(key.operand(0).name()) instanceof Long position
            && position >= 1) {
          sortsByPosition |= isAmong(query, position - 1, names, catalog);
        }
      }
    }
    if (sortsByPosition || sortKeys.stream().anyMatch(key -> isAmong(key, names))) {
      throw Refusal.unsupported(
          "the path %s of CYCLE cannot be sorted; compute an array of the keys in the query"
              .formatted(path));
    }
  }

  /** Whether the result with a zero-based index is one of the columns. */
  private static boolean isAmong(QueryTree query, long index, Set<String> columns, Catalog catalog)
      throws SQLException {
    List<Output> outputs = query.selects().get(0).outputs();
    if (outputs.stream().noneMatch(output -> output.expression().form() == Form.STAR)) {
      return index < outputs.size() && isAmong(outputs.get((int) index).expression(), columns);
    }
    List<String> labels = VisibleColumns.labelsOf(query, catalog);
    String label = index < labels.size() ? labels.get((int) index) : null;
    return label != null && columns.contains(label);
  }

  private static boolean isAmong(Expression value, Set<String> columns) {
    return value.bare().form() == Form.COLUMN && columns.contains(value.bare().name());
  }

  /** Returns the columns of the last table, without the two that CYCLE adds. */
  private static List<String> columnsOf(List<CommonTable> visible, Catalog catalog)
      throws StatementException, SQLException {
    CommonTable table = visible.get(visible.size() - 1);
    Cycle cycle = table.cycle();
    Named named = new Named(table.nameSpan(), null, table.name(), List.of(), false);
    Join use = new Join(named.span(), Set.of(), named, null, List.of(), null, null, List.of());
    List<String> all = VisibleColumns.columnsIn(use, visible, catalog);
    Set<String> names = new TreeSet<>(SqlNames.ORDER);
    if (all.isEmpty() || !all.stream().allMatch(name -> name != null && names.add(name))) {
      throw Refusal.of(
              Refusal.SYNTAX,
              "with CYCLE, each column of %s needs a name of its own".formatted(table.name()))
          .at(cycle.span());
    }
    List<String> columns = all.subList(0, all.size() - 2);
    for (String key : cycle.columns()) {
      if (columns.stream().noneMatch(column -> SqlNames.same(column, key))) {
        throw Refusal.of(
                Refusal.SYNTAX, "the cycle column %s is not in %s".formatted(key, table.name()))
            .at(cycle.span());
      }
    }
    return columns;
  }

  private void expand(CommonTable table, List<String> columns) throws StatementException {
    Cycle cycle = table.cycle();
    List<Select> selects = table.query().selects();
    Select step = selects.get(selects.size() - 1);
    Join recursion = table.recursive() && selects.size() > 1 ? find(table, step.from()) : null;
    if (recursion == null) {
      throw Refusal.of(
              Refusal.SYNTAX,
              "with CYCLE, the last SELECT of WITH RECURSIVE must read %s in its FROM clause"
                  .formatted(table.name()))
          .at(cycle.span());
    }
    for (Select start : selects.subList(0, selects.size() - 1)) {
      addResult(start, "CAST('{}' AS TEXT[])");
    }
    expandStep(step, recursion, cycle, columns);
    String mark =
        cycle.ifCycle() == null
            ? closesCycle(cycle, ROWS)
            : "CASE WHEN %s THEN %s ELSE %s END"
                .formatted(
                    closesCycle(cycle, ROWS),
                    text.current(cycle.ifCycle().span()),
                    text.current(cycle.otherwise().span()));
    String names = columns.stream().map(Words::name).collect(Collectors.joining(", "));
    text.replace(
        table.nameSpan().through(cycle.span()),
        "%s (%s, %s, %s) AS (WITH RECURSIVE %s (%s, %s) AS (%s) SELECT %s, %s, %s FROM %s)"
            .formatted(
                text.current(table.nameSpan()),
                names,
                Words.name(cycle.mark()),
                Words.name(cycle.path()),
                ROWS,
                names,
                BEFORE,
                text.current(table.query().span()),
                names,
                mark,
                path(cycle, ROWS),
                ROWS));
  }

  private void expandStep(Select step, Join recursion, Cycle cycle, List<String> columns)
      throws StatementException {
    String row = Words.name(recursion.name());
    for (Output output : step.outputs()) {
      Expression value = output.expression();
      if (value.form() == Form.STAR && value.qualifier() == null) {
        throw Refusal.unsupported("with CYCLE, the recursive SELECT cannot have *; write table.*")
            .at(value.span());
      } else if (value.form() == Form.STAR && SqlNames.same(value.qualifier(), recursion.name())) {
        text.replace(
            value.span(),
            columns.stream()
                .map(column -> row + "." + Words.name(column))
                .collect(Collectors.joining(", ")));
      }
    }
    addResult(step, path(cycle, row));
    text.replace(
        ((Named) recursion.source()).span(), recursion.alias() == null ? ROWS + " " + row : ROWS);
    String goesOn = "NOT " + closesCycle(cycle, row);
    if (step.where() == null) {
      append(step.from().get(step.from().size() - 1).span(), " WHERE " + goesOn);
    } else {
      Span where = step.where().span();
      text.replace(where, "(" + text.current(where) + ") AND " + goesOn);
    }
  }

  private static Join find(CommonTable table, List<Join> joins) {
    for (Join join : joins) {
      Join inner =
          join.source() instanceof QueryTree.Nested nested ? find(table, nested.joins()) : null;
      if (inner != null) {
        return inner;
      } else if (join.source() instanceof Named named
          && SqlNames.same(named.name(), table.name())) {
        return join;
      }
    }
    return null;
  }

  private void addResult(Select select, String sql) {
    append(select.outputs().get(select.outputs().size() - 1).span(), ", " + sql);
  }

  private void append(Span span, String sql) {
    text.replace(span, text.current(span) + sql);
  }

  private static String closesCycle(Cycle cycle, String row) {
    return "(%s = ANY (%s.%s))".formatted(key(cycle, row), row, BEFORE);
  }

  private static String path(Cycle cycle, String row) {
    return "array_append(%s.%s, %s)".formatted(row, BEFORE, key(cycle, row));
  }

  private static String key(Cycle cycle, String row) {
    return cycle.columns().stream()
        .map(column -> FIELD.formatted(row + "." + Words.name(column)))
        .collect(Collectors.joining(" || ',' || ", "('(' || ", " || ')')"));
  }
}
