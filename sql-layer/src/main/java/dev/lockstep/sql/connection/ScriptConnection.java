package dev.lockstep.sql.connection;

import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.function.LongToIntFunction;

/**
 * A connection on which the statements of a command or a transaction run, with the functions of
 * time, chance and session bound to it. For one thread at a time.
 */
public interface ScriptConnection {
  /** For {@link #setZone}: the client's place is not UTC, and the statement seemed to need none. */
  LongToIntFunction UNKNOWN_ZONE =
      second -> {
        throw new IllegalStateException(
            "localtime is not known here, because a table or trigger was changed at the same time:"
                + " run the statement again");
      };

  /** An open statement, owned by the connection; see {@link SqliteWriter#prepare}. */
  PreparedStatement prepare(String sql) throws SQLException;

  /** Binds the functions of time and chance; see {@link SqliteWriter#beginStatement}. */
  void beginStatement(long clockMillis, long seed, int statementNumber);

  /**
   * What {@code localtime} means from now on.
   *
   * @param offsets seconds that the client's clocks are ahead of UTC at a second since 1970; null
   *     for UTC
   */
  void setZone(LongToIntFunction offsets) throws SQLException;

  /** Whether what runs from now on counts as a command's; see {@link SqliteWriter#operations}. */
  default void countOperations(boolean counted) {}

  /** Why a statement failed, if that is not what SQLite could tell; else the failure itself. */
  default SQLException causeOf(SQLException failure) {
    return failure;
  }

  /** What the functions of the session answer from now on. */
  void setSession(long lastInsertRowid, long changes, long totalChanges) throws SQLException;

  /** What {@code last_insert_rowid()} alone answers from now on. */
  void setLastInsertRowid(long lastInsertRowid) throws SQLException;

  /** The rowid of the last row that was inserted on this connection. */
  long lastInsertRowid() throws SQLException;

  /** The rows that the last INSERT, UPDATE or DELETE changed. */
  long changes() throws SQLException;

  /** The rows changed since the connection was opened. */
  long totalChanges() throws SQLException;
}
