package dev.lockstep.sql.ddl.dependency;

import dev.lockstep.sql.bind.MentionBinder;
import dev.lockstep.sql.catalog.Catalog;
import dev.lockstep.sql.catalog.Mention;
import dev.lockstep.sql.catalog.Mentions;
import dev.lockstep.sql.ddl.mode.Dependents;
import dev.lockstep.sql.ddl.source.TextChanges;
import dev.lockstep.sql.ddl.split.SchemaObjects;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.runtime.stored.StoredDefinition;
import dev.lockstep.sql.syntax.text.SqlNames;
import java.sql.SQLException;
import java.util.List;
import java.util.Objects;
import java.util.Set;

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
    if (!new Dependents(catalog).uses(view, table)) {
      return Use.NONE;
    }
    Mentions mentions = MentionBinder.ofDefinition(catalog.schema().object(view), catalog);
    if (column == null) {
      return mentions.tables().contains(SqlNames.lower(table)) ? Use.NAME : Use.NONE;
    }
    Set<Mention.Way> ways = mentions.waysOf(table, column);
    if (ways.contains(Mention.Way.NAME) || ways.contains(Mention.Way.MATCH)) {
      return Use.NAME;
    }
    return ways.isEmpty() ? Use.NONE : Use.STAR;
  }
}
