package dev.lockstep.sql.lower;

import static dev.lockstep.sql.lower.ArrayOperands.isOpen;
import static dev.lockstep.sql.lower.ArrayOperands.stringIn;
import static dev.lockstep.sql.lower.ArrayOperands.typeOf;

import dev.lockstep.sql.error.Refusal;
import dev.lockstep.sql.error.StatementException;
import dev.lockstep.sql.function.FunctionTable;
import dev.lockstep.sql.function.Rule;
import dev.lockstep.sql.lower.OperandType.Kind;
import dev.lockstep.sql.runtime.value.ArrayType;
import dev.lockstep.sql.runtime.value.Coercion;
import dev.lockstep.sql.runtime.value.ColumnType;
import dev.lockstep.sql.runtime.value.CustomType;
import dev.lockstep.sql.runtime.value.InvalidValueException;
import dev.lockstep.sql.runtime.value.ParameterCoercion.Use;
import dev.lockstep.sql.syntax.Expression;
import dev.lockstep.sql.syntax.Expression.Form;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/** Converts and compares arrays, and hands their operators to {@link ArrayOperation}. */
final class ArrayRules extends TypeRules {
  ArrayRules(RewriteContext context, CustomRules all) {
    super(context, all);
  }

  @Override
  boolean owns(CustomType type) {
    return type instanceof ArrayType;
  }

  @Override
  Operand apply(Expression node, List<Operand> operands, NameScope scope)
      throws StatementException, SQLException {
    String name = OperatorRules.nameOf(node);
    if (name != null) {
      return new ArrayOperation(this, node, name, operands.subList(1, operands.size())).lower();
    } else if (node.isCallOf("lockstep_array_agg")) {
      return new ArrayOperation(this, node, "array_agg", operands).lower();
    } else if (node.form() == Form.CONCATENATION && operands.stream().anyMatch(this::isJoined)) {
      return new ArrayOperation(this, node, "||", operands).lower();
    } else if (FunctionTable.hasRule(node, Rule.MIN_MAX, Rule.GREATEST, Rule.LEAST)
        && operands.stream().anyMatch(each -> each.is(Kind.CUSTOM) && typeOf(each) != null)) {
      throw Refusal.unsupported(
          "the least or greatest of arrays is not supported; use ORDER BY and LIMIT 1");
    }
    return null;
  }

  /** Whether {@code ||} takes the operand as an array. In a definition of 0.2.0, it joins texts. */
  private boolean isJoined(Operand operand) {
    return typeOf(operand) != null && (operand.is(Kind.CUSTOM) || !context.isStored);
  }

  @Override
  Operand convert(Operand operand, ColumnType target, Use use, String column)
      throws StatementException {
    ArrayType source = typeOf(operand);
    if (source == null || !operand.is(Kind.CUSTOM)) {
      return super.convert(operand, target, use, column);
    }
    ColumnType element = ((ArrayType) target.custom()).element();
    OperandType from = OperandType.of(source.element());
    OperandType to = OperandType.of(element);
    String sql = Objects.requireNonNullElse(operand.constant(), operand.sql());
    boolean parses =
        from.is(Kind.TEXT) && (use == Use.CAST || isOpen(operand) || to.is(Kind.CUSTOM));
    if (!from.matches(to) && !to.is(Kind.TEXT) && !parses) {
      throw TypeErrors.mismatch(operand, "a value of type " + target.name());
    } else if (to.is(Kind.INTEGER) && from.isNumber() && !from.is(Kind.INTEGER)) {
      sql = new ArrayOperands(this, source, use).call("round", sql);
    } else if (from.is(Kind.BOOLEAN) && to.is(Kind.TEXT)) {
      sql = "replace(replace(" + sql + ", 't', 'true'), 'f', 'false')";
    }
    boolean fits =
        source.element().sql().equals(element.sql())
            || element.equals(ColumnType.TEXT)
            || (from.is(Kind.INTEGER) && element.equals(ColumnType.BIGINT));
    return operand.with(fits ? sql : converted(sql, target, use, column), OperandType.of(target));
  }

  /** Converts a literal now, and any other SQL when it runs. */
  String converted(String sql, ColumnType type, Use use, String column) throws StatementException {
    ColumnType target = catalog().types().withLabels(type);
    String literal = stringIn(sql);
    try {
      return literal == null
          ? Coercion.call(sql, target.custom(), use, column)
          : Coercion.literal(use.convert(literal, target, column));
    } catch (InvalidValueException e) {
      throw TypeErrors.invalid(e);
    }
  }

  @Override
  OperandType commonType(List<Operand> alternatives, OperandType first) throws StatementException {
    return OperandType.of(
        ArrayOperands.of(this, "a choice of arrays", alternatives, List.of(), Use.ASSIGN).type());
  }

  @Override
  String sortKey(Operand operand) throws StatementException {
    requireOrder(typeOf(operand));
    return new ArrayOperands(this, typeOf(operand), Use.COMPARE).call("key", operand.sql());
  }

  static void requireOrder(ArrayType type) throws StatementException {
    if (type.element().custom() != null
        && !type.holdsBytes()
        && !type.ignoresCase()
        && !type.holdsJsonb()) {
      throw Refusal.unsupported(
          "the order of " + type.name() + " is not supported; compare single elements");
    }
  }

  @Override
  List<Operand> compare(String operator, List<Operand> operands, OperandType first)
      throws StatementException {
    if (operands.stream().filter(operand -> !operand.is(Kind.NULL)).count() == 1) {
      return operands;
    }
    ArrayOperands common = ArrayOperands.of(this, operator, operands, List.of(), Use.COMPARE);
    ArrayType type = common.type();
    // Equal arrays of the other types have the same text, so that an index can find them.
    boolean byKey = isOrdering(operator) || EqualityKeys.hasSeveralSpellings(type);
    List<Operand> compared = new ArrayList<>();
    for (Operand operand : operands) {
      Operand array = operand.with(common.array(operand), OperandType.of(type));
      compared.add(byKey ? array.with(sortKey(array), OperandType.ANY) : array);
    }
    return compared;
  }
}
