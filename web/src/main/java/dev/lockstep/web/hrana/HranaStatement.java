package dev.lockstep.web.hrana;

import dev.lockstep.sql.error.SqlState;
import dev.lockstep.web.server.HttpException;
import dev.lockstep.web.server.JsonObject;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * An SQL statement with its arguments.
 *
 * @param rowsMax the maximum number of rows to return: 0 if {@code want_rows} is false, otherwise
 *     the Lockstep-specific {@code max_rows} field, if present
 */
record HranaStatement(
    SqlReference sql, List<Object> positional, Map<String, Object> named, long rowsMax) {
  static final long ALL_ROWS = Long.MAX_VALUE;

  static HranaStatement parse(JsonObject json) throws HttpException {
    List<Object> positional = new ArrayList<>();
    for (JsonObject value : json.optionalObjects("args")) {
      positional.add(HranaValues.parse(value));
    }
    Map<String, Object> named = new HashMap<>();
    for (JsonObject argument : json.optionalObjects("named_args")) {
      named.put(argument.string("name"), HranaValues.parse(argument.object("value")));
    }
    long rowsMax = json.has("max_rows") ? json.integer("max_rows") : ALL_ROWS;
    if (rowsMax < 1) {
      throw HttpException.badRequest("the field 'max_rows' must be positive");
    }
    return new HranaStatement(
        SqlReference.parse(json), positional, named, json.flag("want_rows", true) ? rowsMax : 0);
  }

  /**
   * Returns the argument for each SQL parameter. A named argument may omit its prefix (such as
   * ":"), and takes precedence over a positional argument. Unused names are ignored, because
   * programs often pass whole objects.
   */
  Object[] bind(List<String> parameters) throws SQLException {
    if (positional.size() > parameters.size()) {
      throw new SQLException(
          "the statement has "
              + parameters.size()
              + " parameters, but got "
              + positional.size()
              + " arguments",
          SqlState.WRONG_PARAMETER_COUNT.code());
    }
    Object[] values = new Object[parameters.size()];
    for (int i = 0; i < values.length; i++) {
      String name = parameters.get(i);
      if (name != null && named.containsKey(name)) {
        values[i] = named.get(name);
      } else if (name != null && named.containsKey(name.substring(1))) {
        values[i] = named.get(name.substring(1));
      } else if (i < positional.size()) {
        values[i] = positional.get(i);
      } else {
        throw new SQLException(
            "parameter " + (name == null ? String.valueOf(i + 1) : name) + " has no value",
            SqlState.WRONG_PARAMETER_COUNT.code());
      }
    }
    return values;
  }
}
