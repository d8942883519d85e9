package dev.lockstep.sql.runtime.compute;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lockstep.sql.runtime.connection.Connections;
import dev.lockstep.sql.runtime.failure.SqlErrors;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.sqlite.Function;

final class JavaAggregateTest {
  private static final String QUERY =
      "SELECT rows_seen() OVER (ROWS CURRENT ROW) FROM (VALUES (1), (2)) ORDER BY 1";

  /** The method that finds no memory, or an empty text. */
  private String failing;

  private final class Count extends JavaAggregate {
    private int rows;

    @Override
    public Object clone() throws CloneNotSupportedException {
      return failing.equals("clone") ? this : super.clone();
    }

    @Override
    protected void addRow() {
      allocateIn("addRow");
      rows++;
    }

    @Override
    protected void removeRow() {
      allocateIn("removeRow");
      rows--;
    }

    @Override
    protected void returnValue() throws SQLException {
      allocateIn("returnValue");
      result(rows);
    }

    private void allocateIn(String method) {
      if (failing.equals(method)) {
        throw new OutOfMemoryError("for a test");
      }
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"clone", "addRow", "removeRow", "returnValue"})
  void noMemoryIsTheNodesFaultAndLeavesNoTrace(String method) throws Exception {
    try (Connection connection = Connections.memory();
        Statement statement = connection.createStatement()) {
      Function.create(connection, "rows_seen", new Count());
      failing = method;
      assertThatThrownBy(() -> statement.execute(QUERY)).matches(SqlErrors::isNoMemory);

      failing = "";
      try (ResultSet row = statement.executeQuery(QUERY)) {
        assertThat(row.getInt(1)).isOne();
      }
    }
  }
}
