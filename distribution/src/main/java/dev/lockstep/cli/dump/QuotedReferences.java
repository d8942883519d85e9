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
  private final Map<String, Set<String>> all = new HashMap<>();

  private final Map<String, Set<String>> columns = new HashMap<>();

  QuotedReferences(DumpedSchema schema) throws SQLException {
    for (DumpedObject object : schema.all(Kind.TABLE, Kind.VIEW)) {
      add(QualifiedName.localPart(object.postgresName()), all);
      if (object.model().kind() == Kind.TABLE) {
        DumpedTable.read(object).columns().forEach(column -> addColumn(column.name()));
      } else {
        addLabels(Words.of(object.written()));
      }
    }
  }

  /** Adds the list of columns and the aliases of a view. */
  private void addLabels(Words view) {
    boolean isQuery = false;
    for (int i = 1; i < view.size(); i++) {
      boolean isLabel =
          isQuery ? view.are(i - 1, "AS") : view.isSymbol(i - 1, '(') || view.isSymbol(i - 1, ',');
      if (isLabel && (view.is(i, SqlToken.Type.WORD) || view.is(i, SqlToken.Type.QUOTED))) {
        addColumn(PostgresText.folded(view.text(i, i + 1)));
      }
      isQuery |= view.are(i, "AS");
    }
  }

  private void addColumn(String name) {
    add(name, columns);
    add(name, all);
  }

  private static void add(String name, Map<String, Set<String>> spellings) {
    spellings.computeIfAbsent(SqlNames.lower(name), _ -> new HashSet<>()).add(name);
  }

  /** Returns a statement with such quotes. A name that has several spellings stays as it is. */
  String in(String sql) {
    return sql.startsWith("CREATE") || sql.startsWith("ALTER TABLE")
        ? NameTokens.quote(
            sql, name -> withCapitals(name, columns), name -> withCapitals(name, all))
        : sql;
  }

  private static String withCapitals(String name, Map<String, Set<String>> spellings) {
    String lower = SqlNames.lower(name);
    Set<String> known = spellings.getOrDefault(lower, Set.of());
    return known.size() == 1 && !known.contains(lower) ? known.iterator().next() : null;
  }
}
