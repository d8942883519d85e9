package dev.lockstep.sql.system;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.EnumSet;
import java.util.Set;

/**
 * Makes the system tables available on a SQLite connection, by attaching an in-memory database
 * named {@code lockstep}. That database stays attached until the connection closes. Do not reuse
 * the connection for other queries: a table name without a schema could then refer to a system
 * table.
 */
public final class SystemSchema {
  /**
   * The statement that attaches the in-memory database for the system tables. Without {@code
   * mode=memory}, that database would inherit the connection's read-only mode.
   */
  private static final String ATTACH =
      "ATTACH 'file:lockstep?mode=memory' AS " + SystemTable.SCHEMA;

  private final Connection connection;
  private final Set<SystemTable> filled = EnumSet.noneOf(SystemTable.class);

  private SystemSchema(Connection connection) {
    this.connection = connection;
  }

  /**
   * Attaches an in-memory database to the connection, and creates the empty system tables in it.
   * The connection may be in a read transaction.
   *
   * @param content implements the SQL functions for cancelling; null if the connection only
   *     compiles statements and never runs them
   */
  public static SystemSchema attach(Connection connection, SystemContent content)
      throws SQLException {
    CancelFunction.register(connection, content);
    try (Statement statement = connection.createStatement()) {
      statement.execute(ATTACH);
      for (SystemTable table : SystemTable.values()) {
        statement.execute(table.definition());
      }
    }
    return new SystemSchema(connection);
  }

  /** Makes {@link #fill} read each table anew. */
  public void expire() {
    filled.clear();
  }

  /** Fills a system table unless it is already filled. */
  public void fill(SystemTable table, SystemContent content) throws SQLException {
    if (!filled.add(table)) {
      return;
    }
    try (Statement statement = connection.createStatement()) {
      statement.execute("DELETE FROM " + SystemTable.SCHEMA + "." + table.sqlName());
    }
    try (PreparedStatement insertion = connection.prepareStatement(table.insertion())) {
      content.read(
          table,
          connection,
          values -> {
            if (values.length != table.columnCount()) {
              throw new IllegalArgumentException(values.length + " values of " + table);
            }
            for (int i = 0; i < values.length; i++) {
              insertion.setObject(i + 1, values[i]);
            }
            insertion.executeUpdate();
          });
    }
  }
}
