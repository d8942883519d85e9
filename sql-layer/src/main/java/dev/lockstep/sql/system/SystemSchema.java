package dev.lockstep.sql.system;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.EnumSet;
import java.util.Set;

/**
 * An in-memory database of system tables, attached to a connection as {@code lockstep} until the
 * connection closes. The connection must not be reused, because unqualified names would resolve to
 * system tables too.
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
   * Attaches the system schema, with empty tables, to a connection that may have an open snapshot.
   *
   * @param content carries out calls of the SQL cancel functions; null if statements are only
   *     compiled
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

  /** Fills a system table unless it is already filled. */
  public void fill(SystemTable table, SystemContent content) throws SQLException {
    if (!filled.add(table)) {
      return;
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
