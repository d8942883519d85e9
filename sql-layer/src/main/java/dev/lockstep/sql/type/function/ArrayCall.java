package dev.lockstep.sql.type.function;

import dev.lockstep.sql.lower.value.ArrayValues;
import dev.lockstep.sql.lower.value.Operand;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.runtime.value.ArrayType;
import dev.lockstep.sql.runtime.value.ColumnType;
import dev.lockstep.sql.runtime.value.ParameterCoercion.Use;
import dev.lockstep.sql.type.CommonTypes;
import dev.lockstep.sql.type.SqlType;
import dev.lockstep.sql.type.SqlType.Kind;

/** Writes the arguments of an operation on arrays as SQL in their common type. */
record ArrayCall(Call call, ArrayType type, Use use) {
  int size() {
    return call.size();
  }

  String array(int index) throws StatementException {
    return converted(call.argument(index), ColumnType.of(type));
  }

  /** Returns the SQL for an element's SQLite value. */
  String value(int index) throws StatementException {
    Operand element = call.argument(index);
    SqlType common = SqlType.of(type.element());
    if (common.is(Kind.CUSTOM)) {
      return converted(element, type.element());
    }
    boolean converts =
        CommonTypes.isOpen(element) || (element.is(Kind.DATE) && common.is(Kind.TIMESTAMP));
    return converts && !element.is(Kind.NULL)
        ? call.conversions().convert(element, type.element(), use, null)
        : call.zones().toward(element, common).sql();
  }

  private String converted(Operand value, ColumnType custom) throws StatementException {
    return call.context()
        .representation(SqlType.of(custom))
        .convert(value, custom, use, null)
        .sql();
  }

  /** Returns the SQL for an element's {@linkplain ArrayType item}. */
  String item(int index) throws StatementException {
    return switch (type.element().kind()) {
      case INTEGER, TEXT, UUID, DATE -> value(index);
      case DECIMAL -> {
        // Each decimal keeps its own trailing zeros.
        SqlType own = call.argument(index).type();
        yield ArrayValues.call(
            "item", own.is(Kind.DECIMAL) ? new ArrayType(own.toColumnType()) : type, value(index));
      }
      default -> typed("item", value(index));
    };
  }

  /** Returns an array of one element. */
  String singleton(int index) throws StatementException {
    return "lockstep_array(" + item(index) + ")";
  }

  String index(int index) throws StatementException {
    return call.conversions().assign(call.argument(index), ColumnType.INTEGER, "index", true).sql();
  }

  /** Returns an argument as a text, or NULL if it was left out. */
  String text(int index) throws StatementException {
    return index < size() ? call.conversions().toText(call.argument(index)).sql() : "NULL";
  }

  /** Returns a call of {@code lockstep_array_name} that also passes the type of the elements. */
  String typed(String name, String... arguments) {
    return ArrayValues.call(name, type, arguments);
  }

  /** Returns a call of {@code lockstep_array_name}. */
  String plain(String name, String... arguments) {
    return "lockstep_array_" + name + "(" + String.join(", ", arguments) + ")";
  }
}
