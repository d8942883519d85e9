package dev.lockstep.sql.catalog.information;

import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.syntax.Expression;
import dev.lockstep.sql.syntax.routine.Routine;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.function.Function;

/**
 * The functions that describe an object of the catalog, such as {@code pg_get_indexdef}. Each is
 * defined by SQL, in which {@code ?1} is the first argument. Most look it up among constants.
 */
final class CatalogFunctions {
  private interface Body {
    String sql(DescribedSchema schema, int arguments) throws StatementException, SQLException;
  }

  private record Entry(Set<Integer> arguments, Body body) {}

  /** A modifier holds 4 more than a length. That of a decimal has two numbers of 16 bits. */
  private static final String LENGTH = "(?2 - 4)";

  private static final String PRECISION = "((?2 - 4) / 65536)";
  private static final String SCALE = "((?2 - 4) % 65536)";

  private static final String FORMAT_TYPE =
      """
      CASE WHEN coalesce(?2, -1) < 0 THEN ?1 \
      WHEN ?1 LIKE 'character varying%%' THEN replace(?1, 'varying', concat('varying(', %1$s, ')')) \
      WHEN ?1 LIKE 'character%%' THEN replace(?1, 'character', concat('character(', %1$s, ')')) \
      WHEN ?1 LIKE 'numeric%%' THEN replace(?1, 'numeric', concat('numeric(', %2$s, ',', %3$s, ')')) \
      ELSE replace(?1, ' with', concat('(', ?2, ') with')) END\
      """
          .formatted(LENGTH, PRECISION, SCALE);

  private static final Map<String, Entry> ALL =
      Map.ofEntries(
          computed("format_type", FORMAT_TYPE, 2),
          computed("nameconcatoid", "(?1 || '_' || ?2)", 2),
          computed("pg_get_expr", "CAST(?1 AS TEXT)", 2, 3),
          computed("pg_get_partkeydef", "CAST(NULL AS TEXT)", 1),
          computed("pg_table_is_visible", "(?1 = ?1)", 1),
          computed("pg_type_is_visible", "(?1 = ?1)", 1),
          computed("pg_function_is_visible", "(?1 = ?1)", 1),
          computed(
              "_pg_char_max_length",
              "CASE WHEN ?1 LIKE 'character%' AND ?2 >= 0 THEN " + LENGTH + " END",
              2),
          computed(
              "_pg_datetime_precision",
              "CASE WHEN ?1 = 'date' THEN 0 WHEN ?1 LIKE 'time%' OR ?1 = 'interval' THEN"
                  + " coalesce(nullif(?2, -1), 6) END",
              2),
          computed(
              "_pg_numeric_precision",
              "CASE ?1 WHEN 'smallint' THEN 16 WHEN 'integer' THEN 32 WHEN 'bigint' THEN 64 WHEN"
                  + " 'real' THEN 24 WHEN 'double precision' THEN 53 WHEN 'numeric' THEN CASE WHEN"
                  + " ?2 >= 0 THEN "
                  + PRECISION
                  + " END END",
              2),
          computed(
              "_pg_numeric_scale",
              "CASE WHEN ?1 IN ('smallint', 'integer', 'bigint') THEN 0 WHEN ?1 = 'numeric' AND ?2"
                  + " >= 0 THEN "
                  + SCALE
                  + " END",
              2),
          entry("col_description", (schema, count) -> columnComment(schema), 2),
          entry("obj_description", CatalogFunctions::objectComment, 1, 2),
          entry("pg_get_constraintdef", (schema, count) -> constraint(schema), 1, 2),
          entry(
              "pg_get_function_arguments",
              (schema, count) -> ofRoutine(schema, RoutineViews::arguments),
              1),
          entry(
              "pg_get_functiondef",
              (schema, count) -> ofRoutine(schema, (views, routine) -> routine.sql()),
              1),
          entry("pg_get_indexdef", CatalogFunctions::index, 1, 3),
          entry(
              "pg_get_viewdef",
              (schema, count) -> lookup("?1", schema.views(), Oids::of, ClassViews::definition),
              1,
              2),
          entry(
              "pg_identify_object",
              (schema, count) -> lookup("?2", Dependencies.identities(schema)),
              3),
          entry("pg_sequence_last_value", (schema, count) -> lastValue(schema), 1));

  private CatalogFunctions() {}

  private static Map.Entry<String, Entry> entry(String name, Body body, Integer... arguments) {
    return Map.entry(name, new Entry(Set.of(arguments), body));
  }

  private static Map.Entry<String, Entry> computed(String name, String sql, Integer... arguments) {
    return entry(name, (schema, count) -> sql, arguments);
  }

  static boolean isCall(Expression node) {
    Entry entry = node.form() == Expression.Form.CALL ? ALL.get(node.name()) : null;
    return entry != null && entry.arguments().contains(node.operands().size());
  }

  static String definitionOf(Expression call, DescribedSchema schema)
      throws StatementException, SQLException {
    return ALL.get(call.name()).body().sql(schema, call.operands().size());
  }

  private static String columnComment(DescribedSchema schema) throws SQLException {
    return lookup(
        "concat(?1, ' ', ?2)",
        Comments.all(schema).stream().filter(each -> each.catalog().equals("pg_class")).toList(),
        each -> each.oid() + " " + each.column(),
        Comments.Comment::text);
  }

  private static String objectComment(DescribedSchema schema, int arguments) throws SQLException {
    return lookup(
        arguments == 1 ? "?1" : "concat(?1, ' ', ?2)",
        Comments.all(schema).stream().filter(each -> each.column() == 0).toList(),
        each -> arguments == 1 ? each.oid() : each.oid() + " " + each.catalog(),
        Comments.Comment::text);
  }

  private static String constraint(DescribedSchema schema) throws SQLException {
    Map<String, String> texts = new TreeMap<>();
    List<DescribedConstraint> all = schema.constraints();
    all.forEach(each -> texts.put(each.oid(), each.definition(schema)));
    KeyViews.domainChecks(schema)
        .forEach(each -> texts.put(each.oid(), "CHECK (" + each.condition() + ")"));
    return lookup("?1", texts);
  }

  /** The second argument chooses one key, or with 0 the whole definition. */
  private static String index(DescribedSchema schema, int arguments)
      throws StatementException, SQLException {
    Map<String, String> texts = new TreeMap<>();
    for (DescribedIndex index : DescribedIndex.all(schema)) {
      texts.put(index.oid() + " 0", index.definition());
      for (int i = 0; arguments > 1 && i < index.keys().size(); i++) {
        texts.put(index.oid() + " " + (i + 1), index.keys().get(i).sql());
      }
    }
    return lookup(arguments == 1 ? "concat(?1, ' 0')" : "concat(?1, ' ', ?2)", texts);
  }

  static String ofRoutine(DescribedSchema schema, BiFunction<RoutineViews, Routine, String> text)
      throws SQLException {
    RoutineViews views = new RoutineViews(schema.catalog());
    return lookup(
        "?1", schema.catalog().routines().all(), views::oid, routine -> text.apply(views, routine));
  }

  private static String lastValue(DescribedSchema schema) throws SQLException {
    return find(
        "?1",
        new View<>(List.copyOf(schema.catalog().sequences().all()))
            .text("lockstep_key", Oids::of)
            .computed("lockstep_value", "BIGINT", SequenceViews::lastValue));
  }

  private static String lookup(String wanted, Map<String, String> texts) {
    return lookup(wanted, List.copyOf(texts.keySet()), key -> key, texts::get);
  }

  private static <T> String lookup(
      String wanted, List<T> objects, Function<T, String> key, Function<T, String> text) {
    return find(wanted, new View<>(objects).text("lockstep_key", key).text("lockstep_value", text));
  }

  /** The columns have names that cannot hide those in the arguments. */
  private static String find(String wanted, View<?> values) {
    return "(SELECT max(lockstep_value) FROM %s WHERE lockstep_key = %s)"
        .formatted(values.subquery(column -> true, View.CATALOG), wanted);
  }
}
