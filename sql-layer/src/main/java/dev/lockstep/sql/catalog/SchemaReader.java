package dev.lockstep.sql.catalog;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;

/** The {@link Catalog} under its former name. */
public class SchemaReader extends Catalog {
  /** Some components of {@link CatalogTable.Column}. */
  public record TableColumn(
      String name, String declaredType, int primaryKey, boolean generated, String defaultText) {}

  public SchemaReader(Connection connection) throws SQLException {
    super(connection);
  }

  public List<TableColumn> columns(String table) throws SQLException {
    return columnsOf(table).stream()
        .map(
            column ->
                new TableColumn(
                    column.name(),
                    column.declaration(),
                    column.primaryKey(),
                    column.generated(),
                    column.defaultText()))
        .toList();
  }

  SchemaReader(Connection connection, boolean standard) {
    super(connection, standard);
  }
}
