package dev.lockstep.cli.importer.sqlite;

import dev.lockstep.cli.importer.core.ImportSql;
import dev.lockstep.sql.text.SqlNames;
import dev.lockstep.sql.text.SqlToken;
import dev.lockstep.sql.text.SqlTokens;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * A row of {@code sqlite_schema}.
 *
 * @param type table, index, view or trigger
 * @param table the table to which the object belongs, or the table's own name
 * @param sql the definition, without IF NOT EXISTS and without a schema name
 */
record Definition(String type, String name, String table, String sql) {
  private static final Set<String> SEARCHES = Set.of("fts3", "fts4", "fts5");

  /**
   * The virtual table modules that store no data themselves, so that their tables have no rows to
   * copy.
   */
  private static final Set<String> MIRRORS =
      Set.of("fts5vocab", "fts4aux", "fts3tokenize", "dbstat");

  /**
   * Sorts schema objects so that each view follows the tables and views that it references, as the
   * standard SQL mode requires. Triggers come last.
   */
  static void sortForCreation(List<Definition> definitions) {
    Map<String, Definition> unplaced = new LinkedHashMap<>();
    List<Definition> sorted = new ArrayList<>();
    for (Definition definition : definitions) {
      if (definition.type.equals("view")) {
        unplaced.put(SqlNames.lower(definition.name), definition);
      } else if (!definition.type.equals("trigger")) {
        sorted.add(definition);
      }
    }
    List.copyOf(unplaced.keySet()).forEach(view -> placeView(view, unplaced, sorted));
    definitions.stream()
        .filter(definition -> definition.type.equals("trigger"))
        .forEach(sorted::add);
    Collections.copy(definitions, sorted);
  }

  private static void placeView(
      String name, Map<String, Definition> unplaced, List<Definition> sorted) {
    Definition view = unplaced.remove(SqlNames.lower(name));
    if (view != null) {
      for (SqlToken token : SqlTokens.of(view.sql)) {
        if (token.isName()) {
          placeView(token.unquoted(view.sql), unplaced, sorted);
        }
      }
      sorted.add(view);
    }
  }

  boolean isTable() {
    return type.equals("table");
  }

  boolean isIndex() {
    return type.equals("index");
  }

  /**
   * Returns the lower-case module name of a virtual table, or an empty string for any other schema
   * object.
   */
  private String module() {
    List<SqlToken> tokens = SqlTokens.of(sql);
    if (!isTable() || !tokens.get(1).isWord(sql, "VIRTUAL")) {
      return "";
    }
    int using = 0;
    while (!tokens.get(using).isWord(sql, "USING")) {
      using++;
    }
    return SqlNames.lower(tokens.get(using + 1).unquoted(sql));
  }

  /** Whether this schema object is a full-text search table. */
  boolean isSearch() {
    return SEARCHES.contains(module());
  }

  /**
   * Whether this schema object is a table that stores its own rows, rather than deriving them from
   * another table.
   */
  boolean hasRows() {
    return isTable() && !MIRRORS.contains(module()) && !(isSearch() && content() != null);
  }

  /** Whether this is a contentless full-text table, whose rows cannot be read back. */
  boolean isWithoutTexts() {
    return isSearch() && "".equals(content());
  }

  /** The {@code content} option of a full-text table, or null if it has none. */
  private String content() {
    List<SqlToken> tokens = SqlTokens.of(sql);
    for (int i = 0; i + 2 < tokens.size(); i++) {
      if (tokens.get(i).isWord(sql, "content") && tokens.get(i + 1).isSymbol(sql, '=')) {
        SqlToken value = tokens.get(i + 2);
        return value.type() == SqlToken.Type.SYMBOL ? "" : value.unquoted(sql);
      }
    }
    return null;
  }

  boolean isUniqueIndex() {
    return isIndex() && SqlTokens.of(sql).get(1).isWord(sql, "UNIQUE");
  }

  /**
   * Returns the CREATE statement of this table or index, with table names replaced by the temporary
   * names used during the import.
   *
   * @param names maps lower-case table names to temporary names
   */
  String with(Map<String, String> names) {
    List<SqlToken> tokens = SqlTokens.of(sql);
    int own = 1;
    while (!tokens.get(own - 1).isWord(sql, isIndex() ? "INDEX" : "TABLE")) {
      own++;
    }
    own += isIndex() ? 2 : 0;
    StringBuilder text = new StringBuilder();
    int end = 0;
    for (int i = own; i < tokens.size(); i++) {
      SqlToken token = tokens.get(i);
      // A table name can appear as the statement's target, after REFERENCES, or before a dot, as in
      // CHECK (orders.total > 0).
      boolean isTable =
          i == own
              || token.isName()
                  && (tokens.get(i - 1).isWord(sql, "REFERENCES")
                      || i + 1 < tokens.size() && tokens.get(i + 1).isSymbol(sql, '.'));
      String name = isTable ? names.get(SqlNames.lower(token.unquoted(sql))) : null;
      if (name != null) {
        text.append(sql, end, token.start()).append(ImportSql.quoted(name));
        end = token.end();
      }
    }
    return text.append(sql, end, sql.length()).toString();
  }
}
