package dev.lockstep.sql.catalog.information;

import dev.lockstep.sql.syntax.Constraint;
import dev.lockstep.sql.syntax.Definition;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The views about keys and checks. */
final class ConstraintViews {
  /** A constraint's use of a column. The position begins at 1. */
  private record Use(
      DescribedConstraint constraint, DescribedTable table, String column, int position) {}

  private ConstraintViews() {}

  static View<?> all(DescribedSchema schema) throws SQLException {
    return new View<>(
            schema.constraints().stream().filter(each -> each.exclusion() == null).toList())
        .seenBy(Visibility.WRITERS, each -> AclObjects.of(each.table()))
        .name("constraint", DescribedConstraint::storedName)
        .name("table", each -> each.table().name())
        .text("constraint_type", DescribedConstraint::type)
        .flag("is_deferrable", each -> each.hasDeferral(Constraint.Deferral::deferrable))
        .flag(
            "initially_deferred", each -> each.hasDeferral(Constraint.Deferral::initiallyDeferred))
        .flag("enforced", each -> true);
  }

  static View<?> checks(DescribedSchema schema) throws SQLException {
    return new View<>(schema.constraints().stream().filter(DescribedConstraint::isCheck).toList())
        .seenBy(Visibility.OWNERS, each -> AclObjects.of(each.table()))
        .name("constraint", DescribedConstraint::storedName)
        .sql("check_clause", each -> "((" + each.table().condition(each.name()) + "))");
  }

  static View<?> references(DescribedSchema schema) throws SQLException {
    List<DescribedConstraint> all = schema.constraints();
    return new View<>(all.stream().filter(each -> each.foreignKey() != null).toList())
        .seenBy(Visibility.WRITERS, each -> AclObjects.of(each.table()))
        .name("constraint", DescribedConstraint::storedName)
        .name(
            "unique_constraint",
            each -> each.parentKey(schema).map(DescribedConstraint::storedName).orElse(null))
        .text("match_option", each -> each.matchesFull() ? "FULL" : "NONE")
        .text("update_rule", each -> each.action(Definition.Event.UPDATE))
        .text("delete_rule", each -> each.action(Definition.Event.DELETE));
  }

  static View<?> keyColumns(DescribedSchema schema) throws SQLException {
    List<DescribedConstraint> all = schema.constraints();
    return new View<>(
            all.stream()
                .filter(each -> !each.isCheck())
                .flatMap(key -> uses(key, key.table(), key.columns()))
                .toList())
        .seenBy(Visibility.USERS_OF_COLUMNS, use -> AclObjects.of(use.table()))
        .name("constraint", use -> use.constraint().storedName())
        .name("table", use -> use.table().name())
        .text("column_name", Use::column)
        .number("ordinal_position", Use::position)
        .number("position_in_unique_constraint", use -> positionInParent(use, schema));
  }

  /** Lists the parent's columns for a foreign key, and the constraint's own for any other. */
  static View<?> usedColumns(DescribedSchema schema) throws SQLException {
    List<DescribedConstraint> all = schema.constraints();
    List<Use> uses = new ArrayList<>();
    for (DescribedConstraint each : all) {
      DescribedTable table =
          each.foreignKey() == null
              ? each.table()
              : schema.table(each.foreignKey().parent().name());
      if (table != null) {
        uses(each, table, each.foreignKey() == null ? each.columns() : each.parentColumns(schema))
            .forEach(uses::add);
      }
    }
    return new View<>(uses)
        .seenBy(Visibility.OWNERS, use -> AclObjects.of(use.table()))
        .name("table", use -> use.table().name())
        .text("column_name", Use::column)
        .name("constraint", use -> use.constraint().storedName());
  }

  private static Stream<Use> uses(
      DescribedConstraint constraint, DescribedTable table, List<String> columns) {
    return IntStream.range(0, columns.size())
        .mapToObj(i -> new Use(constraint, table, table.folded(columns.get(i)), i + 1));
  }

  private static Integer positionInParent(Use use, DescribedSchema schema) {
    DescribedConstraint key = use.constraint();
    return key.foreignKey() == null
        ? null
        : key.parentKey(schema)
            .map(parent ->
                parent.columns().indexOf(key.parentColumns(schema).get(use.position() - 1)) + 1)
            .orElse(use.position());
  }
}
