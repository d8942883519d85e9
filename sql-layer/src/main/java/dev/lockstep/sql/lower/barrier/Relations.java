package dev.lockstep.sql.lower.barrier;

import dev.lockstep.sql.catalog.Catalog;
import dev.lockstep.sql.catalog.CatalogTable;
import dev.lockstep.sql.catalog.SchemaObject;
import dev.lockstep.sql.catalog.UncheckedSqlException;
import dev.lockstep.sql.syntax.Definition;
import dev.lockstep.sql.syntax.ParsedStatement;
import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.syntax.text.Words;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Describes the tables and views that one statement reads. */
final class Relations {
  /** Stands for a view whose query the parser cannot read. */
  private static final Rows UNREADABLE =
      new Rows(List.of(), false, Hiding.AT_THE_END, true, Risk.VOLATILE, true, List.of());

  /** Stands for a function or system table whose columns are not known. */
  static final Rows FOREIGN = Rows.UNKNOWN.with(Effects.of(Risk.FAILS));

  private final Catalog catalog;
  private final IndexedValues indexes;
  private final Map<String, Rows> byName = new HashMap<>();

  Relations(Catalog catalog) {
    this.catalog = catalog;
    this.indexes = new IndexedValues(catalog);
  }

  IndexedValues indexes() {
    return indexes;
  }

  boolean isDeterministic(String function) {
    try {
      return catalog.isDeterministic(function);
    } catch (SQLException e) {
      throw new UncheckedSqlException(e);
    }
  }

  Rows named(String name) {
    String key = SqlNames.lower(name);
    Rows rows = byName.get(key);
    if (rows == null) {
      // This ends a circular definition, which SQLite refuses when it is used.
      byName.put(key, Rows.UNKNOWN);
      rows = read(name);
      byName.put(key, rows);
    }
    return rows;
  }

  private Rows read(String name) {
    try {
      SchemaObject view = catalog.schema().relation(name);
      if (view != null && view.kind().isQuery()) {
        return ofView(view);
      }
      CatalogTable table = catalog.table(name);
      return table == null ? FOREIGN : Rows.ofTable(table);
    } catch (SQLException e) {
      throw new UncheckedSqlException(e);
    }
  }

  private Rows ofView(SchemaObject view) throws SQLException {
    ParsedStatement stored = view.parsedStored();
    Rows rows =
        stored != null && stored.tree() instanceof Definition.CreateView tree
            ? new QueryWalker(this, null).query(tree.query(), null, /* isSource= */ true)
            : UNREADABLE;
    // SQLite looks into the views that a definition names only when it is used.
    CatalogTable table =
        catalog.compiles("SELECT 1 FROM main." + Words.name(view.stored().name()))
            ? catalog.table(view.stored().name())
            : null;
    Rows closed =
        new Rows(
            rows.columns(),
            false,
            rows.hiding(),
            rows.isJoin(),
            rows.risk(),
            rows.floats(),
            List.of());
    return table == null
        ? closed
        : closed.named(table.columns().stream().map(CatalogTable.Column::name).toList());
  }
}
