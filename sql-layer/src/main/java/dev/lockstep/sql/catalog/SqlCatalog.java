package dev.lockstep.sql.catalog;

import java.sql.Connection;

/** The {@link Catalog} under its former name. */
public final class SqlCatalog extends SchemaReader {
  public SqlCatalog(Connection connection) {
    this(connection, false);
  }

  public SqlCatalog(Connection connection, boolean standard) {
    super(connection, standard);
  }
}
