package dev.lockstep.importer.sqlite;

import dev.lockstep.importer.shared.VirtualTable;
import dev.lockstep.sql.catalog.CollationView;
import dev.lockstep.sql.legacy.schema.RoutineView;
import dev.lockstep.sql.legacy.schema.TypeView;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.runtime.stored.SequenceUpdate;
import dev.lockstep.sql.runtime.stored.StoredDefinition;
import dev.lockstep.sql.syntax.Definition;
import dev.lockstep.sql.syntax.Dialect;
import dev.lockstep.sql.syntax.QueryTree;
import dev.lockstep.sql.syntax.SqlParser;
import dev.lockstep.sql.syntax.StatementTree;
import dev.lockstep.sql.syntax.TreeWalker;
import dev.lockstep.sql.syntax.text.QualifiedName;
import dev.lockstep.sql.syntax.text.SqlNames;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * A row of {@code sqlite_schema}.
 *
 * @param type table, index, view or trigger
 * @param table the table to which the object belongs, or the table's own name
 * @param sql the definition, without IF NOT EXISTS and without a schema name
 * @param tree the parsed definition
 */
record SchemaObject(String type, String name, String table, String sql, StatementTree tree) {
  static SchemaObject of(String type, String name, String table, String sql) throws SQLException {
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
  static void sortForCreation(List<SchemaObject> definitions, MaterializedViews materialized) {
    Map<String, SchemaObject> unplaced = new LinkedHashMap<>();
    List<SchemaObject> sorted = new ArrayList<>();
    int types = 0;
    for (SchemaObject definition : definitions) {
      if (definition.isType()) {
        // Domains come last, because they may use the others.
        sorted.add(definition.typeDefinition().startsWith("CREATE DOMAIN") ? types : 0, definition);
        types++;
      } else if (definition.type.equals("view") && RoutineView.parse(definition.sql) == null) {
        unplaced.put(SqlNames.lower(materialized.nameOf(definition)), definition);
      } else if (!definition.isTrigger() && !materialized.isPart(definition)) {
        sorted.add(definition);
      }
    }
    List.copyOf(unplaced.keySet()).forEach(view -> placeView(view, unplaced, sorted));
    definitions.stream().filter(materialized::isPart).forEach(sorted::add);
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

  /** Whether this is the view that stores an enum, a domain or a collation. */
  boolean isType() {
    return TypeView.isView(sql) || collation() != null;
  }

  /** Whether this is the view that stores a function or procedure. */
  boolean isRoutine() {
    return !isTrigger() && RoutineView.parse(sql) != null;
  }

  /** Returns the collation that this view stores, or null. */
  CollationView collation() {
    return CollationView.of(new StoredDefinition(type, name, table, sql));
  }

  /** Returns the statement that creates what {@link #isType}. */
  String typeDefinition() {
    return collation() == null ? TypeView.definitionIn(sql) : collation().definition();
  }

  /** Returns the object's kind and name, as its user knows them. */
  String label() {
    if (collation() != null) {
      return "collation " + collation().name();
    }
    return QualifiedName.inMessage(
        isType() ? "type " + name.substring(TypeView.PREFIX.length()) : type + " " + name);
  }

  /** Whether this is a view or trigger of a user. Lockstep keeps its own objects in views too. */
  boolean hasQuery() {
    return !isTable() && !isIndex() && !isType() && RoutineView.parse(sql) == null;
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

  /** Whether this schema object is a full-text search table. */
  boolean isSearch() {
    return isVirtual() && virtual().isSearch();
  }

  /** Whether this schema object is a table that stores its own rows. */
  boolean hasRows() {
    return isTable() && (!isVirtual() || virtual().hasRows());
  }

  /** Whether this is a contentless full-text table, whose rows cannot be read back. */
  boolean isWithoutTexts() {
    return isVirtual() && virtual().isWithoutTexts();
  }

  private boolean isVirtual() {
    return tree instanceof Definition.CreateVirtualTable;
  }

  private VirtualTable virtual() {
    return new VirtualTable(sql, (Definition.CreateVirtualTable) tree);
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

  /** Whether this table only holds the state of a sequence. */
  boolean isSequence() {
    return isTable() && SequenceUpdate.isSequence(sql());
  }
}
