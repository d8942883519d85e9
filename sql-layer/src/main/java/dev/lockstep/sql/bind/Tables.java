package dev.lockstep.sql.bind;

import dev.lockstep.sql.bind.tree.BoundChange;
import dev.lockstep.sql.bind.tree.Lineage;
import dev.lockstep.sql.bind.tree.Relation;
import dev.lockstep.sql.catalog.Catalog;
import dev.lockstep.sql.catalog.CatalogTable;
import dev.lockstep.sql.catalog.TableModel;
import dev.lockstep.sql.runtime.error.Refusal;
import dev.lockstep.sql.runtime.error.SqlState;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.runtime.value.ColumnType;
import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.type.Site;
import dev.lockstep.sql.type.SqlType;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The columns of tables and views. An instance is valid until the schema changes. */
final class Tables {
  private final Catalog catalog;
  private final @Nullable KeyTypes keys;
  private final Map<String, Relation> relations = new HashMap<>();

  /** The lower-case names of all that each view reads, also through other views. */
  private final Map<String, Set<String>> readByViews = new HashMap<>();

  private final Set<String> viewsBegun = new HashSet<>();

  Tables(Catalog catalog) {
    this(catalog, null);
  }

  /** With {@code keys}, the tables serve only for the choice among routines. */
  Tables(Catalog catalog, @Nullable KeyTypes keys) {
    this.catalog = catalog;
    this.keys = keys;
  }

  /** Returns the columns of a table or view. */
  Relation relation(CatalogTable table) throws StatementException, SQLException {
    String name = SqlNames.lower(table.name());
    Relation relation = relations.get(name);
    if (relation == null) {
      relation = table.view() == null ? ofTable(table) : ofView(table, name);
      relations.put(name, relation);
    }
    return relation;
  }

  private Relation ofTable(CatalogTable table) throws SQLException {
    Relation relation = relationOf(table);
    if (keys == null) {
      return relation;
    }
    List<Relation.Column> columns = new ArrayList<>();
    for (Relation.Column column : relation.columns()) {
      CatalogTable.Column stored = table.columns().get(columns.size());
      columns.add(stored.rowid() ? column.withType(keys.of(table, stored)) : column);
    }
    return new Relation(columns, true, relation.primaryKey());
  }

  /** Returns the type of a variable that holds a serial key. */
  SqlType keyVariable() {
    return keys == null ? SqlType.BIGINT : keys.guess();
  }

  /** Returns what a view reads, once its {@link #relation} is known. A table reads nothing. */
  Set<String> readBy(CatalogTable table) {
    return readByViews.getOrDefault(SqlNames.lower(table.name()), Set.of());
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
      String collation = collations.get(SqlNames.lower(column.name()));
      SqlType type = SqlType.of(declaredType(table, column)).declaredAs(column.declaration());
      if (collation != null) {
        type = CollationBinder.ofColumn(type, collation);
      }
      String label = table.name() + "." + column.name();
      // With NULLS LAST after ORDER BY rank, a full-text table could not do the sorting itself.
      boolean notNull = column.notNull() || (table.virtual() && column.hidden());
      columns.add(
          new Relation.Column(
              column.name(), label, type, column.hidden(), notNull, Lineage.of(table, column)));
    }
    return new Relation(columns, true, primaryKey);
  }

  static ColumnType declaredType(CatalogTable table, CatalogTable.Column column) {
    return table.virtual()
        ? ColumnType.ANY
        : ColumnType.ofColumn(column.declaration(), column.rowid() || table.strict());
  }

  /** Returns a column as the target of an assignment. */
  BoundChange.Target target(CatalogTable table, String name)
      throws StatementException, SQLException {
    CatalogTable.Column column = table.column(name);
    // SQLite itself checks the type of a rowid.
    ColumnType type = ColumnType.ANY;
    if (column != null && table.view() == null) {
      type = declaredType(table, column);
    } else if (column != null) {
      SqlType ofView = Objects.requireNonNull(relation(table).column(name)).type();
      type = ofView.isWide() ? ofView.toColumnType().widened() : ofView.toColumnType();
    }
    return new BoundChange.Target(name, table.name() + "." + name, type);
  }

  private Relation ofView(CatalogTable view, String name) throws StatementException, SQLException {
    if (!viewsBegun.add(name)) {
      throw Refusal.of(
          SqlState.INVALID_RECURSION, "view " + view.name() + " is circularly defined");
    }
    try {
      QueryBinder queries =
          new QueryBinder(
              view.view(), new Site(catalog, Site.Destination.VIEW, true, true, false), this);
      Relation result = queries.query(view.viewQuery(), new Scope(null)).result();
      readByViews.put(name, queries.tablesRead());
      if (catalog.convertsValues()) {
        result =
            new Relation(
                result.columns().stream()
                    .map(column -> column.withType(column.type().withZoneDeclared()))
                    .toList(),
                result.complete());
      }
      if (keys != null) {
        result =
            new Relation(result.columns().stream().map(keys::ofView).toList(), result.complete());
      }
      return result.renamed(view.columns().stream().map(CatalogTable.Column::name).toList());
    } catch (StatementException e) {
      throw e.withoutPlace();
    } finally {
      viewsBegun.remove(name);
    }
  }
}
