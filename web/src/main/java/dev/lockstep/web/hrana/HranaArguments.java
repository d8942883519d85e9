package dev.lockstep.web.hrana;

import dev.lockstep.jdbc.RawConnection;
import dev.lockstep.sql.runtime.error.SqlState;
import dev.lockstep.web.server.HttpException;
import dev.lockstep.web.server.JsonObject;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The arguments of a statement, from its fields {@code args} and {@code named_args}. */
public record HranaArguments(List<Object> positional, Map<String, Object> named) {
  public static HranaArguments parse(JsonObject json) throws HttpException {
    List<Object> positional = new ArrayList<>();
    for (JsonObject value : json.optionalObjects("args")) {
      positional.add(HranaValues.parse(value));
    }
    Map<String, Object> named = new HashMap<>();
    for (JsonObject argument : json.optionalObjects("named_args")) {
      named.put(argument.string("name"), HranaValues.parse(argument.object("value")));
    }
    return new HranaArguments(positional, named);
  }

  /**
   * Returns the argument for each SQL parameter. A named argument may omit its prefix (such as
   * ":"), and takes precedence over a positional argument. Unused names are ignored, because
   * programs often pass whole objects.
   */
  public Object[] bind(RawConnection connection, String sql) throws SQLException {
    StatementParameters parameters = StatementParameters.of(connection, sql);
    if (positional.size() > parameters.count()) {
      throw new SQLException(
          "the statement has "
              + parameters.count()
              + " parameters, but got "
              + positional.size()
              + " arguments",
          SqlState.WRONG_PARAMETER_COUNT.code());
    }
    Object[] values = new Object[parameters.names().size()];
    for (int i = 0; i < values.length; i++) {
      String name = parameters.names().get(i);
      int position = parameters.positions().get(i);
      if (name != null && named.containsKey(name)) {
        values[i] = named.get(name);
      } else if (name != null && named.containsKey(name.substring(1))) {
        values[i] = named.get(name.substring(1));
      } else if (position < positional.size()) {
        values[i] = positional.get(position);
      } else {
        throw new SQLException(
            "parameter " + (name == null ? String.valueOf(i + 1) : name) + " has no value",
            SqlState.WRONG_PARAMETER_COUNT.code());
      }
    }
    return values;
  }
}
