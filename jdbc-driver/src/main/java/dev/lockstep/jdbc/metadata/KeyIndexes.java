package dev.lockstep.jdbc.metadata;

import dev.lockstep.jdbc.metadata.Catalog.IndexColumn;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Names the index of a primary or unique key after its constraint, as PostgreSQL does. JDBC has no
 * other place for the name of a unique constraint.
 */
final class KeyIndexes {
  private KeyIndexes() {}

  /** Returns the columns with the new names of their indexes, in JDBC's order. */
  static List<IndexColumn> named(List<IndexColumn> columns, Map<String, TableDeclaration> tables) {
    Map<String, List<IndexColumn>> indexes = new LinkedHashMap<>();
    columns.forEach(
        column -> indexes.computeIfAbsent(column.index(), name -> new ArrayList<>()).add(column));
    // SQLite lets constraints share a name, but tools would take their indexes for one.
    Set<String> used = new HashSet<>(indexes.keySet());
    List<IndexColumn> named = new ArrayList<>();
    for (List<IndexColumn> index : indexes.values()) {
      String name = constraintOf(index, tables.get(index.get(0).table()));
      boolean renames = name != null && used.add(name);
      index.forEach(column -> named.add(renames ? column.inIndex(name) : column));
    }
    named.sort(
        Comparator.comparing((IndexColumn column) -> !column.unique())
            .thenComparing(IndexColumn::index));
    return named;
  }

  private static String constraintOf(List<IndexColumn> index, TableDeclaration table) {
    return table != null && index.get(0).index().startsWith("sqlite_autoindex_")
        ? table.keyOn(index.stream().map(IndexColumn::column).toList())
        : null;
  }
}
