package dev.lockstep.sql.syntax;

import java.util.List;

/** An optional clause that PostgreSQL adds to a table, constraint, index or sequence. */
public sealed interface Clause
    permits Clause.Flag,
        Clause.Like,
        Clause.Inherits,
        Clause.PartitionOf,
        Clause.PartitionBy,
        Clause.AccessMethod,
        Clause.Storage,
        Clause.Tablespace,
        Clause.Include,
        Clause.OperatorClass,
        Clause.OwnedBy,
        Clause.SequenceName,
        Constraint.Deferral,
        Unparsed {
  /** A clause of keywords alone. */
  enum Flag implements Clause {
    UNLOGGED,
    WITHOUT_OIDS,
    CONCURRENTLY,
    ONLY,
    NULLS_DISTINCT,
    NULLS_NOT_DISTINCT,
    NOT_VALID,
    NO_INHERIT,
    NOT_ENFORCED
  }

  /** {@code LIKE source}, among the columns of a table. */
  record Like(ObjectName source, List<LikeOption> options) implements Clause {}

  /** INCLUDING or EXCLUDING, with a word such as DEFAULTS in upper case. */
  record LikeOption(boolean includes, String property) {}

  /** INHERITS. */
  record Inherits(List<ObjectName> parents) implements Clause {}

  /** PARTITION OF. The bound is DEFAULT or the clause FOR VALUES, as written. */
  record PartitionOf(ObjectName parent, String bound) implements Clause {}

  /** PARTITION BY. The keys stay as written, in parentheses. */
  record PartitionBy(String strategy, String keys) implements Clause {}

  /** The USING of a table. */
  record AccessMethod(String name) implements Clause {}

  /** {@code WITH (fillfactor = 70)}. The parameters stay as written, in parentheses. */
  record Storage(String parameters) implements Clause {}

  /** {@code [USING INDEX] TABLESPACE}. */
  record Tablespace(String name) implements Clause {}

  /** The columns that an index stores beside its keys. */
  record Include(List<String> columns) implements Clause {}

  /** The operator class of an index's key. Keys are numbered from 0. */
  record OperatorClass(int key, ObjectName name) implements Clause {}

  /** The column with which a sequence is dropped. Both parts are null for OWNED BY NONE. */
  record OwnedBy(ObjectName table, String column) implements Clause {}

  /** The SEQUENCE NAME of an identity column. */
  record SequenceName(ObjectName name) implements Clause {}
}
