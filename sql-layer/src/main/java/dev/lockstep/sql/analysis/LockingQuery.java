package dev.lockstep.sql.analysis;

import dev.lockstep.sql.catalog.SchemaReader;
import dev.lockstep.sql.error.Refusal;
import dev.lockstep.sql.error.StatementException;
import dev.lockstep.sql.statement.RowLock;
import dev.lockstep.sql.syntax.Dialect;
import dev.lockstep.sql.syntax.Expression;
import dev.lockstep.sql.syntax.LockingClause;
import dev.lockstep.sql.syntax.QueryTree;
import dev.lockstep.sql.syntax.QueryTree.Select;
import dev.lockstep.sql.syntax.SqlParser;
import dev.lockstep.sql.syntax.StatementTree;
import dev.lockstep.sql.text.SqlToken;
import dev.lockstep.sql.text.SqlTokens;
import dev.lockstep.sql.text.StatementKind;
import dev.lockstep.sql.text.StatementShape;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;

/**
 * A query with a locking clause such as {@code FOR UPDATE}, which SQLite lacks.
 *
 * @param query the SQL without the locking clause
 * @param shared whether the clause is FOR SHARE, which needs no lock because a commit fails if its
 *     reads have changed
 * @param whenTaken how to treat rows locked by other transactions
 * @param timeoutMillis the limit of {@code WAIT seconds}, or 0 if there is none
 * @param tables the tables, aliases or columns after OF; empty for all tables
 */
record LockingQuery(
    String query,
    boolean shared,
    RowLock.WhenTaken whenTaken,
    int timeoutMillis,
    List<String> tables) {

  /**
   * Parses the locking clause; returns null if there is none.
   *
   * @throws StatementException if a subquery has FOR UPDATE
   */
  static LockingQuery of(StatementShape shape) throws StatementException {
    if (shape.kind() == StatementKind.QUERY || shape.kind() == StatementKind.DML) {
      checkSubqueries(shape);
    }
    if (shape.kind() != StatementKind.QUERY) {
      return null;
    }
    int begin = shape.tokens().size() - 1;
    while (begin > 0 && !shape.word(begin).equals("FOR")) {
      begin--;
    }
    if (begin <= 0) {
      return null;
    }
    // Parse only the clause, because Calcite accepts some queries that the parser does not know.
    String end = shape.sql().substring(shape.tokens().get(begin).start());
    LockingClause clause;
    try {
      clause = new SqlParser(end, Dialect.EXTENDED).parseLockingClause();
    } catch (StatementException anotherUseOfFor) {
      return null;
    }
    int timeoutMillis = clause.policy() == LockingClause.Policy.WAIT ? millis(clause.seconds()) : 0;
    String rest = fromFirstToken(end.substring(clause.span().end()));
    // PostgreSQL accepts LIMIT, OFFSET and FETCH before or after the locking clause.
    if (!rest.isEmpty()
        && !Set.of("LIMIT", "OFFSET", "FETCH").contains(StatementShape.of(rest).word(0))) {
      return null;
    }
    String before = shape.sql().substring(0, shape.tokens().get(begin - 1).end());
    String query = rest.isEmpty() ? before : before + " " + rest;
    // A qualified name is "table.column".
    List<String> tables =
        clause.targets().stream()
            .map(target -> Objects.requireNonNullElse(target.schema(), target.name()))
            .toList();
    return new LockingQuery(
            query,
            clause.isShared(),
            whenTaken(clause.policy(), timeoutMillis),
            timeoutMillis,
            tables)
        .after(of(StatementShape.of(query)));
  }

  private static RowLock.WhenTaken whenTaken(LockingClause.Policy policy, int timeoutMillis) {
    if (policy == null || timeoutMillis > 0) {
      return RowLock.WhenTaken.WAIT;
    }
    return policy == LockingClause.Policy.SKIP_LOCKED
        ? RowLock.WhenTaken.SKIP
        : RowLock.WhenTaken.FAIL;
  }

  private static int millis(String seconds) throws StatementException {
    if (seconds == null || !seconds.matches("\\d{1,9}(\\.\\d{1,3})?")) {
      throw Refusal.unsupported("this WAIT of a locking clause; give seconds, as in WAIT 2.5");
    }
    return (int) Math.min(Math.round(Double.parseDouble(seconds) * 1000), Integer.MAX_VALUE);
  }

  /** Combines this clause with the query's preceding locking clause, which may be null. */
  private LockingQuery after(LockingQuery earlier) throws StatementException {
    if (earlier == null) {
      return this;
    } else if (shared) {
      return earlier;
    } else if (earlier.shared) {
      return new LockingQuery(earlier.query, false, whenTaken, timeoutMillis, tables);
    } else if (earlier.whenTaken != whenTaken || earlier.timeoutMillis != timeoutMillis) {
      throw Refusal.unsupported("FOR UPDATE clauses that differ in WAIT, NOWAIT or SKIP LOCKED");
    }
    List<String> both =
        tables.isEmpty() || earlier.tables.isEmpty()
            ? List.of()
            : Stream.concat(earlier.tables.stream(), tables.stream()).toList();
    return new LockingQuery(earlier.query, false, whenTaken, timeoutMillis, both);
  }

  /**
   * Refuses FOR UPDATE in a subquery. Ignoring it would let two transactions claim the same row.
   */
  private static void checkSubqueries(StatementShape shape) throws StatementException {
    int depth = 0;
    for (int i = 0; i < shape.tokens().size(); i++) {
      depth += shape.isSymbol(i, '(') ? 1 : shape.isSymbol(i, ')') ? -1 : 0;
      if (depth > 0 && shape.word(i).equals("FOR") && shape.word(i + 1).equals("UPDATE")) {
        throw inSubquery();
      }
    }
  }

  static StatementException inSubquery() {
    return Refusal.unsupported(
        "FOR UPDATE in this subquery; lock the rows with a SELECT of its own in the same"
            + " transaction, or leave the clause out in autocommit mode");
  }

  /**
   * Describes the rows that the query locks.
   *
   * @param sql the query in SQLite's dialect
   * @throws StatementException if the result rows cannot be traced to table rows
   */
  RowLock lock(String sql, Connection connection) throws StatementException, SQLException {
    if (!(SqlParser.tryParse(sql) instanceof StatementTree.Read read)
        || !hasRowsOfSources(read.query())) {
      throw Refusal.unsupported("FOR UPDATE of rows that are made of several");
    }
    QueryTree tree = read.query();
    Select select = tree.selects().get(0);
    int itemsEnd = select.outputs().get(select.outputs().size() - 1).span().end();
    int sourceEnd = select.from().get(select.from().size() - 1).span().end();
    List<RowLock.Key> keys = LockedTables.keys(tree, tables, connection);
    RowLock lock =
        new RowLock(
            whenTaken,
            timeoutMillis,
            keys,
            sql.substring(tree.span().start(), itemsEnd),
            fromFirstToken(sql.substring(itemsEnd, sourceEnd)),
            select.where() == null ? "" : select.where().span().in(sql),
            fromFirstToken(sql.substring(select.span().end(), tree.span().end())),
            null);
    if (keys.isEmpty() || !new SchemaReader(connection).compiles(lock.withKeys(Map.of()))) {
      throw Refusal.unsupported("FOR UPDATE of something else than rows of tables");
    }
    return lock;
  }

  /** Whether each result row stands for one row of the FROM clause. */
  private static boolean hasRowsOfSources(QueryTree query) {
    Select select = query.selects().get(0);
    return query.selects().size() == 1
        && !select.from().isEmpty()
        && !select.mergesRows()
        && select.having() == null
        && select.windows().isEmpty()
        && select.outputs().stream()
            .noneMatch(output -> output.expression().contains(Expression::isAggregateCall));
  }

  /** Removes leading blanks and comments. */
  private static String fromFirstToken(String sql) {
    SqlToken first = new SqlTokens(sql).next();
    return first == null ? "" : sql.substring(first.start());
  }
}
