package dev.lockstep.sql.ddl.dependency;

import dev.lockstep.sql.catalog.Catalog;
import dev.lockstep.sql.ddl.mode.Dependents;
import dev.lockstep.sql.ddl.source.TextChanges;
import dev.lockstep.sql.ddl.split.SchemaObjects;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.runtime.stored.StoredDefinition;
import java.sql.SQLException;
import java.util.List;
import java.util.Objects;

/** One version of a schema, with its written texts. */
public record WrittenObjects(Catalog catalog, TextChanges texts) implements SchemaObjects {
  @Override
  public List<StoredDefinition> ofType(String type) throws SQLException {
    return catalog.schema().stored(type);
  }

  @Override
  public String text(StoredDefinition object) throws SQLException {
    return Objects.requireNonNullElse(texts.find(object), object.sql());
  }

  @Override
  public Use use(StoredDefinition view, String table, String column)
      throws StatementException, SQLException {
    return Dependents.uses(view, table)
        ? Occurrences.of(text(view), table, column, catalog).use()
        : Use.NONE;
  }
}
