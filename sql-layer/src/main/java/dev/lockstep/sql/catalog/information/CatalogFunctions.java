package dev.lockstep.sql.catalog.information;

import dev.lockstep.sql.catalog.Namespace.Space;
import dev.lockstep.sql.catalog.SchemaObject;
import dev.lockstep.sql.catalog.Sequence;
import dev.lockstep.sql.runtime.error.SqlState;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.runtime.function.AccessFunctions;
import dev.lockstep.sql.runtime.stored.ObjectNumbers;
import dev.lockstep.sql.syntax.Expression;
import dev.lockstep.sql.syntax.routine.Routine;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiFunction;

/**
 * The functions that describe an object of the catalog, such as {@code pg_get_indexdef}. Each is
 * defined by SQL, in which {@code ?1} is the first argument. Most look it up among constants.
 */
final class CatalogFunctions {
  private interface Body {
    String sql(CatalogCall call) throws StatementException, SQLException;
  }

  private record Entry(Set<Integer> arguments, Body body) {}

  private static final String NO_TEXT =
      "CAST(CASE WHEN CAST(?1 AS TEXT) IS NULL THEN NULL END AS TEXT)";

  /** Sizes and counts of scans differ between nodes, and Lockstep keeps none for an object. */
  private static final String NO_FIGURE = "CAST(" + NO_TEXT + " AS BIGINT)";

  private static final String DEFAULT_ACL =
      "CAST(CAST(%s(CAST(?1 AS TEXT), ?2) AS TEXT) AS TEXT[])".formatted(AccessFunctions.DEFAULT);

  private static final Map<String, Entry> ALL = new HashMap<>();

  static {
    add("format_type", TypeFunctions::format, 2);
    add("_pg_char_max_length", TypeFunctions::length, 2);
    add("_pg_datetime_precision", TypeFunctions::secondDigits, 2);
    add("_pg_numeric_precision", TypeFunctions::precision, 2);
    add("_pg_numeric_scale", TypeFunctions::scale, 2);
    add("acldefault", call -> DEFAULT_ACL, 2);
    add("has_any_column_privilege", PrivilegeFunctions::ofAnyColumn, 2, 3);
    add("has_column_privilege", PrivilegeFunctions::ofColumn, 3, 4);
    add("has_database_privilege", PrivilegeFunctions::ofDatabase, 2, 3);
    add("has_function_privilege", PrivilegeFunctions::ofFunction, 2, 3);
    add("has_sequence_privilege", PrivilegeFunctions::ofSequence, 2, 3);
    add("has_schema_privilege", PrivilegeFunctions::ofSchema, 2, 3);
    add("has_table_privilege", PrivilegeFunctions::ofTable, 2, 3);
    add("nameconcatoid", call -> "(?1 || '_' || ?2)", 2);
    add("oidvectortypes", CatalogFunctions::inputTypes, 1);
    add("col_description", CatalogFunctions::columnComment, 2);
    add("obj_description", CatalogFunctions::objectComment, 1, 2);
    add("shobj_description", call -> NO_TEXT, 2);
    add("pg_database_size", DatabaseViews::size, 1);
    add(
        "pg_encoding_to_char",
        call -> "CASE ?1 WHEN " + DatabaseViews.ENCODING + " THEN 'UTF8' END",
        1);
    add("pg_get_constraintdef", CatalogFunctions::constraint, 1, 2);
    add("pg_get_expr", call -> "CAST(?1 AS TEXT)", 2, 3);
    add("pg_get_indexdef", CatalogFunctions::index, 1, 3);
    add("pg_get_partkeydef", call -> NO_TEXT, 1);
    add("pg_get_ruledef", CatalogFunctions::rule, 1, 2);
    add("pg_get_triggerdef", CatalogFunctions::trigger, 1, 2);
    add("pg_get_userbyid", CatalogFunctions::roleName, 1);
    add("pg_get_viewdef", CatalogFunctions::view, 1, 2);
    add("pg_has_role", PrivilegeFunctions::ofRole, 2, 3);
    add("pg_identify_object", call -> call.text(2, Dependencies.identities(call.schema())), 3);
    add("pg_sequence_last_value", CatalogFunctions::lastValue, 1);
    add("pg_tablespace_location", call -> "substr(CAST(?1 AS TEXT), 1, 0)", 1);
    add("pg_typeof", TypeOf::definition, 1);
    add("pg_relation_size", call -> NO_FIGURE, 1, 2);
    for (String name :
        List.of(
            "pg_total_relation_size", "pg_table_size", "pg_indexes_size", "pg_stat_get_numscans")) {
      add(name, call -> NO_FIGURE, 1);
    }
    add("pg_table_is_visible", call -> isVisible(call, Space.RELATION), 1);
    add("pg_type_is_visible", call -> isVisible(call, Space.TYPE), 1);
    add("pg_function_is_visible", call -> isVisible(call, Space.ROUTINE), 1);
    ofRoutine("pg_get_function_arguments", (all, routine) -> all.arguments(routine, true));
    ofRoutine(
        "pg_get_function_identity_arguments", (all, routine) -> all.arguments(routine, false));
    ofRoutine("pg_get_function_result", DescribedRoutines::result);
    ofRoutine("pg_get_functiondef", DescribedRoutines::definition);
  }

  private CatalogFunctions() {}

  private static void add(String name, Body body, Integer... arguments) {
    ALL.put(name, new Entry(Set.of(arguments), body));
  }

  private static void ofRoutine(String name, BiFunction<DescribedRoutines, Routine, String> text) {
    add(
        name,
        call -> {
          DescribedRoutines all = call.schema().routines();
          List<Routine> routines = call.schema().catalog().routines().all();
          return call.text(routines, all::oidOf, routine -> text.apply(all, routine));
        },
        1);
  }

  static boolean isCall(Expression node) {
    Entry entry = node.form() == Expression.Form.CALL ? ALL.get(node.name()) : null;
    return entry != null && entry.arguments().contains(node.operands().size());
  }

  static String definitionOf(CatalogCall call) throws StatementException, SQLException {
    return ALL.get(call.node().name()).body().sql(call);
  }

  /** The keys begin with a parenthesis, so that an empty list differs from NULL. */
  private static String inputTypes(CatalogCall call) throws SQLException {
    DescribedRoutines all = call.schema().routines();
    List<Routine> routines = call.schema().catalog().routines().all();
    return Lookup.of(
            routines, each -> "(" + all.inputNumbers(each), each -> all.inputTypes(each, ", "))
        .sql("('(' || ?1)");
  }

  private static String roleName(CatalogCall call) {
    return "coalesce(%s, 'unknown (OID=' || CAST(?1 AS TEXT) || ')')"
        .formatted(RoleViews.find("?1"));
  }

  private static String columnComment(CatalogCall call) throws StatementException, SQLException {
    return call.text(
        Comments.all(call.concerned()).stream()
            .filter(each -> each.catalog().equals("pg_class"))
            .toList(),
        Comments.Comment::oid,
        Comments.Comment::column,
        Comments.Comment::text);
  }

  private static String objectComment(CatalogCall call) throws StatementException, SQLException {
    List<Comments.Comment> all =
        Comments.all(call.concerned()).stream().filter(each -> each.column() == 0).toList();
    return call.arguments().size() == 1
        ? call.text(all, Comments.Comment::oid, Comments.Comment::text)
        : call.text(all, Comments.Comment::oid, Comments.Comment::catalog, Comments.Comment::text);
  }

  private static String constraint(CatalogCall call) throws StatementException, SQLException {
    DescribedSchema schema = call.concerned();
    Map<Oid, String> texts = new LinkedHashMap<>();
    schema.constraints().forEach(each -> texts.put(each.oid(), each.definition(schema)));
    for (KeyViews.DomainCheck each : KeyViews.domainChecks(schema)) {
      texts.put(each.oid(), "CHECK (" + schema.naming().inSql(each.condition()) + ")");
    }
    return call.text(1, texts);
  }

  /** The second argument chooses one key, or with 0 the whole definition. */
  private static String index(CatalogCall call) throws StatementException, SQLException {
    Naming naming = call.schema().naming();
    List<DescribedIndex> all = DescribedIndex.all(call.concerned());
    if (call.arguments().size() == 1) {
      return call.text(all, DescribedIndex::oid, index -> index.definition(naming));
    }
    record Part(Oid index, int number, String sql) {}
    List<Part> parts = new ArrayList<>();
    for (DescribedIndex index : all) {
      parts.add(new Part(index.oid(), 0, index.definition(naming)));
      for (int i = 0; i < index.keys().size(); i++) {
        parts.add(new Part(index.oid(), i + 1, naming.inSql(index.keys().get(i).sql())));
      }
    }
    return call.text(parts, Part::index, Part::number, Part::sql);
  }

  private static String view(CatalogCall call) throws StatementException, SQLException {
    Naming naming = call.schema().naming();
    return call.text(
        call.concerned().withQueries(),
        DescribedTable::oid,
        view -> naming.inSql(ClassViews.definition(view)));
  }

  private static String rule(CatalogCall call) throws StatementException, SQLException {
    Naming naming = call.schema().naming();
    return call.text(
        call.concerned().withQueries(),
        DescribedTable::ruleOid,
        view ->
            "CREATE RULE \"_RETURN\" AS\n    ON SELECT TO %s DO INSTEAD %s"
                .formatted(
                    naming.qualified(view.name()), naming.inSql(ClassViews.definition(view))));
  }

  private static String trigger(CatalogCall call) throws StatementException, SQLException {
    DescribedSchema schema = call.schema();
    return call.text(
        schema.catalog().routines().triggers(),
        trigger -> TriggerViews.oidOf(trigger, schema),
        trigger -> TriggerViews.definition(trigger, schema));
  }

  private static String lastValue(CatalogCall call) throws StatementException, SQLException {
    DescribedSchema schema = call.schema();
    List<Sequence> all = schema.catalog().sequences().all();
    if (all.isEmpty()) {
      return NO_FIGURE;
    }
    String denied = call.failure(SqlState.INSUFFICIENT_PRIVILEGE, "permission denied for sequence");
    StringBuilder sql =
        new StringBuilder("CAST(CASE " + call.number(1, all.stream().map(schema::oidOf).toList()));
    for (Sequence each : all) {
      String value = SequenceViews.lastValue(each, schema, denied);
      sql.append(" WHEN %s THEN %s".formatted(schema.oidOf(each).number(), value));
    }
    return sql + " END AS BIGINT)";
  }

  /** The parts of an object are in its schema, so the object's number decides. */
  private static String isVisible(CatalogCall call, Space space)
      throws StatementException, SQLException {
    DescribedSchema schema = call.schema();
    List<SchemaObject> hidden =
        schema.model().objects().stream()
            .filter(object -> !schema.naming().isVisible(space, object.name()))
            .toList();
    if (hidden.isEmpty()) {
      return "(CAST(?1 AS TEXT) = CAST(?1 AS TEXT))";
    }
    String number =
        call.number(1, call.subjects() == null ? ObjectLookup.everything(schema) : List.of());
    return "CASE WHEN CAST(?1 AS TEXT) IS NOT NULL THEN %s IS NULL END"
        .formatted(
            Lookup.of(hidden, object -> object.oid() / ObjectNumbers.STRIDE, object -> "")
                .sql("(" + number + " / " + ObjectNumbers.STRIDE + ")"));
  }
}
