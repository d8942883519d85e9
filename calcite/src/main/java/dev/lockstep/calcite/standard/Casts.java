package dev.lockstep.calcite.standard;

import dev.lockstep.calcite.bridge.Operators;
import dev.lockstep.sql.runtime.error.InvalidStatementException;
import dev.lockstep.sql.runtime.error.SqlState;
import dev.lockstep.sql.runtime.error.UntranslatableException;
import dev.lockstep.sql.runtime.value.Coercion;
import dev.lockstep.sql.runtime.value.ColumnType;
import dev.lockstep.sql.runtime.value.InvalidValueException;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlCharStringLiteral;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlNumericLiteral;
import org.apache.calcite.sql.type.SqlTypeName;

/**
 * Translates PostgreSQL's {@code x::type}. SQLite's CAST treats every unknown type as numeric, so
 * {@link Coercion} converts the value instead: a literal during translation, and other values at
 * run time through an SQL function.
 */
final class Casts {
  private Casts() {}

  /** Returns the target type in upper case if the node is an {@code x::type} cast, or else null. */
  static String typeOf(SqlNode node) {
    return Operators.isCallOf(node, Operators.POSTFIX_CAST)
        ? textOf(((SqlCall) node).operand(1))
        : null;
  }

  /**
   * Translates an {@code x::type} cast to SQLite's dialect. The caller must already have translated
   * {@code x}.
   */
  static SqlNode translate(SqlCall cast) throws UntranslatableException {
    String declaration = typeOf(cast);
    SqlNode value = cast.operand(0);
    // Treat every integer type as 64 bits wide. Only the standard SQL mode enforces smaller widths.
    ColumnType type = ColumnType.ofColumn(declaration, true);
    return switch (type.kind()) {
      case TEXT ->
          type.size() == ColumnType.UNLIMITED
              ? Template.fill("CAST(?1 AS text)", value)
              : Template.fill("substr(CAST(?1 AS text), 1, ?2)", value, Nodes.number(type.size()));
      case INTEGER, BOOLEAN -> Nodes.integer(converted(value, type));
      case REAL -> Nodes.cast(converted(value, type), SqlTypeName.REAL);
      // Cast the decimal to REAL, so that SQLite does not use integer division on a value such as
      // 5::numeric. Skip the cast for values with more than the 15 digits that a REAL holds.
      case DECIMAL ->
          Volatility.hasSideEffect(value)
              ? decimalEvaluatedOnce(converted(value, type))
              : Template.fill(
                  "CASE WHEN ?2 BETWEEN -1e15 AND 1e15 THEN CAST(?1 AS REAL) ELSE ?2 END",
                  converted(value, type),
                  Volatility.repeatable(converted(value, type)));
      case TIMESTAMP ->
          textOf(value) != null && DateTimes.hasZone(textOf(value))
              ? DateTimes.timestamp(declaration, textOf(value))
              : converted(value, type);
      case DATE, TIME, UUID -> converted(value, type);
      case CUSTOM, ANY -> other(cast, declaration);
    };
  }

  /**
   * Casts a value such as {@code nextval('s')} to REAL. Fails if it has more than 15 whole digits.
   */
  private static SqlNode decimalEvaluatedOnce(SqlNode value) throws InvalidStatementException {
    ColumnType below1e15 = ColumnType.of("DECIMAL(30,15)");
    return Nodes.cast(converted(value, below1e15), SqlTypeName.REAL);
  }

  private static SqlNode other(SqlCall cast, String declaration) throws UntranslatableException {
    SqlNode value = cast.operand(0);
    return switch (declaration) {
      // The class Intervals translates this cast together with the enclosing date arithmetic.
      case "INTERVAL" -> cast;
      case "JSON", "JSONB" ->
          Volatility.hasSideEffect(value)
              ? Nodes.call("json", value)
              : Template.fill(
                  "CASE WHEN \"json\"(?2) IS NOT NULL THEN ?1 END",
                  value,
                  Volatility.repeatable(value));
      case "BYTEA", "BLOB", "BINARY", "VARBINARY" ->
          Template.fill(
              "CASE WHEN substr(?1, 1, 2) = '\\x' THEN coalesce(unhex(substr(?1, 3)),"
                  + " lockstep_error(?2)) ELSE CAST(?1 AS blob) END",
              Volatility.repeatableIfRandomDigits(value),
              Nodes.text(
                  new InvalidValueException(
                          InvalidValueException.INVALID_TEXT, "invalid hexadecimal digits")
                      .encoded()));
      default ->
          throw new InvalidStatementException(
              SqlState.UNDEFINED_OBJECT.code(),
              "there is no type " + declaration + "; cast to text, or leave the cast out");
    };
  }

  private static SqlNode converted(SqlNode value, ColumnType type)
      throws InvalidStatementException {
    Object literal =
        value instanceof SqlNumericLiteral number && type.kind() != ColumnType.Kind.BOOLEAN
            ? number.bigDecimalValue()
            : textOf(value);
    if (literal == null) {
      return Nodes.call("lockstep_cast", value, Nodes.text(type.sql()));
    }
    try {
      return Template.fill(Coercion.literal(Coercion.cast(literal, type)));
    } catch (InvalidValueException e) {
      throw new InvalidStatementException(e.sqlState(), e.getMessage());
    }
  }

  /** Returns the value of a text literal, or null for another node. */
  static String textOf(SqlNode node) {
    return node instanceof SqlCharStringLiteral text ? text.getValueAs(String.class) : null;
  }
}
