package dev.lockstep.sql.lower;

import dev.lockstep.sql.error.StatementException;
import dev.lockstep.sql.lower.OperandType.Kind;
import dev.lockstep.sql.runtime.value.CitextType;
import dev.lockstep.sql.runtime.value.ColumnType;
import dev.lockstep.sql.runtime.value.CustomType;
import dev.lockstep.sql.runtime.value.ParameterCoercion.Use;
import dev.lockstep.sql.syntax.Expression;
import dev.lockstep.sql.syntax.Expression.Form;
import java.util.ArrayList;
import java.util.List;

/** Binds the expressions of CITEXT, which compare by their lower case. See {@link CitextType}. */
final class CitextRules extends TypeRules {
  CitextRules(RewriteContext context, CustomRules all) {
    super(context, all);
  }

  @Override
  boolean owns(CustomType type) {
    return type instanceof CitextType;
  }

  @Override
  Operand apply(Expression node, List<Operand> operands, NameScope scope)
      throws StatementException {
    if (node.form() == Form.CALL && operands.stream().anyMatch(EqualityKeys::isCitext)) {
      return call(node, operands);
    } else if (node.form() != Form.LIKE || !owns(operands.get(0).type().custom())) {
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

  private Operand call(Expression node, List<Operand> arguments) throws StatementException {
    return switch (node.name()) {
      case "lower" ->
          EqualityKeys.lowerCase(new Operand(node, arguments.get(0).sql(), OperandType.TEXT));
      case "min", "max", "lockstep_least", "lockstep_greatest" ->
          hasText(arguments) ? null : extreme(node, arguments);
      case "replace", "instr" -> {
        if (arguments.size() > 1 && !hasText(arguments)) {
          SignatureRules.refuseCitextSearch(arguments);
        }
        yield null;
      }
      default -> null;
    };
  }

  private Operand extreme(Expression node, List<Operand> arguments) throws StatementException {
    OperandType type = comparisons().unify(arguments);
    for (Operand argument : arguments) {
      context.put(
          argument.with(
              "lockstep_citext_keyed(" + context.text.current(argument.node().span()) + ")", type));
    }
    Operand keyed = context.keep(node, type);
    return keyed.marked("lockstep_citext_unkeyed(" + keyed.sql() + ")", type);
  }

  @Override
  String sortKey(Operand operand) {
    return EqualityKeys.lowerCase(operand).sql();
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
    } else if (operands.stream().filter(each -> !each.is(Kind.NULL)).count() == 1) {
      return operands;
    }
    // The conversion gives literals and parameters their lower case.
    return super.compare("=", operands, type).stream()
        .map(each -> each.adapts() || each.is(Kind.NULL) ? each : EqualityKeys.lowerCase(each))
        .toList();
  }

  /** Whether an operand has the type TEXT, to which PostgreSQL then converts a CITEXT. */
  static boolean hasText(List<Operand> operands) {
    return operands.stream().anyMatch(operand -> operand.is(Kind.TEXT) && !operand.adapts());
  }

  List<Operand> asTexts(List<Operand> operands) {
    return operands.stream().map(each -> owns(each.type().custom()) ? toText(each) : each).toList();
  }
}
