package dev.lockstep.hibernate;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.stream.StreamSupport;
import org.hibernate.HibernateException;
import org.hibernate.boot.Metadata;
import org.hibernate.boot.registry.selector.spi.StrategySelector;
import org.hibernate.cfg.AvailableSettings;
import org.hibernate.engine.jdbc.connections.spi.JdbcConnectionAccess;
import org.hibernate.engine.jdbc.spi.JdbcServices;
import org.hibernate.jdbc.ReturningWork;
import org.hibernate.mapping.Table;
import org.hibernate.resource.transaction.spi.DdlTransactionIsolator;
import org.hibernate.service.spi.ServiceRegistryImplementor;
import org.hibernate.tool.schema.TargetType;
import org.hibernate.tool.schema.internal.DefaultSchemaFilterProvider;
import org.hibernate.tool.schema.internal.HibernateSchemaManagementTool;
import org.hibernate.tool.schema.spi.CommandAcceptanceException;
import org.hibernate.tool.schema.spi.ContributableMatcher;
import org.hibernate.tool.schema.spi.ExecutionOptions;
import org.hibernate.tool.schema.spi.SchemaFilter;
import org.hibernate.tool.schema.spi.SchemaFilterProvider;
import org.hibernate.tool.schema.spi.SchemaMigrator;
import org.hibernate.tool.schema.spi.SchemaValidator;
import org.hibernate.tool.schema.spi.ScriptTargetOutput;
import org.hibernate.tool.schema.spi.TargetDescriptor;

/** Extends Hibernate's schema tool so that {@code update} can add and widen columns. */
final class SchemaTool extends HibernateSchemaManagementTool {
  private final transient ServiceRegistryImplementor services;

  SchemaTool(ServiceRegistryImplementor services) {
    this.services = services;
  }

  @Override
  public SchemaMigrator getSchemaMigrator(Map<String, Object> options) {
    SchemaMigrator migrator = super.getSchemaMigrator(options);
    return (metadata, execution, filter, target) -> {
      // Only the standard mode has serial keys and foreign keys, and enforces the sizes of columns.
      List<String> widenings =
          !metadata.getDatabase().getDialect().hasAlterTable()
              ? List.of()
              : inspect(connection -> {
                SerialSequences.omitTables(metadata, connection);
                UuidColumns.omitMixedForeignKeys(metadata, connection);
                return WidenedColumns.statements(
                    migratedTables(metadata, options, filter), metadata, connection.getMetaData());
              });
      AddedColumns columns =
          inspect(connection -> AddedColumns.find(metadata, connection.getMetaData()));
      try (columns) {
        columns.relax();
        migrator.doMigration(metadata, execution, filter, new ExtendedScript(target, widenings));
      }
      if (!widenings.isEmpty() && target.getTargetTypes().contains(TargetType.DATABASE)) {
        execute(widenings, execution);
      }
    };
  }

  @Override
  public SchemaValidator getSchemaValidator(Map<String, Object> options) {
    SchemaValidator validator = super.getSchemaValidator(options);
    return (metadata, execution, filter) -> {
      if (metadata.getDatabase().getDialect().hasAlterTable()) {
        inspect(connection -> {
          SerialSequences.omitTables(metadata, connection);
          return null;
        });
      }
      validator.doValidation(metadata, execution, filter);
    };
  }

  private <T> T inspect(ReturningWork<T> inspection) {
    JdbcConnectionAccess access =
        services.requireService(JdbcServices.class).getBootstrapJdbcConnectionAccess();
    try {
      Connection connection = access.obtainConnection();
      try {
        return inspection.execute(connection);
      } finally {
        access.releaseConnection(connection);
      }
    } catch (SQLException e) {
      throw new HibernateException("The tables' columns cannot be read", e);
    }
  }

  private List<Table> migratedTables(
      Metadata metadata, Map<String, Object> options, ContributableMatcher contributors) {
    Object setting =
        options == null ? null : options.get(AvailableSettings.HBM2DDL_FILTER_PROVIDER);
    SchemaFilter filter =
        services
            .requireService(StrategySelector.class)
            .resolveDefaultableStrategy(
                SchemaFilterProvider.class, setting, DefaultSchemaFilterProvider.INSTANCE)
            .getMigrateFilter();
    return StreamSupport.stream(metadata.getDatabase().getNamespaces().spliterator(), false)
        .filter(filter::includeNamespace)
        .flatMap(namespace -> namespace.getTables().stream())
        .filter(table -> table.isPhysicalTable() && !table.isView())
        .filter(table -> filter.includeTable(table) && contributors.matches(table))
        .toList();
  }

  /**
   * Runs DDL as Hibernate does: an error is logged, or ends the start with {@code halt_on_error}.
   */
  private void execute(List<String> statements, ExecutionOptions execution) {
    DdlTransactionIsolator isolator =
        getDdlTransactionIsolator(resolveJdbcContext(execution.getConfigurationValues()));
    try {
      for (String sql : statements) {
        isolator.getJdbcContext().getSqlStatementLogger().logStatement(sql);
        try (Statement statement = isolator.getIsolatedConnection().createStatement()) {
          statement.execute(sql);
        } catch (SQLException e) {
          execution
              .getExceptionHandler()
              .handleException(new CommandAcceptanceException("Error executing DDL: " + sql, e));
        }
      }
    } finally {
      isolator.release();
    }
  }

  /** A migration's target whose script, if it has one, begins with further statements. */
  private record ExtendedScript(TargetDescriptor target, List<String> statements)
      implements TargetDescriptor, ScriptTargetOutput {
    @Override
    public EnumSet<TargetType> getTargetTypes() {
      return target.getTargetTypes();
    }

    @Override
    public ScriptTargetOutput getScriptTargetOutput() {
      return target.getScriptTargetOutput() == null ? null : this;
    }

    @Override
    public void prepare() {
      target.getScriptTargetOutput().prepare();
      statements.forEach(sql -> accept(sql + ";"));
    }

    @Override
    public void accept(String sql) {
      target.getScriptTargetOutput().accept(sql);
    }

    @Override
    public void release() {
      target.getScriptTargetOutput().release();
    }
  }
}
