package dev.lockstep.jdbc.result;

import dev.lockstep.jdbc.error.DriverSqlState;
import java.sql.SQLException;
import java.sql.Wrapper;

/** Implements {@link Wrapper} for JDBC objects that do not wrap another object. */
public interface SelfWrapper extends Wrapper {
  @Override
  default <T> T unwrap(Class<T> type) throws SQLException {
    return cast(this, type);
  }

  /** Returns an object as a type, or fails as {@link #unwrap} must. */
  static <T> T cast(Object self, Class<T> type) throws SQLException {
    if (type == null || !type.isInstance(self)) {
      throw DriverSqlState.INVALID_ARGUMENT.exception(self.getClass().getName() + " is no " + type);
    }
    return type.cast(self);
  }

  @Override
  default boolean isWrapperFor(Class<?> type) {
    return type != null && type.isInstance(this);
  }
}
