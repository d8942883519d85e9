package dev.lockstep.web.hrana;

import dev.lockstep.sql.runtime.error.SqlState;
import dev.lockstep.web.server.HttpException;
import dev.lockstep.web.server.JsonObject;
import java.sql.SQLException;
import java.util.Optional;

/**
 * The SQL of a request, given either inline or as the id of an SQL string that the client stored
 * earlier.
 *
 * @param sql the inline SQL, or null if {@code id} is used
 */
record SqlReference(String sql, long id) {
  static SqlReference parse(JsonObject json) throws HttpException {
    if (json.has("sql") == json.has("sql_id")) {
      throw HttpException.badRequest("exactly one of the fields 'sql' and 'sql_id' is needed");
    }
    return json.has("sql")
        ? new SqlReference(json.string("sql"), 0)
        : new SqlReference(null, json.integer("sql_id"));
  }

  Optional<String> find(HranaStream stream) {
    return sql != null ? Optional.of(sql) : stream.storedSql(id);
  }

  String resolve(HranaStream stream) throws SQLException {
    return find(stream)
        .orElseThrow(() ->
            new SQLException(
                "no SQL text is stored under the sql_id " + id,
                SqlState.INVALID_STATEMENT_NAME.code()));
  }
}
