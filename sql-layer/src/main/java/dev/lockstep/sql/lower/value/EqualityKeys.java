package dev.lockstep.sql.lower.value;

import dev.lockstep.sql.bind.tree.Bound;
import dev.lockstep.sql.runtime.value.ArrayType;
import dev.lockstep.sql.runtime.value.CitextType;
import dev.lockstep.sql.runtime.value.Coercion;
import dev.lockstep.sql.runtime.value.ColumnType;
import dev.lockstep.sql.runtime.value.IntervalType;
import dev.lockstep.sql.runtime.value.JsonType;
import dev.lockstep.sql.syntax.Expression.Form;
import dev.lockstep.sql.type.SqlType;
import dev.lockstep.sql.type.Typed;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The keys of types whose equal values have several spellings, as 'É' and 'é' have in a CITEXT, 1
 * and 1.0 in a JSONB, or '1 day' and '24:00:00' in an INTERVAL.
 */
public final class EqualityKeys {
  /** The functions that give the key of their first argument. */
  public static final Set<String> FUNCTIONS =
      Set.of(IntervalValues.KEY, "lockstep_lower", "lockstep_jsonb_key", "lockstep_array_key");

  private EqualityKeys() {}

  public static boolean isCitext(Typed value) {
    return value.type().custom() == CitextType.CITEXT;
  }

  /** Whether indexes, too, must have the key of a value, and not the value itself. */
  public static boolean isIndexedByKey(Typed value) {
    return isCitext(value) || value.type().custom() == IntervalType.INTERVAL;
  }

  public static Operand lowerCase(Operand value) {
    return value.with("lockstep_lower(" + value.sql() + ")", SqlType.TEXT);
  }

  /** Returns the key, or null if the value itself will do. */
  public static @Nullable Operand of(Operand value) {
    if (value.type().custom() == JsonType.JSONB) {
      return value.with("lockstep_jsonb_key(" + value.sql() + ")", SqlType.DYNAMIC);
    } else if (value.type().custom() == IntervalType.INTERVAL) {
      return IntervalValues.key(value);
    } else if (value.type().custom() instanceof ArrayType array && hasSeveralSpellings(array)) {
      return value.with(
          "lockstep_array_key(%s, %s)"
              .formatted(value.sql(), Coercion.literal(array.element().sql())),
          SqlType.DYNAMIC);
    }
    return isCitext(value) ? lowerCase(value) : null;
  }

  public static boolean hasSeveralSpellings(ArrayType type) {
    return type.ignoresCase()
        || type.holdsJsonb()
        || type.element().kind() == ColumnType.Kind.DECIMAL;
  }

  /** Whether an earlier rewriting has made this the key of its first operand. */
  public static boolean isKey(Bound node) {
    return !node.operands().isEmpty()
        && node.form() == Form.CALL
        && FUNCTIONS.contains(node.name());
  }

  /** Returns the key of a value, or the value itself if that will do. */
  public static Operand orValue(Operand value) {
    return Objects.requireNonNullElse(of(value), value);
  }

  /**
   * Prepares a value for a place that takes no key. The statement fails if SQLite might then miss a
   * duplicate.
   */
  public static Operand guarded(Operand value) {
    if (value.type().custom() == IntervalType.INTERVAL) {
      return IntervalValues.with(
          value.marked("lockstep_interval_justified(" + value.sql() + ")", value.type()),
          IntervalValues.released(value));
    }
    return isCitext(value)
        ? value.marked("lockstep_citext_nocase(" + value.sql() + ") COLLATE NOCASE", value.type())
        : value;
  }
}
