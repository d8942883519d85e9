package dev.lockstep.web.hrana;

import dev.lockstep.web.server.HttpException;
import dev.lockstep.web.server.JsonObject;

/**
 * An SQL statement with its arguments.
 *
 * @param rowsMax the maximum number of rows to return: 0 if {@code want_rows} is false, otherwise
 *     the Lockstep-specific {@code max_rows} field, if present
 */
record HranaStatement(SqlReference sql, HranaArguments arguments, long rowsMax) {
  static final long ALL_ROWS = Long.MAX_VALUE;

  static HranaStatement parse(JsonObject json) throws HttpException {
    long rowsMax = json.has("max_rows") ? json.integer("max_rows") : ALL_ROWS;
    if (rowsMax < 1) {
      throw HttpException.badRequest("the field 'max_rows' must be positive");
    }
    return new HranaStatement(
        SqlReference.parse(json),
        HranaArguments.parse(json),
        json.flag("want_rows", true) ? rowsMax : 0);
  }
}
