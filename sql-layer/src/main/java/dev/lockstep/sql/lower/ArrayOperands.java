package dev.lockstep.sql.lower;

import dev.lockstep.sql.error.StatementException;
import dev.lockstep.sql.lower.OperandType.Kind;
import dev.lockstep.sql.runtime.value.ArrayText;
import dev.lockstep.sql.runtime.value.ArrayType;
import dev.lockstep.sql.runtime.value.Coercion;
import dev.lockstep.sql.runtime.value.ColumnType;
import dev.lockstep.sql.runtime.value.ParameterCoercion.Use;
import dev.lockstep.sql.syntax.Expression;
import dev.lockstep.sql.syntax.Expression.Form;
import dev.lockstep.sql.text.Words;
import java.util.ArrayList;
import java.util.List;

/**
 * The common type of the arrays and single elements in one operation, and their SQL in that type.
 *
 * @param use COMPARE if the operation only compares elements, or ASSIGN if it returns them
 */
record ArrayOperands(ArrayRules rules, ArrayType type, Use use) {
  /** Finds the common type, which is wide enough that no operand is rounded or cut. */
  static ArrayOperands of(
      ArrayRules rules, String operator, List<Operand> arrays, List<Operand> elements, Use use)
      throws StatementException {
    List<Operand> typed = new ArrayList<>();
    for (Operand array : arrays) {
      if (!isOpen(array) && typeOf(array) == null) {
        throw TypeErrors.noFunction(operator, array);
      } else if (!isOpen(array)) {
        typed.add(array.with(array.sql(), OperandType.of(typeOf(array).element())));
      }
    }
    for (Operand element : elements) {
      TypeErrors.refuseInterval(element.type());
      if (typeOf(element) != null) {
        throw TypeErrors.invalid(ArrayText.severalDimensions());
      } else if (!isOpen(element)) {
        typed.add(element);
      }
    }
    OperandType common = typed.isEmpty() ? OperandType.TEXT : typed.get(0).type();
    for (Operand operand : typed) {
      OperandType next = operand.type();
      if (!common.matches(next) || BooleanRules.clash(common, next)) {
        throw TypeErrors.noOperator(typed.get(0), operator, operand);
      }
      common = common.is(Kind.BOOLEAN) ? common : common.or(next);
    }
    boolean hasOpen = typed.size() < arrays.size() + elements.size();
    return new ArrayOperands(rules, ArrayType.of(elementType(common, hasOpen, use)), use);
  }

  private static ColumnType elementType(OperandType common, boolean hasOpen, Use use) {
    if (common.is(Kind.DECIMAL) && (hasOpen || common.hasMixedScale())) {
      return ColumnType.NUMERIC;
    } else if (common.is(Kind.TEXT) && !(common.isFixedLength() && use == Use.COMPARE)) {
      return ColumnType.TEXT;
    } else if (common.is(Kind.TIME) || common.is(Kind.TIMESTAMP)) {
      return common
          .withScale(Math.max(common.scale(), OperandType.TIME.scale()))
          .toConversionTarget();
    }
    return common.toColumnType();
  }

  /** Returns the operand's array type, or null if it has none. */
  static ArrayType typeOf(Operand operand) {
    return operand.type().custom() instanceof ArrayType array ? array : null;
  }

  /** Whether the operand takes its type from its context, as {@code ARRAY[?, ?]} also does. */
  static boolean isOpen(Operand operand) {
    if (typeOf(operand) == null) {
      return operand.adapts() || operand.is(Kind.NULL) || operand.is(Kind.ANY);
    }
    Expression node = operand.node() == null ? null : operand.node().ungrouped();
    return node != null
        && "ARRAY".equals(OperatorRules.nameOf(node))
        && node.operands().stream().skip(1).allMatch(each -> each.form() == Form.PARAMETER);
  }

  /** Returns the content of the SQL if it is one string literal, or else null. */
  static String stringIn(String sql) {
    Words words = sql != null && sql.startsWith("'") ? Words.of(sql) : null;
    return words != null && words.size() == 1
        ? sql.substring(1, sql.length() - 1).replace("''", "'")
        : null;
  }

  String array(Operand array) throws StatementException {
    return rules.convert(array, ColumnType.of(type), use, null).sql();
  }

  /** Returns the SQL for an element's SQLite value. */
  String value(Operand element) throws StatementException {
    OperandType common = OperandType.of(type.element());
    if (common.is(Kind.CUSTOM)) {
      return rules.casts().customs.of(common).convert(element, type.element(), use, null).sql();
    }
    boolean converts = isOpen(element) || (element.is(Kind.DATE) && common.is(Kind.TIMESTAMP));
    return converts && !element.is(Kind.NULL)
        ? rules.casts().convert(element, type.element(), use, null)
        : element.sql();
  }

  /** Returns the SQL for an element's {@linkplain ArrayType item}. */
  String item(Operand element) throws StatementException {
    return switch (type.element().kind()) {
      case INTEGER, TEXT, UUID, DATE -> value(element);
      case DECIMAL -> {
        // Each decimal keeps its own trailing zeros.
        ColumnType own = element.is(Kind.DECIMAL) ? element.type().toColumnType() : type.element();
        yield new ArrayOperands(rules, new ArrayType(own), use).call("item", value(element));
      }
      default -> call("item", value(element));
    };
  }

  String singleton(Operand element) throws StatementException {
    return "lockstep_array(" + item(element) + ")";
  }

  /** Returns a call of {@code lockstep_array_name} that also passes the type of the elements. */
  String call(String name, String... arguments) {
    return "lockstep_array_%s(%s, %s)"
        .formatted(name, String.join(", ", arguments), Coercion.literal(type.element().sql()));
  }
}
