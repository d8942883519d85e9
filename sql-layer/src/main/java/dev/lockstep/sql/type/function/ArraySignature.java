package dev.lockstep.sql.type.function;

import dev.lockstep.sql.lower.value.ArrayValues;
import dev.lockstep.sql.lower.value.Operand;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.runtime.value.ArrayType;
import dev.lockstep.sql.runtime.value.ColumnType;
import dev.lockstep.sql.runtime.value.ParameterCoercion.Use;
import dev.lockstep.sql.type.ArrayTypes;
import dev.lockstep.sql.type.Casts;
import dev.lockstep.sql.type.SqlType;
import dev.lockstep.sql.type.Typed;
import java.util.List;
import java.util.stream.IntStream;

/**
 * The parameters of an operation on arrays. All its {@link #ARRAY}s and {@link #ELEMENT}s get one
 * common type, like PostgreSQL's {@code anycompatiblearray} and {@code anycompatible}.
 *
 * @param use COMPARE if the operation only compares elements, or ASSIGN if it returns them
 */
record ArraySignature(Use use, List<ParameterType> parameters) {
  /** Takes other values too, so that the search for the common type can word the error. */
  static final ParameterType ARRAY =
      ParameterType.family(
              "array", SqlType.of(ArrayType.TEXT), type -> type.custom() instanceof ArrayType)
          .unchecked();

  static final ParameterType ELEMENT =
      new ParameterType("element", SqlType.DYNAMIC, ParameterType.ANY.fit());
  static final ParameterType INDEX =
      new ParameterType("index", SqlType.INTEGER, ParameterType.ANY.fit());

  /** Writes the SQL of an operation. */
  interface Writer {
    String sql(ArrayCall call) throws StatementException;
  }

  static ArraySignature of(ParameterType... parameters) {
    return new ArraySignature(Use.ASSIGN, List.of(parameters));
  }

  static ArraySignature comparing(ParameterType... parameters) {
    return new ArraySignature(Use.COMPARE, List.of(parameters));
  }

  /** Returns an overload whose result is an array of the common type. */
  Overload givesArray(Writer writer) {
    return overload(writer).returns(call -> SqlType.of(commonType(call)));
  }

  Overload givesElement(Writer writer) {
    return overload(writer).returns(call -> SqlType.of(commonType(call).element()));
  }

  Overload gives(SqlType result, Writer writer) {
    return overload(writer)
        .returns(call -> {
          commonType(call);
          return result;
        });
  }

  private Overload overload(Writer writer) {
    return Overload.takes(parameters.toArray(ParameterType[]::new))
        .loweredBy(call -> marked(call, writer.sql(arguments(call))));
  }

  ArrayCall arguments(Call call) throws StatementException {
    return new ArrayCall(call, commonType(call.application()), use);
  }

  /**
   * Returns the result. An array that is a literal or a parameter can also go without its marker.
   */
  static Operand marked(Call call, String sql) throws StatementException {
    boolean isConstant =
        call.type().custom() instanceof ArrayType
            && (ArrayValues.stringIn(sql) != null || sql.matches("\\?\\d+"));
    return call.marked(sql).withConstant(isConstant ? sql : null);
  }

  /** Checks the arguments, and returns their common type. */
  ArrayType commonType(Application call) throws StatementException {
    boolean isQuantified = call.name().equals("ANY") || call.name().equals("ALL");
    String name = isQuantified ? Operators.symbolOf(call.syntax()) : call.name();
    ArrayType type = ArrayTypes.common(name, placedAs(ARRAY, call), placedAs(ELEMENT, call), use);
    for (Typed index : placedAs(INDEX, call)) {
      Casts.checkAssignment(index, ColumnType.INTEGER, "index");
    }
    return type;
  }

  private List<Typed> placedAs(ParameterType parameter, Application call) {
    return IntStream.range(0, call.size())
        .filter(i -> parameters.get(Math.min(i, parameters.size() - 1)).equals(parameter))
        .mapToObj(call::argument)
        .toList();
  }
}
