package dev.lockstep.sql.bind.tree;

import dev.lockstep.sql.syntax.Expression.Form;
import dev.lockstep.sql.syntax.text.SqlNames;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * An entry of a FROM clause, or another row that names can refer to, such as {@code new} in a
 * trigger. Two entries for the same table are different sources.
 */
public final class Source {
  /** What the source's name stands for. */
  public enum Role {
    TABLE,
    /** A function with one column. Its name also stands for that column. */
    SCALAR,
    /** The alias of the changed table in RETURNING, where SQLite does not know it. */
    RETURNED_ALIAS,
    /** A joined table in RETURNING, where SQLite does not know it. */
    RETURNED_JOIN
  }

  private final @Nullable String alias;
  private final Relation relation;
  private final Role role;
  private final List<Source> sides;

  public Source(@Nullable String alias, Relation relation) {
    this(alias, relation, Role.TABLE);
  }

  public Source(@Nullable String alias, Relation relation, Role role) {
    this(alias, relation, role, List.of());
  }

  private Source(@Nullable String alias, Relation relation, Role role, List<Source> sides) {
    this.sides = sides;
    this.role = role;
    this.alias = alias;
    this.relation = relation;
  }

  /** Returns the source of a column that a FULL join takes from either side. */
  public static Source merging(Source left, Source right, Relation.Column column) {
    return new Source(null, new Relation(List.of(column), true), Role.TABLE, List.of(left, right));
  }

  /** Returns the sources that this one is {@link #merging}, or else only itself. */
  public List<Source> sides() {
    return sides.isEmpty()
        ? List.of(this)
        : sides.stream().flatMap(side -> side.sides().stream()).toList();
  }

  /** Returns the name that qualifies its columns, if it has one. */
  public @Nullable String alias() {
    return alias;
  }

  public Role role() {
    return role;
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

  /** Whether a condition gives the primary key one value, and so lets at most one row pass. */
  public boolean hasKeyFixedBy(Bound condition) {
    List<String> key = relation.primaryKey();
    return !key.isEmpty() && key.stream().allMatch(column -> fixes(condition, column));
  }

  /**
   * Whether the condition has {@code column = value}, with a value that is the same for all rows.
   */
  private boolean fixes(Bound condition, String column) {
    Bound test = condition.ungrouped();
    List<Bound> sides = test.operands();
    if (test.form() == Form.PREDICATE && test.name().equals("AND")) {
      return sides.stream().anyMatch(side -> fixes(side, column));
    }
    // A NOCASE column can equal both keys 'a' and 'A'.
    return test.form() == Form.COMPARISON
        && test.name().equals("=")
        && sides.stream().anyMatch(side -> isColumn(side, column))
        && sides.stream().anyMatch(Source::isSameForAllRows)
        && sides.stream()
            .noneMatch(side -> side.form() == Form.COLUMN && side.type().ignoresCase());
  }

  private static boolean isSameForAllRows(Bound value) {
    return switch (value.form()) {
      case PARAMETER, NUMBER, STRING, BLOB -> true;
      case COLUMN -> !(value.meaning() instanceof Reference name) || name.isOuter();
      default -> false;
    };
  }
}
