package dev.lockstep.sql.catalog.information;

import dev.lockstep.sql.catalog.Sequence;
import dev.lockstep.sql.syntax.Expression;
import dev.lockstep.sql.syntax.Expression.Form;
import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.syntax.text.Words;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * An object's OID is its name as SQL spells it. So joins work, and a {@code regclass} reads as in
 * PostgreSQL.
 */
final class Oids {
  /** Stands for no object. */
  static final String NONE = "0";

  /** PostgreSQL's number for the schema {@code public}. */
  private static final String PUBLIC = "2200";

  private Oids() {}

  static String of(DescribedTable table) {
    return table == null ? NONE : Sequence.spelled(table.name());
  }

  static String of(Sequence sequence) {
    return Sequence.spelled(SqlNames.lower(sequence.name()));
  }

  /** Returns the OID of the rule that, in PostgreSQL, holds a view's query. */
  static String ofRule(DescribedTable view) {
    return of(view) + "._RETURN";
  }

  /**
   * Whether an OID is compared with a number in a way that has a meaning for names: it may equal 0
   * or the number of {@code public}, or lie below or above a limit for PostgreSQL's own objects.
   */
  static boolean isNumberTest(Expression node) {
    if (node.form() != Form.COMPARISON
        || node.operands().size() != 2
        || node.operand(0).form() != Form.COLUMN) {
      return false;
    }
    Expression other = node.operand(1);
    return switch (node.name()) {
      case "=", "<>", "!=" ->
          other.form() == Form.PARAMETER
              || (other.form() == Form.NUMBER && Set.of(NONE, PUBLIC).contains(other.name()));
      case "<", "<=", ">", ">=" -> other.form() == Form.NUMBER || other.form() == Form.COLUMN;
      default -> false;
    };
  }

  /** Returns the definition of such a test. */
  static String numberTest(Expression node) {
    if (node.operand(1).form() == Form.PARAMETER) {
      // It may also be a name that an earlier query has returned.
      return "(?1 " + node.name() + " CAST(?2 AS TEXT))";
    }
    String own =
        Stream.concat(
                DescribedType.BUILT_IN.stream().map(name -> DescribedType.of(name).oid()),
                Stream.concat(
                    Stream.of(CatalogViews.NAME, InformationSchema.NAME),
                    CatalogViews.names().stream()))
            .map(Words::string)
            .collect(Collectors.joining(", "));
    return "(CASE WHEN ?1 = '0' THEN 0 WHEN ?1 = '%s' THEN %s WHEN replace(?1, '[]', '') IN (%s) THEN 1 WHEN ?1 IS NOT NULL THEN %s END %s ?2)"
        .formatted(View.SCHEMA, PUBLIC, own, Integer.MAX_VALUE, node.name());
  }
}
