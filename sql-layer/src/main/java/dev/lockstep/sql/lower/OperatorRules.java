package dev.lockstep.sql.lower;

import dev.lockstep.sql.error.Refusal;
import dev.lockstep.sql.error.StatementException;
import dev.lockstep.sql.syntax.Expression;
import dev.lockstep.sql.translate.expand.TypedOperators;
import java.util.List;
import java.util.stream.Collectors;

/** Hands each placeholder of {@link TypedOperators} to the rules for the types of its operands. */
final class OperatorRules {
  private final RewriteContext context;
  private final CastRules casts;

  OperatorRules(RewriteContext context, CastRules casts) {
    this.context = context;
    this.casts = casts;
  }

  /** Returns the operator for which a node is the placeholder, or null for any other node. */
  static String nameOf(Expression node) {
    return node.isCallOf(TypedOperators.PLACEHOLDER) && !node.operands().isEmpty()
        ? node.operand(0).name()
        : null;
  }

  /**
   * Lowers an operator.
   *
   * @param operands the placeholder's arguments after the name
   */
  Operand apply(Expression node, String name, List<Operand> operands) throws StatementException {
    return switch (name) {
      case "SERIES START", "SERIES STOP", "SERIES STEP", "SERIES RISES" ->
          new SeriesRules(context, casts).apply(node, name, operands);
      case "~", "~*", "!~", "!~*", "SIMILAR TO" ->
          new SignatureRules(context, casts).matches(node, name, operands);
      case "AT TIME ZONE" ->
          new TimeZoneRules(context, casts).atTimeZone(node, operands.get(0), operands.get(1));
      case "IN MESSAGE" -> new Operand(node, inMessage(operands.get(0)), OperandType.TEXT);
      case "@@" -> refuseTextSearch();
      default -> throw context.located(undefined(name, operands), node);
    };
  }

  /** Writes a value as RAISE does. Unlike a cast, it accepts decimals without a fixed scale. */
  private String inMessage(Operand value) throws StatementException {
    return switch (value.type().kind()) {
      case BOOLEAN -> "substr(" + casts.toText(value).sql() + ", 1, 1)";
      case DECIMAL ->
          "lockstep_digits(" + value.sql() + ", " + Math.max(0, value.type().scale()) + ")";
      default -> TypeMarker.around(casts.toText(value).sql(), OperandType.TEXT);
    };
  }

  private static Operand refuseTextSearch() throws StatementException {
    throw Refusal.unsupported("text search with @@ is not supported; use an FTS5 table and MATCH");
  }

  static StatementException undefined(String name, List<Operand> operands) {
    return Refusal.unsupported(
        operands.stream()
            .map(operand -> operand.type().description())
            .collect(
                Collectors.joining(
                    " and ", "the operator " + name + " is not supported for ", "")));
  }
}
