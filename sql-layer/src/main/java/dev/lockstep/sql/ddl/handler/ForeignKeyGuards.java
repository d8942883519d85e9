package dev.lockstep.sql.ddl.handler;

import dev.lockstep.sql.catalog.CatalogTable.Column;
import dev.lockstep.sql.catalog.ForeignKey;
import dev.lockstep.sql.catalog.GeneratedNames;
import dev.lockstep.sql.catalog.Schema;
import dev.lockstep.sql.catalog.SchemaObject;
import dev.lockstep.sql.catalog.SchemaObject.Kind;
import dev.lockstep.sql.lower.value.TypeMarker;
import dev.lockstep.sql.runtime.compute.DecimalFamily;
import dev.lockstep.sql.runtime.stored.StoredDefinition;
import dev.lockstep.sql.runtime.value.StoredTypeName;
import dev.lockstep.sql.runtime.value.WideDecimal;
import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.syntax.text.Words;
import dev.lockstep.sql.type.SqlType;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * Keeps long decimals out of a foreign key whose other column cannot hold them. SQLite would round
 * such a value to compare it, and so accept a row without a parent. The guard is a companion index
 * of only the long values, whose expression always fails. So it stays empty, and covers all writes.
 */
final class ForeignKeyGuards {
  /** A guard, and the tables of the foreign key that needs it. */
  record Guard(String name, String sql, String child, String parent) {}

  private ForeignKeyGuards() {}

  /** Whether a companion index is a guard. */
  static boolean isGuard(StoredDefinition companion) {
    return companion.sql().contains(DecimalFamily.REFUSE_KEY + "(");
  }

  /** Returns the guards that a schema needs. Several keys may need the same index. */
  static List<Guard> neededBy(Schema schema) {
    List<Guard> guards = new ArrayList<>();
    List<SchemaObject> tables = schema.objects(Kind.TABLE);
    if (tables.stream().noneMatch(ForeignKeyGuards::hasWideColumn)) {
      return guards;
    }
    for (SchemaObject child : tables) {
      for (ForeignKey key : child.foreignKeys()) {
        SchemaObject parent = schema.relation(key.parent());
        if (parent != null && (hasWideColumn(child) || hasWideColumn(parent))) {
          addGuards(key, child, parent, guards);
        }
      }
    }
    return guards;
  }

  private static void addGuards(
      ForeignKey key, SchemaObject child, SchemaObject parent, List<Guard> guards) {
    List<Column> sources = named(key.columns(), child);
    List<Column> targets =
        key.parentColumns().isEmpty() ? primaryKey(parent) : named(key.parentColumns(), parent);
    for (int i = 0; i < sources.size() && sources.size() == targets.size(); i++) {
      if (isWide(sources.get(i)) && !isWide(targets.get(i))) {
        guards.add(guard(key, child.name(), sources.get(i).name()));
      } else if (isWide(targets.get(i)) && !isWide(sources.get(i))) {
        guards.add(guard(key, parent.name(), targets.get(i).name()));
      }
    }
  }

  private static Guard guard(ForeignKey key, String table, String column) {
    String refusal = DecimalFamily.REFUSE_KEY + "(" + Words.name(column) + ")";
    String isLong = "typeof(" + Words.name(column) + ") = 'text'";
    String terms =
        "(%s) WHERE %s"
            .formatted(
                TypeMarker.around(refusal, SqlType.TEXT),
                TypeMarker.around(isLong, SqlType.BOOLEAN));
    String name = GeneratedNames.companionIndex(table, column, WideDecimal.KEY, terms);
    String sql = "CREATE INDEX %s ON %s %s".formatted(Words.name(name), Words.name(table), terms);
    return new Guard(name, sql, key.child(), key.parent());
  }

  private static List<Column> named(List<String> names, SchemaObject table) {
    return names.stream()
        .flatMap(name -> table.columns().stream().filter(each -> SqlNames.same(name, each.name())))
        .toList();
  }

  private static List<Column> primaryKey(SchemaObject table) {
    return table.columns().stream()
        .filter(column -> column.primaryKey() > 0)
        .sorted(Comparator.comparingInt(Column::primaryKey))
        .toList();
  }

  private static boolean hasWideColumn(SchemaObject table) {
    return table.stored().sql().contains(StoredTypeName.WIDE_MARK);
  }

  private static boolean isWide(Column column) {
    return StoredTypeName.isWide(column.declaration());
  }
}
