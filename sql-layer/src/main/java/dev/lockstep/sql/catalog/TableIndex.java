package dev.lockstep.sql.catalog;

import dev.lockstep.sql.syntax.Constraint;
import dev.lockstep.sql.syntax.Definition;
import dev.lockstep.sql.syntax.Detail;
import dev.lockstep.sql.syntax.Expression;
import dev.lockstep.sql.syntax.GinDefinition;
import dev.lockstep.sql.syntax.ParsedStatement;
import dev.lockstep.sql.syntax.text.SqlNames;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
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

  /** Whether the {@link #keysAfter} the fixed columns begin with the given columns. */
  public boolean continuesWith(Set<String> fixed, List<String> columns) {
    List<Key> rest = keysAfter(fixed);
    return rest.size() >= columns.size()
        && IntStream.range(0, columns.size()).allMatch(i -> rest.get(i).isColumn(columns.get(i)));
  }

  /** Whether the first key is the column, or an expression that reads it. */
  public boolean beginsWith(String column) {
    return keys.get(0).columns().contains(column);
  }

  static TableIndex ofRowid(String column) {
    Key key = new Key(Set.of(SqlNames.lower(column)), false, false);
    return new TableIndex(true, List.of(key), Set.of(), null);
  }

  /** Returns the index of a primary or unique key. Null for the rowid, and for other clauses. */
  static @Nullable TableIndex ofKey(TableModel.Clause clause, CatalogTable table) {
    List<Expression> sortKeys;
    boolean descending = false;
    if (clause.rule() instanceof Constraint.PrimaryKey key
        && table.columns().stream().noneMatch(CatalogTable.Column::rowid)) {
      sortKeys = key.sortKeys();
      descending = key.descending();
    } else if (clause.rule() instanceof Constraint.Unique key) {
      sortKeys = key.sortKeys();
    } else {
      return null;
    }
    List<Key> keys = new ArrayList<>();
    for (int i = 0; i < clause.columns().size(); i++) {
      Set<String> column = Set.of(SqlNames.lower(clause.columns().get(i)));
      keys.add(new Key(column, false, sortKeys.isEmpty() ? descending : descends(sortKeys.get(i))));
    }
    return new TableIndex(true, keys, Set.of(), null);
  }

  /**
   * Returns null for an index that is of no use, such as the empty one for {@code USING gin}, or
   * one that has no tree.
   */
  static @Nullable TableIndex of(@Nullable ParsedStatement definition, CatalogTable table) {
    if (definition == null || !(definition.tree() instanceof Definition.CreateIndex index)) {
      return null;
    }
    IndexTerms terms = new IndexTerms(definition.sql(), index.key());
    Set<String> condition = terms.conditionColumns();
    if ((index.key().where() != null && condition.isEmpty()) || GinDefinition.isEmpty(definition)) {
      return null;
    }
    List<Key> keys = new ArrayList<>();
    for (Expression sortKey : index.key().sortKeys()) {
      String column = table.columnOf(sortKey);
      keys.add(
          new Key(
              column == null ? terms.columns(keys.size()) : Set.of(SqlNames.lower(column)),
              column == null,
              descends(sortKey)));
    }
    return new TableIndex(index.unique(), keys, condition, terms);
  }

  private static boolean descends(Expression sortKey) {
    return sortKey.detail() instanceof Detail.Order order && order.descending();
  }
}
