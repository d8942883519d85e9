package dev.lockstep.sql.runtime.connection;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import org.sqlite.core.CoreStatement;

/**
 * An internal prepared statement that lives as long as its connection. sqlite-jdbc finalizes a
 * statement that fails or is interrupted, so this class prepares it again when needed.
 */
public final class ReusableStatement {
  private final Connection connection;
  private final String sql;
  private PreparedStatement statement;

  public ReusableStatement(Connection connection, String sql) throws SQLException {
    this.connection = connection;
    this.sql = sql;
    this.statement = connection.prepareStatement(sql);
  }

  static boolean isFinalized(PreparedStatement statement) {
    return statement instanceof CoreStatement core && core.pointer.isClosed();
  }

  public void execute() throws SQLException {
    Stepping.start(open());
  }

  void execute(long parameter) throws SQLException {
    Stepping.start(open(), parameter);
  }

  public long queryLong() throws SQLException {
    return Stepping.queryLong(open());
  }

  /**
   * Runs the query and returns its single value. Unlike {@link #queryLong}, leaves the SQLite
   * statement active; the caller must end it with {@link #reset}.
   */
  long startLong() throws SQLException {
    return Stepping.startLong(open());
  }

  void reset() throws SQLException {
    Stepping.reset(statement);
  }

  /** Returns the statement for one execution. The caller must not keep or close it. */
  public PreparedStatement open() throws SQLException {
    if (isFinalized(statement)) {
      statement = connection.prepareStatement(sql);
    }
    return statement;
  }
}
