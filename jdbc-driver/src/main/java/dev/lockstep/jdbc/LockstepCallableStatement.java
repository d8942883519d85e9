package dev.lockstep.jdbc;

import dev.lockstep.jdbc.error.DriverSqlState;
import dev.lockstep.jdbc.text.CallText;
import dev.lockstep.jdbc.text.CallText.Argument;
import dev.lockstep.jdbc.text.CallText.Form;
import dev.lockstep.jdbc.text.SqlText;
import java.sql.ParameterMetaData;
import java.sql.ResultSet;
import java.sql.ResultSetMetaData;
import java.sql.SQLException;
import java.sql.SQLType;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;
import java.util.stream.IntStream;

/**
 * Calls a stored routine. The call is sent as {@code CALL p(…)} or {@code SELECT * FROM f(…)},
 * whose one row holds the OUT values. The driver does not look the routine up first, which would
 * double the round trips. Not thread-safe.
 */
final class LockstepCallableStatement extends CallGetters {
  /** The SQLSTATE with which {@code CALL} refuses a function. */
  private static final String WRONG_OBJECT_TYPE = "42809";

  /** The parsed call, or null if the text is another statement, which is sent as it is. */
  private final CallText call;

  /** The indexes of the markers that are registered as OUT parameters. */
  private final BitSet registered = new BitSet();

  /** The parameter names by marker index, from the text or from the setters. */
  private final Map<Integer, String> names = new HashMap<>();

  private boolean isFunction;
  private ResultSet outputs;

  static LockstepCallableStatement prepare(LockstepConnection connection, String sql)
      throws SQLException {
    CallText call = CallText.parse(sql);
    return new LockstepCallableStatement(
        connection, call == null ? sql : call.withAllMarkers(), call);
  }

  private LockstepCallableStatement(LockstepConnection connection, String sql, CallText call)
      throws SQLException {
    super(connection, sql);
    this.call = call;
    this.isFunction = hasForm(Form.ESCAPE_WITH_RESULT);
    for (Argument argument : markerArguments()) {
      names.put(argument.firstMarker(), argument.name());
    }
  }

  private boolean hasForm(Form form) {
    return call != null && call.form() == form;
  }

  private List<Argument> markerArguments() {
    return call == null ? List.of() : call.arguments().stream().filter(Argument::isMarker).toList();
  }

  // ---- execution

  @Override
  public boolean execute() throws SQLException {
    outputs = null;
    boolean hasRows = send(super::execute);
    if (!hasRows || registered.isEmpty()) {
      return hasRows;
    }
    ResultSet row = getResultSet();
    outputs = row.next() ? row : null;
    return getMoreResults(KEEP_CURRENT_RESULT);
  }

  @Override
  public ResultSet executeQuery() throws SQLException {
    outputs = null;
    return send(super::executeQuery);
  }

  @Override
  public long executeLargeUpdate() throws SQLException {
    execute();
    return Math.max(0, getLargeUpdateCount());
  }

  @Override
  public void addBatch() throws SQLException {
    if (!registered.isEmpty()) {
      throw DriverSqlState.NOT_SUPPORTED.exception("a batch cannot have OUT parameters");
    }
    writeCall();
    super.addBatch();
  }

  @Override
  public ResultSetMetaData getMetaData() throws SQLException {
    return send(super::getMetaData);
  }

  @Override
  public ParameterMetaData getParameterMetaData() throws SQLException {
    ParameterMetaData plain = super.getParameterMetaData();
    return call == null
        ? plain
        : CallParameterMetaData.of(lockstepConnection(), call, names, plain.getParameterCount());
  }

  private interface Request<T> {
    T send() throws SQLException;
  }

  /** Sends a request. An escape is tried as a procedure first, and then as a function. */
  private <T> T send(Request<T> request) throws SQLException {
    try {
      writeCall();
      return request.send();
    } catch (SQLException asProcedure) {
      if (!mayBeFunction(asProcedure)) {
        throw asProcedure;
      }
      isFunction = true;
      try {
        return send(request);
      } catch (SQLException asFunction) {
        isFunction = false;
        throw WRONG_OBJECT_TYPE.equals(asFunction.getSQLState()) ? asProcedure : asFunction;
      }
    }
  }

  private boolean mayBeFunction(SQLException error) {
    return !isFunction && hasForm(Form.ESCAPE) && WRONG_OBJECT_TYPE.equals(error.getSQLState());
  }

  @Override
  boolean recoversFrom(SQLException error) {
    return mayBeFunction(error) || super.recoversFrom(error);
  }

  /** Sets the text to send. For an OUT parameter, a procedure takes NULL and a function nothing. */
  private void writeCall() throws SQLException {
    if (call == null) {
      return;
    }
    StringJoiner text = new StringJoiner(", ", verb() + call.routine() + "(", ")");
    IntStream.Builder sent = IntStream.builder();
    for (Argument argument : call.arguments()) {
      int index = argument.firstMarker();
      String name = argument.isMarker() ? names.get(index) : argument.name();
      String prefix = name == null ? "" : SqlText.quotedName(name) + " => ";
      boolean onlyOut = argument.isMarker() && registered.get(index) && !isSet(index);
      if (!onlyOut) {
        text.add(prefix + argument.value());
        argument.markers().forEach(sent);
      } else if (!isFunction) {
        text.add(prefix + "NULL");
      }
    }
    replaceText(text.toString(), sent.build().toArray());
  }

  private String verb() {
    if (!isFunction) {
      return "CALL ";
    }
    // Built-in functions cannot stand in FROM.
    boolean onlyResult =
        hasForm(Form.ESCAPE_WITH_RESULT) && registered.get(1) && registered.cardinality() == 1;
    return onlyResult ? "SELECT " : "SELECT * FROM ";
  }

  // ---- parameters

  /** A new name takes the first unused marker, which is then sent as {@code name => ?}. */
  @Override
  int indexOf(String name) throws SQLException {
    checkOpen();
    if (name == null) {
      throw DriverSqlState.INVALID_ARGUMENT.exception("the parameter's name is null");
    }
    for (Map.Entry<Integer, String> known : names.entrySet()) {
      if (name.equalsIgnoreCase(known.getValue())) {
        return known.getKey();
      }
    }
    for (Argument argument : markerArguments()) {
      int index = argument.firstMarker();
      if (names.get(index) == null && !isSet(index) && !registered.get(index)) {
        names.put(index, name);
        return index;
      }
    }
    throw DriverSqlState.INDEX_OUT_OF_RANGE.exception(
        "the call has no ? left for the parameter " + name);
  }

  @Override
  ResultSet outputs() throws SQLException {
    checkOpen();
    if (outputs == null) {
      throw DriverSqlState.WRONG_KIND_OF_RESULT.exception(
          "no OUT values were returned: register the OUT parameters, and then call execute()");
    }
    return outputs;
  }

  @Override
  int columnOf(int index) throws SQLException {
    if (index < 1 || !registered.get(index)) {
      throw DriverSqlState.INDEX_OUT_OF_RANGE.exception(
          "parameter " + index + " is not registered as an OUT parameter");
    }
    if (names.get(index) != null) {
      return outputs().findColumn(names.get(index));
    }
    int columns = outputs().getMetaData().getColumnCount();
    if (columns != registered.cardinality()) {
      throw DriverSqlState.INDEX_OUT_OF_RANGE.exception(
          "the routine has "
              + columns
              + " OUT parameters, but the statement has registered "
              + registered.cardinality());
    }
    return registered.get(0, index + 1).cardinality();
  }

  /** Registers an OUT parameter. Its type is the routine's, which the getters convert. */
  private void register(int index) throws SQLException {
    checkOpen();
    boolean isResult = index == 1 && hasForm(Form.ESCAPE_WITH_RESULT);
    if (!isResult && !names.containsKey(index)) {
      throw DriverSqlState.INDEX_OUT_OF_RANGE.exception(
          "parameter "
              + index
              + " cannot be an OUT parameter: that needs a ? as a whole argument of a call");
    }
    registered.set(index);
  }

  @Override
  public void registerOutParameter(int index, int type) throws SQLException {
    register(index);
  }

  @Override
  public void registerOutParameter(int index, int type, int scale) throws SQLException {
    register(index);
  }

  @Override
  public void registerOutParameter(int index, int type, String typeName) throws SQLException {
    register(index);
  }

  @Override
  public void registerOutParameter(int index, SQLType type) throws SQLException {
    register(index);
  }

  @Override
  public void registerOutParameter(int index, SQLType type, int scale) throws SQLException {
    register(index);
  }

  @Override
  public void registerOutParameter(int index, SQLType type, String typeName) throws SQLException {
    register(index);
  }

  @Override
  public void registerOutParameter(String name, int type) throws SQLException {
    register(indexOf(name));
  }

  @Override
  public void registerOutParameter(String name, int type, int scale) throws SQLException {
    register(indexOf(name));
  }

  @Override
  public void registerOutParameter(String name, int type, String typeName) throws SQLException {
    register(indexOf(name));
  }

  @Override
  public void registerOutParameter(String name, SQLType type) throws SQLException {
    register(indexOf(name));
  }

  @Override
  public void registerOutParameter(String name, SQLType type, int scale) throws SQLException {
    register(indexOf(name));
  }

  @Override
  public void registerOutParameter(String name, SQLType type, String typeName) throws SQLException {
    register(indexOf(name));
  }
}
