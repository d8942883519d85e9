package dev.lockstep.sql.lower;

import dev.lockstep.sql.error.Refusal;
import dev.lockstep.sql.error.StatementException;
import dev.lockstep.sql.function.FunctionTable;
import dev.lockstep.sql.function.ResultType;
import dev.lockstep.sql.lower.OperandType.Kind;
import dev.lockstep.sql.runtime.value.BytesType;
import dev.lockstep.sql.runtime.value.ColumnType;
import dev.lockstep.sql.runtime.value.CustomType;
import dev.lockstep.sql.runtime.value.ParameterCoercion.Use;
import dev.lockstep.sql.syntax.Expression;
import dev.lockstep.sql.syntax.Expression.Form;
import java.util.List;

/** Binds the expressions of BYTEA. */
final class BytesRules extends TypeRules {
  private static final OperandType BYTEA = OperandType.of(BytesType.BYTEA);

  BytesRules(RewriteContext context, CustomRules all) {
    super(context, all);
  }

  @Override
  boolean owns(CustomType type) {
    return type instanceof BytesType;
  }

  @Override
  Operand apply(Expression node, List<Operand> operands, NameScope scope)
      throws StatementException {
    if (node.isCallOf("lockstep_decode")
        || node.isCallOf("lockstep_digest")
        || node.isCallOf("lockstep_convert_to")) {
      return context.keep(node, BYTEA);
    } else if (operands.stream().noneMatch(operand -> owns(operand.type().custom()))) {
      return null;
    }
    return switch (node.form()) {
      case CONCATENATION ->
          operands.stream().anyMatch(side -> side.is(Kind.TEXT) && !side.adapts())
              ? null
              : onBytes(node, operands, BYTEA);
      case LIKE -> throw unsupported("LIKE");
      case CALL -> call(node, operands);
      default -> null;
    };
  }

  private Operand call(Expression node, List<Operand> arguments) throws StatementException {
    return switch (node.name()) {
      case "instr" -> onBytes(node, arguments, OperandType.INTEGER);
      case "substr", "substring" -> arguments.size() < 2 ? null : substring(node, arguments);
      case "trim", "ltrim", "rtrim", "string_agg", "group_concat" ->
          throw unsupported(node.name() + "()");
      default -> null;
    };
  }

  /** Keeps SQLite's operation, with all operands as bytes. */
  private Operand onBytes(Expression node, List<Operand> operands, OperandType result)
      throws StatementException {
    for (Operand operand : operands) {
      context.put(convert(operand, BYTEA.toColumnType(), Use.ASSIGN, null));
    }
    Operand kept = context.keep(node, result);
    return kept.marked(kept.sql(), result);
  }

  /** Replaces SQLite's {@code substr}, which gives NULL for an empty blob. */
  private Operand substring(Expression node, List<Operand> arguments) {
    String length =
        arguments.size() > 2 ? arguments.get(2).sql() : String.valueOf(Integer.MAX_VALUE);
    return context
        .keep(node, BYTEA)
        .marked(
            "lockstep_bytes_substring(%s, %s, %s)"
                .formatted(arguments.get(0).sql(), arguments.get(1).sql(), length),
            BYTEA);
  }

  @Override
  Operand convert(Operand operand, ColumnType target, Use use, String column)
      throws StatementException {
    boolean isBlob =
        operand.is(Form.BLOB)
            || (operand.node() != null
                && FunctionTable.isCallOf(
                    operand.node().ungrouped(), function -> function.result() == ResultType.BLOB));
    // A BLOB column stays as it is in a comparison, so that its index serves.
    return isBlob || (use == Use.COMPARE && operand.is(Kind.ANY) && !operand.adapts())
        ? operand.with(operand.sql(), BYTEA)
        : super.convert(operand, target, use, column);
  }

  @Override
  Operand toText(Operand operand) {
    return operand.marked(
        "'\\x' || lockstep_encode(" + operand.sql() + ", 'hex')", OperandType.TEXT);
  }

  @Override
  Operand castTo(Operand operand, ColumnType target) throws StatementException {
    return target.equals(ColumnType.UUID)
        ? operand.with(operand.sql(), OperandType.ANY)
        : super.castTo(operand, target);
  }

  private static StatementException unsupported(String what) {
    return Refusal.unsupported(
        what + " is not supported for BYTEA; use it on encode(bytes, 'hex')");
  }
}
