package dev.lockstep.jdbc.metadata;

import dev.lockstep.protocol.Column;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;

/** The information that {@link LockstepDatabaseMetaData} needs from its connection. */
public interface MetaDataSource {
  /** Returns the connection on which the schema is queried. */
  Connection connection();

  /** Prepares a query of the schema, which a broken view fails without aborting the transaction. */
  default PreparedStatement prepare(String sql) throws SQLException {
    return connection().prepareStatement(sql);
  }

  String url();

  /** Returns the JDBC constant of the isolation level with which the connection began. */
  int defaultIsolation();

  String database();

  /** Returns the names of all databases of the cluster. */
  List<String> databases() throws SQLException;

  /** Returns the user name, or an empty string if there is none. */
  String user();

  /**
   * Returns the database product name: that of its kind, unless a connection property overrides it.
   */
  String productName();

  /** Returns whether {@code getColumns} includes lengths in type names, as in VARCHAR(200). */
  boolean namesLengths();

  /** Returns whether {@code getColumns} applies {@link PostgresType#otherAsText}. */
  boolean describesOtherTypesAsText();

  /** Returns whether the database is of PostgreSQL's kind. */
  boolean isStandardMode();

  /** Version of the nodes' SQLite, such as 3.54.1. */
  String sqliteVersion();

  /** Version of this driver, such as 0.1.0. */
  String driverVersion();

  /**
   * Creates a result set from in-memory rows. Each result set belongs to a new {@code Statement}.
   */
  ResultSet resultOf(List<Column> columns, List<Object[]> rows) throws SQLException;
}
