package dev.lockstep.cli.importer.sqlite;

import dev.lockstep.sql.legacy.schema.RoutineView;
import dev.lockstep.sql.legacy.schema.TypeView;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.syntax.Definition;
import dev.lockstep.sql.syntax.Dialect;
import dev.lockstep.sql.syntax.QueryTree;
import dev.lockstep.sql.syntax.SqlParser;
import dev.lockstep.sql.syntax.StatementTree;
import dev.lockstep.sql.syntax.TreeWalker;
import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.syntax.text.SqlToken;
import dev.lockstep.sql.syntax.text.SqlTokens;
import java.sql.SQLException;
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
 * @param tree the parsed definition
 */
public record SchemaObject(String type, String name, String table, String sql, StatementTree tree) {
  private static final Set<String> SEARCHES = Set.of("fts3", "fts4", "fts5");

  /**
   * The virtual table modules that store no data themselves, so that their tables have no rows to
   * copy.
   */
  private static final Set<String> MIRRORS =
      Set.of("fts5vocab", "fts4aux", "fts3tokenize", "dbstat");

  public static SchemaObject of(String type, String name, String table, String sql)
      throws SQLException {
    StatementTree tree = SqlParser.tryParse(sql);
    if (tree == null) {
      throw new SQLException("cannot read the definition of " + type + " " + name);
    }
    return new SchemaObject(type, name, table, sql, tree);
  }

  /** Returns this object with a definition in the standard mode's dialect. */
  SchemaObject translated(String definition) throws SQLException {
    try {
      return new SchemaObject(
          type,
          name,
          table,
          definition,
          new SqlParser(definition, Dialect.EXTENDED).parseStatement());
    } catch (StatementException e) {
      throw new SQLException("cannot read the definition of " + label(), e);
    }
  }

  /**
   * Sorts schema objects so that each view follows the tables and views that it references, as the
   * standard SQL mode requires. Types come first, routines before views, and triggers last.
   */
  static void sortForCreation(List<SchemaObject> definitions) {
    Map<String, SchemaObject> unplaced = new LinkedHashMap<>();
    List<SchemaObject> sorted = new ArrayList<>();
    int types = 0;
    for (SchemaObject definition : definitions) {
      if (definition.isType()) {
        // Enums come first, because domains may use them.
        sorted.add(
            TypeView.definitionIn(definition.sql).startsWith("CREATE TYPE") ? 0 : types,
            definition);
        types++;
      } else if (definition.type.equals("view") && RoutineView.parse(definition.sql) == null) {
        unplaced.put(SqlNames.lower(definition.name), definition);
      } else if (!definition.isTrigger()) {
        sorted.add(definition);
      }
    }
    List.copyOf(unplaced.keySet()).forEach(view -> placeView(view, unplaced, sorted));
    definitions.stream().filter(SchemaObject::isTrigger).forEach(sorted::add);
    Collections.copy(definitions, sorted);
  }

  private static void placeView(
      String name, Map<String, SchemaObject> unplaced, List<SchemaObject> sorted) {
    SchemaObject view = unplaced.remove(SqlNames.lower(name));
    if (view != null) {
      new TreeWalker<RuntimeException>() {
        @Override
        protected void join(QueryTree.Join join) {
          super.join(join);
          if (join.source() instanceof QueryTree.Named source) {
            placeView(source.name(), unplaced, sorted);
          }
        }
      }.statement(view.tree);
      sorted.add(view);
    }
  }

  /** Whether this is the view that stores an enum or a domain. */
  boolean isType() {
    return TypeView.isView(sql);
  }

  /** Returns the object's kind and name, as its user knows them. */
  String label() {
    return isType() ? "type " + name.substring(TypeView.PREFIX.length()) : type + " " + name;
  }

  private boolean isTrigger() {
    return type.equals("trigger")
        || (name.startsWith(RoutineView.TRIGGER_PREFIX) && RoutineView.parse(sql) != null);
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
    return tree instanceof Definition.CreateVirtualTable virtual
        ? SqlNames.lower(virtual.module())
        : "";
  }

  /** Whether this schema object is a full-text search table. */
  public boolean isSearch() {
    return SEARCHES.contains(module());
  }

  /**
   * Whether this schema object is a table that stores its own rows, rather than deriving them from
   * another table.
   */
  public boolean hasRows() {
    return isTable() && !MIRRORS.contains(module()) && !(isSearch() && content() != null);
  }

  /** Whether this is a contentless full-text table, whose rows cannot be read back. */
  public boolean isWithoutTexts() {
    return isSearch() && "".equals(content());
  }

  /** The {@code content} option of a full-text table, or null if it has none. */
  private String content() {
    // The arguments of a module are not SQL, so the tree does not take them apart.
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
    return tree instanceof Definition.CreateIndex index && index.unique();
  }

  /**
   * Returns the CREATE statement of this table or index, with table names replaced by the temporary
   * names used during the import.
   *
   * @param names maps lower-case table names to temporary names
   */
  String with(Map<String, String> names) {
    return TableRenamer.renamed(sql, tree, names);
  }
}
