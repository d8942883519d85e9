package dev.lockstep.sql.catalog.information;

import dev.lockstep.sql.syntax.Expression;
import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.syntax.text.Words;
import dev.lockstep.sql.type.function.SetFunction;
import dev.lockstep.sql.type.function.SetFunctions;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The columns such as {@code indkey} of {@code pg_index}. In PostgreSQL they are arrays that begin
 * at 0, which Lockstep's arrays cannot. So they are texts such as {@code 1 2}, and become arrays
 * only in the forms that this class knows. Any other use as an array fails.
 */
final class Vectors {
  private static final Set<String> OF_POSITIONS = Set.of("indkey", "indoption", "tgattr");

  /** These hold numbers for every client, since a name may have blanks. */
  private static final Set<String> OF_OIDS = Set.of("proargtypes", "indclass", "indcollation");

  private static final Set<String> WITHOUT_SUBSCRIPTS =
      Set.of("unnest", "_pg_expandarray", "array_length", "cardinality", "array_to_string");
  private static final String ARRAY = "CAST(string_to_array(%s, ' ') AS %s[])";

  /** Replaces {@code generate_subscripts} for a vector. */
  static final SetFunction SUBSCRIPTS = SetFunctions.subscripts(ARRAY.formatted("$1", "BIGINT"), 0);

  private Vectors() {}

  static String of(Stream<? extends Number> numbers) {
    return numbers.map(String::valueOf).collect(Collectors.joining(" "));
  }

  static boolean isVector(Expression node) {
    return node.form() == Expression.Form.COLUMN
        && (OF_POSITIONS.contains(SqlNames.lower(node.name())) || holdsOids(node));
  }

  private static boolean holdsOids(Expression vector) {
    return OF_OIDS.contains(SqlNames.lower(vector.name()));
  }

  private static String asArray(String sql, Expression vector) {
    return ARRAY.formatted(sql, holdsOids(vector) ? "BIGINT" : "SMALLINT");
  }

  /** Whether a function reads an array's elements regardless of their subscripts. */
  static boolean ignoresSubscripts(String function) {
    return WITHOUT_SUBSCRIPTS.contains(SqlNames.lower(function));
  }

  /** Whether a node reads its operands as arrays, regardless of their subscripts. */
  static boolean takesArrays(Expression node) {
    return switch (node.form()) {
      case QUANTIFIED -> true;
      case CAST, POSTFIX_CAST -> node.name().endsWith("]");
      case CALL -> ignoresSubscripts(node.name());
      default -> false;
    };
  }

  static boolean isElement(Expression node) {
    return node.form() == Expression.Form.SUBSCRIPT
        && !node.name().contains(":")
        && isVector(node.operand(0));
  }

  /** Returns the definition of a vector that is read as an array, or of one of its elements. */
  static String definitionOf(Expression node) {
    if (isElement(node)) {
      return "((" + asArray("?1", node.operand(0)) + ")[?2 + 1])";
    }
    String table = node.qualifier() == null ? "" : Words.name(node.qualifier()) + ".";
    return asArray(table + node.name(), node);
  }
}
