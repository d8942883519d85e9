package dev.lockstep.sql.runtime.function;

import dev.lockstep.sql.runtime.error.SqlState;
import dev.lockstep.sql.runtime.value.Coercion;
import dev.lockstep.sql.runtime.value.ColumnType;
import dev.lockstep.sql.runtime.value.InvalidValueException;
import dev.lockstep.sql.runtime.value.ParameterCoercion.Use;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.Map;
import org.sqlite.Function;

/**
 * Implements the SQL functions that convert a value to a declared type with {@link Coercion}, such
 * as {@code lockstep_as(x, 'DECIMAL(10,2)')}. An optional third argument is the column name to show
 * in error messages.
 */
final class CoercionFunction extends JavaFunction {
  private static final int CACHED_TYPES_MAX = 256;
  private static final int DECLARATION_CHARACTERS_MAX = 200;

  private interface Operation {
    Object apply(Object value, ColumnType type, String column) throws InvalidValueException;
  }

  private final Operation operation;
  private final Map<String, ColumnType> types = new HashMap<>();

  private CoercionFunction(Operation operation) {
    this.operation = operation;
  }

  static void register(Connection connection) throws SQLException {
    register(connection, "lockstep_as", Use.ASSIGN::convert);
    register(connection, "lockstep_cast", Use.CAST::convert);
    register(connection, "lockstep_comparand", Use.COMPARE::convert);
    register(
        connection, "lockstep_fits", (value, type, column) -> Coercion.fits(value, type) ? 1L : 0L);
  }

  private static void register(Connection connection, String name, Operation operation)
      throws SQLException {
    for (int arguments = 2; arguments <= 3; arguments++) {
      Function.create(
          connection,
          name,
          new CoercionFunction(operation),
          arguments,
          Function.FLAG_DETERMINISTIC);
    }
  }

  @Override
  void call() throws SQLException {
    try {
      returnValue(
          operation.apply(valueAt(0), type(value_text(1)), args() > 2 ? value_text(2) : null));
    } catch (InvalidValueException e) {
      error(e.encoded());
    }
  }

  private ColumnType type(String declaration) throws InvalidValueException {
    if (declaration == null || declaration.length() > DECLARATION_CHARACTERS_MAX) {
      throw new InvalidValueException(
          SqlState.INVALID_PARAMETER_VALUE.code(), "the second argument must name a type");
    }
    if (types.size() >= CACHED_TYPES_MAX) {
      types.clear();
    }
    return types.computeIfAbsent(declaration, ColumnType::ofBuiltIn);
  }
}
