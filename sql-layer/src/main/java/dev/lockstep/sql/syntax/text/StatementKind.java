package dev.lockstep.sql.syntax.text;

/** The category of an SQL statement, which determines how Lockstep executes it. */
public enum StatementKind {
  /** A SELECT, VALUES or WITH … SELECT. */
  QUERY,
  /** INSERT, REPLACE, UPDATE or DELETE, with or without RETURNING. */
  DML,
  /** CREATE, ALTER or DROP. */
  DDL,
  /** A read-only PRAGMA. */
  PRAGMA_READ,
  /**
   * A PRAGMA that sets {@code user_version}, {@code application_id} or {@code defer_foreign_keys}.
   */
  PRAGMA_WRITE,
  /** SAVEPOINT, RELEASE or ROLLBACK TO. */
  SAVEPOINT_CONTROL,
  /** BEGIN, COMMIT, END or ROLLBACK of the whole transaction. */
  TRANSACTION_CONTROL,
  /** VACUUM, ANALYZE or REINDEX. */
  MAINTENANCE,
  /** EXPLAIN or EXPLAIN QUERY PLAN of any statement. */
  EXPLAIN,
  /**
   * An administrative statement: GRANT, REVOKE, ALTER DATABASE, or one that creates, alters or
   * drops a user or role.
   */
  ACCESS
}
