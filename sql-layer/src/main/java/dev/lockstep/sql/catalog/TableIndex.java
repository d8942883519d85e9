package dev.lockstep.sql.catalog;

import dev.lockstep.sql.syntax.text.SqlNames;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * An order in which SQLite can search a table: an index, a key or the rowid. Names of columns are
 * in lower case.
 *
 * @param conditionColumns the columns in the condition of a partial index; otherwise empty
 * @param terms null for a key or the rowid, which have no expressions
 */
public record TableIndex(
    boolean unique, List<Key> keys, Set<String> conditionColumns, @Nullable IndexTerms terms) {
  /**
   * A column or expression of an index.
   *
   * @param columns the column itself, or those that the expression reads
   */
  public record Key(Set<String> columns, boolean isExpression, boolean descending) {
    public boolean isColumn(String name) {
      return !isExpression && columns.contains(name);
    }

    /** Whether this is one of the given columns. */
    public boolean isAmong(Set<String> names) {
      return !isExpression && names.containsAll(columns);
    }
  }

  public boolean isPartial() {
    return !conditionColumns.isEmpty();
  }

  public boolean hasExpression() {
    return keys.stream().anyMatch(Key::isExpression);
  }

  /** Whether a key or the condition reads the column. */
  public boolean reads(String column) {
    return conditionColumns.contains(column)
        || keys.stream().anyMatch(key -> key.columns().contains(column));
  }

  /** Returns the keys that follow the leading ones among the given columns. */
  public List<Key> keysAfter(Set<String> fixed) {
    return keys.stream().dropWhile(key -> key.isAmong(fixed)).toList();
  }

  static TableIndex ofRowid(String column) {
    Key key = new Key(Set.of(SqlNames.lower(column)), false, false);
    return new TableIndex(true, List.of(key), Set.of(), null);
  }

  /**
   * Returns null for an index that is of no use, such as the empty one for {@code USING gin}.
   *
   * @param rows for each key: whether the index is unique and partial, its definition, the column,
   *     and whether the key descends
   */
  static @Nullable TableIndex of(List<List<String>> rows) {
    List<String> first = rows.get(0);
    IndexTerms terms = first.get(2) == null ? null : IndexTerms.of(first.get(2));
    Set<String> condition = terms == null ? Set.of() : terms.conditionColumns();
    if (first.get(1).equals("1") && condition.isEmpty()) {
      return null;
    }
    List<Key> keys = new ArrayList<>();
    for (List<String> row : rows) {
      boolean descending = row.get(4).equals("1");
      if (row.get(3) != null) {
        keys.add(new Key(Set.of(SqlNames.lower(row.get(3))), false, descending));
      } else {
        keys.add(new Key(terms == null ? Set.of() : terms.columns(keys.size()), true, descending));
      }
    }
    return new TableIndex(first.get(0).equals("1"), keys, condition, terms);
  }
}
