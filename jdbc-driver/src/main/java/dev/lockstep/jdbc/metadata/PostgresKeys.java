package dev.lockstep.jdbc.metadata;

import dev.lockstep.jdbc.metadata.Catalog.ForeignKey;
import dev.lockstep.jdbc.metadata.Catalog.IndexColumn;
import dev.lockstep.jdbc.metadata.PostgresCatalog.Key;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Gives the foreign keys and indexes of SQLite's catalog the names that PostgreSQL would give them.
 * Tables and indexes have their stored names. A table of null stands for all tables.
 */
final class PostgresKeys {
  private final Catalog stored;
  private final PostgresCatalog described;
  private final Map<String, List<Key>> byTable = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);

  /** Whether {@link #byTable} has the keys of all tables, and not only of those asked for. */
  private boolean isComplete;

  PostgresKeys(Catalog stored, PostgresCatalog described) {
    this.stored = stored;
    this.described = described;
  }

  private void readAll() throws SQLException {
    for (Key key : described.keys(null)) {
      byTable.computeIfAbsent(key.table(), table -> new ArrayList<>()).add(key);
    }
    isComplete = true;
  }

  private List<Key> keysOf(String table) throws SQLException {
    if (!byTable.containsKey(table)) {
      byTable.put(table, new ArrayList<>(isComplete ? List.of() : described.keys(table)));
    }
    return byTable.get(table);
  }

  /** Returns the primary and unique keys of the table with exactly this name. */
  List<Key> uniqueKeys(String table) throws SQLException {
    return described.keys(table).stream()
        .filter(key -> !key.isForeign() && (table == null || key.table().equals(table)))
        .toList();
  }

  /** Returns the columns of the foreign keys that lead from one table to another. */
  List<ForeignKey> foreignKeys(String child, String parent) throws SQLException {
    if (child == null && parent == null) {
      readAll();
    }
    Map<List<String>, List<ForeignKey>> keys = new LinkedHashMap<>();
    for (ForeignKey column : stored.foreignKeys(child, parent)) {
      keys.computeIfAbsent(List.of(column.table(), column.name()), id -> new ArrayList<>())
          .add(column);
    }
    List<ForeignKey> named = new ArrayList<>();
    for (List<ForeignKey> columns : keys.values()) {
      named.addAll(named(columns));
    }
    named.removeIf(column ->
        (child != null && !column.table().equals(child))
            || (parent != null && !column.parent().equals(parent)));
    return named;
  }

  private List<ForeignKey> named(List<ForeignKey> columns) throws SQLException {
    ForeignKey first = columns.get(0);
    Key own = find(first.table(), true, names(columns, ForeignKey::column), first.name());
    if (own == null) {
      return List.of();
    }
    // Two keys may have the same columns, so each is taken once.
    keysOf(first.table()).remove(own);
    Key target =
        find(first.parent(), false, names(columns, ForeignKey::parentColumn), first.parentKey());
    List<Key> ofParent = keysOf(first.parent());
    String parent = ofParent.isEmpty() ? first.parent() : ofParent.get(0).table();
    return columns.stream()
        .map(column ->
            new ForeignKey(
                own.name(),
                own.table(),
                spelled(column.column(), own.columns()),
                parent,
                spelled(column.parentColumn(), target == null ? List.of() : target.columns()),
                target == null ? null : target.name(),
                column.position(),
                column.onUpdate(),
                column.onDelete(),
                column.deferrability()))
        .toList();
  }

  /** Returns a key with these columns, if possible that of the given name; or null. */
  private Key find(String table, boolean isForeign, Set<String> columns, String name)
      throws SQLException {
    return keysOf(table).stream()
        .filter(key -> key.isForeign() == isForeign)
        .filter(key -> key.columns().size() == columns.size() && columns.containsAll(key.columns()))
        .min(Comparator.comparing(key -> !key.name().equalsIgnoreCase(name)))
        .orElse(null);
  }

  private static Set<String> names(List<ForeignKey> columns, Function<ForeignKey, String> name) {
    return columns.stream()
        .map(name.andThen(String::valueOf))
        .collect(Collectors.toCollection(() -> new TreeSet<>(String.CASE_INSENSITIVE_ORDER)));
  }

  /** Returns the columns of the indexes in JDBC's order. Each key has one, also a rowid. */
  List<IndexColumn> indexes(SelectedSchemas schemas, String table, boolean uniqueOnly)
      throws SQLException {
    List<IndexColumn> all = new ArrayList<>();
    Set<String> ofKeys = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
    for (Key key : uniqueKeys(table)) {
      String index = TableName.ofStored(key.table()).sibling(key.name());
      ofKeys.add(index);
      for (int i = 0; i < key.columns().size(); i++) {
        String column = key.columns().get(i);
        all.add(new IndexColumn(key.table(), index, true, i + 1, column, "A", null));
      }
    }
    List<IndexColumn> others = new ArrayList<>(stored.indexes(table, uniqueOnly));
    others.removeIf(each -> each.index().startsWith("sqlite_"));
    others.replaceAll(each -> each.inIndex(TableName.ofStored(each.table()).sibling(each.index())));
    others.removeIf(each -> ofKeys.contains(each.index()));
    all.addAll(others.isEmpty() ? others : named(others, schemas, table));
    all.sort(
        Comparator.comparing((IndexColumn column) -> !column.unique())
            .thenComparing(IndexColumn::index));
    return all;
  }

  private List<IndexColumn> named(List<IndexColumn> columns, SelectedSchemas schemas, String table)
      throws SQLException {
    Map<String, String> indexes = inAnyCase(described.indexNames(table));
    String pattern = table == null ? null : Catalog.exactly(TableName.localPart(table));
    Map<String, List<String>> ofTables =
        described.columns(schemas, pattern, null).stream()
            .collect(
                Collectors.groupingBy(
                    PostgresCatalog.Column::table,
                    Collectors.mapping(PostgresCatalog.Column::name, Collectors.toList())));
    Map<String, String> tables = inAnyCase(ofTables.keySet());
    List<IndexColumn> named = new ArrayList<>();
    for (IndexColumn each : columns) {
      String owner = tables.get(each.table());
      if (owner != null) {
        named.add(
            new IndexColumn(
                owner,
                indexes.getOrDefault(each.index(), each.index()),
                each.unique(),
                each.position(),
                spelled(each.column(), ofTables.get(owner)),
                each.order(),
                each.condition()));
      }
    }
    return named;
  }

  private static Map<String, String> inAnyCase(Collection<String> names) {
    Map<String, String> spellings = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
    names.forEach(name -> spellings.put(name, name));
    return spellings;
  }

  private static String spelled(String name, List<String> spellings) {
    return spellings.stream().filter(each -> each.equalsIgnoreCase(name)).findFirst().orElse(name);
  }
}
