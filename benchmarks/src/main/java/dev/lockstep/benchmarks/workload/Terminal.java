package dev.lockstep.benchmarks.workload;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;

/** Runs the transactions of one client, and keeps its prepared statements. */
public final class Terminal implements AutoCloseable {
  private final Connection connection;
  private final Map<String, PreparedStatement> statements = new HashMap<>();
  private final boolean autoCommit;
  private long seed;
  private boolean retrying;

  public Terminal(Connection connection) throws SQLException {
    this(connection, false);
  }

  /** Creates a terminal. With autocommit, each of its transactions must be a single statement. */
  Terminal(Connection connection, boolean autoCommit) throws SQLException {
    this.connection = connection;
    this.autoCommit = autoCommit;
    connection.setAutoCommit(autoCommit);
  }

  /** The statements of a transaction. */
  public interface Transaction {
    /** Runs the transaction's statements, and returns true to commit or false to roll back. */
    boolean run(SplittableRandom random) throws SQLException;
  }

  /** A row of a query, with its columns counted from 0. */
  record Row(List<Object> values) {
    long number(int column) {
      return ((Number) values.get(column)).longValue();
    }

    String text(int column) {
      return (String) values.get(column);
    }
  }

  /**
   * Runs a transaction and commits it or rolls it back. After a failure, the next call reuses the
   * random seed and so retries the same transaction. Otherwise a database that aborts difficult
   * transactions would be measured on an easier workload.
   */
  public void run(SplittableRandom random, Transaction transaction) throws SQLException {
    if (!retrying) {
      seed = random.nextLong();
    }
    retrying = true;
    if (autoCommit) {
      transaction.run(new SplittableRandom(seed));
      retrying = false;
      return;
    }
    try {
      if (transaction.run(new SplittableRandom(seed))) {
        connection.commit();
      } else {
        connection.rollback();
      }
      retrying = false;
    } finally {
      if (retrying) {
        connection.rollback();
      }
    }
  }

  /** Runs a query and reads all its values. */
  List<Row> query(String sql, Object... parameters) throws SQLException {
    try (ResultSet result = bind(sql, parameters).executeQuery()) {
      int columns = result.getMetaData().getColumnCount();
      List<Row> rows = new ArrayList<>();
      while (result.next()) {
        List<Object> values = new ArrayList<>(columns);
        for (int column = 1; column <= columns; column++) {
          values.add(result.getObject(column));
        }
        rows.add(new Row(values));
      }
      return rows;
    }
  }

  /** Runs a query that must find exactly one row. */
  Row queryOne(String sql, Object... parameters) throws SQLException {
    List<Row> rows = query(sql, parameters);
    expectOne(rows.size(), sql);
    return rows.get(0);
  }

  /** Runs a write and returns how many rows it has changed. */
  int update(String sql, Object... parameters) throws SQLException {
    return bind(sql, parameters).executeUpdate();
  }

  /** Runs a write that must change exactly one row. */
  void updateOne(String sql, Object... parameters) throws SQLException {
    expectOne(update(sql, parameters), sql);
  }

  /** Runs a write for each set of parameters, as one JDBC batch. */
  void batch(String sql, List<Object[]> parameterSets) throws SQLException {
    for (Object[] parameters : parameterSets) {
      bind(sql, parameters).addBatch();
    }
    prepare(sql).executeBatch();
  }

  private static void expectOne(int rows, String sql) throws SQLException {
    if (rows != 1) {
      throw new SQLException(rows + " rows instead of one: " + sql, "21000");
    }
  }

  private PreparedStatement bind(String sql, Object[] parameters) throws SQLException {
    PreparedStatement statement = prepare(sql);
    for (int i = 0; i < parameters.length; i++) {
      statement.setObject(i + 1, parameters[i]);
    }
    return statement;
  }

  private PreparedStatement prepare(String sql) throws SQLException {
    PreparedStatement statement = statements.get(sql);
    if (statement == null) {
      statement = connection.prepareStatement(sql);
      statements.put(sql, statement);
    }
    return statement;
  }

  @Override
  public void close() throws SQLException {
    for (PreparedStatement statement : statements.values()) {
      statement.close();
    }
  }
}
