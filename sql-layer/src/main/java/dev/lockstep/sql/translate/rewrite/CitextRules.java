package dev.lockstep.sql.translate.rewrite;

import dev.lockstep.sql.error.StatementException;
import dev.lockstep.sql.runtime.value.CitextType;
import dev.lockstep.sql.runtime.value.ColumnType;
import dev.lockstep.sql.runtime.value.CustomType;
import dev.lockstep.sql.runtime.value.ParameterCoercion.Use;
import dev.lockstep.sql.syntax.Expression;
import dev.lockstep.sql.syntax.Expression.Form;
import dev.lockstep.sql.translate.rewrite.OperandType.Kind;
import java.util.ArrayList;
import java.util.List;

/**
 * Binds the expressions of CITEXT, each of which has the collation NOCASE. See {@link CitextType}.
 */
final class CitextRules extends TypeRules {
  CitextRules(RewriteContext context, CustomRules all) {
    super(context, all);
  }

  @Override
  boolean owns(CustomType type) {
    return type instanceof CitextType;
  }

  /** Gives a computed CITEXT its collation, which SQLite passes on only from a bare column. */
  static Operand collated(Operand result) {
    if (result.type().custom() != CitextType.CITEXT) {
      return result;
    }
    return switch (result.node().form()) {
      case CALL, CAST, SIMPLE_CASE, SEARCHED_CASE, SUBQUERY -> ignoringCase(result);
      default -> result;
    };
  }

  private static Operand ignoringCase(Operand value) {
    return value.marked("(" + value.sql() + ") COLLATE NOCASE", value.type());
  }

  @Override
  Operand apply(Expression node, List<Operand> operands, NameScope scope)
      throws StatementException {
    if (node.form() != Form.LIKE || !owns(operands.get(0).type().custom())) {
      return null;
    }
    List<Operand> folded = new ArrayList<>();
    for (Operand operand : operands) {
      folded.add(
          new Operand(
              null, "lockstep_lower(" + casts().toText(operand).sql() + ")", OperandType.TEXT));
    }
    return LikeRules.like(node, folded);
  }

  @Override
  Operand convert(Operand operand, ColumnType target, Use use, String column)
      throws StatementException {
    boolean isText = operand.type().isUntyped() || owns(operand.type().custom());
    return super.convert(
        isText ? operand : operand.with(casts().toText(operand).sql(), OperandType.TEXT),
        target,
        use,
        column);
  }

  @Override
  Operand toText(Operand operand) {
    return operand.marked("(" + operand.sql() + ") COLLATE BINARY", OperandType.TEXT);
  }

  @Override
  Operand castTo(Operand operand, ColumnType target) {
    return toText(operand);
  }

  @Override
  List<Operand> compare(String operator, List<Operand> operands, OperandType type)
      throws StatementException {
    if (hasText(operands)) {
      return asTexts(operands);
    }
    List<Operand> converted = new ArrayList<>(super.compare(operator, operands, type));
    if (!owns(operands.get(0).type().custom())) {
      // SQLite prefers the collation of the left side.
      converted.set(0, ignoringCase(converted.get(0)));
    }
    return converted;
  }

  /** Whether an operand has the type TEXT, to which PostgreSQL then converts a CITEXT. */
  static boolean hasText(List<Operand> operands) {
    return operands.stream().anyMatch(operand -> operand.is(Kind.TEXT) && !operand.adapts());
  }

  List<Operand> asTexts(List<Operand> operands) {
    return operands.stream().map(each -> owns(each.type().custom()) ? toText(each) : each).toList();
  }
}
