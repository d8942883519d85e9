package dev.lockstep.sql.pipeline;

import dev.lockstep.sql.catalog.Catalog;
import dev.lockstep.sql.pipeline.statement.AnalyzedStatement;
import dev.lockstep.sql.pipeline.statement.NodeValues;
import dev.lockstep.sql.pipeline.statement.RowLock;
import dev.lockstep.sql.runtime.error.Refusal;
import dev.lockstep.sql.runtime.error.SqlState;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.syntax.Dialect;
import dev.lockstep.sql.syntax.LockingClause;
import dev.lockstep.sql.syntax.ParsedStatement;
import dev.lockstep.sql.syntax.QueryTree;
import dev.lockstep.sql.syntax.StatementTree;
import dev.lockstep.sql.syntax.text.SqlToken;
import dev.lockstep.sql.syntax.text.SqlTokens;
import dev.lockstep.sql.syntax.text.StatementKind;
import dev.lockstep.sql.syntax.text.StatementShape;
import java.sql.SQLException;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * Analyses statements with locking clauses such as {@code FOR UPDATE}, which SQLite lacks. The
 * statement is compiled without them, and the rows to lock are derived from the compiled text.
 */
final class LockingCompiler {
  private static final Set<String> STRENGTHS = Set.of("UPDATE", "NO", "SHARE", "KEY");

  /** Analyses a statement that has no locking clause. */
  interface Unlocked {
    AnalyzedStatement analyze(String sql) throws StatementException, SQLException;
  }

  private final Catalog catalog;
  private final Unlocked unlocked;

  LockingCompiler(Catalog catalog, Unlocked unlocked) {
    this.catalog = catalog;
    this.unlocked = unlocked;
  }

  /** Returns null if the statement has no locking clause. */
  AnalyzedStatement analyze(ParsedStatement statement) throws StatementException, SQLException {
    List<QueryTree> locking =
        WrittenQueries.of(statement.tree()).stream()
            .filter(query -> !query.locks().isEmpty())
            .toList();
    if (locking.size() > 1) {
      throw LockRequest.inSubquery();
    }
    return locking.isEmpty() ? null : analyze(statement, locking.get(0), locking.get(0).locks());
  }

  /**
   * Analyses a text that SQLite has rejected. Returns null if it has no locking clause, or is
   * invalid for another reason.
   */
  AnalyzedStatement analyze(StatementShape shape) throws StatementException, SQLException {
    int first =
        IntStream.range(1, shape.tokens().size())
            .filter(i -> shape.word(i).equals("FOR") && STRENGTHS.contains(shape.word(i + 1)))
            .findFirst()
            .orElse(-1);
    if (first < 0) {
      return null;
    }
    try {
      ParsedStatement statement = tryParse(shape.sql(), Dialect.EXTENDED);
      return statement == null ? analyzeInSqlitesDialect(shape, first) : analyze(statement);
    } catch (StackOverflowError e) {
      throw Refusal.of(SqlState.STATEMENT_TOO_COMPLEX, "the statement is nested too deeply");
    }
  }

  private AnalyzedStatement analyze(
      ParsedStatement statement, QueryTree query, List<LockingClause> clauses)
      throws StatementException, SQLException {
    LockRequest request = LockRequest.of(clauses, /* shared= */ false);

    if (statement.tree().explained() instanceof StatementTree.Read read
        && isSame(read.query(), query)) {
      return analyzeWithout(clauses, statement.sql()).map(each -> lockRows(each, clauses, request));
    }
    if (request == null) {
      throw Refusal.unsupported(
          "FOR SHARE in a subquery; lock the rows first, by a query of their own");
    }
    if (!(statement.tree() instanceof StatementTree.SearchedChange change)) {
      throw LockRequest.inSubquery();
    }
    SubqueryLock subquery = SubqueryLock.of(change, query, request);
    return analyzeWithout(clauses, statement.sql())
        .map(write -> write.withLock(subquery.lock(write, catalog)));
  }

  /**
   * Analyses a statement with syntax that only SQLite has, such as the alias in {@code SELECT a [b
   * c]}. Its clauses, which begin at the token {@code first}, are parsed apart from the rest.
   */
  private AnalyzedStatement analyzeInSqlitesDialect(StatementShape shape, int first)
      throws StatementException, SQLException {
    String sql = shape.sql();
    int start = shape.tokens().get(first).start();
    int next = first;
    while (next < shape.tokens().size()
        && !shape.isSymbol(next, ')')
        && !shape.word(next).equals("LIMIT")) {
      next++;
    }
    int end = shape.tokens().get(next - 1).end();
    // Blanks keep the spans of both trees in place.
    ParsedStatement rest =
        tryParse(
            sql.substring(0, start) + " ".repeat(end - start) + sql.substring(end), Dialect.SQLITE);
    ParsedStatement ending =
        tryParse(
            ("%-" + start + "s%s").formatted("SELECT*", sql.substring(start, end)),
            Dialect.EXTENDED);
    if (rest == null || ending == null) {
      return null;
    }
    int before = shape.tokens().get(first - 1).end();
    QueryTree innermost =
        WrittenQueries.of(rest.tree()).stream()
            .filter(query -> query.span().start() < before && before <= query.span().end())
            .reduce(null, (outer, inner) -> inner);
    List<LockingClause> clauses = ((StatementTree.Read) ending.tree()).query().locks();
    return innermost == null || clauses.isEmpty()
        ? null
        : analyze(new ParsedStatement(sql, rest.tree()), innermost, clauses);
  }

  /** Whether two queries are the same, apart from parentheses around the second. */
  private static boolean isSame(QueryTree outer, QueryTree inner) {
    List<QueryTree.Join> from = outer.selects().get(0).from();
    return outer.span().equals(inner.span())
        || (from.size() == 1
            && from.get(0).span().equals(outer.span())
            && from.get(0).source() instanceof QueryTree.Derived derived
            && isSame(derived.query(), inner));
  }

  private AnalyzedStatement analyzeWithout(List<LockingClause> clauses, String sql)
      throws StatementException, SQLException {
    String rest = without(clauses, sql);
    try {
      return unlocked.analyze(rest);
    } catch (StatementException e) {
      throw e.tracedBack(rest, sql);
    }
  }

  private AnalyzedStatement lockRows(
      AnalyzedStatement query, List<LockingClause> clauses, LockRequest request)
      throws StatementException, SQLException {
    if (query.kind() == StatementKind.EXPLAIN) {
      return query;
    } else if (request == null) {
      return query.withSharedLock(sharedRows(query, clauses));
    }
    if (query.nodeValues() == NodeValues.WITH_ROWS) {
      throw Refusal.unsupported(
          "FOR UPDATE cannot be used in a query that reads values which differ between nodes, such"
              + " as system tables; lock the rows by their keys");
    }
    if (query.systemRead() != null || query.writes()) {
      return query;
    }
    AnalyzedStatement locking = query.withLock(lockOf(query, request));
    return clauses.stream().anyMatch(LockingClause::isShared)
        ? locking.withSharedLock(null)
        : locking;
  }

  private RowLock lockOf(AnalyzedStatement query, LockRequest request)
      throws StatementException, SQLException {
    StatementTree.Read compiled =
        (StatementTree.Read) ParsedStatement.of(query.sql(), Dialect.SQLITE).tree();
    return request.lock(query.sql(), compiled.query(), catalog);
  }

  /** Returns null if the rows of a query with FOR SHARE cannot be traced, as in a view. */
  private RowLock sharedRows(AnalyzedStatement query, List<LockingClause> clauses)
      throws SQLException {
    if (query.nodeValues() != NodeValues.NONE
        || query.systemRead() != null
        || query.writes()
        || query.program() != null) {
      return null;
    }
    try {
      return lockOf(query, LockRequest.of(clauses, /* shared= */ true));
    } catch (StatementException untraceable) {
      return null;
    }
  }

  /** Removes the clauses, together with the blanks and comments around them. */
  private static String without(List<LockingClause> clauses, String sql) {
    StringBuilder rest = new StringBuilder();
    int from = 0;
    for (LockingClause clause : clauses) {
      appendTrimmed(rest, sql.substring(from, clause.span().start()));
      from = clause.span().end();
    }
    appendTrimmed(rest, sql.substring(from));
    return rest.toString();
  }

  private static void appendTrimmed(StringBuilder text, String part) {
    List<SqlToken> tokens = SqlTokens.of(part);
    if (!tokens.isEmpty()) {
      // What precedes a closing parenthesis stays as it is.
      boolean closes = tokens.get(0).isSymbol(part, ')');
      text.append(closes || text.isEmpty() ? "" : " ")
          .append(part, closes ? 0 : tokens.get(0).start(), tokens.get(tokens.size() - 1).end());
    }
  }

  private static ParsedStatement tryParse(String sql, Dialect dialect) {
    try {
      return ParsedStatement.of(sql, dialect);
    } catch (StatementException invalid) {
      return null;
    }
  }
}
