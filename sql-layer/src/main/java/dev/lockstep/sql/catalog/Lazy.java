package dev.lockstep.sql.catalog;

import java.lang.ref.SoftReference;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * A value that is computed when it is first needed. It may be null. Thread-safe: threads that ask
 * at the same time may each compute it, so the computation must have no effects.
 */
public final class Lazy {
  private Lazy() {}

  public static <T> Supplier<T> of(Supplier<T> computation) {
    return new Supplier<>() {
      private volatile Optional<T> known;

      @Override
      @SuppressWarnings("NullOptional")
      public T get() {
        Optional<T> value = known;
        if (value == null) {
          value = Optional.ofNullable(computation.get());
          known = value;
        }
        return value.orElse(null);
      }
    };
  }

  /** Like {@link #of}, for a large value that is given up when memory is short. */
  public static <T> Supplier<T> soft(Supplier<T> computation) {
    return new Supplier<>() {
      private volatile SoftReference<Optional<T>> known = new SoftReference<>(null);

      @Override
      @SuppressWarnings("NullOptional")
      public T get() {
        Optional<T> value = known.get();
        if (value == null) {
          value = Optional.ofNullable(computation.get());
          known = new SoftReference<>(value);
        }
        return value.orElse(null);
      }
    };
  }
}
