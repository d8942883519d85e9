package dev.lockstep.sql.pipeline;

import dev.lockstep.sql.catalog.Catalog;
import dev.lockstep.sql.lower.AddedQueries;
import dev.lockstep.sql.pipeline.statement.RowLock;
import dev.lockstep.sql.runtime.error.Refusal;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.runtime.inverted.Candidates;
import dev.lockstep.sql.syntax.Expression;
import dev.lockstep.sql.syntax.LockingClause;
import dev.lockstep.sql.syntax.QueryTree;
import dev.lockstep.sql.syntax.QueryTree.Select;
import dev.lockstep.sql.syntax.text.SqlToken;
import dev.lockstep.sql.syntax.text.SqlTokens;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * What the {@code FOR UPDATE} clauses of one query ask for.
 *
 * @param whenTaken how to treat rows locked by other transactions
 * @param timeoutMillis the limit of {@code WAIT seconds}, or 0 if there is none
 * @param tables the tables, aliases or columns after OF; empty for all tables
 */
record LockRequest(
    LockingClause.Strength strength,
    RowLock.WhenTaken whenTaken,
    int timeoutMillis,
    List<String> tables) {

  /** Combines the shared clauses of a query, or all others. Returns null if it has none. */
  static LockRequest of(List<LockingClause> clauses, boolean shared) throws StatementException {
    LockRequest all = null;
    for (LockingClause clause : clauses) {
      LockRequest request = of(clause);
      if (clause.isShared() == shared) {
        all = all == null ? request : all.and(request);
      }
    }
    return all;
  }

  private static LockRequest of(LockingClause clause) throws StatementException {
    int timeoutMillis = clause.policy() == LockingClause.Policy.WAIT ? millis(clause.seconds()) : 0;
    // A qualified name is "table.column".
    List<String> tables =
        clause.targets().stream()
            .map(target -> Objects.requireNonNullElse(target.schema(), target.name()))
            .toList();
    return new LockRequest(
        clause.strength(), whenTaken(clause.policy(), timeoutMillis), timeoutMillis, tables);
  }

  private LockRequest and(LockRequest later) throws StatementException {
    if (later.whenTaken != whenTaken || later.timeoutMillis != timeoutMillis) {
      throw Refusal.unsupported("FOR UPDATE clauses that differ in WAIT, NOWAIT or SKIP LOCKED");
    }
    List<String> both =
        tables.isEmpty() || later.tables.isEmpty()
            ? List.of()
            : Stream.concat(tables.stream(), later.tables.stream()).distinct().toList();
    LockingClause.Strength stronger =
        strength.compareTo(later.strength) < 0 ? strength : later.strength;
    return new LockRequest(stronger, whenTaken, timeoutMillis, both);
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

  static StatementException inSubquery() {
    return Refusal.unsupported(
        "FOR UPDATE in this subquery; lock the rows with a SELECT of its own in the same"
            + " transaction, or leave the clause out in autocommit mode");
  }

  /**
   * Describes the rows that the query locks.
   *
   * @param sql the statement that contains the query, in SQLite's dialect
   * @throws StatementException if the result rows cannot be traced to table rows
   */
  RowLock lock(String sql, QueryTree tree, Catalog catalog)
      throws StatementException, SQLException {
    if (!hasRowsOfSources(tree)) {
      throw Refusal.unsupported("FOR UPDATE of rows that are made of several");
    }

    Select select = tree.selects().get(0);
    int itemsEnd = select.outputs().get(select.outputs().size() - 1).span().end();
    Select filter = filterOf(select);
    int sourceEnd = filter.from().get(filter.from().size() - 1).span().end();
    List<RowLock.Key> keys = LockedTables.keys(tree, tables, catalog);
    RowLock lock =
        new RowLock(
            strength,
            whenTaken,
            timeoutMillis,
            keys,
            sql.substring(tree.span().start(), itemsEnd),
            fromFirstToken(sql.substring(itemsEnd, sourceEnd)),
            filter.where() == null ? "" : Candidates.withoutScans(filter.where().span().in(sql)),
            fromFirstToken(sql.substring(filter.span().end(), tree.span().end())),
            null);
    if (keys.isEmpty() || !catalog.compiles(lock.withKeys(Map.of()))) {
      throw Refusal.unsupported("FOR UPDATE of something else than rows of tables");
    }
    return lock;
  }

  /**
   * Returns the SELECT that has the written WHERE. Locked rows must be left out there, before any
   * LIMIT counts them.
   */
  private static Select filterOf(Select select) {
    Expression where = select.where();
    QueryTree list =
        where == null || where.ungrouped().operands().size() != 2
            ? null
            : where.ungrouped().operand(1).query();
    return list != null && WrittenQueries.defines(list, AddedQueries.CANDIDATES)
        ? list.with().get(0).query().selects().get(0)
        : select;
  }

  /** Whether each result row stands for one row of the FROM clause. */
  static boolean hasRowsOfSources(QueryTree query) {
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
