package dev.lockstep.sql.catalog.information;

import dev.lockstep.sql.catalog.SchemaObject;
import dev.lockstep.sql.catalog.Sequence;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.syntax.Constraint;
import dev.lockstep.sql.syntax.Definition;
import dev.lockstep.sql.syntax.Detail;
import dev.lockstep.sql.syntax.Expression;
import dev.lockstep.sql.syntax.ParsedStatement;
import dev.lockstep.sql.syntax.text.SqlNames;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * An index. As in PostgreSQL, every primary key and unique constraint has one of its own name.
 *
 * @param condition that of a partial index, or null
 */
record DescribedIndex(
    DescribedTable table,
    String name,
    boolean unique,
    boolean primary,
    List<Key> keys,
    String condition) {
  /** A sort key. The position is that of its column, or 0 for an expression. */
  record Key(String sql, int position, boolean descending) {
    static Key of(DescribedTable table, String column, boolean descending) {
      return new Key(
          table.spelled(List.of(column)), table.positions(List.of(column)).get(0), descending);
    }
  }

  static List<DescribedIndex> all(DescribedSchema schema) throws StatementException, SQLException {
    Map<String, DescribedIndex> indexes = new TreeMap<>(SqlNames.ORDER);
    for (DescribedConstraint key : schema.constraints()) {
      if (!key.isCheck() && key.foreignKey() == null) {
        boolean primary = key.rule() instanceof Constraint.PrimaryKey;
        List<Key> keys =
            key.columns().stream().map(column -> Key.of(key.table(), column, false)).toList();
        indexes.put(
            key.name(), new DescribedIndex(key.table(), key.name(), true, primary, keys, null));
      }
    }
    for (DescribedTable table : schema.tables()) {
      for (SchemaObject index : schema.indexesOf(table)) {
        indexes.computeIfAbsent(
            DescribedSchema.nameOf(index.stored()),
            name -> of(table, name, DescribedTable.parse(index)));
      }
    }
    return List.copyOf(indexes.values());
  }

  private static DescribedIndex of(DescribedTable table, String name, ParsedStatement written) {
    Definition.CreateIndex index = (Definition.CreateIndex) written.tree();
    List<Key> keys = new ArrayList<>();
    for (Expression sortKey : index.key().sortKeys()) {
      Expression value = sortKey.operand(0);
      boolean descending = sortKey.detail() instanceof Detail.Order order && order.descending();
      keys.add(
          value.form() == Expression.Form.COLUMN
              ? Key.of(table, value.name(), descending)
              : new Key(value.span().in(written.sql()), 0, descending));
    }
    Expression where = index.key().where();
    String condition = where == null ? null : "(" + where.bare().span().in(written.sql()) + ")";
    return new DescribedIndex(table, name, index.unique(), false, keys, condition);
  }

  String oid() {
    return Sequence.spelled(name);
  }

  /** Returns the index as {@code pg_get_indexdef} spells it. */
  String definition() {
    return "CREATE %sINDEX %s ON %s.%s USING btree (%s)%s"
        .formatted(
            unique ? "UNIQUE " : "",
            oid(),
            View.SCHEMA,
            Oids.of(table),
            keys.stream()
                .map(key -> key.sql() + (key.descending() ? " DESC" : ""))
                .collect(Collectors.joining(", ")),
            condition == null ? "" : " WHERE " + condition);
  }
}
