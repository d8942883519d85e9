package dev.lockstep.sql.type;

import dev.lockstep.sql.syntax.Expression.Form;
import dev.lockstep.sql.type.SqlType.Kind;
import org.jspecify.annotations.Nullable;

/** A value as the rules of types see it. */
public interface Typed {
  SqlType type();

  /** Returns {@code table.column} if the value is a column, and otherwise null. */
  @Nullable String column();

  /** Whether the value has this form, perhaps in parentheses. */
  default boolean is(Form form) {
    return false;
  }

  default boolean is(Kind kind) {
    return type().is(kind);
  }

  /** Returns the value of a literal as a String, Long or BigDecimal, and otherwise null. */
  default @Nullable Object literal() {
    return null;
  }

  /**
   * Whether this is a string literal or a parameter. Both take their type from their context: in
   * {@code due = ?}, the parameter is a date.
   */
  default boolean adapts() {
    return is(Form.STRING) || is(Form.PARAMETER);
  }

  /** Whether this casts a text to a type whose casts once gave texts, as in {@code ?::inet}. */
  default boolean isTextCast() {
    return false;
  }

  /** Whether this is {@code ARRAY[]} or {@code ARRAY[?, ?]}, whose elements have no type. */
  default boolean isArrayOfParameters() {
    return false;
  }
}
