package dev.lockstep.sql.type.function;

import static dev.lockstep.sql.type.function.JsonSignature.DOCUMENT;
import static dev.lockstep.sql.type.function.JsonSignature.PATH;
import static dev.lockstep.sql.type.function.ParameterType.ANY;

import dev.lockstep.sql.bind.tree.Bound;
import dev.lockstep.sql.lower.value.JsonForms;
import dev.lockstep.sql.lower.value.JsonValues;
import dev.lockstep.sql.lower.value.Operand;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.syntax.Expression.Form;
import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.type.ArrayTypes;
import dev.lockstep.sql.type.Casts.Fit;
import dev.lockstep.sql.type.CommonTypes;
import dev.lockstep.sql.type.JsonTypes;
import dev.lockstep.sql.type.SqlType;
import dev.lockstep.sql.type.SqlType.Kind;
import dev.lockstep.sql.type.TypeErrors;
import dev.lockstep.sql.type.Typed;
import java.util.List;

/** The overloads of the casts and operators of JSON and JSONB. */
final class JsonOperators {
  private static final ParameterType CHECKED_JSONB =
      new ParameterType(
          "jsonb",
          JsonTypes.JSONB,
          value -> value.type().matches(JsonTypes.JSONB) ? Fit.EXACT : Fit.NONE);

  /** A key, a path of SQLite or an index. */
  private static final ParameterType KEY = ANY.describedAs(SqlType.TEXT);

  private static final JsonSignature CONTAINS =
      JsonSignature.of("jsonb_contains", DOCUMENT, DOCUMENT);

  static final List<Overload> ALL =
      List.of(
          Overload.of("CAST", ANY)
              .when(JsonOperators::castsToJson)
              .returns(SpecialForms::customType)
              .loweredBy(JsonOperators::cast),
          Overload.of("->", CHECKED_JSONB, KEY)
              .returns(JsonTypes.JSONB)
              .loweredBy(JsonArrows::ofJsonb),
          Overload.of("->", ANY, KEY)
              .returns(call -> JsonTypes.unchecked(JsonTypes.isJsonb(call.argument(0))))
              .loweredBy(JsonArrows::ofJson),
          Overload.of("->>", CHECKED_JSONB, KEY)
              .returns(SqlType.TEXT)
              .loweredBy(JsonArrows::ofJsonb),
          Overload.of("->>", ANY, KEY).returns(SqlType.TEXT).loweredBy(JsonArrows::ofJson),
          Overload.of("#>", DOCUMENT, PATH)
              .returns(JsonOperators::checkedDocument)
              .loweredBy(call -> call.marked(at(call))),
          Overload.of("#>>", DOCUMENT, PATH)
              .returns(call -> {
                checkedDocument(call);
                return SqlType.TEXT;
              })
              .loweredBy(JsonOperators::textAt),
          JsonSignature.of("jsonb_extract_path", DOCUMENT, PATH)
              .givesDocument()
              .named("[]")
              .when(call -> JsonTypes.isJsonb(call.argument(0))),
          CONTAINS
              .gives(SqlType.BOOLEAN)
              .named("@>")
              .when(JsonOperators::hasJson)
              .loweredBy(call -> contains(call, 0)),
          CONTAINS
              .gives(SqlType.BOOLEAN)
              .named("<@")
              .when(JsonOperators::hasJson)
              .loweredBy(call -> contains(call, 1)),
          JsonSignature.of("jsonb_exists", DOCUMENT, PATH).gives(SqlType.BOOLEAN).named("?"),
          JsonSignature.of("jsonb_exists_any", DOCUMENT, PATH).gives(SqlType.BOOLEAN).named("?|"),
          JsonSignature.of("jsonb_exists_all", DOCUMENT, PATH).gives(SqlType.BOOLEAN).named("?&"),
          JsonSignature.of("jsonb_delete_path", DOCUMENT, PATH).givesDocument().named("#-"),
          JsonSignature.of("jsonb_delete_all", DOCUMENT, PATH)
              .givesDocument()
              .named("-")
              .when(call -> deletes(call) && ArrayTypes.isArray(call.argument(1))),
          JsonSignature.of("jsonb_delete", DOCUMENT, PATH)
              .givesDocument()
              .named("-")
              .when(JsonOperators::deletes),
          Overload.takes(ParameterType.EVERYTHING, ParameterType.EVERYTHING)
              .when(JsonOperators::followsComputedIndex)
              .named("+", "-", "*", "/", "%")
              .returns(call -> {
                throw TypeErrors.otherPrecedence(call.operand(0).name(), call.name());
              }),
          JsonSignature.of("jsonb_concat", DOCUMENT, DOCUMENT)
              .givesDocument()
              .named("||")
              .when(JsonOperators::merges),
          Overload.refusal(
                  "jsonpath is not supported; use @>, #> or jsonb_array_elements()",
                  call -> call.name().equals("@?") || hasJson(call))
              .named("@?", "@@"),
          Overload.refusal(
                  "greatest() and least() are not supported for JSONB; use CASE",
                  call -> call.has(value -> value.type().matches(JsonTypes.JSONB)))
              .named("greatest", "least"));

  private JsonOperators() {}

  /** A stored definition that has these names in a cast is older than the types. */
  private static boolean castsToJson(Application call) {
    String name = call.syntax().name();
    return !call.site().isStored() && (SqlNames.same("JSON", name) || SqlNames.same("JSONB", name));
  }

  private static Operand cast(Call call) throws StatementException {
    Operand cast = SpecialForms.castToCustom(call);
    return call.type().matches(JsonTypes.JSONB) && call.argument(0).adapts()
        ? cast
        : cast.with(new JsonForms.InSqlite("json(" + call.sql(0) + ")", false));
  }

  private static SqlType typeOf(Typed document) {
    return JsonTypes.isJsonb(document) ? JsonTypes.JSONB : JsonTypes.JSON;
  }

  private static SqlType checkedDocument(Application call) throws StatementException {
    SqlType type = typeOf(call.argument(0));
    JsonSignature.checkDocument(call.argument(0), type);
    return type;
  }

  private static String at(Call call) throws StatementException {
    Operand document = JsonValues.as(call.context(), typeOf(call.argument(0)), call.argument(0));
    return "lockstep_json_at(" + document.sql() + ", " + call.sql(1) + ")";
  }

  private static Operand textAt(Call call) throws StatementException {
    Operand usual = JsonArrows.unquoted(call, at(call), typeOf(call.argument(0)));
    String sql = JsonPath.text(call, usual.sql());
    return sql.equals(usual.sql()) ? usual : call.marked(sql);
  }

  private static boolean hasJson(Application call) {
    return call.has(JsonTypes::isJson) && !ArrayTypes.isArray(call.argument(0));
  }

  private static Operand contains(Call call, int whole) throws StatementException {
    List<String> sides = CONTAINS.arguments(call);
    Operand usual = call.callOf(CONTAINS.javaName(call), sides.get(whole), sides.get(1 - whole));
    return Prefilter.ofDocument(call, whole, sides, usual);
  }

  /** With unchecked JSON, {@code (doc -> 'n') - 1} remains SQLite's subtraction. */
  private static boolean deletes(Application call) {
    Typed document = call.argument(0);
    Typed key = call.argument(1);
    return JsonTypes.isJsonb(document)
        && !key.is(Kind.BOOLEAN)
        && (document.is(Kind.CUSTOM)
            || (!call.site().isStored()
                && (key.is(Kind.TEXT) || ArrayTypes.isArray(key) || document.column() != null)));
  }

  /** Both readings of {@code list -> n - 1} make sense. */
  private static boolean followsComputedIndex(Application call) {
    Bound left = call.operand(0);
    return left.form() == Form.JSON_PATH
        && left.operand(1).is(Kind.INTEGER)
        && left.operand(1).literal() == null
        && !call.site().isStored()
        && !(call.name().equals("-") && deletes(call));
  }

  /** Whether {@code ||} merges documents. With a text on one side, it joins texts. */
  private static boolean merges(Application call) {
    return !call.site().isStored()
        && call.has(JsonTypes::isJsonb)
        && !call.has(side -> !JsonTypes.isJson(side) && !CommonTypes.isOpen(side));
  }
}
