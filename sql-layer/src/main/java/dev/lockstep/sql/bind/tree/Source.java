package dev.lockstep.sql.bind.tree;

import java.util.List;
import org.jspecify.annotations.Nullable;
import dev.lockstep.sql.text.SqlNames;
/**
 * An entry of a FROM clause, or another row that names can refer to, such as {@code new} in a
 * trigger. Two entries for the same table are different sources.
 */
public final class Source {
  private final @Nullable String alias;
  private final Relation relation;

  public Source(@Nullable String alias, Relation relation) {
    this.alias = alias;
    this.relation = relation;
  }

  /** Returns the name that qualifies its columns, if it has one. */
  public @Nullable String alias() {
    return alias;
  }

  public Relation relation() {
    return relation;
  }

  public boolean isNamed(String name) {
    return alias != null && SqlNames.same(name, alias);
  }

  /** Whether the node names this column of this source. */
  public boolean isColumn(Bound node, String name) {
    return node.meaning() instanceof Reference reference
        && reference.source() == this
        && SqlNames.same(node.name(), name);
  }

  /** Whether the source has a primary key, and all its columns are among the values. */
  public boolean hasKeyAmong(List<Bound> values) {
    return !relation.primaryKey().isEmpty()
        && relation.primaryKey().stream()
            .allMatch(name -> values.stream().anyMatch(value -> isColumn(value, name)));
  }
}
