package dev.lockstep.sql.file;

import dev.lockstep.sql.catalog.Catalog;
import dev.lockstep.sql.catalog.CatalogTable;
import dev.lockstep.sql.catalog.SchemaObject;
import dev.lockstep.sql.legacy.schema.SchemaReader;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.runtime.value.ColumnType;
import dev.lockstep.sql.runtime.value.StoredTypeName;
import dev.lockstep.sql.syntax.text.QualifiedName;
import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.type.TypeNames;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;

/**
 * Finds the columns that do not have the type they name, because an older release or SQLite's mode
 * has created them. No migration converts them, since a conversion can refuse or change values.
 */
public final class OldColumns {
  private OldColumns() {}

  /** Returns the ALTER TABLE that converts each such column. SQLite's mode has none. */
  public static List<String> conversions(Connection connection) throws SQLException {
    List<String> conversions = new ArrayList<>();
    Catalog catalog = SchemaReader.catalogOf(connection);
    if (!catalog.convertsValues()) {
      return conversions;
    }
    for (SchemaObject object : catalog.schema().objects(SchemaObject.Kind.TABLE)) {
      CatalogTable table = catalog.table(object.stored().name());
      for (CatalogTable.Column column : table.columns()) {
        String type = StoredTypeName.shown(column.declaration());
        if (isOld(ColumnType.of(column.declaration()), type, catalog)) {
          conversions.add(
              "ALTER TABLE %1$s ALTER %2$s TYPE %3$s USING %2$s::%3$s"
                  .formatted(
                      QualifiedName.ofStored(table.name()).quoted(),
                      SqlNames.quoted(column.name()),
                      type));
        }
      }
    }
    return conversions;
  }

  /** Whether a new column that names the type would get another one than this column has. */
  private static boolean isOld(ColumnType stored, String name, Catalog catalog) {
    if (stored.custom() != null || stored.isWide()) {
      return false;
    } else if (stored.widened().isWide()) {
      return !SqlNames.same("MONEY", name);
    }
    try {
      return TypeNames.resolve(name, catalog).custom() != null;
    } catch (StatementException noNewColumnCanHaveIt) {
      return false;
    }
  }
}
