package dev.lockstep.sql.catalog.information;

import dev.lockstep.sql.catalog.Sequence;
import dev.lockstep.sql.syntax.Constraint;
import dev.lockstep.sql.syntax.Definition;
import dev.lockstep.sql.syntax.text.SqlNames;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** A key or check. Its columns are in lower case. */
record DescribedConstraint(
    DescribedTable table, String name, Constraint.Rule rule, List<String> columns) {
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

  String oid() {
    return Oids.of(table) + "." + Sequence.spelled(name);
  }

  /** Returns the constraint as {@code pg_get_constraintdef} spells it. */
  String definition(DescribedSchema schema) {
    if (isCheck()) {
      return "CHECK ((" + table.condition(name) + "))";
    }
    StringBuilder sql = new StringBuilder(type() + " (" + table.spelled(columns) + ")");
    if (foreignKey() != null) {
      DescribedTable parent = schema.table(foreignKey().parent().name());
      sql.append(" REFERENCES ")
          .append(
              parent == null
                  ? Sequence.spelled(foreignKey().parent().name())
                  : Oids.of(parent) + "(" + parent.spelled(parentColumns(schema)) + ")");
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
        .filter(
            key ->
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
