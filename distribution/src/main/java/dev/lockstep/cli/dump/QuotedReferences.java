package dev.lockstep.cli.dump;

import dev.lockstep.importer.meaning.NameTokens;
import dev.lockstep.sql.catalog.SchemaObject.Kind;
import dev.lockstep.sql.syntax.text.QualifiedName;
import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.syntax.text.SqlToken;
import dev.lockstep.sql.syntax.text.Words;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/**
 * Puts quotes around the references to names that have capitals in PostgreSQL. Lockstep finds
 * {@code "Album"} as {@code album} too, and the definitions of an imported SQLite file rely on
 * that.
 */
final class QuotedReferences {
  /** The spellings that each name has in PostgreSQL, by its lower case. */
  private final Map<String, Set<String>> spellings = new HashMap<>();

  QuotedReferences(DumpedSchema schema) throws SQLException {
    for (DumpedObject object : schema.all(Kind.TABLE, Kind.VIEW)) {
      add(QualifiedName.localPart(object.postgresName()));
      if (object.model().kind() == Kind.TABLE) {
        DumpedTable.read(object).columns().forEach(column -> add(column.name()));
      } else {
        addLabels(Words.of(object.written()));
      }
    }
    spellings
        .entrySet()
        .removeIf(name -> name.getValue().size() > 1 || name.getValue().contains(name.getKey()));
  }

  /** Adds the list of columns and the aliases of a view. */
  private void addLabels(Words view) {
    boolean isQuery = false;
    for (int i = 1; i < view.size(); i++) {
      boolean isLabel =
          isQuery ? view.are(i - 1, "AS") : view.isSymbol(i - 1, '(') || view.isSymbol(i - 1, ',');
      if (isLabel && (view.is(i, SqlToken.Type.WORD) || view.is(i, SqlToken.Type.QUOTED))) {
        add(PostgresText.folded(view.text(i, i + 1)));
      }
      isQuery |= view.are(i, "AS");
    }
  }

  private void add(String name) {
    spellings.computeIfAbsent(SqlNames.lower(name), _ -> new HashSet<>()).add(name);
  }

  /** Returns a statement with such quotes. A name that has several spellings stays as it is. */
  String in(String sql) {
    if (spellings.isEmpty() || !(sql.startsWith("CREATE") || sql.startsWith("ALTER TABLE"))) {
      return sql;
    }
    return NameTokens.quote(
        sql,
        name ->
            spellings.getOrDefault(SqlNames.lower(name), Set.of()).stream().findAny().orElse(null));
  }
}
