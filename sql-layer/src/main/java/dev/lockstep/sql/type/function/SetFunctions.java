package dev.lockstep.sql.type.function;

import dev.lockstep.sql.runtime.function.AccessFunctions;
import dev.lockstep.sql.syntax.Expression;
import dev.lockstep.sql.syntax.Expression.Form;
import dev.lockstep.sql.syntax.QueryTree;
import dev.lockstep.sql.syntax.text.SqlNames;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The set-returning functions. To add one, add an entry. */
public final class SetFunctions {
  /** Adds the step row by row, so a series takes no memory, and months add up as in PostgreSQL. */
  private static final String SERIES =
      """
      WITH RECURSIVE lockstep_series (c1, ordinal, stop, step, rises) AS (\
      SELECT c1, CAST(1 AS BIGINT), stop, step, \
      lockstep_series_rises(c1, c1 + step) \
      FROM (SELECT lockstep_series_start($*) AS c1, \
      lockstep_series_stop($*) AS stop, \
      lockstep_series_step($*) AS step) \
      UNION ALL SELECT c1 + step, ordinal + 1, stop, step, rises FROM lockstep_series \
      WHERE rises AND c1 < stop OR NOT rises AND c1 > stop) \
      SELECT c1, ordinal FROM lockstep_series \
      WHERE rises AND c1 <= stop OR NOT rises AND c1 >= stop\
      """;

  private static final Map<String, SetFunction> BY_NAME =
      Stream.concat(
              JsonSets.all(),
              Stream.of(
                  new SetFunction("generate_series", List.of("generate_series"), SERIES),
                  subscripts("$1", 1),
                  SetFunction.each(
                      "aclexplode",
                      AccessFunctions.EXPLODE + "(array_to_string($1, ' '))",
                      SetFunction.column("grantor", "CAST(json_extract(value, '$[0]') AS BIGINT)"),
                      SetFunction.column("grantee", "CAST(json_extract(value, '$[1]') AS BIGINT)"),
                      SetFunction.column(
                          "privilege_type", "CAST(json_extract(value, '$[2]') AS TEXT)"),
                      SetFunction.column("is_grantable", "1 = 0")),
                  // A function of information_schema, with which tools list the keys of an index.
                  SetFunction.each(
                      "_pg_expandarray",
                      "lockstep_unnest($1)",
                      SetFunction.column("x", "lockstep_element(lockstep_set, value)"),
                      SetFunction.column("n", "CAST(key + 1 AS INTEGER)")),
                  SetFunction.each(
                      "regexp_matches",
                      "lockstep_regexp_all_matches($*)",
                      SetFunction.column("regexp_matches", "CAST(value AS TEXT[])")),
                  SetFunction.each(
                      "regexp_split_to_table",
                      "lockstep_unnest(regexp_split_to_array($*))",
                      SetFunction.column(
                          "regexp_split_to_table", "lockstep_element(lockstep_set, value)")),
                  SetFunction.each(
                      "unnest",
                      "lockstep_unnest($1)",
                      SetFunction.column("unnest", "lockstep_element(lockstep_set, value)"))))
          .collect(Collectors.toMap(SetFunction::name, function -> function));

  private SetFunctions() {}

  /** Defines {@code generate_subscripts} for an array whose first element has a given subscript. */
  public static SetFunction subscripts(String array, int first) {
    return new SetFunction(
        "generate_subscripts",
        List.of("generate_subscripts"),
        ("SELECT CAST(lockstep_number - 1 + %s AS INTEGER) AS c1, CAST(lockstep_number AS BIGINT)"
                + " AS ordinal FROM generate_series(1, array_length(%s, $2)) AS lockstep_numbers"
                + " (lockstep_number)")
            .formatted(first, array));
  }

  /** Returns the function with this name, or null. */
  public static @Nullable SetFunction find(String name) {
    return BY_NAME.get(SqlNames.lower(name));
  }

  public static boolean isCall(Expression node) {
    return node.form() == Form.CALL && find(node.name()) != null;
  }

  public static boolean isCall(QueryTree.Named source) {
    return source.withOrdinality()
        || (source.schema() == null
            && !source.arguments().isEmpty()
            // With a path, the function is SQLite's.
            && !(SqlNames.same("jsonb_each", source.name()) && source.arguments().size() > 1)
            && find(source.name()) != null);
  }
}
