package dev.lockstep.sql.catalog;

import dev.lockstep.sql.runtime.inverted.InvertedIndex;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

/**
 * The indexes of a catalog's tables. They depend on the schema alone, never on statistics, so every
 * node translates a statement alike. Reads fail with an {@link UncheckedSqlException}.
 */
public final class TableIndexes {
  private record Entry(List<TableIndex> indexes, List<InvertedIndex> inverted, boolean hasRowid) {}

  private final Catalog catalog;
  private final Map<String, Entry> byTable = new HashMap<>();

  TableIndexes(Catalog catalog) {
    this.catalog = catalog;
  }

  /** Whether the name is that of a table that is not virtual. */
  public boolean isOrdinary(String table) {
    return entry(table) != null;
  }

  /** Returns the indexes of an ordinary table, or else none. */
  public List<TableIndex> of(String table) {
    Entry entry = entry(table);
    return entry == null ? List.of() : entry.indexes();
  }

  /** Returns the inverted indexes that have postings. Those of a read replica have none. */
  public List<InvertedIndex> invertedOf(String table) {
    Entry entry = entry(table);
    return entry == null ? List.of() : entry.inverted();
  }

  /** Whether {@code _rowid_} names the table's rowid. */
  public boolean hasRowid(String table) {
    Entry entry = entry(table);
    return entry != null && entry.hasRowid();
  }

  private Entry entry(String name) {
    try {
      CatalogTable table = catalog.table(name);
      if (table == null || table.createTable() == null) {
        return null;
      }
      Entry entry = byTable.get(table.name());
      if (entry == null) {
        boolean hasRowid = table.column("_rowid_") == null && !table.withoutRowid();
        entry = new Entry(read(table), readInverted(table), hasRowid);
        byTable.put(table.name(), entry);
      }
      return entry;
    } catch (SQLException e) {
      throw new UncheckedSqlException(e);
    }
  }

  private List<InvertedIndex> readInverted(CatalogTable table) throws SQLException {
    List<InvertedIndex> indexes = new ArrayList<>();
    for (SchemaObject object : catalog.indexesOf(table.name())) {
      InvertedIndex index = InvertedIndex.of(object.stored().sql());
      if (index != null && catalog.compiles("SELECT 1 FROM " + index.postings())) {
        indexes.add(index);
      }
    }
    indexes.sort(Comparator.comparing(InvertedIndex::name));
    return List.copyOf(indexes);
  }

  private List<TableIndex> read(CatalogTable table) throws SQLException {
    List<TableIndex> indexes = new ArrayList<>();
    for (CatalogTable.Column column : table.columns()) {
      if (column.rowid()) {
        indexes.add(TableIndex.ofRowid(column.name()));
      }
    }
    Map<String, TableIndex> byName = new TreeMap<>();
    for (TableModel.Clause key : table.model().clauses()) {
      TableIndex index = TableIndex.ofKey(key, table);
      if (index != null && !byName.containsValue(index)) {
        byName.put("sqlite_autoindex_" + table.name() + "_" + (byName.size() + 1), index);
      }
    }
    for (SchemaObject index : catalog.indexesOf(table.name())) {
      byName.put(index.name(), TableIndex.of(index.parsedStored(), table));
    }
    byName.values().stream().filter(Objects::nonNull).forEach(indexes::add);
    return List.copyOf(indexes);
  }
}
