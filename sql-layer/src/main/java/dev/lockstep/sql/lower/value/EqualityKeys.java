package dev.lockstep.sql.lower.value;

import dev.lockstep.sql.bind.tree.Bound;
import dev.lockstep.sql.runtime.value.ArrayType;
import dev.lockstep.sql.runtime.value.CustomType;
import dev.lockstep.sql.runtime.value.TypeDefinition;
import dev.lockstep.sql.runtime.value.TypeKey;
import dev.lockstep.sql.runtime.value.TypeRegistry;
import dev.lockstep.sql.syntax.Expression.Form;
import dev.lockstep.sql.type.SqlType;
import dev.lockstep.sql.type.Typed;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Applies the {@link TypeKey} of a type whose equal values have several spellings, as 'É' and 'é'
 * have in a CITEXT, 1 and 1.0 in a JSONB, or '1 day' and '24:00:00' in an INTERVAL.
 */
public final class EqualityKeys {
  /** The functions that give such a key for their first argument. */
  public static final Set<String> FUNCTIONS =
      Stream.concat(
              Stream.of(ArrayType.KEY),
              TypeRegistry.ALL.stream()
                  .map(TypeDefinition::key)
                  .filter(key -> key != null && key.hasSpellings())
                  .map(TypeKey::function))
          .collect(Collectors.toUnmodifiableSet());

  private EqualityKeys() {}

  private static @Nullable TypeKey declared(Typed value) {
    CustomType type = value.type().custom();
    return type == null ? null : type.key();
  }

  /** Whether unique indexes, too, must have the key of a value, and not the value itself. */
  public static boolean isIndexedByKey(Typed value) {
    TypeKey key = declared(value);
    return key != null && key.hasSpellings() && key.companion() != null;
  }

  /** Returns the key by which a value sorts, or null if its type has none. */
  static @Nullable Operand keyOf(Operand value) {
    TypeKey key = declared(value);
    if (key == null) {
      return null;
    }
    // The released form of an interval is its key already.
    Operand duration = IntervalValues.duration(value);
    return duration != null ? duration : value.with(key.around(value.sql()), SqlType.DYNAMIC);
  }

  /** Returns the key for a test of equality, or null if the value itself will do. */
  public static @Nullable Operand of(Operand value) {
    TypeKey key = declared(value);
    return key != null && key.hasSpellings() ? keyOf(value) : null;
  }

  /** Whether an earlier rewriting has made this the key of its first operand. */
  public static boolean isKey(Bound node) {
    return !node.operands().isEmpty()
        && node.form() == Form.CALL
        && FUNCTIONS.contains(node.name());
  }

  /** Returns the key of a value, or the value itself if that will do. */
  public static Operand orValue(Operand value) {
    return Objects.requireNonNullElse(of(value), value.exact());
  }

  /**
   * Prepares a value for a place that takes no key. The statement fails if SQLite might then miss a
   * duplicate.
   */
  public static Operand guarded(Operand value) {
    TypeKey key = declared(value);
    if (key == null || key.guard() == null) {
      return value;
    }
    Operand guarded = value.marked(key.guard().replace("%s", value.sql()), value.type());
    return IntervalValues.with(guarded, IntervalValues.released(value));
  }
}
