package dev.lockstep.sql.type.function;

import static dev.lockstep.sql.type.function.Overload.takes;
import static dev.lockstep.sql.type.function.TextParameters.BYTEA;
import static dev.lockstep.sql.type.function.TextParameters.BYTES;
import static dev.lockstep.sql.type.function.TextParameters.WHOLE;

import dev.lockstep.sql.lower.value.Operand;
import dev.lockstep.sql.lower.value.Representation;
import dev.lockstep.sql.runtime.error.Refusal;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.runtime.value.ArrayType;
import dev.lockstep.sql.runtime.value.ParameterCoercion.Use;
import dev.lockstep.sql.syntax.Expression.Form;
import dev.lockstep.sql.type.BytesTypes;
import dev.lockstep.sql.type.CitextTypes;
import dev.lockstep.sql.type.SqlType;
import dev.lockstep.sql.type.TypeFamily;
import dev.lockstep.sql.type.Typed;
import java.util.ArrayList;
import java.util.List;

/** What BYTEA adds to the operators and functions of texts. */
final class BytesOverloads {
  static final List<Overload> ALL =
      List.of(
          Overload.of("||", BYTES, BYTES)
              .when(BytesOverloads::joinsBytes)
              .returns(call -> ofBytes(call, BytesTypes.BYTEA))
              .loweredBy(BytesOverloads::onBytes),
          Overload.of("instr", BYTES, BYTES)
              .when(BytesOverloads::hasBytes)
              .returns(call -> ofBytes(call, SqlType.INTEGER))
              .loweredBy(BytesOverloads::onBytes),
          takes(BYTEA, WHOLE, WHOLE)
              .optional(1)
              .named("substr", "substring")
              .when(call -> !Substrings.hasKeywords(call))
              .returns(BytesTypes.BYTEA)
              .loweredBy(BytesOverloads::substring),
          refused("LIKE", "NOT LIKE", "ILIKE", "NOT ILIKE"),
          refused("trim", "ltrim", "rtrim"),
          refused("string_agg", "group_concat", "listagg"));

  private BytesOverloads() {}

  private static boolean hasBytes(Application call) {
    return call.has(value -> value.type().matches(BytesTypes.BYTEA));
  }

  /** With a text on one side, {@code ||} joins texts, and with an array it adds an element. */
  private static boolean joinsBytes(Application call) {
    return hasBytes(call)
        && !CitextTypes.hasText(call.arguments())
        && !call.has(value -> value.type().custom() instanceof ArrayType);
  }

  private static SqlType ofBytes(Application call, SqlType result) throws StatementException {
    for (Typed value : call.arguments()) {
      TypeFamily.of(BytesTypes.BYTEA)
          .checkConversion(value, BytesTypes.BYTEA.toColumnType(), Use.ASSIGN, null);
    }
    return result;
  }

  /** Keeps SQLite's operation, with all operands as bytes. */
  private static Operand onBytes(Call call) throws StatementException {
    Representation bytes = call.context().representation(BytesTypes.BYTEA);
    List<Operand> values = new ArrayList<>();
    for (Operand value : call.arguments()) {
      values.add(bytes.convert(value, BytesTypes.BYTEA.toColumnType(), Use.ASSIGN, null));
    }
    return call.keep(values).marked();
  }

  /** Replaces SQLite's {@code substr}, which gives NULL for an empty blob. */
  private static Operand substring(Call call) throws StatementException {
    String length = call.size() > 2 ? call.sql(2) : String.valueOf(Integer.MAX_VALUE);
    return call.callOf("lockstep_bytes_substring", call.sql(0), call.sql(1), length);
  }

  private static Overload refused(String... names) {
    return takes(BYTES)
        .variadic()
        .named(names)
        .when(BytesOverloads::hasBytes)
        .returns(call -> {
          String what = call.syntax().form() == Form.CALL ? call.name() + "()" : "LIKE";
          throw Refusal.unsupported(
              what + " is not supported for BYTEA; use it on encode(bytes, 'hex')");
        });
  }
}
