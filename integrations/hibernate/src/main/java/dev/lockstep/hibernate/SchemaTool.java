package dev.lockstep.hibernate;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.Map;
import org.hibernate.HibernateException;
import org.hibernate.engine.jdbc.connections.spi.JdbcConnectionAccess;
import org.hibernate.engine.jdbc.spi.JdbcServices;
import org.hibernate.service.spi.ServiceRegistryImplementor;
import org.hibernate.tool.schema.internal.HibernateSchemaManagementTool;
import org.hibernate.tool.schema.spi.SchemaMigrator;

/** Extends Hibernate's schema tool so that {@code update} adds columns in a way SQLite accepts. */
final class SchemaTool extends HibernateSchemaManagementTool {
  private final transient ServiceRegistryImplementor services;

  SchemaTool(ServiceRegistryImplementor services) {
    this.services = services;
  }

  @Override
  public SchemaMigrator getSchemaMigrator(Map<String, Object> options) {
    SchemaMigrator migrator = super.getSchemaMigrator(options);
    return (metadata, execution, filter, target) -> {
      JdbcConnectionAccess access =
          services.requireService(JdbcServices.class).getBootstrapJdbcConnectionAccess();
      AddedColumns columns;
      try {
        Connection connection = access.obtainConnection();
        try {
          if (metadata.getDatabase().getDialect().hasAlterTable()) {
            UuidColumns.omitMixedForeignKeys(metadata, connection);
          }
          columns = AddedColumns.find(metadata, connection.getMetaData());
        } finally {
          access.releaseConnection(connection);
        }
      } catch (SQLException e) {
        throw new HibernateException("The tables' columns cannot be read", e);
      }
      try (columns) {
        columns.relax();
        migrator.doMigration(metadata, execution, filter, target);
      }
    };
  }
}
