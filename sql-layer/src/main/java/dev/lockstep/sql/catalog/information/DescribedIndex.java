package dev.lockstep.sql.catalog.information;

import dev.lockstep.sql.catalog.Namespace.Space;
import dev.lockstep.sql.catalog.SchemaObject;
import dev.lockstep.sql.syntax.Constraint;
import dev.lockstep.sql.syntax.Definition;
import dev.lockstep.sql.syntax.Detail;
import dev.lockstep.sql.syntax.EqualNulls;
import dev.lockstep.sql.syntax.ExclusionIndex;
import dev.lockstep.sql.syntax.Expression;
import dev.lockstep.sql.syntax.GinDefinition;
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
 * @param name the stored name
 * @param condition that of a partial index, or null
 * @param exclusion the exclusion constraint that the index serves, or null
 */
record DescribedIndex(
    DescribedTable table,
    String name,
    Oid oid,
    boolean unique,
    boolean hasEqualNulls,
    boolean primary,
    List<Key> keys,
    String condition,
    String method,
    ExclusionIndex exclusion) {
  /**
   * A key of the index.
   *
   * @param position that of its column, or 0 for an expression
   * @param option DESC, an operator class, or nothing
   */
  record Key(String sql, int position, String option) {
    Key(String sql, int position, boolean descending) {
      this(sql, position, descending ? "DESC" : "");
    }

    boolean descending() {
      return option.equals("DESC");
    }

    static Key of(DescribedTable table, String column, boolean descending) {
      return new Key(
          table.spelled(List.of(column)), table.positions(List.of(column)).get(0), descending);
    }
  }

  static List<DescribedIndex> all(DescribedSchema schema) throws SQLException {
    Map<String, DescribedIndex> indexes = new TreeMap<>(SqlNames.ORDER);
    for (DescribedConstraint key : schema.constraints()) {
      if (key.hasIndex() && key.exclusion() == null) {
        boolean primary = key.rule() instanceof Constraint.PrimaryKey;
        List<Key> keys =
            key.columns().stream().map(column -> Key.of(key.table(), column, false)).toList();
        indexes.put(
            key.storedName(),
            new DescribedIndex(
                key.table(),
                key.storedName(),
                key.indexOid(schema),
                true,
                key.hasEqualNulls(),
                primary,
                keys,
                null,
                "btree",
                null));
      }
    }
    for (DescribedTable table : schema.tables()) {
      for (SchemaObject index : schema.indexesOf(table)) {
        indexes.computeIfAbsent(
            table.sibling(DescribedSchema.nameOf(index.stored())),
            name ->
                of(
                    table,
                    name,
                    schema.naming().oid(Space.RELATION, index.oid(), name),
                    DescribedTable.parse(index)));
      }
    }
    return List.copyOf(indexes.values());
  }

  private static DescribedIndex of(
      DescribedTable table, String name, Oid oid, ParsedStatement written) {
    Definition.CreateIndex index = (Definition.CreateIndex) written.tree();
    GinDefinition gin = GinDefinition.of(written);
    if (gin != null) {
      return ofInverted(table, name, oid, gin);
    }
    ExclusionIndex exclusion = ExclusionIndex.of(written);
    List<Key> keys = new ArrayList<>();
    for (Expression sortKey : exclusion == null ? index.key().sortKeys() : exclusion.values()) {
      Expression value = exclusion == null ? sortKey.operand(0) : sortKey;
      boolean descending = sortKey.detail() instanceof Detail.Order order && order.descending();
      keys.add(
          value.form() == Expression.Form.COLUMN
              ? Key.of(table, value.name(), descending)
              : new Key(value.span().in(written.sql()), 0, descending));
    }
    Expression where = index.key().where();
    String condition = where == null ? null : "(" + where.bare().span().in(written.sql()) + ")";
    return new DescribedIndex(
        table,
        name,
        oid,
        index.unique(),
        index.unique() && EqualNulls.isIn(written.sql()),
        false,
        keys,
        condition,
        exclusion == null ? "btree" : exclusion.method(),
        exclusion);
  }

  private static DescribedIndex ofInverted(
      DescribedTable table, String name, Oid oid, GinDefinition gin) {
    List<Key> keys = new ArrayList<>();
    for (GinDefinition.Key key : gin.keys()) {
      Key value =
          key.column() == null ? new Key(key.sql(), 0, "") : Key.of(table, key.column(), false);
      keys.add(new Key(value.sql(), value.position(), key.operatorClass()));
    }
    return new DescribedIndex(
        table, name, oid, false, false, false, keys, gin.condition(), gin.method(), null);
  }

  /** Returns the keys that are expressions, or null if there is none. */
  String expressions() {
    List<String> all = keys.stream().filter(key -> key.position() == 0).map(Key::sql).toList();
    return all.isEmpty() ? null : String.join(", ", all);
  }

  /** Returns the index as {@code pg_get_indexdef} spells it. */
  String definition(Naming naming) {
    return "CREATE %sINDEX %s ON %s USING %s (%s)%s%s"
        .formatted(
            unique ? "UNIQUE " : "",
            Naming.local(name),
            naming.qualified(table.name()),
            method,
            keys.stream()
                .map(key -> (naming.inSql(key.sql()) + " " + key.option()).strip())
                .collect(Collectors.joining(", ")),
            hasEqualNulls ? " " + EqualNulls.CLAUSE : "",
            condition == null ? "" : " WHERE " + naming.inSql(condition));
  }
}
