package dev.lockstep.jdbc;

import dev.lockstep.jdbc.cache.SqlTraits;
import dev.lockstep.jdbc.client.Execution;
import dev.lockstep.jdbc.error.DriverSqlState;
import dev.lockstep.jdbc.result.DependentColumns;
import dev.lockstep.jdbc.result.RowStream;
import dev.lockstep.jdbc.text.ForeignKeysText;
import dev.lockstep.jdbc.text.SqlText;
import dev.lockstep.jdbc.text.TransactionControl;
import dev.lockstep.jdbc.value.BoundTypes;
import dev.lockstep.jdbc.value.Parameters;
import dev.lockstep.protocol.BoundType;
import dev.lockstep.protocol.Column;
import dev.lockstep.protocol.Expectation;
import dev.lockstep.protocol.GeneratedKeys;
import dev.lockstep.protocol.Limits;
import dev.lockstep.protocol.ServerMessage;
import dev.lockstep.protocol.StatementCall;
import dev.lockstep.protocol.StatementResult;
import java.sql.SQLException;
import java.util.Arrays;
import java.util.List;

/**
 * Implements {@link RawConnection}, the interface without JDBC's escapes and type conversions, on
 * top of a {@link LockstepConnection}.
 */
final class LockstepRawConnection implements RawConnection {
  private final LockstepConnection connection;
  private final LockstepStatement statement;

  LockstepRawConnection(LockstepConnection connection) throws SQLException {
    this.connection = connection;
    this.statement =
        new LockstepStatement(connection) {
          @Override
          boolean returnsRowsAsKeys() {
            return false;
          }
        };
    statement.setEscapeProcessing(false);
  }

  @Override
  public List<String> parameterNames(String sql) {
    return SqlText.parameterNames(sql);
  }

  @Override
  public RawResult execute(String sql, Object[] values, boolean generatedKeys, long rowsMax)
      throws SQLException {
    check(values);
    statement.setLargeMaxRows(rowsMax);
    Execution execution =
        statement.executeNow(
            List.of(
                new StatementCall(
                    statement.prepared(sql), List.<Object[]>of(copyOf(values)), typesOf(values))),
            Expectation.ANY,
            generatedKeys ? GeneratedKeys.KEY : GeneratedKeys.NONE);
    RawResult last = new RawResult(connection, StatementResult.ofCounts(0), null, "");
    for (StatementResult result : execution.results()) {
      last.close();
      StatementResult.RowSet rows = result.rows();
      last =
          new RawResult(
              connection,
              result,
              rows == null
                  ? null
                  : new RowStream(
                      withBoundTypes(rows, values), execution.cursorOf(rows), statement),
              execution.warning());
    }
    return last;
  }

  private static StatementResult.RowSet withBoundTypes(
      StatementResult.RowSet rows, Object[] values) {
    Class<?>[] classes = new Class<?>[values.length];
    Arrays.setAll(classes, i -> values[i] == null ? null : values[i].getClass());
    return new StatementResult.RowSet(
        rows.generatedKeys(),
        DependentColumns.resolved(rows.columns(), classes),
        rows.batch(),
        rows.cursor());
  }

  /** Returns the types that a prepared statement would send with the same values. */
  private List<BoundType> typesOf(Object[] values) {
    if (!connection.moments().hasSessionZone()) {
      return List.of();
    }
    return Arrays.stream(values)
        .map(each -> each == null ? BoundType.NONE : BoundTypes.of(each.getClass(), each))
        .toList();
  }

  /** Copies blobs too, because the driver sends the values again after a failover. */
  private static Object[] copyOf(Object[] values) {
    return Arrays.stream(values)
        .map(each -> each instanceof byte[] blob ? blob.clone() : each)
        .toArray();
  }

  private static void check(Object[] values) throws SQLException {
    if (values.length > Limits.PARAMETERS_MAX) {
      throw DriverSqlState.TOO_LARGE.exception(
          values.length + " parameters; the limit is " + Limits.PARAMETERS_MAX);
    }
    for (Object value : values) {
      if (value instanceof String text) {
        Parameters.checked(text, "the parameter");
      } else if (!(value == null
          || value instanceof Long
          || value instanceof Double
          || value instanceof byte[])) {
        throw DriverSqlState.INVALID_CAST.exception(
            "a stored value cannot be of class " + value.getClass().getName());
      }
    }
  }

  @Override
  public Description describe(String sql) throws SQLException {
    String text = statement.prepared(sql);
    if (TransactionControl.of(text) != null
        || (SqlTraits.of(text).namesForeignKeys() && ForeignKeysText.of(text) != null)) {
      // Do not ask a node about BEGIN, COMMIT, ROLLBACK or setting PRAGMA foreign_keys. The driver
      // handles these statements itself, and a node would reject them.
      return new Description(List.of(), false);
    }
    ServerMessage.Described described =
        connection.client().describe(text, 0, connection.isReadOnlyMode());
    List<Column> columns =
        statement.withBoundTypes(described.columns().stream().map(each -> each.column()).toList());
    return new Description(
        columns.stream().map(each -> RawResult.Column.of(each, isStandardMode())).toList(),
        described.writes());
  }

  @Override
  public boolean isInTransaction() {
    return connection.transactions().isTransactional();
  }

  @Override
  public void abortTransaction(SQLException reason) throws SQLException {
    connection.client().endTransaction(reason);
  }

  @Override
  public boolean enforcesForeignKeys() {
    return connection.client().foreignKeys();
  }

  @Override
  public boolean isStandardMode() {
    return connection.isStandardMode();
  }

  @Override
  public void cancel() throws SQLException {
    statement.cancel();
  }

  @Override
  public void reset() throws SQLException {
    connection.reset();
  }
}
