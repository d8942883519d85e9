package dev.lockstep.sql.syntax;

import dev.lockstep.sql.syntax.text.Span;
import java.util.List;

/**
 * A part of a definition that tunes PostgreSQL and changes no result, such as TABLESPACE. Hints
 * stand beside the tree, not in it.
 */
public sealed interface Hint {

  /** What a hint is about. */
  enum Topic {
    /** What holds anyway, such as WITHOUT OIDS. */
    DEFAULT,
    CLUSTER,
    COLUMN_STATISTICS,
    CONCURRENTLY,
    DEFERRABLE_KEY,
    IDENTITY_KIND,
    INCLUDE_IN_KEY,
    INDEX_METHOD,
    LOGGING,
    NULLS_ORDER,
    OPERATOR_CLASS,
    REPLICA_IDENTITY,
    NO_ROW_SECURITY,
    STORAGE,
    TABLESPACE
  }

  /** A clause that can be left out. */
  record Option(Topic topic, Span span) implements Hint {}

  /** An action of ALTER that can be left out. */
  record Action(Topic topic, Span span) implements Hint {}

  /** INCLUDE in an index that is not unique. Both lists are given without their parentheses. */
  record Include(Span span, Span keys, Span columns) implements Hint {}

  /**
   * An index for searches that a B-tree cannot serve, from USING to the end of the statement.
   *
   * @param where null unless the index is partial
   */
  record SearchIndex(Span span, ObjectName table, String method, List<SearchKey> keys, Span where)
      implements Hint {}

  /**
   * A key of a {@link SearchIndex}, with its operator class.
   *
   * @param names the key if it is a name, or else all names within it
   */
  record SearchKey(Span span, List<KeyName> names) {}

  /** A name among the keys of an index. Within an expression, it need not be a column's. */
  record KeyName(String name, boolean inExpression) {}
}
