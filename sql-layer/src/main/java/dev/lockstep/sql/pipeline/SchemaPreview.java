package dev.lockstep.sql.pipeline;

import dev.lockstep.sql.catalog.Catalog;
import dev.lockstep.sql.catalog.Schema;
import dev.lockstep.sql.legacy.schema.SchemaReader;
import dev.lockstep.sql.pipeline.statement.AnalyzedStatement;
import dev.lockstep.sql.runtime.failure.SqlErrors;
import dev.lockstep.sql.runtime.stored.StoredDefinition;
import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.syntax.text.Words;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Works out the effect of DDL on a copy of only the tables that it names. Copying hundreds of
 * tables would cost several times as much as the DDL itself.
 */
final class SchemaPreview {
  private SchemaPreview() {}

  static List<StoredDefinition> objects(Schema schema) {
    return schema.stored("table", "view", "trigger", "index");
  }

  /** Returns all objects as the DDL leaves them, or null if that takes a complete copy. */
  static List<StoredDefinition> objectsAfter(List<AnalyzedStatement> ddl, Catalog catalog)
      throws SQLException {
    Set<String> names = new HashSet<>();
    for (AnalyzedStatement statement : ddl) {
      Words words = Words.of(statement.sql());
      if (statement.access() != null || mayRewriteOthers(words)) {
        return null;
      }
      words.tokens().forEach(token -> names.add(SqlNames.lower(token.unquoted(words.sql()))));
    }
    List<StoredDefinition> all = objects(catalog.schema());
    Set<String> tables =
        all.stream()
            .filter(object -> names.contains(SqlNames.lower(object.name())))
            .map(object -> SqlNames.lower(object.table()))
            .collect(Collectors.toSet());
    Map<Boolean, List<StoredDefinition>> involved =
        all.stream()
            .collect(
                Collectors.partitioningBy(each -> tables.contains(SqlNames.lower(each.table()))));
    List<StoredDefinition> changed = run(ddl, involved.get(true), catalog.connection());
    return changed == null
        ? null
        : Stream.concat(involved.get(false).stream(), changed.stream()).toList();
  }

  /** SQLite may rewrite any definition when it renames something or drops a column. */
  private static boolean mayRewriteOthers(Words words) {
    int action = words.isSymbol(3, '.') ? 5 : 3;
    return words.are(0, "ALTER") && !words.isOneOf(action, "ADD", "ALTER");
  }

  /** Returns null if the objects or the DDL fail without the rest of the schema. */
  private static List<StoredDefinition> run(
      List<AnalyzedStatement> ddl, List<StoredDefinition> objects, Connection schema)
      throws SQLException {
    try (SchemaCopy copy =
        SchemaCopy.ofOnly(schema, objects.stream().map(StoredDefinition::sql).toList())) {
      if (!objects(new SchemaReader().read(copy.connection())).equals(objects)) {
        return null;
      }
      for (AnalyzedStatement statement : ddl) {
        copy.execute(statement.sql());
      }
      return objects(new SchemaReader().read(copy.connection()));
    } catch (SQLException e) {
      if (SqlErrors.classify(e).isStatementError()) {
        return null;
      }
      throw e;
    }
  }
}
