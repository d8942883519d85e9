package dev.lockstep.sql.lower.value;

import dev.lockstep.sql.bind.tree.Bound;
import dev.lockstep.sql.bind.tree.Reference;
import dev.lockstep.sql.bind.tree.Relation;
import dev.lockstep.sql.bind.tree.Subquery;
import dev.lockstep.sql.catalog.CatalogTable;
import dev.lockstep.sql.syntax.Expression.Form;
import dev.lockstep.sql.type.TypeNames;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Deque;
import java.util.IdentityHashMap;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Finds what a value is computed from, also through views and subqueries. */
final class ValueOrigin {
  private final Deque<Bound> pending = new ArrayDeque<>();
  private boolean hasSingleColumn;
  private boolean hasParameter;

  private ValueOrigin() {}

  static ValueOrigin of(@Nullable Bound value) {
    ValueOrigin origin = new ValueOrigin();
    if (value != null) {
      origin.pending.add(value);
    }
    return origin.followed();
  }

  static ValueOrigin of(Relation.Column column) {
    ValueOrigin origin = new ValueOrigin();
    origin.add(column);
    return origin.followed();
  }

  /** Whether a column is a REAL, and no DOUBLE PRECISION. */
  static boolean isSingle(CatalogTable.@Nullable Column column) {
    return column != null && TypeNames.isSinglePrecision(column.declaration());
  }

  boolean hasSingleColumn() {
    return hasSingleColumn;
  }

  boolean hasParameter() {
    return hasParameter;
  }

  private ValueOrigin followed() {
    Set<Bound> seen = Collections.newSetFromMap(new IdentityHashMap<>());
    while (!pending.isEmpty()) {
      Bound node = pending.pop();
      if (seen.add(node)) {
        hasParameter |= node.form() == Form.PARAMETER;
        pending.addAll(node.operands());
        if (node.meaning() instanceof Reference name) {
          add(name.column());
        } else if (node.meaning() instanceof Subquery subquery) {
          subquery.query().result().columns().forEach(this::add);
        }
      }
    }
    return this;
  }

  private void add(Relation.Column column) {
    hasSingleColumn |= isSingle(column.lineage().stored());
    pending.addAll(column.lineage().values());
  }
}
