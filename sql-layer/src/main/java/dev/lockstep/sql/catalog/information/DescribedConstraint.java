package dev.lockstep.sql.catalog.information;

import dev.lockstep.sql.catalog.Namespace.Space;
import dev.lockstep.sql.syntax.Constraint;
import dev.lockstep.sql.syntax.Definition;
import dev.lockstep.sql.syntax.EqualNulls;
import dev.lockstep.sql.syntax.ExclusionIndex;
import dev.lockstep.sql.syntax.Expression;
import dev.lockstep.sql.syntax.text.SqlNames;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * A key or check. Its columns are in lower case.
 *
 * @param rule null for an exclusion constraint
 * @param exclusion null for any other constraint
 * @param indexNumber the number of its index, if it {@link #hasIndex has one}
 */
record DescribedConstraint(
    DescribedTable table,
    String name,
    Constraint.Rule rule,
    List<String> columns,
    long number,
    long indexNumber,
    ExclusionIndex exclusion,
    boolean hasEqualNulls) {
  DescribedConstraint(
      DescribedTable table,
      String name,
      Constraint.Rule rule,
      List<String> columns,
      long number,
      long indexNumber,
      ExclusionIndex exclusion) {
    this(table, name, rule, columns, number, indexNumber, exclusion, false);
  }

  /** Describes any other constraint than an exclusion, given its text or that of its index. */
  DescribedConstraint(
      DescribedTable table,
      String name,
      Constraint.Rule rule,
      List<String> columns,
      long number,
      long indexNumber,
      String sql) {
    this(
        table,
        name,
        rule,
        columns,
        number,
        indexNumber,
        null,
        rule instanceof Constraint.Unique && EqualNulls.isIn(sql));
  }

  DescribedConstraint {
    columns = columns.stream().map(SqlNames::lower).toList();
  }

  String type() {
    if (rule instanceof Constraint.PrimaryKey) {
      return "PRIMARY KEY";
    } else if (rule instanceof Constraint.Unique) {
      return "UNIQUE";
    }
    return isCheck() ? "CHECK" : "FOREIGN KEY";
  }

  /** Returns the letter in {@code contype}. */
  String letter() {
    return exclusion == null ? SqlNames.lower(type().substring(0, 1)) : "x";
  }

  /** Returns the positions of the columns. An expression has 0. */
  List<Integer> positions() {
    return exclusion == null
        ? table.positions(columns)
        : exclusion.values().stream()
            .map(value ->
                value.form() == Expression.Form.COLUMN
                    ? table.positions(List.of(value.name())).get(0)
                    : 0)
            .toList();
  }

  /** Returns the name with the table's schema. */
  String storedName() {
    return table.sibling(name);
  }

  Oid oid() {
    return new Oid(number, table.oid().name() + "." + Naming.local(name));
  }

  boolean hasIndex() {
    return !isCheck() && foreignKey() == null;
  }

  /** Returns the index of a key, or of the key to which a foreign key refers. */
  Oid indexOid(DescribedSchema schema) {
    if (foreignKey() != null) {
      return parentKey(schema).map(key -> key.indexOid(schema)).orElse(Oid.NONE);
    }
    return hasIndex() ? schema.naming().oid(Space.RELATION, indexNumber, storedName()) : Oid.NONE;
  }

  /** Returns the constraint as {@code pg_get_constraintdef} spells it. */
  String definition(DescribedSchema schema) {
    if (isCheck()) {
      return "CHECK ((" + schema.naming().inSql(table.condition(name)) + "))";
    } else if (exclusion != null) {
      return schema.naming().inSql(exclusion.rule());
    }
    StringBuilder sql =
        new StringBuilder(
            type()
                + (hasEqualNulls ? " " + EqualNulls.CLAUSE : "")
                + " ("
                + table.spelled(columns)
                + ")");
    if (foreignKey() != null) {
      DescribedTable parent = schema.table(foreignKey().parent().name());
      sql.append(" REFERENCES ")
          .append(
              parent == null
                  ? schema.naming().spelled(Space.RELATION, foreignKey().parent().name())
                  : parent.oid().name() + "(" + parent.spelled(parentColumns(schema)) + ")");
      sql.append(matchesFull() ? " MATCH FULL" : "");
      for (Definition.Event event : List.of(Definition.Event.UPDATE, Definition.Event.DELETE)) {
        sql.append(action(event).equals("NO ACTION") ? "" : " ON " + event + " " + action(event));
      }
    }
    return sql.append(hasDeferral(Constraint.Deferral::deferrable) ? " DEFERRABLE" : "")
        .append(hasDeferral(Constraint.Deferral::initiallyDeferred) ? " INITIALLY DEFERRED" : "")
        .toString();
  }

  boolean isCheck() {
    return rule instanceof Constraint.Check;
  }

  /** Returns null for any other constraint. */
  Constraint.ForeignKey foreignKey() {
    return rule instanceof Constraint.ForeignKey key ? key : null;
  }

  boolean matchesFull() {
    return foreignKey() != null && SqlNames.same("FULL", foreignKey().match());
  }

  boolean hasDeferral(Predicate<Constraint.Deferral> property) {
    return rule instanceof Constraint.ForeignKey key
        && key.deferral() != null
        && property.test(key.deferral());
  }

  String action(Definition.Event event) {
    return foreignKey().reactions().stream()
        .filter(reaction -> reaction.event() == event)
        .map(reaction -> reaction.action().name().replace('_', ' '))
        .findFirst()
        .orElse("NO ACTION");
  }

  /** Finds the key that a foreign key refers to. There is none if it refers to a unique index. */
  Optional<DescribedConstraint> parentKey(DescribedSchema schema) {
    List<String> named = namedParentColumns();
    return schema.constraintsOfParent(foreignKey().parent().name()).stream()
        .filter(key ->
            key.rule instanceof Constraint.PrimaryKey
                || (key.rule instanceof Constraint.Unique && !named.isEmpty()))
        .filter(key -> key.columns.size() == columns.size() && key.columns.containsAll(named))
        .findFirst();
  }

  List<String> parentColumns(DescribedSchema schema) {
    List<String> named = namedParentColumns();
    return named.isEmpty()
        ? parentKey(schema).map(DescribedConstraint::columns).orElse(named)
        : named;
  }

  private List<String> namedParentColumns() {
    return foreignKey().parentColumns().stream().map(SqlNames::lower).toList();
  }
}
