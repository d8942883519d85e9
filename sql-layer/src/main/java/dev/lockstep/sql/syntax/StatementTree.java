package dev.lockstep.sql.syntax;

import dev.lockstep.sql.syntax.QueryTree.CommonTable;
import dev.lockstep.sql.syntax.QueryTree.IndexHint;
import dev.lockstep.sql.syntax.QueryTree.Join;
import dev.lockstep.sql.syntax.QueryTree.Limit;
import dev.lockstep.sql.syntax.QueryTree.Output;
import dev.lockstep.sql.syntax.text.Span;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** The syntax tree of an SQL statement. */
public sealed interface StatementTree
    permits StatementTree.Read,
        StatementTree.Insert,
        StatementTree.SearchedChange,
        StatementTree.Merge,
        StatementTree.Truncate,
        StatementTree.Explain,
        Definition,
        AccessCommand,
        Command {
  /** Returns the statement without EXPLAIN. */
  default StatementTree explained() {
    return this;
  }

  /** A statement after EXPLAIN. Without a subject, EXPLAIN lists the bytecode. */
  record Explain(Subject subject, StatementTree explained) implements StatementTree {
    /** The words after EXPLAIN. */
    public enum Subject {
      QUERY_PLAN,
      LOCKSTEP
    }
  }

  /** SELECT or VALUES. */
  record Read(QueryTree query, Wait waiting) implements StatementTree {}

  /** {@code WAIT amount unit [FOR CHANGE [FROM fingerprint]]}, with the unit in upper case. */
  record Wait(Expression amount, String unit, boolean forChange, Expression fingerprint) {}

  /**
   * INSERT or REPLACE.
   *
   * @param source the span of the rows, or of DEFAULT VALUES
   * @param rows null for DEFAULT VALUES
   */
  record Insert(
      Target target,
      List<String> columns,
      Span source,
      QueryTree rows,
      List<Upsert> upserts,
      List<Output> returning)
      implements StatementTree {}

  /** UPDATE or DELETE, which change the rows that a condition finds. */
  sealed interface SearchedChange extends StatementTree {
    Target target();

    default List<Assignment> assignments() {
      return List.of();
    }

    default List<Join> from() {
      return List.of();
    }

    Expression where();

    List<Output> returning();

    List<Expression> orderBy();

    Limit limit();

    default boolean limited() {
      return limit().count() != null;
    }

    /** Returns the expressions of WHERE, ORDER BY and LIMIT. */
    default List<Expression> clauses() {
      List<Expression> all = new ArrayList<>(Stream.ofNullable(where()).toList());
      all.addAll(orderBy());
      all.addAll(limit().expressions());
      return all;
    }
  }

  /** UPDATE. */
  record Update(
      Target target,
      List<Assignment> assignments,
      List<Join> from,
      Expression where,
      List<Output> returning,
      List<Expression> orderBy,
      Limit limit)
      implements SearchedChange {}

  /** DELETE, with the sources after USING. */
  record Delete(
      Target target,
      List<Join> from,
      Expression where,
      List<Output> returning,
      List<Expression> orderBy,
      Limit limit)
      implements SearchedChange {}

  /**
   * MERGE.
   *
   * @param span from the word MERGE to the end of the last WHEN clause
   * @param source what follows USING, including the ON condition
   * @param assignments those of WHEN MATCHED
   * @param deletion WHEN MATCHED THEN DELETE, or null
   * @param values the row of WHEN NOT MATCHED, for the {@code columns}
   */
  record Merge(
      Span span,
      Target target,
      Join source,
      List<Assignment> assignments,
      Deletion deletion,
      List<String> columns,
      QueryTree values,
      List<Output> returning)
      implements StatementTree {}

  /** {@code WHEN MATCHED [AND condition] THEN DELETE}. */
  record Deletion(Expression condition) {}

  /** TRUNCATE. */
  record Truncate(List<ObjectName> tables, boolean restartsIdentity, boolean cascades)
      implements StatementTree {}

  /**
   * The table that a statement changes, with the statement's WITH clause.
   *
   * @param span from the verb, such as INSERT, to the end of the table's alias and hint
   * @param alias the table's name if it has no alias
   */
  record Target(
      Span span,
      List<CommonTable> with,
      Resolution resolution,
      ObjectName name,
      String alias,
      IndexHint hint) {
    public String table() {
      return name.name();
    }

    /** Whether rows that violate a constraint are skipped. */
    public boolean orIgnore() {
      return resolution == Resolution.IGNORE;
    }
  }

  /** One assignment in a SET clause. Only the extended dialect lets a table qualify the column. */
  record Assignment(Span span, String qualifier, List<String> columns, Expression value) {}

  /**
   * The ON CONFLICT clause of an INSERT.
   *
   * @param key identifies a unique index
   * @param constraint the name after ON CONSTRAINT, whose span includes these words; or null
   * @param assignments empty for DO NOTHING
   */
  record Upsert(
      Span span,
      IndexKey key,
      ObjectName constraint,
      List<Assignment> assignments,
      Expression where) {
    /** Returns the expressions that identify the index. */
    public List<Expression> index() {
      return key == null ? List.of() : key.expressions();
    }

    /** Returns the WHERE condition of DO UPDATE, if it has one. */
    public List<Expression> clauses() {
      return Stream.ofNullable(where).toList();
    }
  }
}
