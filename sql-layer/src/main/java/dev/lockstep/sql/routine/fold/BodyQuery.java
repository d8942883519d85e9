package dev.lockstep.sql.routine.fold;

import dev.lockstep.sql.catalog.Catalog;
import dev.lockstep.sql.routine.variable.VisibleColumns;
import dev.lockstep.sql.runtime.error.Refusal;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.syntax.Dialect;
import dev.lockstep.sql.syntax.ParsedStatement;
import dev.lockstep.sql.syntax.QueryTree;
import dev.lockstep.sql.syntax.StatementTree;
import dev.lockstep.sql.type.function.SetFunctions;
import java.sql.SQLException;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;

/** A query of a body, whose variables are replaced and whose functions are folded. */
record BodyQuery(String sql, QueryTree tree, Catalog catalog) {

  private static final String TABLE = "lockstep_result";

  static BodyQuery of(String sql, Catalog catalog) throws StatementException {
    StatementTree.Read read = (StatementTree.Read) ParsedStatement.of(sql, Dialect.EXTENDED).tree();
    return new BodyQuery(sql, read.query(), catalog);
  }

  /** Whether it is only a list of expressions, and so has exactly one row. */
  boolean isRow() {
    List<QueryTree.Output> outputs = tree.selects().get(0).outputs();
    return tree.with().isEmpty()
        && outputs.get(outputs.size() - 1).span().end() == tree.span().end()
        && outputs.stream()
            .map(QueryTree.Output::expression)
            .noneMatch(value ->
                OuterReferences.usesOtherRows(value) || value.contains(SetFunctions::isCall));
  }

  /** Returns an expression for each column of the first row, which is NULL if there is none. */
  List<String> firstRow() throws StatementException, SQLException {
    if (isRow()) {
      return tree.selects().get(0).outputs().stream()
          .map(output -> output.expression().span().in(sql))
          .toList();
    }
    List<String> columns = columns();
    if (columns.size() == 1) {
      return List.of("(" + limited(1) + ")");
    }
    // The offset gives all copies the same plan, so that they find the same row.
    String first = with(limited(1) + " OFFSET 0");
    return columns.stream()
        .map(column -> "(%s SELECT %s FROM %s LIMIT 1)".formatted(first, column, TABLE))
        .toList();
  }

  String exists() {
    return isRow() ? "TRUE" : "EXISTS (" + sql + ")";
  }

  /** Returns an expression for the number of rows, counting to two. */
  String count() {
    return "(SELECT count(*) FROM (" + limited(2) + ") AS " + TABLE + ")";
  }

  /** Returns a query for expressions over {@link #columns}, with a row for each of this query. */
  String select(String list) throws StatementException, SQLException {
    return with(sql) + " SELECT " + list + " FROM " + TABLE;
  }

  List<String> columns() throws StatementException, SQLException {
    return IntStream.range(0, labels().size()).mapToObj(i -> "lockstep_c" + i).toList();
  }

  List<String> labels() throws StatementException, SQLException {
    List<String> labels = VisibleColumns.labelsOf(tree, catalog);
    if (labels.isEmpty()) {
      throw Refusal.unsupported("the columns of * are not known here; name them");
    }
    return labels.stream().map(label -> Objects.requireNonNullElse(label, "?column?")).toList();
  }

  private String with(String query) throws StatementException, SQLException {
    return "WITH %s (%s) AS (%s)".formatted(TABLE, String.join(", ", columns()), query);
  }

  private String limited(int rows) {
    boolean takesLimit =
        tree.limits().isEmpty()
            && tree.limit().standardSpelling() == null
            && tree.selects().stream().noneMatch(QueryTree.Select::isValues);
    return (takesLimit ? sql : "SELECT * FROM (" + sql + ") AS lockstep_all") + " LIMIT " + rows;
  }
}
