package dev.lockstep.sql.lower;

import dev.lockstep.sql.runtime.value.ArrayType;
import dev.lockstep.sql.runtime.value.CitextType;
import dev.lockstep.sql.runtime.value.Coercion;
import dev.lockstep.sql.runtime.value.ColumnType;
import dev.lockstep.sql.runtime.value.JsonType;
import dev.lockstep.sql.syntax.Expression;

/**
 * The keys of types whose equal values have several spellings, as 'É' and 'é' have in a CITEXT, or
 * 1 and 1.0 in a JSONB.
 */
final class EqualityKeys {
  private EqualityKeys() {}

  static boolean isCitext(Operand value) {
    return value.type().custom() == CitextType.CITEXT;
  }

  static Operand lowerCase(Operand value) {
    return value.with("lockstep_lower(" + value.sql() + ")", OperandType.TEXT);
  }

  /** Returns the key, or null if the value itself will do. */
  static Operand of(Operand value) {
    if (value.type().custom() == JsonType.JSONB) {
      return value.with("lockstep_jsonb_key(" + value.sql() + ")", OperandType.ANY);
    } else if (value.type().custom() instanceof ArrayType array && hasSeveralSpellings(array)) {
      return value.with(
          "lockstep_array_key(%s, %s)"
              .formatted(value.sql(), Coercion.literal(array.element().sql())),
          OperandType.ANY);
    }
    return isCitext(value) ? lowerCase(value) : null;
  }

  static boolean hasSeveralSpellings(ArrayType type) {
    return type.ignoresCase()
        || type.holdsJsonb()
        || type.element().kind() == ColumnType.Kind.DECIMAL;
  }

  /** Whether an earlier rewriting has made this the key of its first operand. */
  static boolean isKey(Expression node) {
    return !node.operands().isEmpty()
        && (node.isCallOf("lockstep_lower")
            || node.isCallOf("lockstep_jsonb_key")
            || node.isCallOf("lockstep_array_key"));
  }

  /** Replaces a value with its key, if it has one. */
  static Operand put(RewriteContext context, Operand value) {
    Operand key = of(value);
    return key == null ? value : context.put(key);
  }

  /**
   * Prepares a CITEXT for a place that takes no key. The statement then fails if SQLite's NOCASE
   * cannot fold a value.
   */
  static Operand guarded(Operand value) {
    return isCitext(value)
        ? value.marked("lockstep_citext_nocase(" + value.sql() + ") COLLATE NOCASE", value.type())
        : value;
  }
}
