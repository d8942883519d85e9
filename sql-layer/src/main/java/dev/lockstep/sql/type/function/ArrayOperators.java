package dev.lockstep.sql.type.function;

import static dev.lockstep.sql.type.function.ArraySignature.ARRAY;
import static dev.lockstep.sql.type.function.ArraySignature.ELEMENT;
import static dev.lockstep.sql.type.function.ArraySignature.INDEX;
import static dev.lockstep.sql.type.function.ArraySignature.comparing;

import dev.lockstep.sql.lower.value.ArrayValues;
import dev.lockstep.sql.lower.value.Operand;
import dev.lockstep.sql.runtime.error.Refusal;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.runtime.value.ArrayText;
import dev.lockstep.sql.runtime.value.ArrayType;
import dev.lockstep.sql.runtime.value.Coercion;
import dev.lockstep.sql.runtime.value.ColumnType;
import dev.lockstep.sql.runtime.value.ParameterCoercion.Use;
import dev.lockstep.sql.syntax.Expression.Form;
import dev.lockstep.sql.type.ArrayTypes;
import dev.lockstep.sql.type.SqlType;
import dev.lockstep.sql.type.SqlType.Kind;
import dev.lockstep.sql.type.TypeErrors;
import dev.lockstep.sql.type.TypeFamily;
import dev.lockstep.sql.type.TypeNames;
import java.util.List;
import java.util.Objects;
import java.util.StringJoiner;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** The overloads of the constructor, casts, subscripts and operators of arrays. */
final class ArrayOperators {
  /** Keeps a call below SQLite's limit for arguments. */
  private static final int ELEMENTS_MAX = 90;

  static final List<Overload> ALL =
      List.of(
          Overload.of("ARRAY")
              .when(call -> call.syntax().query() != null)
              .definedAs(
                  "coalesce((WITH lockstep_elements (element) AS (SELECT * FROM"
                      + " lockstep_argument_rows) SELECT array_agg(element) FROM"
                      + " lockstep_elements), '{}')"),
          ArraySignature.of(ELEMENT)
              .givesArray(ArrayOperators::constructor)
              .named("ARRAY")
              .optional(1)
              .variadic()
              .when(call -> call.size() <= ELEMENTS_MAX),
          Overload.of("ARRAY", ELEMENT).variadic().definedBy(ArrayOperators::halves),
          Overload.of("CAST", ParameterType.ANY)
              .when(call -> elementOfCast(call) != null)
              .returns(ArrayOperators::castType)
              .loweredBy(ArrayOperators::cast),
          ArraySignature.of(ARRAY, INDEX)
              .givesElement(call -> call.typed("get", call.array(0), call.index(1)))
              .named("[]")
              .when(ArrayOperators::hasFirstSubscript),
          ArraySignature.of(ARRAY, INDEX, INDEX)
              .givesArray(ArrayOperators::slice)
              .named("[:]")
              .optional(2)
              .when(ArrayOperators::hasFirstSubscript),
          Overload.takes(ParameterType.ANY)
              .variadic()
              .named("[]", "[:]")
              .when(ArrayOperators::followsSubscript)
              .returns(call -> {
                throw TypeErrors.invalid(ArrayText.severalDimensions());
              }),
          ArraySignature.of(ARRAY, INDEX, ELEMENT)
              .givesArray(call -> call.plain("set", call.array(0), call.index(1), call.item(2)))
              .named("[]=")
              .when(call -> call.has(ArrayTypes::isArray)),
          test("@>", call -> contains(call, 0)),
          test("<@", call -> contains(call, 1)),
          test("&&", call -> call.typed("overlap", call.array(0), call.array(1))),
          ArrayQuantifier.overload(),
          // As in PostgreSQL, a literal next to an array is an array too. So is a parameter.
          append().named("||").when(ArrayOperators::joinsArrays),
          prepend().named("||").when(ArrayOperators::joinsArrays),
          concatenate().named("||").when(ArrayOperators::joinsArrays),
          Overload.refusal(
                  "the least or greatest of arrays is not supported; use ORDER BY and LIMIT 1",
                  call -> call.has(value -> value.is(Kind.CUSTOM) && ArrayTypes.isArray(value)))
              .named("min", "max", "greatest", "least"));

  private ArrayOperators() {}

  static Overload append() {
    return ArraySignature.of(ARRAY, ELEMENT)
        .givesArray(call -> call.plain("cat", call.array(0), call.singleton(1)));
  }

  static Overload prepend() {
    return ArraySignature.of(ELEMENT, ARRAY)
        .givesArray(call -> call.plain("cat", call.singleton(0), call.array(1)));
  }

  static Overload concatenate() {
    return ArraySignature.of(ARRAY, ARRAY)
        .givesArray(call -> call.plain("cat", call.array(0), call.array(1)));
  }

  /** In a definition of 0.2.0, {@code ||} joins unchecked arrays as texts. */
  private static boolean joinsArrays(Application call) {
    return call.has(
        side -> ArrayTypes.isArray(side) && (side.is(Kind.CUSTOM) || !call.site().isStored()));
  }

  private static Overload test(String operator, ArraySignature.Writer writer) {
    return comparing(ARRAY, ARRAY)
        .gives(SqlType.BOOLEAN, writer)
        .named(operator)
        .when(call -> call.has(ArrayTypes::isArray));
  }

  private static String contains(ArrayCall call, int whole) throws StatementException {
    String array = call.array(whole);
    String part = call.array(1 - whole);
    return Prefilter.ofArray(call, whole, array, part, call.typed("contains", array, part));
  }

  private static String constructor(ArrayCall array) throws StatementException {
    List<Operand> elements = array.call().arguments();
    // A literal among instants is a local time, which only the running statement can convert.
    boolean needsZone =
        array.call().zones().apply() && SqlType.of(array.type().element()).hasZone();
    if (!needsZone
        && elements.stream().allMatch(each -> each.is(Form.NULL) || constantOf(each) != null)) {
      StringJoiner text = new StringJoiner(",", "{", "}");
      elements.forEach(each -> text.add(ArrayText.quote(constantOf(each))));
      return ArrayValues.converted(
          array.call().context(),
          Coercion.literal(text.toString()),
          ColumnType.of(array.type()),
          Use.ASSIGN,
          null);
    }
    StringJoiner items = new StringJoiner(", ", "lockstep_array(", ")");
    for (int i = 0; i < elements.size(); i++) {
      items.add(array.item(i));
    }
    return items.toString();
  }

  private static @Nullable String constantOf(Operand element) {
    Object literal = element.literal();
    return literal == null ? ArrayValues.stringIn(element.constant()) : literal.toString();
  }

  private static String halves(Application call) {
    int half = call.size() / 2;
    return "(" + listOf(0, half) + " || " + listOf(half, call.size()) + ")";
  }

  private static String listOf(int start, int end) {
    return IntStream.range(start, end)
        .mapToObj(index -> "?" + (index + 1))
        .collect(Collectors.joining(", ", "ARRAY[", "]"));
  }

  /** A stored definition that casts to {@code _text} is from a version that read it as a text. */
  private static @Nullable String elementOfCast(Application call) {
    String name = call.syntax().name();
    return TypeNames.elementOf(
        call.site().isStored() ? name : TypeNames.withBrackets(name, call.site().catalog()));
  }

  private static SqlType castType(Application call) throws StatementException {
    String name = Objects.requireNonNull(elementOfCast(call));
    ColumnType element = TypeNames.resolve(name, call.site().catalog());
    if (element.equals(ColumnType.ANY)) {
      throw Refusal.unsupported("cannot cast to the type " + name + "[]");
    }
    SqlType type = SqlType.of(new ArrayType(element));
    TypeFamily.of(type).checkConversion(call.argument(0), type.toColumnType(), Use.CAST, null);
    return type;
  }

  private static Operand cast(Call call) throws StatementException {
    ArrayType type = (ArrayType) call.type().customType();
    return ArraySignature.marked(call, new ArrayCall(call, type, Use.CAST).array(0));
  }

  private static boolean hasFirstSubscript(Application call) {
    return call.has(ArrayTypes::isArray) && !followsSubscript(call);
  }

  /** Whether this is the second subscript in {@code a[1][2]}. */
  private static boolean followsSubscript(Application call) {
    return call.operand(0).form() == Form.SUBSCRIPT;
  }

  private static String slice(ArrayCall array) throws StatementException {
    String bounds = array.call().node().name();
    return array.plain(
        "slice",
        array.array(0),
        bounds.startsWith(":") ? "1" : array.index(1),
        bounds.endsWith(":") ? Integer.toString(Integer.MAX_VALUE) : array.index(array.size() - 1));
  }
}
