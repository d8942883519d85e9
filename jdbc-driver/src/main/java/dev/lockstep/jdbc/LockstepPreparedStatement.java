package dev.lockstep.jdbc;

import dev.lockstep.jdbc.cache.ResultLayout;
import dev.lockstep.jdbc.cache.SqlCache;
import dev.lockstep.jdbc.cache.SqlTraits;
import dev.lockstep.jdbc.error.DriverSqlState;
import dev.lockstep.jdbc.result.ColumnFacts;
import dev.lockstep.jdbc.result.DependentColumns;
import dev.lockstep.jdbc.result.LockstepResultSetMetaData;
import dev.lockstep.jdbc.session.DescribableText;
import dev.lockstep.jdbc.text.ArgumentCasts;
import dev.lockstep.jdbc.text.ParameterUses;
import dev.lockstep.jdbc.text.SqlText;
import dev.lockstep.jdbc.text.StatementTexts;
import dev.lockstep.jdbc.value.BoundTypes;
import dev.lockstep.jdbc.value.DependentValue;
import dev.lockstep.jdbc.value.LongDecimal;
import dev.lockstep.jdbc.value.Parameters;
import dev.lockstep.jdbc.value.TypedBatch;
import dev.lockstep.protocol.BoundType;
import dev.lockstep.protocol.Column;
import dev.lockstep.protocol.DescribedColumn;
import dev.lockstep.protocol.Expectation;
import dev.lockstep.protocol.GeneratedKeys;
import dev.lockstep.protocol.Limits;
import dev.lockstep.protocol.ServerMessage.Described;
import dev.lockstep.protocol.StatementCall;
import dev.lockstep.protocol.ValueInfo;
import dev.lockstep.protocol.WireNullability;
import java.sql.BatchUpdateException;
import java.sql.ParameterMetaData;
import java.sql.ResultSet;
import java.sql.ResultSetMetaData;
import java.sql.SQLDataException;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * A prepared statement. Preparing sends no request, since the nodes cache compiled statements
 * themselves. Not thread-safe.
 */
class LockstepPreparedStatement extends ParameterSetters {
  /** Marks a parameter that has not been set. */
  private static final Object UNSET = new Object();

  /**
   * The parameter counts of SQL texts that {@link #prepared} has accepted and left unchanged. A
   * text with JDBC escapes is never cached, because its translation depends on the connection.
   */
  private static final SqlCache<Integer> PARAMETER_COUNTS = new SqlCache<>();

  private String sql;
  private final GeneratedKeys keys;
  private final Object[] values;

  /** The classes that the values had when they were set, or null where that says nothing. */
  private final Class<?>[] classes;

  private final BoundType[] types;

  /** Whether the text calls an overloaded routine, and so is sent with {@link ArgumentCasts}. */
  private boolean needsCasts;

  private TypedBatch batch = new TypedBatch();
  private Described description;

  /** The indexes of the values that a {@linkplain #replaceText replaced} text takes; else null. */
  private int[] selection;

  /**
   * The uses of the parameters. Parsed from the SQL when a {@link DependentValue} first needs them.
   */
  private ParameterUses parameterUses;

  /**
   * Whether any parameter was ever set to a {@link DependentValue}, a value whose conversion
   * depends on the column that it is meant for.
   */
  private boolean dependent;

  LockstepPreparedStatement(LockstepConnection connection, String sql, GeneratedKeys keys)
      throws SQLException {
    super(connection);
    this.keys = keys;
    Integer count = sql == null ? null : PARAMETER_COUNTS.get(sql);
    if (count != null) {
      this.sql = sql;
    } else {
      this.sql = prepared(sql);
      count = SqlText.countParameters(this.sql);
      if (this.sql.equals(sql)) {
        PARAMETER_COUNTS.put(sql, count);
      }
    }
    SqlTraits.cache(this.sql);
    if (count > Limits.PARAMETERS_MAX) {
      throw DriverSqlState.TOO_LARGE.exception(
          count + " parameters; the limit is " + Limits.PARAMETERS_MAX);
    }
    this.values = new Object[count];
    this.classes = new Class<?>[count];
    this.types = new BoundType[count];
    Arrays.fill(values, UNSET);
  }

  @Override
  public ResultLayout layoutOf(List<Column> columns) {
    return ResultLayout.cached(sql, columns, lockstepConnection().isStandardMode());
  }

  @Override
  List<Column> withBoundTypes(List<Column> columns) {
    return DependentColumns.resolved(columns, classes);
  }

  // ---- execution

  @Override
  public ResultSet executeQuery() throws SQLException {
    executeOnce(() -> execute(call(), Expectation.ROWS, GeneratedKeys.NONE));
    return requiredResultSet();
  }

  @Override
  public boolean execute() throws SQLException {
    return executeOnce(() -> execute(call(), Expectation.ANY, keys));
  }

  @Override
  public int executeUpdate() throws SQLException {
    return toInt(executeLargeUpdate());
  }

  @Override
  public long executeLargeUpdate() throws SQLException {
    return executeOnce(() -> update(call(), keys));
  }

  @Override
  public void addBatch() throws SQLException {
    batch.add(given(), givenTypes());
  }

  @Override
  public void clearBatch() throws SQLException {
    super.clearBatch();
    batch = new TypedBatch();
  }

  @Override
  public long[] executeLargeBatch() throws SQLException {
    checkOpen();
    TypedBatch entries = batch;
    List<Object[]> rows = entries.rows();
    batch = new TypedBatch();
    if (rows.isEmpty()) {
      return executeBatch(List.of(), keys);
    }
    if (values.length == 0) {
      return executeBatch(rows.stream().map(row -> new StatementCall(sql)).toList(), keys);
    }
    return executeBatch(entries.calls(sql, sent(rows)), keys);
  }

  private interface Run<T> {
    T run() throws SQLException;
  }

  /** Executes the statement with the present values, whose types may have to choose a routine. */
  private <T> T executeOnce(Run<T> execution) throws SQLException {
    if (!needsCasts) {
      try {
        return execution.run();
      } catch (SQLException e) {
        needsCasts = asksForCasts(e);
        if (!needsCasts) {
          throw e;
        }
      }
    }
    String written = sql;
    sql = withCasts();
    try {
      return execution.run();
    } finally {
      sql = written;
    }
  }

  private boolean asksForCasts(SQLException error) {
    return !needsCasts
        && ArgumentCasts.AMBIGUOUS_FUNCTION.equals(error.getSQLState())
        && !withCasts().equals(sql);
  }

  @Override
  boolean recoversFrom(SQLException error) {
    return asksForCasts(error);
  }

  private String withCasts() {
    return ArgumentCasts.in(
        sql, marker -> classes[selection == null ? marker : selection[marker] - 1]);
  }

  private List<Object[]> sent(List<Object[]> rows) throws SQLException {
    if (!dependent) {
      return rows;
    }
    // Discard the cached parameter types, because the schema may have changed since they were
    // fetched.
    description = null;
    List<Object[]> sent = new ArrayList<>(rows.size());
    for (Object[] row : rows) {
      try {
        sent.add(sent(row));
      } catch (SQLException e) {
        // The message names the failing batch entry only if that entry's data is invalid. Other
        // errors, such as a missing table, apply to all entries.
        boolean ofEntry = e instanceof SQLDataException;
        BatchUpdateException failure =
            new BatchUpdateException(
                "nothing of the batch was executed"
                    + (ofEntry ? " because of its entry " + (sent.size() + 1) : "")
                    + ": "
                    + e.getMessage(),
                e.getSQLState(),
                e.getErrorCode(),
                new int[0],
                e);
        failure.setNextException(e);
        throw failure;
      }
    }
    return sent;
  }

  private StatementCall call() throws SQLException {
    // Discard the cached parameter and column types before and after use, because the schema may
    // change between executions.
    description = null;
    Object[] row = row();
    description = null;
    return row.length == 0
        ? new StatementCall(sql)
        : new StatementCall(sql, List.<Object[]>of(row), Arrays.asList(givenTypes()));
  }

  /** Returns the current parameter values, converted for sending. */
  Object[] row() throws SQLException {
    return sent(given());
  }

  private Object[] sent(Object[] row) throws SQLException {
    for (int i = 0; i < row.length && dependent; i++) {
      if (row[i] instanceof DependentValue value) {
        row[i] = value.at(new Parameter(i + 1));
      }
    }
    return row;
  }

  /** A parameter of this statement. */
  private final class Parameter implements DependentValue.Place {
    private final int number;

    Parameter(int number) {
      this.number = number;
    }

    @Override
    public ValueInfo info() throws SQLException {
      if (parameterUses().isArithmeticOperand(number)) {
        // Such a parameter is a number under any schema, so the round trip to a node is not needed.
        return new ValueInfo("NUMERIC", WireNullability.UNKNOWN);
      }
      List<ValueInfo> known = description().parameters();
      return number <= known.size() ? known.get(number - 1) : ValueInfo.UNKNOWN;
    }

    @Override
    public boolean mayStore() {
      return parameterUses().mayStore();
    }

    @Override
    public boolean isComparedWith(String table, String column) {
      return parameterUses().isCompared(number, table, column);
    }
  }

  private ParameterUses parameterUses() {
    if (parameterUses == null) {
      parameterUses = ParameterUses.of(sql);
    }
    return parameterUses;
  }

  private Object[] given() throws SQLException {
    checkOpen();
    Object[] row = new Object[selection == null ? values.length : selection.length];
    for (int i = 0; i < row.length; i++) {
      int index = selection == null ? i + 1 : selection[i];
      if (!isSet(index)) {
        throw DriverSqlState.PARAMETER_MISSING.exception(
            "parameter " + index + " of " + values.length + " has no value");
      }
      row[i] = values[index - 1];
    }
    return row;
  }

  /**
   * Returns the types of the {@link #given} values. In SQLite's kind they have none, because a type
   * would change the label and the class of a result such as {@code SELECT ?}.
   */
  private BoundType[] givenTypes() {
    boolean isTyped = moments().hasSessionZone();
    BoundType[] row = new BoundType[selection == null ? types.length : selection.length];
    for (int i = 0; i < row.length; i++) {
      row[i] = isTyped ? types[selection == null ? i : selection[i] - 1] : BoundType.NONE;
    }
    return row;
  }

  final boolean isSet(int index) {
    return values[index - 1] != UNSET;
  }

  /** Sends another text from now on. Its markers take the values with the given indexes. */
  final void replaceText(String text, int[] indexes) throws SQLException {
    String replacement = prepared(text);
    if (!replacement.equals(sql) && !batch.rows().isEmpty()) {
      throw DriverSqlState.INVALID_ARGUMENT.exception(
          "all calls of a batch must name their parameters alike");
    }
    sql = replacement;
    selection = indexes;
    description = null;
    parameterUses = null;
    SqlTraits.cache(sql);
  }

  @Override
  public void clearParameters() throws SQLException {
    checkOpen();
    Arrays.fill(values, UNSET);
  }

  /** Returns the result columns, or null if the statement returns no rows. May query a node. */
  @Override
  public ResultSetMetaData getMetaData() throws SQLException {
    List<DescribedColumn> described = description().columns();
    return described.isEmpty()
        ? null
        : LockstepResultSetMetaData.of(
            withBoundTypes(described.stream().map(DescribedColumn::column).toList()),
            new ColumnFacts(lockstepConnection(), sql, described));
  }

  /**
   * Returns the parameter metadata. The parameter count is known locally; all other details are
   * fetched from a node on first use.
   */
  @Override
  public ParameterMetaData getParameterMetaData() throws SQLException {
    checkOpen();
    return new LockstepParameterMetaData(
        values.length, lockstepConnection().isStandardMode(), () -> description().parameters());
  }

  /**
   * Returns the types of this statement's parameters and result columns. They are fetched from a
   * node and cached until the next execution.
   */
  private Described description() throws SQLException {
    checkOpen();
    if (description == null) {
      Described first = describe(0);
      List<ValueInfo> parameters = new ArrayList<>(first.parameters());
      int statements = StatementTexts.of(sql).size();
      for (int i = 1; i < statements && parameters.size() < values.length; i++) {
        parameters.addAll(describe(i).parameters());
      }
      description = new Described(first.writes(), parameters, first.columns());
    }
    return description;
  }

  private Described describe(int statement) throws SQLException {
    LockstepConnection connection = lockstepConnection();
    String text = DescribableText.of(sql, connection.isStandardMode());
    return connection.client().describe(text, statement, connection.isReadOnlyMode());
  }

  @Override
  public String toString() {
    return sql;
  }

  // ---- parameters

  @Override
  final void set(int index, Object given, Class<?> type) throws SQLException {
    checkOpen();
    if (index < 1 || index > values.length) {
      throw DriverSqlState.INDEX_OUT_OF_RANGE.exception(
          "parameter " + index + " of " + values.length + ", counted from 1");
    }
    Object value =
        given instanceof String text
            ? LongDecimal.of(Parameters.checked(text, "the parameter"))
            : given;
    if (value instanceof LongDecimal decimal && lockstepConnection().isStandardMode()) {
      value = decimal.forStandardMode();
    } else if (value instanceof LongDecimal decimal && lockstepConnection().roundsDecimals()) {
      value = decimal.anywhere();
    }
    dependent |= value instanceof DependentValue;
    values[index - 1] = value;
    classes[index - 1] = type;
    types[index - 1] = BoundTypes.of(type, value);
  }

  @Override
  final void setType(int index, BoundType type) {
    types[index - 1] = type;
  }

  @Override
  final void setTypeOf(int index, Class<?> given) {
    types[index - 1] = BoundTypes.of(given, values[index - 1]);
  }
}
