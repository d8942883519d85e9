package dev.lockstep.sql.runtime.function;

import dev.lockstep.sql.syntax.text.SqlNames;
import java.math.BigInteger;
import java.sql.Connection;
import java.sql.SQLException;
import org.sqlite.Function;
import org.sqlite.core.Codes;

/**
 * Replaces the functions of sqlite-jdbc that give wrong values. Its {@code square} wraps around.
 * Its {@code mode} and quartiles cut integers to 32 bits, drop fractions after a first integer, and
 * overflow the stack on sorted rows.
 */
final class CorrectedFunctions {

  private CorrectedFunctions() {}

  static void register(Connection connection) throws SQLException {
    for (SortingAggregate.Kind kind : SortingAggregate.Kind.values()) {
      replace(connection, SqlNames.lower(kind.name()), new SortingAggregate(kind));
    }
    replace(connection, "square", new Square());
  }

  private static void replace(Connection connection, String name, Function function)
      throws SQLException {
    Function.create(connection, name, function, 1, ReplacedFunctions.ALL_ENCODINGS);
  }

  /** Like SQLite's multiplication, gives a double if an integer would overflow. */
  private static final class Square extends JavaFunction {
    private static final long ROOT_MAX = BigInteger.valueOf(Long.MAX_VALUE).sqrt().longValue();

    @Override
    void call() throws SQLException {
      int type = value_type(0);
      double real = value_double(0);
      if (type == Codes.SQLITE_NULL) {
        result();
      } else if (type == Codes.SQLITE_INTEGER && Math.abs(real) <= ROOT_MAX) {
        result((long) real * (long) real);
      } else {
        result(real * real);
      }
    }
  }
}
