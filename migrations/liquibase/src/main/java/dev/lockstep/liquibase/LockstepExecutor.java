package dev.lockstep.liquibase;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.sql.PreparedStatement;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import liquibase.change.ColumnConfig;
import liquibase.database.Database;
import liquibase.database.PreparedStatementFactory;
import liquibase.database.jvm.JdbcConnection;
import liquibase.exception.DatabaseException;
import liquibase.executor.jvm.JdbcExecutor;
import liquibase.sql.visitor.SqlVisitor;
import liquibase.statement.BatchDmlExecutablePreparedStatement;
import liquibase.statement.DatabaseFunction;
import liquibase.statement.ExecutablePreparedStatementBase;
import liquibase.statement.SequenceNextValueFunction;
import liquibase.statement.SqlStatement;
import liquibase.statement.UpdateExecutablePreparedStatement;
import liquibase.statement.core.DeleteStatement;
import liquibase.statement.core.InsertStatement;
import liquibase.statement.core.UpdateStatement;
import liquibase.util.JdbcUtil;

/** Runs Liquibase's statements so that expressions and {@link Timestamps} keep their meaning. */
public final class LockstepExecutor extends JdbcExecutor {
  @Override
  public int getPriority() {
    return PRIORITY_SPECIALIZED;
  }

  @Override
  public boolean supports(Database candidate) {
    return LockstepDatabase.isConnected(candidate);
  }

  @Override
  public void execute(SqlStatement statement, List<SqlVisitor> visitors) throws DatabaseException {
    if (statement instanceof BatchDmlExecutablePreparedStatement batch && hasExpressions(batch)) {
      executeRowByRow(batch);
      return;
    }
    if (statement instanceof ExecutablePreparedStatementBase prepared) {
      executePrepared(prepared);
      return;
    }
    if (statement instanceof InsertStatement insert) {
      insert
          .getColumnValues()
          .replaceAll(new Timestamps(database, insert.getTableName())::forLiteral);
    } else if (statement instanceof UpdateStatement update) {
      Timestamps timestamps = new Timestamps(database, update.getTableName());
      update.getNewColumnValues().replaceAll(timestamps::forLiteral);
      timestamps.adjustCondition(
          update.getWhereClause(), update.getWhereColumnNames(), update.getWhereParameters());
    } else if (statement instanceof DeleteStatement delete) {
      new Timestamps(database, delete.getTableName())
          .adjustCondition(
              delete.getWhere(), delete.getWhereColumnNames(), delete.getWhereParameters());
    }
    super.execute(statement, visitors);
  }

  private static boolean hasExpressions(BatchDmlExecutablePreparedStatement batch) {
    return batch.getIndividualStatements().stream()
        .flatMap(row -> row.getColumns().stream())
        .anyMatch(column -> column.getValueComputed() != null);
  }

  /** Liquibase's batch would use the first row's expressions for all rows. */
  private void executeRowByRow(BatchDmlExecutablePreparedStatement batch) throws DatabaseException {
    for (ExecutablePreparedStatementBase row : batch.getIndividualStatements()) {
      for (ColumnConfig column : row.getColumns()) {
        if (column.getValueComputed() instanceof SequenceNextValueFunction next) {
          // Liquibase would write only the sequence's name.
          column.setValueComputed(
              new DatabaseFunction(database.generateDatabaseFunctionValue(next)));
        }
      }
      executePrepared(row);
    }
  }

  private void executePrepared(ExecutablePreparedStatementBase statement) throws DatabaseException {
    Timestamps timestamps = new Timestamps(database, statement.getTableName());
    if (statement instanceof UpdateExecutablePreparedStatement update) {
      timestamps.adjustCondition(
          update.getWhereClause(), update.getWhereColumnNames(), update.getWhereParameters());
    }
    List<ExecutablePreparedStatementBase> rows =
        statement instanceof BatchDmlExecutablePreparedStatement batch
            ? batch.getIndividualStatements()
            : List.of(statement);
    Deque<Object> moments = new ArrayDeque<>();
    for (ExecutablePreparedStatementBase row : rows) {
      for (ColumnConfig column : row.getColumns()) {
        if (Timestamps.isMoment(column.getValueObject())) {
          moments.add(timestamps.forParameter(column.getName(), column.getValueObject()));
        }
      }
    }
    MomentBinding binding = new MomentBinding((JdbcConnection) database.getConnection(), moments);
    try {
      statement.execute(new PreparedStatementFactory(binding));
    } finally {
      // Liquibase would reuse an open statement, which knows only these values.
      JdbcUtil.closeStatement(binding.prepared);
    }
  }

  /**
   * Prepares a statement that binds the given values, in order, in place of dates and timestamps.
   */
  private static final class MomentBinding extends JdbcConnection {
    private final Deque<Object> moments;
    private PreparedStatement prepared;

    MomentBinding(JdbcConnection connection, Deque<Object> moments) {
      super(connection.getUnderlyingConnection());
      this.moments = moments;
    }

    @Override
    public PreparedStatement prepareStatement(String sql) throws DatabaseException {
      prepared = super.prepareStatement(sql);
      InvocationHandler handler =
          (proxy, method, arguments) -> {
            if (method.getName().equals("setTimestamp") || method.getName().equals("setDate")) {
              prepared.setObject((Integer) arguments[0], moments.remove());
              return null;
            }
            try {
              return method.invoke(prepared, arguments);
            } catch (InvocationTargetException e) {
              throw e.getCause();
            }
          };
      return (PreparedStatement)
          Proxy.newProxyInstance(
              getClass().getClassLoader(), new Class<?>[] {PreparedStatement.class}, handler);
    }
  }
}
