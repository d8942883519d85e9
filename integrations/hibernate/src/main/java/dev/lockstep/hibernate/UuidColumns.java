package dev.lockstep.hibernate;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.regex.Pattern;
import org.hibernate.JDBCException;
import org.hibernate.boot.Metadata;
import org.hibernate.boot.spi.BootstrapContext;
import org.hibernate.engine.jdbc.connections.spi.JdbcConnectionAccess;
import org.hibernate.engine.jdbc.spi.JdbcServices;
import org.hibernate.engine.spi.SessionFactoryImplementor;
import org.hibernate.integrator.spi.Integrator;
import org.hibernate.mapping.BasicValue;
import org.hibernate.mapping.Column;
import org.hibernate.mapping.Table;
import org.hibernate.service.spi.SessionFactoryServiceRegistry;
import org.hibernate.type.SqlTypes;

/**
 * Decides at startup whether {@link Uuids} binds UUID parameters as strings or as bytes. The
 * standard SQL mode normally uses strings. Bytes are used if any entity stores a UUID in a binary
 * column, because a string would match no row there. Hibernate creates such columns while a
 * database is in SQLite mode.
 */
public final class UuidColumns implements Integrator {
  private static final Pattern BINARY = Pattern.compile("(?i)BLOB|BINARY|BYTEA");
  private static final String DECLARED_TYPE =
      "SELECT type FROM pragma_table_xinfo(?) WHERE name = ? COLLATE NOCASE";

  /** Called by Hibernate's service loader. */
  public UuidColumns() {}

  @Override
  public void integrate(
      Metadata metadata, BootstrapContext context, SessionFactoryImplementor sessions) {
    if (!(context.getTypeConfiguration().getJdbcTypeRegistry().findDescriptor(SqlTypes.UUID)
            instanceof Uuids uuids)
        || !uuids.isStandardMode()) {
      return;
    }
    JdbcConnectionAccess connections =
        context
            .getServiceRegistry()
            .requireService(JdbcServices.class)
            .getBootstrapJdbcConnectionAccess();
    try {
      Connection connection = connections.obtainConnection();
      try {
        if (!hasBinaryColumn(metadata, connection)) {
          uuids.bindText();
        }
      } finally {
        connections.releaseConnection(connection);
      }
    } catch (SQLException e) {
      throw new JDBCException("cannot read the types of the UUID columns", e);
    }
  }

  private static boolean hasBinaryColumn(Metadata metadata, Connection connection)
      throws SQLException {
    // Use autocommit, so that no transaction stays open. Hibernate's built-in pool would pass an
    // open transaction on to the connection's next user.
    boolean autoCommit = connection.getAutoCommit();
    connection.setAutoCommit(true);
    try (PreparedStatement query = connection.prepareStatement(DECLARED_TYPE)) {
      for (Table table : metadata.collectTableMappings()) {
        for (Column column : table.getColumns()) {
          if (column.getValue() instanceof BasicValue value
              && value.resolve().getJdbcType() instanceof Uuids
              && BINARY.matcher(declaredType(query, table, column, metadata)).find()) {
            return true;
          }
        }
      }
      return false;
    } finally {
      connection.setAutoCommit(autoCommit);
    }
  }

  /**
   * Returns a column's type in the database, or in the mapping if the column does not exist yet.
   */
  private static String declaredType(
      PreparedStatement query, Table table, Column column, Metadata metadata) throws SQLException {
    query.setString(1, table.getName());
    query.setString(2, column.getName());
    try (ResultSet row = query.executeQuery()) {
      return row.next() ? row.getString(1) : column.getSqlType(metadata);
    }
  }

  @Override
  public void disintegrate(
      SessionFactoryImplementor sessions, SessionFactoryServiceRegistry services) {}
}
