package dev.lockstep.hibernate;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.HashSet;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;
import org.hibernate.JDBCException;
import org.hibernate.boot.Metadata;
import org.hibernate.boot.spi.BootstrapContext;
import org.hibernate.engine.jdbc.connections.spi.JdbcConnectionAccess;
import org.hibernate.engine.jdbc.spi.JdbcServices;
import org.hibernate.engine.spi.SessionFactoryImplementor;
import org.hibernate.integrator.spi.Integrator;
import org.hibernate.mapping.Column;
import org.hibernate.mapping.Table;
import org.hibernate.service.spi.SessionFactoryServiceRegistry;

/**
 * Finds at startup the columns whose default is SQL's clock, which is UTC. If Hibernate writes
 * local time to such a column, no comparison with the clock can be right for all its rows.
 */
public final class ClockDefaults implements Integrator {
  private static final Pattern UTC_CLOCK =
      Pattern.compile("(?is)(?!.*'localtime').*(current_timestamp|localtimestamp|\\bnow\\b).*");
  private static final String DEFAULTS =
      "SELECT t.name, c.name, c.dflt_value FROM pragma_table_list t, pragma_table_info(t.name) c"
          + " WHERE t.schema = 'main' AND t.type = 'table' AND c.dflt_value NOT NULL";

  /** Called by Hibernate's service loader. */
  public ClockDefaults() {}

  /** Returns {@code table.column} in lower case, without quotes or a schema. */
  static String key(String table, String column) {
    return (table.substring(table.lastIndexOf('.') + 1) + "." + column)
        .replaceAll("[\"`]", "")
        .toLowerCase(Locale.ROOT);
  }

  @Override
  public void integrate(
      Metadata metadata, BootstrapContext context, SessionFactoryImplementor sessions) {
    JdbcServices jdbc = context.getServiceRegistry().requireService(JdbcServices.class);
    if (!(jdbc.getDialect() instanceof LockstepDialect dialect)) {
      return;
    }
    Set<String> found = new HashSet<>();
    for (Table table : metadata.collectTableMappings()) {
      for (Column column : table.getColumns()) {
        if (UTC_CLOCK.matcher(String.valueOf(column.getDefaultValue())).matches()) {
          found.add(key(table.getName(), column.getName()));
        }
      }
    }
    if (dialect.hasSeenDatabase()) {
      JdbcConnectionAccess connections = jdbc.getBootstrapJdbcConnectionAccess();
      try {
        Connection connection = connections.obtainConnection();
        try {
          addStored(connection, found);
        } finally {
          connections.releaseConnection(connection);
        }
      } catch (SQLException e) {
        throw new JDBCException("cannot read the defaults of the columns", e);
      }
    }
    dialect.setClockDefaults(found);
  }

  private static void addStored(Connection connection, Set<String> found) throws SQLException {
    // Use autocommit, so that the pool's next user inherits no transaction.
    boolean autoCommit = connection.getAutoCommit();
    connection.setAutoCommit(true);
    try (Statement query = connection.createStatement();
        ResultSet row = query.executeQuery(DEFAULTS)) {
      while (row.next()) {
        if (UTC_CLOCK.matcher(row.getString(3)).matches()) {
          found.add(key(row.getString(1), row.getString(2)));
        }
      }
    } finally {
      connection.setAutoCommit(autoCommit);
    }
  }

  @Override
  public void disintegrate(
      SessionFactoryImplementor sessions, SessionFactoryServiceRegistry services) {}
}
