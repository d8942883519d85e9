package dev.lockstep.sql.information;

import dev.lockstep.sql.runtime.stored.StoredDefinition;
import dev.lockstep.sql.syntax.Constraint;
import dev.lockstep.sql.text.SqlNames;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** An index. As in PostgreSQL, every primary key and unique constraint has one of its own name. */
record DescribedIndex(DescribedTable table, String name, boolean unique, boolean primary) {

  static List<DescribedIndex> all(DescribedSchema schema) throws SQLException {
    Map<String, DescribedIndex> indexes = new TreeMap<>(SqlNames.ORDER);
    for (DescribedConstraint key : schema.constraints()) {
      if (!key.isCheck() && key.foreignKey() == null) {
        boolean primary = key.rule() instanceof Constraint.PrimaryKey;
        indexes.put(key.name(), new DescribedIndex(key.table(), key.name(), true, primary));
      }
    }
    for (StoredDefinition index : schema.storedIndexes()) {
      DescribedTable table = schema.table(index.table());
      if (table != null) {
        String name = DescribedSchema.nameOf(index);
        boolean unique = index.sql().startsWith("CREATE UNIQUE");
        indexes.putIfAbsent(name, new DescribedIndex(table, name, unique, false));
      }
    }
    return List.copyOf(indexes.values());
  }
}
