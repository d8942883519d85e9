package dev.lockstep.sql.syntax;

import java.util.List;

/**
 * The syntax tree of an SQL statement. Only kinds of statement that contain expressions have a
 * tree.
 */
public sealed interface StatementTree {
  /** SELECT or VALUES. */
  record Read(QueryTree query) implements StatementTree {}

  /**
   * INSERT or REPLACE.
   *
   * @param columns empty if the statement names none
   * @param rows null for DEFAULT VALUES
   */
  record Insert(
      Target target,
      List<String> columns,
      QueryTree rows,
      List<Upsert> upserts,
      List<QueryTree.Output> returning)
      implements StatementTree {}

  /**
   * An UPDATE or DELETE statement. For a DELETE, {@code assignments} is empty.
   *
   * @param clauses the expressions of WHERE, ORDER BY and LIMIT
   * @param limited whether it has a LIMIT
   */
  record Update(
      Target target,
      List<Assignment> assignments,
      List<QueryTree.Join> from,
      List<Expression> clauses,
      List<QueryTree.Output> returning,
      boolean limited)
      implements StatementTree {}

  /** CREATE VIEW. {@code columns} is empty if there is no explicit column list. */
  record CreateView(String name, List<String> columns, QueryTree query) implements StatementTree {}

  /** CREATE TABLE … AS. */
  record CreateTableAs(String name, QueryTree query) implements StatementTree {}

  /**
   * A CREATE INDEX statement.
   *
   * @param expressions the indexed expressions and, for a partial index, the WHERE condition
   */
  record CreateIndex(String table, List<Expression> expressions) implements StatementTree {}

  /** CREATE TRIGGER. The condition may be null. */
  record CreateTrigger(String table, Expression when, List<StatementTree> body)
      implements StatementTree {}

  /**
   * The target table of an INSERT, UPDATE or DELETE, with the statement's WITH clause.
   *
   * @param alias the table's name if it has no alias
   * @param orIgnore whether rows that violate a constraint are skipped
   */
  record Target(List<QueryTree.CommonTable> with, String table, String alias, boolean orIgnore) {}

  /** One assignment in a SET clause. */
  record Assignment(List<String> columns, Expression value) {}

  /**
   * The ON CONFLICT clause of an INSERT.
   *
   * @param index the expressions of the conflict target, which identify a unique index
   * @param clauses the WHERE condition of DO UPDATE, if it has one
   */
  record Upsert(List<Expression> index, List<Assignment> assignments, List<Expression> clauses) {}
}
