package dev.lockstep.sql.lower;

import static dev.lockstep.sql.lower.ArrayOperands.isOpen;
import static dev.lockstep.sql.lower.ArrayOperands.stringIn;
import static dev.lockstep.sql.lower.ArrayOperands.typeOf;

import dev.lockstep.sql.ddl.type.DeclaredTypes;
import dev.lockstep.sql.error.Refusal;
import dev.lockstep.sql.error.StatementException;
import dev.lockstep.sql.lower.OperandType.Kind;
import dev.lockstep.sql.runtime.value.ArrayText;
import dev.lockstep.sql.runtime.value.ArrayType;
import dev.lockstep.sql.runtime.value.Coercion;
import dev.lockstep.sql.runtime.value.ColumnType;
import dev.lockstep.sql.runtime.value.ParameterCoercion.Use;
import dev.lockstep.sql.syntax.Detail;
import dev.lockstep.sql.syntax.Expression;
import dev.lockstep.sql.syntax.Expression.Form;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.StringJoiner;

/** Lowers one operator or function on arrays to the functions of {@code ArrayFamily}. */
record ArrayOperation(ArrayRules rules, Expression node, String name, List<Operand> operands) {
  /** Returns null if this is no operation on arrays. */
  Operand lower() throws StatementException, SQLException {
    return switch (name) {
      case "ARRAY" -> constructor();
      case "::[]" -> cast();
      case "[]" -> hasArray() || followsSubscript() ? subscript() : null;
      case "[]=" -> hasArray() ? assignment() : null;
      case "[:]" -> hasArray() || followsSubscript() ? slice() : null;
      case "@>" -> hasArray() ? test("contains", get(0), get(1)) : null;
      case "<@" -> hasArray() ? test("contains", get(1), get(0)) : null;
      case "&&" -> hasArray() ? test("overlap", get(0), get(1)) : null;
      case "ANY", "ALL" ->
          new ArrayQuantifier(rules, node, get(0), word(1), name.equals("ALL"), get(2)).lower();
      case "||" -> concatenation(isArraySide(get(0)), isArraySide(get(1)));
      case "array_cat" -> concatenation(true, true);
      case "array_append" -> concatenation(true, false);
      case "array_prepend" -> concatenation(false, true);
      case "array_agg" -> aggregate();
      case "cardinality" -> result(size(), OperandType.INTEGER);
      case "array_length" -> result(length(), OperandType.INTEGER);
      case "array_lower" -> result("sign(" + length() + ")", OperandType.INTEGER);
      case "array_position" ->
          result("lockstep_array_get(" + positions() + ", 1, 'INTEGER')", OperandType.INTEGER);
      case "array_positions" -> array(positions(), new ArrayType(ColumnType.INTEGER));
      case "array_remove", "array_replace" -> replacement();
      case "array_to_string" ->
          result(
              "lockstep_array_join(%s, %s, %s)".formatted(first(), text(1), text(2)),
              OperandType.TEXT);
      case "string_to_array" ->
          array(
              "lockstep_array_split(%s, %s, %s)".formatted(text(0), text(1), text(2)),
              ArrayType.TEXT);
      case "unnest" -> elements();
      case "ELEMENT" -> element();
      default -> null;
    };
  }

  private Operand constructor() throws StatementException {
    ArrayOperands common = ArrayOperands.of(rules, name, List.of(), operands, Use.ASSIGN);
    if (operands.stream().allMatch(each -> each.is(Form.NULL) || constantOf(each) != null)) {
      StringJoiner text = new StringJoiner(",", "{", "}");
      operands.forEach(each -> text.add(ArrayText.quote(constantOf(each))));
      String literal = Coercion.literal(text.toString());
      return array(
          rules.converted(literal, ColumnType.of(common.type()), Use.ASSIGN, null), common.type());
    }
    StringJoiner call = new StringJoiner(", ", "lockstep_array(", ")");
    for (Operand element : operands) {
      call.add(common.item(element));
    }
    return array(call.toString(), common.type());
  }

  private static String constantOf(Operand element) {
    return Objects.toString(element.literal(), stringIn(element.constant()));
  }

  private Operand cast() throws StatementException, SQLException {
    ColumnType element = DeclaredTypes.resolve(word(1), rules.catalog());
    if (element.equals(ColumnType.ANY)) {
      throw Refusal.unsupported("cannot cast to the type " + word(1) + "[]");
    }
    ArrayType type = new ArrayType(element);
    return array(rules.convert(get(0), ColumnType.of(type), Use.CAST, null).sql(), type);
  }

  private Operand subscript() throws StatementException {
    if (followsSubscript()) {
      throw TypeErrors.invalid(ArrayText.severalDimensions());
    }
    return result(own().call("get", first(), index(1)), OperandType.of(own().type().element()));
  }

  private Operand assignment() throws StatementException {
    ArrayOperands common =
        ArrayOperands.of(rules, name, List.of(get(0)), List.of(get(2)), Use.ASSIGN);
    return array(
        "lockstep_array_set(%s, %s, %s)"
            .formatted(common.array(get(0)), index(1), common.item(get(2))),
        common.type());
  }

  private Operand slice() throws StatementException {
    if (followsSubscript()) {
      throw TypeErrors.invalid(ArrayText.severalDimensions());
    }
    return array(
        "lockstep_array_slice(%s, %s, %s)".formatted(first(), index(1), index(2)), own().type());
  }

  private Operand test(String function, Operand left, Operand right) throws StatementException {
    ArrayOperands common = ArrayOperands.of(rules, name, operands, List.of(), Use.COMPARE);
    return result(
        common.call(function, common.array(left), common.array(right)), OperandType.BOOLEAN);
  }

  /** As in PostgreSQL, a literal next to an array is an array too. So is a parameter. */
  private static boolean isArraySide(Operand side) {
    return typeOf(side) != null || side.adapts() || side.is(Kind.NULL);
  }

  private Operand concatenation(boolean leftIsArray, boolean rightIsArray)
      throws StatementException {
    List<Operand> arrays = new ArrayList<>();
    List<Operand> elements = new ArrayList<>();
    (leftIsArray ? arrays : elements).add(get(0));
    (rightIsArray ? arrays : elements).add(get(1));
    ArrayOperands common = ArrayOperands.of(rules, name, arrays, elements, Use.ASSIGN);
    String left = leftIsArray ? common.array(get(0)) : common.singleton(get(0));
    String right = rightIsArray ? common.array(get(1)) : common.singleton(get(1));
    return array("lockstep_array_cat(" + left + ", " + right + ")", common.type());
  }

  private Operand aggregate() throws StatementException {
    Operand value = get(0);
    ArrayOperands common = ArrayOperands.of(rules, name, List.of(), operands, Use.ASSIGN);
    String argument = common.item(value);
    // PostgreSQL finds distinct values by sorting, and programs rely on that order.
    if (node.detail() instanceof Detail.Call options
        && options.distinct()
        && value.isRepeatable()
        && node.clauses().stream().noneMatch(clause -> clause.form() == Form.SORT_KEY)) {
      String key = rules.casts().customs.sortKey(value);
      argument += " ORDER BY " + Objects.requireNonNullElse(key, value.sql()) + " NULLS LAST";
    }
    rules.context.put(value.with(argument, OperandType.TEXT));
    return array(rules.context.text.current(node.span()), common.type());
  }

  private String size() throws StatementException {
    return "lockstep_array_size(" + first() + ")";
  }

  private String length() throws StatementException {
    return "nullif(%s * ((%s) = 1), 0)".formatted(size(), index(1));
  }

  private String positions() throws StatementException {
    ArrayOperands common =
        ArrayOperands.of(rules, name, List.of(get(0)), List.of(get(1)), Use.COMPARE);
    return common.call(
        "positions",
        common.array(get(0)),
        common.item(get(1)),
        operands.size() > 2 ? index(2) : "1");
  }

  private Operand replacement() throws StatementException {
    ArrayOperands common =
        ArrayOperands.of(
            rules, name, List.of(get(0)), operands.subList(1, operands.size()), Use.ASSIGN);
    String replacement = operands.size() > 2 ? common.singleton(get(2)) : "'{}'";
    return array(
        common.call("replace", common.array(get(0)), common.item(get(1)), replacement),
        common.type());
  }

  /**
   * Returns the JSON that {@code json_each} unnests. It has the array's type for {@link #element}.
   */
  private Operand elements() throws StatementException {
    if (isOpen(get(0)) && !hasArray()) {
      throw Refusal.unsupported("unnest() needs the type of its array; cast it, as in ?::bigint[]");
    }
    return array(own().call("json", first()), own().type());
  }

  /** Types a value of {@code json_each}. The first operand is the result of {@link #elements}. */
  private Operand element() throws StatementException {
    ArrayType type = own().type();
    return result(
        type.holdsBytes() ? "unhex(" + get(1).sql() + ")" : get(1).sql(),
        OperandType.of(type.element()));
  }

  /** Whether this is the second subscript in {@code a[1][2]}. */
  private boolean followsSubscript() throws StatementException {
    String inner = OperatorRules.nameOf(get(0).node());
    return "[]".equals(inner) || "[:]".equals(inner);
  }

  private boolean hasArray() {
    return operands.stream().anyMatch(operand -> typeOf(operand) != null);
  }

  /** Returns the type of the first operand, which must be an array. */
  private ArrayOperands own() throws StatementException {
    return ArrayOperands.of(rules, name, List.of(get(0)), List.of(), Use.ASSIGN);
  }

  private String first() throws StatementException {
    return own().array(get(0));
  }

  private String index(int position) throws StatementException {
    return rules.casts().assign(get(position), ColumnType.INTEGER, "index", true).sql();
  }

  /** Returns an operand as a text, or NULL if it was left out. */
  private String text(int position) throws StatementException {
    return position < operands.size() ? rules.casts().toText(get(position)).sql() : "NULL";
  }

  private String word(int position) throws StatementException {
    return String.valueOf(get(position).literal());
  }

  private Operand get(int position) throws StatementException {
    if (position >= operands.size()) {
      throw OperatorRules.undefined(name, operands);
    }
    return operands.get(position);
  }

  private Operand array(String sql, ArrayType arrayType) {
    OperandType type = OperandType.of(arrayType);
    boolean isConstant = stringIn(sql) != null || sql.matches("\\?\\d*");
    return new Operand(
        node, TypeMarker.around(sql, type), type, null, null, isConstant ? sql : null);
  }

  private Operand result(String sql, OperandType type) {
    return new Operand(node, TypeMarker.around(sql, type), type);
  }
}
