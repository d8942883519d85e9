package dev.lockstep.sql.ddl.dependency;

import dev.lockstep.sql.catalog.Catalog;
import dev.lockstep.sql.catalog.CatalogTable;
import dev.lockstep.sql.lower.value.Clocks;
import dev.lockstep.sql.pipeline.standard.StandardTranslator;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.runtime.function.DateCalls;
import dev.lockstep.sql.runtime.value.ColumnType;
import dev.lockstep.sql.syntax.Constraint;
import dev.lockstep.sql.syntax.Definition;
import dev.lockstep.sql.syntax.Dialect;
import dev.lockstep.sql.type.Site;
import dev.lockstep.sql.type.SqlType;
import java.sql.SQLException;
import java.util.List;

/**
 * The default of a column of local times, whose stored form computes in UTC although its text would
 * follow the session's zone. Earlier releases and the switch from SQLite's kind leave such
 * defaults.
 */
public record UtcDefault(Catalog catalog, CatalogTable table, CatalogTable.Column column) {
  /** Returns null if the column has no such default. */
  public static UtcDefault of(Catalog catalog, CatalogTable table, CatalogTable.Column column)
      throws SQLException {
    if (column.defaultText() == null || DateCalls.readsSessionZone(column.defaultText())) {
      return null;
    }
    SqlType type = SqlType.of(ColumnType.of(column.declaration()));
    UtcDefault found = new UtcDefault(catalog, table, column);
    return type.isMoment() && !type.hasZone() && found.followsZone(found.written()) ? found : null;
  }

  /** Returns a text that says what the stored form does, or null if there is none. */
  public String truthfulText() throws SQLException {
    Clocks.Clock stored = Clocks.storedAs(written());
    String text =
        UtcClocks.pinned(
            stored == null ? written() : stored.name(), column.defaultText(), this::lowered);
    return followsZone(text) ? null : text;
  }

  private boolean followsZone(String text) throws SQLException {
    String lowered = lowered(text);
    return lowered != null && DateCalls.readsSessionZone(lowered);
  }

  private String lowered(String text) throws SQLException {
    try {
      return new StandardTranslator(catalog)
          .translateExpression(
              text, Dialect.EXTENDED, Site.Destination.DEFAULT, table, column.name())
          .sql();
    } catch (StatementException untranslatable) {
      return null;
    }
  }

  private String written() throws SQLException {
    Definition.Column written = catalog.writtenColumn(table, column);
    for (Constraint constraint : written == null ? List.<Constraint>of() : written.constraints()) {
      if (constraint.rule() instanceof Constraint.Default given) {
        return given.value().span().in(catalog.schema().relation(table.name()).definition());
      }
    }
    return column.defaultText();
  }
}
