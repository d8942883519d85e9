package dev.lockstep.sql.lower;

import dev.lockstep.sql.ddl.type.EnumSql;
import dev.lockstep.sql.error.Refusal;
import dev.lockstep.sql.error.SqlState;
import dev.lockstep.sql.error.StatementException;
import dev.lockstep.sql.runtime.value.CustomType;
import dev.lockstep.sql.runtime.value.EnumType;
import dev.lockstep.sql.syntax.Expression;
import dev.lockstep.sql.syntax.Expression.Form;
import java.util.List;
import java.util.Set;

/** Orders the labels of an enum as they were declared. */
final class EnumRules extends TypeRules {
  private static final Set<String> EXTREMES =
      Set.of("min", "max", "lockstep_least", "lockstep_greatest");

  EnumRules(RewriteContext context, CustomRules all) {
    super(context, all);
  }

  @Override
  boolean owns(CustomType type) {
    return type instanceof EnumType;
  }

  @Override
  Operand apply(Expression node, List<Operand> operands, NameScope scope)
      throws StatementException {
    if (node.form() != Form.CALL || !EXTREMES.contains(node.name())) {
      return null;
    }
    OperandType type =
        operands.stream()
            .map(Operand::type)
            .filter(each -> owns(each.custom()))
            .findFirst()
            .orElse(null);
    if (type == null) {
      return null;
    }
    compare("<", operands, type).forEach(context::put);
    Operand rank = context.keep(node, type);
    return rank.marked(EnumSql.labelOf(rank.sql(), declared(type)), type);
  }

  @Override
  List<Operand> compare(String operator, List<Operand> operands, OperandType type)
      throws StatementException {
    if (operands.stream()
        .anyMatch(each -> owns(each.type().custom()) && !each.type().matches(type))) {
      throw TypeErrors.noOperator(operands.get(0), operator, operands.get(1));
    }
    return super.compare(operator, operands, type);
  }

  @Override
  String sortKey(Operand operand) throws StatementException {
    return TypeMarker.around(
        EnumSql.rankOf(operand.sql(), declared(operand.type())), OperandType.INTEGER);
  }

  private EnumType declared(OperandType type) throws StatementException {
    EnumType declared = catalog().types().enumType(type.custom().name());
    if (declared == null) {
      throw Refusal.of(SqlState.UNDEFINED_OBJECT, "no such type: " + type.custom().name());
    }
    return declared;
  }
}
