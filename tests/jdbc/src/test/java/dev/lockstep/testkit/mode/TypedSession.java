package dev.lockstep.testkit.mode;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import org.assertj.core.api.AbstractThrowableAssert;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;

/** A connection that shows results as the objects of their types, such as 0.20 or true. */
record TypedSession(Connection connection) implements AutoCloseable {
  static TypedSession open(String url) throws SQLException {
    return new TypedSession(DriverManager.getConnection(url));
  }

  /** Runs a statement; returns its rows, with the objects of each joined by blanks. */
  List<String> run(String sql, Object... parameters) throws SQLException {
    try (PreparedStatement statement = connection.prepareStatement(sql)) {
      for (int i = 0; i < parameters.length; i++) {
        statement.setObject(i + 1, parameters[i]);
      }
      List<String> rows = new ArrayList<>();
      ResultSet result = statement.execute() ? statement.getResultSet() : null;
      while (result != null && result.next()) {
        List<String> values = new ArrayList<>();
        for (int i = 1; i <= result.getMetaData().getColumnCount(); i++) {
          values.add(String.valueOf(result.getObject(i)));
        }
        rows.add(String.join(" ", values));
      }
      return rows;
    }
  }

  AbstractThrowableAssert<?, ? extends Throwable> assertRefused(
      String sqlState, String sql, Object... parameters) {
    return assertFails(sqlState, () -> run(sql, parameters));
  }

  static AbstractThrowableAssert<?, ? extends Throwable> assertFails(
      String sqlState, ThrowingCallable call) {
    return assertThatThrownBy(call)
        .isInstanceOfSatisfying(
            SQLException.class,
            e -> assertThat(e.getSQLState()).as(e.getMessage()).isEqualTo(sqlState));
  }

  @Override
  public void close() throws SQLException {
    connection.close();
  }
}
