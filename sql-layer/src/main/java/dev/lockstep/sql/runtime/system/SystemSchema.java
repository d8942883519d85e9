package dev.lockstep.sql.runtime.system;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.EnumSet;
import java.util.Set;

/**
 * Makes the system tables available on a SQLite connection, by attaching an in-memory database
 * named {@code lockstep}. That database stays attached until the connection closes. Do not reuse
 * the connection for other queries before {@link #dropTables}: a table name without a schema could
 * then refer to a system table.
 */
public final class SystemSchema {
  /**
   * The statement that attaches the in-memory database for the system tables. Without {@code
   * mode=memory}, that database would inherit the connection's read-only mode.
   */
  private static final String ATTACH =
      "ATTACH 'file:lockstep?mode=memory' AS " + SystemTable.SCHEMA;

  private final Connection connection;
  private final EnumSet<SystemTable> created = EnumSet.noneOf(SystemTable.class);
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
    }
    SystemSchema schema = new SystemSchema(connection);
    schema.createTables();
    return schema;
  }

  /** Creates the empty system tables, unless they exist. */
  public void createTables() throws SQLException {
    try (Statement statement = connection.createStatement()) {
      for (SystemTable table : EnumSet.complementOf(created)) {
        statement.execute(table.definition());
        created.add(table);
      }
    }
  }

  /** Drops the system tables. SQLite cannot detach their database during a transaction. */
  public void dropTables() throws SQLException {
    filled.clear();
    try (Statement statement = connection.createStatement()) {
      for (SystemTable table : EnumSet.copyOf(created)) {
        statement.execute("DROP TABLE " + SystemTable.SCHEMA + "." + table.sqlName());
        created.remove(table);
      }
    }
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
