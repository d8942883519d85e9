package dev.lockstep.sql.runtime.compute;

import static dev.lockstep.sql.runtime.compute.FunctionFamily.text;

import dev.lockstep.sql.runtime.FirstFormat;
import dev.lockstep.sql.runtime.value.Collation;
import dev.lockstep.sql.runtime.value.InvalidValueException;

/** The Java functions of collations, and {@code unaccent}. */
public final class CollationFamily {
  public static final FunctionFamily FUNCTIONS =
      new FunctionFamily()
          .since(FirstFormat.COLLATIONS)
          .strict(Collation.KEY, 2, a -> key(a[0], new Collation(text(a[1]))))
          .strict(
              Collation.TEXT_OF_KEY,
              1,
              a -> a[0] instanceof byte[] key ? Collation.textOf(key) : a[0])
          .strict("lockstep_unaccent", 1, a -> Accents.removed(text(a[0])));

  private CollationFamily() {}

  /**
   * An untyped value may be a number. That stays, and so precedes all texts as it does in SQLite.
   */
  private static Object key(Object value, Collation collation) throws InvalidValueException {
    return value instanceof Number ? value : collation.sortKey(text(value));
  }
}
