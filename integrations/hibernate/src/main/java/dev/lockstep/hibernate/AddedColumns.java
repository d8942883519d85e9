package dev.lockstep.hibernate;

import java.sql.DatabaseMetaData;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import org.hibernate.boot.Metadata;
import org.hibernate.mapping.BasicValue;
import org.hibernate.mapping.Column;
import org.hibernate.mapping.Table;

/**
 * Temporarily adapts the mapping of new columns to what SQLite's ADD COLUMN accepts. A unique
 * column gets a unique index instead. A NOT NULL column without a default gets the default 0 if it
 * is numeric, and otherwise becomes nullable. Closing restores the original mapping.
 */
final class AddedColumns implements AutoCloseable {
  private final List<Added> columns;

  /** The actions that undo the changes to the mapping. */
  private final List<Runnable> changes = new ArrayList<>();

  private record Added(Table table, Column column) {}

  private AddedColumns(List<Added> columns) {
    this.columns = columns;
  }

  static AddedColumns find(Metadata metadata, DatabaseMetaData database) throws SQLException {
    Map<String, Set<String>> present = new HashMap<>();
    try (ResultSet rows = database.getColumns(null, null, "%", "%")) {
      while (rows.next()) {
        present
            .computeIfAbsent(key(rows.getString("TABLE_NAME")), name -> new HashSet<>())
            .add(key(rows.getString("COLUMN_NAME")));
      }
    }
    List<Added> missing = new ArrayList<>();
    for (Table table : metadata.collectTableMappings()) {
      Set<String> known = present.get(key(table.getName()));
      if (known != null) {
        for (Column column : table.getColumns()) {
          if (!known.contains(key(column.getName()))) {
            missing.add(new Added(table, column));
          }
        }
      }
    }
    return new AddedColumns(missing);
  }

  /** Normalizes a name, since SQLite's names are case-insensitive. */
  private static String key(String name) {
    return name.toLowerCase(Locale.ROOT);
  }

  /** Relaxes the new columns' constraints so that SQLite can add them. */
  void relax() {
    for (Added added : columns) {
      Column column = added.column();
      boolean unique = column.isUnique() && !added.table().isPrimaryKey(column);
      if (unique) {
        added.table().getOrCreateUniqueKey(keyName(added)).addColumn(column);
        column.setUnique(false);
        changes.add(() -> column.setUnique(true));
      }
      if (column.isNullable() || column.getDefaultValue() != null) {
        continue;
      }
      if (isNumber(column) && !unique) {
        column.setDefaultValue("0");
        changes.add(() -> column.setDefaultValue(null));
      } else {
        column.setNullable(true);
        changes.add(() -> column.setNullable(false));
      }
    }
  }

  private static String keyName(Added added) {
    String name = added.column().getUniqueKeyName();
    return name != null ? name : KeyNames.of("UK_", added.table(), List.of(added.column()));
  }

  /** Whether the column holds numbers or booleans and is not a foreign key to another entity. */
  private static boolean isNumber(Column column) {
    if (!(column.getValue() instanceof BasicValue value)) {
      return false;
    }
    Class<?> type = value.getType().getReturnedClass();
    return Number.class.isAssignableFrom(type)
        || type == Boolean.class
        || type.isPrimitive() && type != char.class;
  }

  @Override
  public void close() {
    changes.forEach(Runnable::run);
    changes.clear();
  }
}
