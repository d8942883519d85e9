package dev.lockstep.sql.lower;

import dev.lockstep.sql.error.Refusal;
import dev.lockstep.sql.error.StatementException;
import dev.lockstep.sql.lower.OperandType.Kind;
import dev.lockstep.sql.lower.OperandType.Trait;
import dev.lockstep.sql.syntax.Expression;
import dev.lockstep.sql.syntax.QueryTree.Output;
import java.util.List;

/** Refuses PostgreSQL's operators on JSONB and arrays that SQLite would read as something else. */
final class CollectionRules {
  private CollectionRules() {}

  /** Marks a result as JSONB or as an array if one of the values that it comes from is one. */
  static OperandType inherit(OperandType result, List<Operand> sources) {
    OperandType type = result;
    for (Operand source : sources) {
      type = has(source, Trait.JSONB) ? type.with(Trait.JSONB, true) : type;
      type =
          has(source, Trait.JSON) && sources.stream().allMatch(CollectionRules::mayBeJson)
              ? type.with(Trait.JSON, true)
              : type;
      type = type.withArray(ArrayOperands.typeOf(source));
    }
    return type;
  }

  /**
   * Refuses a result such as {@code tags[1]}, in which SQLite would take {@code [1]} for an alias.
   *
   * @param output the result column that has the value
   */
  static void checkSubscript(Operand value, Output output, NameScope scope)
      throws StatementException {
    if (!output.hasBareBrackets()) {
      return;
    }
    Expression last = output.expression();
    int end = last.span().end();
    while (!last.operands().isEmpty()
        && last.operand(last.operands().size() - 1).span().end() == end) {
      last = last.operand(last.operands().size() - 1);
    }
    Relation.Column column =
        last.form() == Expression.Form.COLUMN ? scope.resolve(last.qualifier(), last.name()) : null;
    Operand subscripted = column == null ? value : column.operand(last.name());
    if (ArrayOperands.typeOf(subscripted) != null || has(subscripted, Trait.JSONB)) {
      throw Refusal.unsupported(
          "a blank before a subscript is not supported; for an alias, write AS");
    }
  }

  private static boolean mayBeJson(Operand source) {
    return has(source, Trait.JSON) || source.adapts() || source.is(Kind.NULL);
  }

  private static boolean has(Operand operand, Trait trait) {
    return operand.type().traits().contains(trait);
  }
}
