package dev.lockstep.web.hrana;

import dev.lockstep.jdbc.RawConnection;
import dev.lockstep.protocol.Limits;
import dev.lockstep.sql.runtime.error.SqlState;
import java.sql.SQLException;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * The parameters of a statement, and the positional argument that each takes.
 *
 * <p>The driver numbers {@code $2} by its first appearance, like any name in SQLite. In the
 * standard mode it takes the second argument, as in PostgreSQL.
 *
 * @param names in the driver's order; null for a parameter without a name
 * @param positions for each of these, the zero-based position of its argument
 */
record StatementParameters(List<String> names, List<Integer> positions) {
  private static final Pattern NUMBERED = Pattern.compile("\\$\\d+");

  static StatementParameters of(RawConnection connection, String sql) throws SQLException {
    List<String> names = connection.parameterNames(sql);
    if (!connection.isStandardMode() || names.stream().noneMatch(StatementParameters::isNumbered)) {
      return new StatementParameters(names, IntStream.range(0, names.size()).boxed().toList());
    }
    Integer[] positions = new Integer[names.size()];
    for (int i = 0; i < positions.length; i++) {
      positions[i] = numberOf(names.get(i)) - 1;
    }
    return new StatementParameters(names, List.of(positions));
  }

  private static boolean isNumbered(String name) {
    return name != null && NUMBERED.matcher(name).matches();
  }

  private static int numberOf(String name) throws SQLException {
    if (!isNumbered(name)) {
      throw new SQLException(
          "a statement with parameters like $1 cannot also have " + (name == null ? "?" : name),
          SqlState.SYNTAX_ERROR.code());
    }
    double number = Double.parseDouble(name.substring(1));
    if (number < 1 || number > Limits.PARAMETERS_MAX) {
      throw new SQLException("there is no parameter " + name, SqlState.UNDEFINED_PARAMETER.code());
    }
    return (int) number;
  }

  /** Returns how many positional arguments the statement takes. */
  int count() {
    return positions.stream().mapToInt(position -> position + 1).max().orElse(0);
  }

  /** Returns a name for each positional argument; null if no parameter with a name takes it. */
  List<String> namesByPosition() {
    String[] ordered = new String[count()];
    for (int i = 0; i < names.size(); i++) {
      ordered[positions.get(i)] = names.get(i);
    }
    return Arrays.asList(ordered);
  }
}
