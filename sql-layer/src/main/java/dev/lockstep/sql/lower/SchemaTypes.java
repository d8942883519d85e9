package dev.lockstep.sql.lower;

import dev.lockstep.sql.catalog.Catalog;
import dev.lockstep.sql.catalog.CatalogTable;
import dev.lockstep.sql.catalog.TableModel;
import dev.lockstep.sql.error.Refusal;
import dev.lockstep.sql.error.SqlState;
import dev.lockstep.sql.error.StatementException;
import dev.lockstep.sql.lower.RewriteContext.Destination;
import dev.lockstep.sql.runtime.value.ColumnType;
import dev.lockstep.sql.syntax.Definition;
import dev.lockstep.sql.syntax.Dialect;
import dev.lockstep.sql.syntax.QueryTree;
import dev.lockstep.sql.syntax.SqlParser;
import dev.lockstep.sql.text.SqlNames;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Looks up and caches the column types of tables and views. An instance is valid only until the
 * schema changes.
 */
final class SchemaTypes {
  final Catalog catalog;
  private final Map<String, Relation> relations = new HashMap<>();

  SchemaTypes(Catalog catalog) {
    this.catalog = catalog;
  }

  /**
   * Returns a table or view, and fails if there is none. SQLite lets a view or trigger refer to a
   * missing table, but the rewriter needs the column types.
   */
  CatalogTable table(String name) throws StatementException, SQLException {
    CatalogTable table = catalog.table(name);
    if (table == null) {
      throw Refusal.of(SqlState.UNDEFINED_TABLE, "no such table: " + name);
    }
    return table;
  }

  /**
   * Returns whether the lower-case name refers to a user's table or view, as opposed to an internal
   * or virtual table.
   */
  boolean isUserTable(String name) throws SQLException {
    CatalogTable table = name.startsWith("sqlite_") ? null : catalog.table(name);
    return table != null && !table.virtual();
  }

  Relation relation(String name) throws StatementException, SQLException {
    Relation relation = relations.get(SqlNames.lower(name));
    if (relation == null) {
      CatalogTable table = table(name);
      relation = table.view() == null ? relationOf(table) : ofView(table);
      relations.put(SqlNames.lower(name), relation);
    }
    return relation;
  }

  static Relation relationOf(CatalogTable table) {
    Map<String, String> collations = Map.of();
    List<String> primaryKey = new ArrayList<>();
    if (table.createTable() != null) {
      TableModel elements = TableModel.of(table.createTable());
      collations = elements.collations();
      elements
          .clauses(TableModel.Kind.PRIMARY_KEY)
          .forEach(key -> primaryKey.addAll(key.columns()));
    }
    List<Relation.Column> columns = new ArrayList<>();
    for (CatalogTable.Column column : table.columns()) {
      String collation = collations.getOrDefault(SqlNames.lower(column.name()), "BINARY");
      OperandType type =
          OperandType.of(declaredType(table, column))
              .declaredAs(column.declaration())
              .withCollation(collation);
      String label = table.name() + "." + column.name();
      // Treat a virtual table's hidden columns, such as a full-text table's rank, as NOT NULL.
      // Otherwise the rewriter would add NULLS LAST to ORDER BY rank, and the full-text table could
      // no longer do the sorting itself.
      boolean notNull = column.notNull() || (table.virtual() && column.hidden());
      columns.add(new Relation.Column(column.name(), label, type, column.hidden(), notNull));
    }
    return new Relation(columns, true, primaryKey);
  }

  static ColumnType declaredType(CatalogTable table, CatalogTable.Column column) {
    return table.virtual()
        ? ColumnType.ANY
        : ColumnType.ofColumn(column.declaration(), column.rowid() || table.strict());
  }

  /**
   * Returns the type to which an INSERT or UPDATE must convert the values that it assigns to the
   * named column.
   */
  ColumnType targetType(CatalogTable table, String name) throws StatementException, SQLException {
    CatalogTable.Column column = table.column(name);
    if (column == null) {
      // The name refers to the rowid, whose type SQLite checks itself.
      return ColumnType.ANY;
    }
    return table.view() == null
        ? declaredType(table, column)
        : relation(table.name()).column(name).type().toColumnType();
  }

  /**
   * Infers the column types of a view by rewriting its query. The resulting SQL is discarded,
   * because the view was already rewritten when it was created.
   */
  private Relation ofView(CatalogTable view) throws StatementException, SQLException {
    SqlParser parser = new SqlParser(view.view(), Dialect.UNAMBIGUOUS_SQLITE);
    QueryTree query = ((Definition.CreateView) parser.parseStatement()).query();
    RewriteContext context = new RewriteContext(view.view(), Destination.VIEW, Set.of());
    context.isStored = true;
    return new SelectRewriter(context, this)
        .query(query, new NameScope(null))
        .renamed(view.columns().stream().map(CatalogTable.Column::name).toList());
  }
}
