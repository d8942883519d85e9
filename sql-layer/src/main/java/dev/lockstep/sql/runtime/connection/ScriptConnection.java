package dev.lockstep.sql.runtime.connection;

import dev.lockstep.sql.runtime.function.TakenNumbers;
import dev.lockstep.sql.runtime.value.InvalidValueException;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.Map;
import java.util.function.LongToIntFunction;

/**
 * A connection that runs the statements of a command or transaction, and lets the caller control
 * what the time, random and session functions return. Not thread-safe.
 */
public interface ScriptConnection {
  /**
   * A placeholder for {@link #setZone}, used for a client outside UTC whose statement is not
   * expected to need the time zone. If the statement uses {@code localtime} after all, because the
   * schema has just changed, this function throws an error that asks for a retry.
   */
  LongToIntFunction UNKNOWN_ZONE =
      second -> {
        throw new IllegalStateException(
            "localtime is not known here, because a table or trigger was changed at the same time:"
                + " run the statement again");
      };

  /**
   * Returns a prepared statement that the connection owns and the caller must not close; see {@link
   * SqliteWriter#prepare}.
   */
  PreparedStatement prepare(String sql) throws SQLException;

  /**
   * Sets the clock and random seed for the next statement; see {@link SqliteWriter#beginStatement}.
   */
  void beginStatement(long clock, long seed, int statementNumber);

  /** Gives the statement that has just begun the random numbers of one part of a program. */
  void beginPart(long part);

  /** Tells functions the SQL that runs next, or "" once it has ended. Only writes need it. */
  default void setSql(String sql) {}

  /** Whether the running work is interrupted. A program asks between its statements. */
  boolean mustStop();

  /**
   * Sets the time zone of the {@code localtime} modifier.
   *
   * @param offsets maps an epoch second to the client's UTC offset in seconds; null for UTC
   */
  void setZone(LongToIntFunction offsets) throws SQLException;

  /** Sets what {@code current_setting()} and {@code current_user} read. */
  void setSettings(Map<String, String> settings);

  /**
   * Sets whether the bytecode instructions that SQLite executes count towards the current command's
   * limit; see {@link SqliteWriter#operations}.
   */
  default void countOperations(boolean counted) {}

  /**
   * Returns the real cause of a failed statement: the exception that a Java SQL function recorded
   * because SQLite could not pass it on, or else {@code failure} itself.
   */
  default SQLException causeOf(SQLException failure) {
    return failure;
  }

  /**
   * Sets whether errors in change feed triggers are deferred, and clears any deferred error. While
   * deferring, the first error is saved for {@link #captureError} instead of being raised. SQLite
   * runs these triggers and a RETURNING clause in an order that depends on a memory address. If
   * both raised errors, replicas could report different ones.
   */
  default void deferCaptureErrors(boolean defer) {}

  /**
   * Returns the error that a change feed's trigger saved instead of raising it, or null if there is
   * none. If there is an error, the caller must roll back the write.
   */
  default InvalidValueException captureError() {
    return null;
  }

  /**
   * Sets the results of {@code last_insert_rowid()}, {@code changes()} and {@code total_changes()}.
   */
  void setSession(long lastInsertRowid, long changes, long totalChanges) throws SQLException;

  /** Sets only the result of {@code last_insert_rowid()}. */
  void setLastInsertRowid(long lastInsertRowid) throws SQLException;

  /** Returns the rowid of the last row that was inserted on this connection. */
  long lastInsertRowid() throws SQLException;

  /** Returns the number of rows that the last INSERT, UPDATE or DELETE changed. */
  long changes() throws SQLException;

  /** Returns the number of rows changed since the connection was opened. */
  long totalChanges() throws SQLException;

  /** Throws if SQLite has silently rolled back the writing transaction. Call before a write. */
  default void checkTransaction() throws SQLException {}

  /** Makes {@link #checkTransaction} ignore the rollbacks so far, of which the caller knows. */
  default void forgetRollbacks() {}

  /** Sets what {@code currval()} knows, and returns what it knew. */
  TakenNumbers swapTakenNumbers(TakenNumbers taken);
}
