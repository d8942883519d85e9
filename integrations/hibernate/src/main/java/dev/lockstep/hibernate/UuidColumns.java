package dev.lockstep.hibernate;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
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
import org.hibernate.mapping.ForeignKey;
import org.hibernate.mapping.Table;
import org.hibernate.service.spi.SessionFactoryServiceRegistry;
import org.hibernate.type.SqlTypes;
import org.hibernate.type.descriptor.jdbc.JdbcType;

/**
 * Decides at startup whether {@link Uuids} binds UUID parameters as strings or as bytes. The
 * standard SQL mode normally uses strings. Bytes are used if any entity stores a UUID in a binary
 * column, because a string would match no row there. Hibernate creates such columns while a
 * database is in SQLite mode. {@link SqlArrays} learns its binary columns in the same pass.
 */
public final class UuidColumns implements Integrator {
  private static final Pattern BINARY =
      Pattern.compile("(?i)^(?!.*(ARRAY|\\[)).*(BLOB|BINARY|BYTEA)");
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
        chooseBindings(uuids, metadata, connection);
      } finally {
        connections.releaseConnection(connection);
      }
    } catch (SQLException e) {
      throw new JDBCException("cannot read the types of the UUID columns", e);
    }
  }

  private static void chooseBindings(Uuids uuids, Metadata metadata, Connection connection)
      throws SQLException {
    // Use autocommit, so that no transaction stays open. Hibernate's built-in pool would pass an
    // open transaction on to the connection's next user.
    boolean autoCommit = connection.getAutoCommit();
    connection.setAutoCommit(true);
    try (PreparedStatement query = connection.prepareStatement(DECLARED_TYPE)) {
      boolean hasBinaryUuid = false;
      for (Table table : metadata.collectTableMappings()) {
        for (Column column : table.getColumns()) {
          JdbcType type =
              column.getValue() instanceof BasicValue value ? value.resolve().getJdbcType() : null;
          if (type instanceof SqlArrays arrays) {
            arrays.noteColumn(isBinary(query, table, column, metadata));
          } else if (type instanceof Uuids && !hasBinaryUuid) {
            hasBinaryUuid = isBinary(query, table, column, metadata);
          }
        }
      }
      if (!hasBinaryUuid) {
        uuids.bindText();
      }
    } finally {
      connection.setAutoCommit(autoCommit);
    }
  }

  /**
   * Keeps Hibernate from creating foreign keys between UUIDs as text and as bytes, which never
   * match.
   */
  static void omitMixedForeignKeys(Metadata metadata, Connection connection) throws SQLException {
    boolean autoCommit = connection.getAutoCommit();
    connection.setAutoCommit(true);
    try (PreparedStatement query = connection.prepareStatement(DECLARED_TYPE)) {
      for (Table table : metadata.collectTableMappings()) {
        for (ForeignKey key : table.getForeignKeys().values()) {
          if (key.isCreationEnabled()
              && key.isPhysicalConstraint()
              && isMixed(query, key, metadata)) {
            key.disableCreation();
          }
        }
      }
    } finally {
      connection.setAutoCommit(autoCommit);
    }
  }

  private static boolean isMixed(PreparedStatement query, ForeignKey key, Metadata metadata)
      throws SQLException {
    Table parent = key.getReferencedTable();
    List<Column> targets =
        key.isReferenceToPrimaryKey()
            ? parent.getPrimaryKey().getColumns()
            : key.getReferencedColumns();
    for (int i = 0; i < Math.min(targets.size(), key.getColumnSpan()); i++) {
      if (isBinary(query, key.getTable(), key.getColumn(i), metadata)
          != isBinary(query, parent, targets.get(i), metadata)) {
        return true;
      }
    }
    return false;
  }

  /** Whether a column is binary in the database, or in the mapping if it does not exist yet. */
  private static boolean isBinary(
      PreparedStatement query, Table table, Column column, Metadata metadata) throws SQLException {
    query.setString(1, table.getName());
    query.setString(2, column.getName());
    try (ResultSet row = query.executeQuery()) {
      return BINARY.matcher(row.next() ? row.getString(1) : column.getSqlType(metadata)).find();
    }
  }

  @Override
  public void disintegrate(
      SessionFactoryImplementor sessions, SessionFactoryServiceRegistry services) {}
}
