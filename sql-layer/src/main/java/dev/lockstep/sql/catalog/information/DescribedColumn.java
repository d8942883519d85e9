package dev.lockstep.sql.catalog.information;

import dev.lockstep.sql.catalog.CatalogTable;
import dev.lockstep.sql.catalog.Sequence;
import dev.lockstep.sql.syntax.Constraint;
import dev.lockstep.sql.syntax.Expression;
import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.syntax.text.Words;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * A column of a table or view. A property that the column lacks is null.
 *
 * @param type for a column of a domain, its base type
 * @param sequence the sequence that the column owns
 */
record DescribedColumn(
    DescribedTable table,
    CatalogTable.Column stored,
    int position,
    DescribedType type,
    String domain,
    Sequence sequence) {
  String name() {
    return table.folded(stored.name());
  }

  /** Returns the OID of the column's default. */
  Oid defaultOid() {
    return table.oid().part(Oid.POSITIONS + position, "." + position);
  }

  boolean isNullable() {
    return !stored.notNull() && stored.primaryKey() == 0;
  }

  String defaultText() {
    String text =
        rule(Constraint.Default.class).map(given -> table.text(given.value().span())).orElse(null);
    if (text == null) {
      boolean serial =
          sequence != null
              && identity() == null
              && (sequence.isCounter() || stored.defaultText() != null);
      return serial
          ? "nextval(" + Sequence.literal(SqlNames.lower(sequence.name())) + "::regclass)"
          : null;
    } else if (text.startsWith("'") && Words.of(text).size() == 1) {
      return text + "::" + type.nameInCast();
    }
    return switch (SqlNames.lower(text)) {
      case "null" -> null;
      case "true", "false", "now()" -> SqlNames.lower(text);
      default -> text;
    };
  }

  String identity() {
    return rule(Constraint.Identity.class)
        .map(identity ->
            identity.generation() == Constraint.Generation.ALWAYS ? "ALWAYS" : "BY DEFAULT")
        .orElse(null);
  }

  String generation() {
    return rule(Constraint.Generated.class)
        .map(given -> "(" + table.text(given.value().span()) + ")")
        .orElse(null);
  }

  /** Returns the columns from which this one is generated. */
  List<String> sources() {
    Set<String> names = new LinkedHashSet<>();
    rule(Constraint.Generated.class).ifPresent(given -> addColumns(given.value(), names));
    return List.copyOf(names);
  }

  private void addColumns(Expression node, Set<String> names) {
    if (node.form() == Expression.Form.COLUMN && table.column(node.name()).isPresent()) {
      names.add(table.folded(node.name()));
    }
    node.operands().forEach(operand -> addColumns(operand, names));
  }

  /** Returns PostgreSQL's letter for the kind of identity, or an empty text. */
  String identityCode() {
    return identity() == null ? "" : identity().equals("ALWAYS") ? "a" : "d";
  }

  /** Returns the default or the expression that generates the column. */
  String expression() {
    return generation() == null ? defaultText() : generation();
  }

  String collation() {
    return rule(Constraint.Collation.class).map(Constraint.Collation::name).orElse(null);
  }

  private <R extends Constraint.Rule> Optional<R> rule(Class<R> kind) {
    return table.column(stored.name()).stream()
        .flatMap(column -> column.constraints().stream())
        .map(Constraint::rule)
        .filter(kind::isInstance)
        .map(kind::cast)
        .findFirst();
  }
}
