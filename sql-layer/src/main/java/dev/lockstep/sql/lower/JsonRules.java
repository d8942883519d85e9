package dev.lockstep.sql.lower;

import dev.lockstep.sql.error.Refusal;
import dev.lockstep.sql.error.StatementException;
import dev.lockstep.sql.lower.OperandType.Kind;
import dev.lockstep.sql.lower.OperandType.Trait;
import dev.lockstep.sql.runtime.value.ColumnType;
import dev.lockstep.sql.runtime.value.CustomType;
import dev.lockstep.sql.runtime.value.JsonType;
import dev.lockstep.sql.runtime.value.ParameterCoercion.Use;
import dev.lockstep.sql.syntax.Expression;
import dev.lockstep.sql.syntax.Expression.Form;
import java.util.List;

/**
 * Converts and compares JSON and JSONB, and binds their operators. Besides these types there is
 * <em>unchecked</em> JSON: the columns of 0.2.0, and the results of SQLite's functions. It is
 * converted where PostgreSQL's operators meet it, and otherwise keeps SQLite's meaning.
 */
final class JsonRules extends TypeRules {
  static final OperandType JSON = OperandType.of(JsonType.JSON);
  static final OperandType JSONB = OperandType.of(JsonType.JSONB);

  final JsonArrows arrows;
  final JsonCalls calls;

  JsonRules(RewriteContext context, CustomRules all) {
    super(context, all);
    arrows = new JsonArrows(context);
    calls = new JsonCalls(context, this);
  }

  @Override
  boolean owns(CustomType type) {
    return type instanceof JsonType;
  }

  static boolean isJsonb(Operand operand) {
    return operand.type().matches(JSONB) || operand.type().traits().contains(Trait.JSONB);
  }

  static boolean isJson(Operand operand) {
    return isJsonb(operand)
        || operand.type().matches(JSON)
        || operand.type().traits().contains(Trait.JSON);
  }

  static boolean isArray(Operand operand) {
    return ArrayOperands.typeOf(operand) != null;
  }

  @Override
  Operand apply(Expression node, List<Operand> operands, NameScope scope)
      throws StatementException {
    String operator = OperatorRules.nameOf(node);
    if (operator != null) {
      return operands.size() == 3
          ? operator(node, operator, operands.get(1), operands.get(2))
          : null;
    }
    return switch (node.form()) {
      case CALL -> calls.apply(node, operands);

      case CONCATENATION -> merges(operands) ? calls.call(node, "jsonb_concat", operands) : null;
      case ARITHMETIC ->
          node.name().equals("-") ? minus(node, operands.get(0), operands.get(1)) : null;
      case CAST -> {
        arrows.noteCast(node, operands.get(0));
        yield null;
      }
      default -> null;
    };
  }

  private Operand operator(Expression node, String name, Operand left, Operand right)
      throws StatementException {
    List<Operand> sides = List.of(left, right);
    boolean hasJson = (isJson(left) || isJson(right)) && !isArray(left);
    if (name.equals("@?") || (name.equals("@@") && hasJson)) {
      throw Refusal.unsupported("jsonpath is not supported; use @>, #> or jsonb_array_elements()");
    }
    return switch (name) {
      case "@>" -> hasJson ? calls.call(node, "jsonb_contains", sides) : null;
      case "<@" -> hasJson ? calls.call(node, "jsonb_contains", List.of(right, left)) : null;
      case "?" -> calls.call(node, "jsonb_exists", sides);
      case "?|" -> calls.call(node, "jsonb_exists_any", sides);
      case "?&" -> calls.call(node, "jsonb_exists_all", sides);
      case "#-" -> calls.call(node, "jsonb_delete_path", sides);
      case "#>" -> at(node, left, right);
      case "#>>" -> JsonArrows.unquoted(at(node, left, right));
      case "[]" -> isJsonb(left) ? calls.call(node, "jsonb_extract_path", sides) : null;
      default -> null;
    };
  }

  private Operand at(Expression node, Operand document, Operand path) throws StatementException {
    OperandType type = isJsonb(document) ? JSONB : JSON;
    String sql = "lockstep_json_at(" + as(type, document).sql() + ", " + path.sql() + ")";
    return new Operand(node, TypeMarker.around(sql, type), type);
  }

  /** Whether {@code ||} merges documents. With a text on one side, it joins texts. */
  private boolean merges(List<Operand> sides) {
    return !context.isStored
        && sides.stream().anyMatch(JsonRules::isJsonb)
        && sides.stream()
            .allMatch(
                side -> isJson(side) || side.adapts() || side.is(Kind.NULL) || side.is(Kind.ANY));
  }

  private Operand minus(Expression node, Operand document, Operand key) throws StatementException {
    // With unchecked JSON, (doc -> 'n') - 1 remains SQLite's subtraction.
    boolean deletes =
        document.is(Kind.CUSTOM)
            || (!context.isStored
                && (key.is(Kind.TEXT) || isArray(key) || document.column() != null));
    return isJsonb(document) && deletes
        ? calls.call(
            node, isArray(key) ? "jsonb_delete_all" : "jsonb_delete", List.of(document, key))
        : null;
  }

  Operand as(OperandType type, Operand operand) throws StatementException {
    return convert(operand, type.toColumnType(), Use.ASSIGN, null);
  }

  @Override
  Operand convert(Operand operand, ColumnType target, Use use, String column)
      throws StatementException {
    Operand source = operand;
    if (operand.is(Kind.ANY) && operand.column() != null && use == Use.CAST) {
      // A text in an unchecked column goes to Lockstep's parser, whose error shows the value.
      source =
          operand.with(
              "iif(typeof(%1$s) = 'blob', json(%1$s), %1$s)".formatted(operand.sql()),
              OperandType.TEXT);
    } else if (operand.is(Form.BLOB) || (operand.is(Kind.ANY) && !operand.adapts())) {
      // Only SQLite reads its binary JSON.
      source = operand.marked("json(" + operand.sql() + ")", JSON);
    } else if (operand.type().isNumber()) {
      source =
          operand.is(Kind.BOOLEAN)
              ? casts().toText(operand)
              : operand.with(operand.sql(), OperandType.TEXT);
    }
    if (source.type().matches(JSONB) && target.custom() == JsonType.JSON) {
      return source.with(source.sql(), JSON);
    }
    boolean normalises = source.type().matches(JSON) && target.custom() == JsonType.JSONB;
    return super.convert(normalises ? toText(source) : source, target, use, column);
  }

  @Override
  Operand castTo(Operand operand, ColumnType target) {
    return target.kind() == ColumnType.Kind.INTEGER
        ? operand.with("lockstep_cast(" + operand.sql() + ", 'NUMERIC')", OperandType.NUMERIC)
        : operand.with(operand.sql(), OperandType.TEXT);
  }

  @Override
  String sortKey(Operand operand) {
    return operand.type().matches(JSONB) ? "lockstep_jsonb_key(" + operand.sql() + ")" : null;
  }

  @Override
  List<Operand> compare(String operator, List<Operand> operands, OperandType type)
      throws StatementException {
    if (operands.stream().noneMatch(operand -> operand.type().matches(JSONB))) {
      // PostgreSQL cannot compare JSON, and 0.2.0 compares a cast's text without its blanks.
      return operands.stream().map(arrows::asInSqlite).toList();
    }
    List<Operand> converted = super.compare(operator, operands, JSONB);
    boolean comparesTexts = converted.stream().skip(1).allMatch(JsonRules::hasOneSpelling);
    return isOrdering(operator) || comparesTexts
        ? converted
        : converted.stream()
            .map(each -> each.is(Kind.NULL) ? each : each.with(sortKey(each), OperandType.ANY))
            .toList();
  }

  /**
   * Whether this is a constant without numbers. Only they have several normal forms, as 1 and 1.0.
   */
  private static boolean hasOneSpelling(Operand operand) {
    return operand.is(Kind.NULL) || operand.sql().matches("'[^'\\d]*+'");
  }
}
