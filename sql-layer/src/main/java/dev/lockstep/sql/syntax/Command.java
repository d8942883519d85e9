package dev.lockstep.sql.syntax;

/** A statement that controls a transaction, or SQLite itself. */
public sealed interface Command extends StatementTree {
  /** BEGIN. */
  record Begin(Mode mode) implements Command {
    /** When the transaction takes SQLite's locks. */
    public enum Mode {
      DEFERRED,
      IMMEDIATE,
      EXCLUSIVE
    }
  }

  /** COMMIT or END. */
  record Commit() implements Command {}

  /** ROLLBACK, of the whole transaction if the savepoint is null. */
  record Rollback(String savepoint) implements Command {}

  /** SAVEPOINT. */
  record Savepoint(String name) implements Command {}

  /** RELEASE. */
  record Release(String savepoint) implements Command {}

  /** PRAGMA. The value has no quotes. */
  record Pragma(ObjectName name, String value) implements Command {}

  /** ANALYZE. */
  record Analyze(ObjectName object) implements Command {}

  /** REINDEX. */
  record Reindex(ObjectName object) implements Command {}

  /** VACUUM. */
  record Vacuum(String schema, Expression into) implements Command {}

  /** ATTACH. */
  record Attach(Expression file, Expression schema, Expression key) implements Command {}

  /** DETACH. */
  record Detach(Expression schema) implements Command {}
}
