package dev.lockstep.sql.pipeline;

import dev.lockstep.sql.catalog.Catalog;
import dev.lockstep.sql.facts.bytecode.Program;
import dev.lockstep.sql.pipeline.inference.NumberedText;
import dev.lockstep.sql.pipeline.statement.AnalyzedStatement;
import dev.lockstep.sql.pipeline.statement.LockingWrite;
import dev.lockstep.sql.pipeline.statement.RowLock;
import dev.lockstep.sql.runtime.error.Refusal;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.runtime.function.NextValueFunction;
import dev.lockstep.sql.syntax.Expression;
import dev.lockstep.sql.syntax.QueryTree;
import dev.lockstep.sql.syntax.SqlParser;
import dev.lockstep.sql.syntax.StatementTree;
import dev.lockstep.sql.syntax.text.Span;
import dev.lockstep.sql.syntax.text.Words;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * A {@code FOR UPDATE} subquery inside an UPDATE or DELETE, as job queues use to claim a job.
 *
 * @param ordinal the subquery's index among the statement's {@link WrittenQueries}
 * @param queries the number of those queries
 */
record SubqueryLock(LockRequest request, int ordinal, int queries) {
  /** Refuses a subquery that might not be able to run on its own. */
  static SubqueryLock of(
      StatementTree.SearchedChange change, QueryTree subquery, LockRequest request)
      throws StatementException {
    List<Span> spans = WrittenQueries.of(change).stream().map(QueryTree::span).toList();
    int ordinal = spans.indexOf(subquery.span());
    // After WITH, any but the first query could refer to a common table.
    if (ordinal < 0
        || (ordinal > 0 && !change.target().with().isEmpty())
        || !subquery.with().isEmpty()
        || spans.subList(0, ordinal).stream()
            .anyMatch(span -> span.end() > subquery.span().start())) {
      throw LockRequest.inSubquery();
    }
    return new SubqueryLock(request, ordinal, spans.size());
  }

  /** Returns a description of the rows that the FOR UPDATE subquery locks. */
  RowLock lock(AnalyzedStatement write, Catalog catalog) throws StatementException, SQLException {
    Connection connection = catalog.connection();
    String sql = NumberedText.of(write.sql()).text();
    StatementTree tree = SqlParser.tryParse(sql);
    QueryTree query = find(write, sql, tree);
    if (!(tree instanceof StatementTree.SearchedChange change)) {
      throw LockRequest.inSubquery();
    }
    Span span = query.span();
    String before = sql.substring(0, span.start());
    String subquery = span.in(sql);
    String after = sql.substring(span.end());
    RowLock lock = request.lock(sql, query, catalog);
    if (Program.explain(connection, subquery).calls(NextValueFunction.NAME)) {
      throw Refusal.unsupported(
          "a subquery with FOR UPDATE cannot call nextval(); call it in SET instead");
    }
    // On its own, the subquery would take an outer column in double quotes for a text.
    String strict = withBackticks(subquery);

    if (!strict.equals(subquery)
        && !catalog.compiles(strict)
        && catalog.compiles(before + strict + after)) {
      throw LockRequest.inSubquery();
    }
    try (PreparedStatement alone = connection.prepareStatement(subquery)) {
      return lock.within(
          new LockingWrite(
              before,
              after,
              useOf(span, change),
              alone.getParameterMetaData().getParameterCount(),
              collations(query, sql, alone.getMetaData().getColumnCount(), connection)));
    }
  }

  /** Finds the subquery by its position, or by its text if triggers have added other queries. */
  private QueryTree find(AnalyzedStatement write, String sql, StatementTree tree)
      throws StatementException {
    String plain =
        write.callerView() == null ? sql : NumberedText.of(write.callerView().sql()).text();
    List<QueryTree> written =
        WrittenQueries.of(plain.equals(sql) ? tree : SqlParser.tryParse(plain));
    if (written.size() != queries) {
      throw LockRequest.inSubquery();
    } else if (plain.equals(sql)) {
      return written.get(ordinal);
    }
    List<String> wanted = tokensOf(written.get(ordinal), plain);
    List<QueryTree> copies =
        WrittenQueries.of(tree).stream()
            .filter(each -> tokensOf(each, sql).equals(wanted))
            .toList();
    if (copies.size() != 1) {
      throw LockRequest.inSubquery();
    }
    return copies.get(0);
  }

  private static List<String> tokensOf(QueryTree query, String sql) {
    Words words = Words.of(query.span().in(sql));
    return IntStream.range(0, words.size()).mapToObj(i -> words.text(i, i + 1)).toList();
  }

  private static LockingWrite.Use useOf(Span subquery, StatementTree.SearchedChange change) {
    Predicate<Expression> equality = node -> comparesColumn(node, "=", subquery);
    if (change.clauses().stream().anyMatch(clause -> clause.contains(equality))
        || change.assignments().stream()
            .anyMatch(each ->
                each.value().contains(equality)
                    || (each.columns().size() == 1 && isAt(each.value(), subquery)))) {
      return LockingWrite.Use.VALUE;
    }
    return change.where() != null && isFilter(change.where(), subquery)
        ? LockingWrite.Use.LIST
        : LockingWrite.Use.TABLE;
  }

  /**
   * Whether only AND and OR stand above {@code column IN (subquery)}. A subquery without rows can
   * then become {@code IN (NULL)}, because NULL and FALSE select the same rows.
   */
  private static boolean isFilter(Expression condition, Span subquery) {
    Expression node = condition.ungrouped();
    if (node.form() == Expression.Form.PREDICATE && Set.of("AND", "OR").contains(node.name())) {
      return isFilter(node.operand(0), subquery) || isFilter(node.operand(1), subquery);
    }
    return comparesColumn(node, "IN", subquery);
  }

  /** Whether a column is compared with the subquery, and so decides how values compare. */
  private static boolean comparesColumn(Expression node, String operator, Span subquery) {
    return node.form() == Expression.Form.COMPARISON
        && node.name().equals(operator)
        && node.operands().size() == 2
        && node.operand(0).form() == Expression.Form.COLUMN
        && isAt(node.operand(1), subquery)
        // In "IN ((SELECT …))", a list of values would become a row.
        && node.operand(1).span().end() == node.span().end();
  }

  private static boolean isAt(Expression node, Span subquery) {
    return node.form() == Expression.Form.SUBQUERY && node.query().span().equals(subquery);
  }

  private static String withBackticks(String sql) {
    Words words = Words.of(sql);
    return words.replaceEach(i ->
        sql.charAt(words.tokens().get(i).start()) == '"' ? Words.name(words.unquoted(i)) : null);
  }

  /** Finds the collation of each column by how it compares a sample. Reads no stored row. */
  private static List<String> collations(
      QueryTree subquery, String text, int count, Connection connection) throws SQLException {
    List<QueryTree.Join> from = subquery.selects().get(0).from();
    List<String> columns = IntStream.range(0, count).mapToObj(i -> "c" + i).toList();
    String tests =
        columns.stream()
            .map(
                "CASE %s WHEN 'A' THEN 'NOCASE' WHEN 'a ' THEN 'RTRIM' ELSE 'BINARY' END"
                    ::formatted)
            .collect(Collectors.joining(", "));
    String sql =
        ("WITH lockstep_sample(%s) AS MATERIALIZED (SELECT * FROM (%s LIMIT 0)"
                + " UNION ALL SELECT 'a'%s) SELECT %s FROM lockstep_sample")
            .formatted(
                String.join(", ", columns),
                text.substring(subquery.span().start(), from.get(from.size() - 1).span().end()),
                ", 'a'".repeat(count - 1),
                tests);
    try (PreparedStatement query = connection.prepareStatement(sql);
        ResultSet row = query.executeQuery()) {
      row.next();
      List<String> collations = new ArrayList<>();
      for (int i = 1; i <= count; i++) {
        collations.add(row.getString(i));
      }
      return collations;
    }
  }
}
