package dev.lockstep.sql.lower.value;

import dev.lockstep.sql.bind.tree.Bound;
import dev.lockstep.sql.bind.tree.Reference;
import dev.lockstep.sql.bind.tree.Relation;
import dev.lockstep.sql.catalog.CatalogTable;
import dev.lockstep.sql.catalog.TableIndex;
import dev.lockstep.sql.syntax.text.SqlNames;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** A column of a table, for the rules that depend on its indexes. The name is in lower case. */
public record StoredColumn(String table, String name) {
  /** Returns the column that a name refers to, also through views and subqueries, or null. */
  public static @Nullable StoredColumn of(Bound node) {
    return node.ungrouped().meaning() instanceof Reference name ? of(name.column()) : null;
  }

  private static @Nullable StoredColumn of(Relation.Column column) {
    List<Bound> values = column.lineage().values();
    return values.isEmpty() ? ofTable(column) : of(values.get(0));
  }

  /** Returns null unless the column is that of a table itself. */
  public static @Nullable StoredColumn ofTable(Relation.Column column) {
    CatalogTable.Column stored = column.lineage().stored();
    if (stored == null) {
      return null;
    }
    String ending = "." + stored.name();
    String label = column.label();
    return label.endsWith(ending)
        ? new StoredColumn(
            label.substring(0, label.length() - ending.length()), SqlNames.lower(stored.name()))
        : null;
  }

  /** Whether an index reads a column of the expression. */
  public static boolean isIndexedIn(Bound expression, Context context) {
    return isIndexedIn(expression, context, index -> true);
  }

  /** Whether an inverted index reads a column of the expression. */
  public static boolean isInvertedIn(Bound expression, Context context) {
    return expression.contains(part -> {
      StoredColumn column = of(part);
      return column != null
          && context.indexes().invertedOf(column.table).stream()
              .anyMatch(index -> index.reads(column.name));
    });
  }

  /** Whether an index that passes a test reads a column of the expression. */
  public static boolean isIndexedIn(Bound expression, Context context, Predicate<TableIndex> test) {
    return expression.contains(part -> {
      StoredColumn column = of(part);
      return column != null
          && context.indexes().of(column.table).stream()
              .anyMatch(each -> each.reads(column.name) && test.test(each));
    });
  }
}
