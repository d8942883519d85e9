package dev.lockstep.jdbc;

import dev.lockstep.jdbc.error.DriverSqlState;
import java.sql.SQLException;
import java.sql.Wrapper;

/** Implements {@link Wrapper} for JDBC objects that do not wrap another object. */
interface SelfWrapper extends Wrapper {
  @Override
  default <T> T unwrap(Class<T> type) throws SQLException {
    if (type == null || !type.isInstance(this)) {
      throw DriverSqlState.INVALID_ARGUMENT.exception(getClass().getName() + " is no " + type);
    }
    return type.cast(this);
  }

  @Override
  default boolean isWrapperFor(Class<?> type) {
    return type != null && type.isInstance(this);
  }
}
