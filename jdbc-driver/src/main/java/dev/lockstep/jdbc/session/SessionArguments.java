package dev.lockstep.jdbc.session;

import dev.lockstep.jdbc.metadata.DriverSqlToken;
import dev.lockstep.jdbc.session.SessionStatement.Call;
import java.util.List;
import java.util.StringJoiner;
import java.util.regex.Pattern;

/** The arguments of a {@link Call}, as values of the types that its function takes. */
final class SessionArguments {

  private static final Pattern WHOLE = Pattern.compile("-?\\d{1,18}");

  private enum Type {
    TEXT,
    BOOLEAN,
    INTEGER,
    BIGINT
  }

  private SessionArguments() {}

  /** Returns the query by which a node computes the values. */
  static String query(Call call) {
    StringJoiner query = new StringJoiner(", ", "SELECT ", "").setEmptyValue("SELECT 1");
    for (int i = 0; i < call.arguments().size(); i++) {
      query.add(cast(call, i));
    }
    return query.toString();
  }

  /** Returns an expression without an effect that has the call's type and parameters. */
  static String standIn(Call call) {
    StringJoiner test = new StringJoiner(" AND ").setEmptyValue("TRUE");
    for (int i = 0; i < call.arguments().size(); i++) {
      test.add(cast(call, i) + " IS NULL");
    }
    return "CAST(CASE WHEN " + test + " THEN NULL END AS " + call.column().declaredType() + ")";
  }

  static String standInColumn(Call call) {
    return standIn(call) + " AS \"" + call.label().replace("\"", "\"\"") + '"';
  }

  /** Returns the expression for one value. */
  static String cast(Call call, int index) {
    return "CAST(" + call.arguments().get(index) + " AS " + typeOf(call, index) + ")";
  }

  /**
   * Returns the values if all are constants or parameters of the right type, or else null. A
   * boolean is 0 or 1, as in a result.
   */
  static Object[] known(Call call, Object[] parameters) {
    Object[] values = new Object[call.arguments().size()];
    int parameter = 0;
    for (int i = 0; i < values.length; i++) {
      String sql = call.arguments().get(i);
      Object value = sql.equals("?") ? parameters[parameter++] : constant(sql);
      boolean fits =
          switch (typeOf(call, i)) {
            case TEXT -> value instanceof String;
            case BOOLEAN -> value instanceof Boolean;
            case INTEGER -> value instanceof Long whole && whole == whole.intValue();
            case BIGINT -> value instanceof Long;
          };
      if (!fits) {
        return null;
      }
      values[i] = value instanceof Boolean truth ? (Object) (truth ? 1L : 0L) : value;
    }
    return values;
  }

  private static Type typeOf(Call call, int index) {
    if (call.function() == SessionStatement.Function.SET_CONFIG) {
      return index < 2 ? Type.TEXT : Type.BOOLEAN;
    }
    return call.arguments().size() == 1 ? Type.BIGINT : Type.INTEGER;
  }

  private static Object constant(String sql) {
    if (WHOLE.matcher(sql).matches()) {
      return Long.valueOf(sql);
    }
    List<DriverSqlToken> tokens = DriverSqlToken.of(sql);
    DriverSqlToken first = tokens.get(0);
    if (tokens.size() > 1) {
      return null;
    } else if (first.is("TRUE") || first.is("FALSE")) {
      return first.is("TRUE");
    }
    return SessionParser.isString(sql, first) ? first.text() : null;
  }
}
