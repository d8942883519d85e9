package dev.lockstep.sql.runtime.function;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lockstep.sql.runtime.connection.Connections;
import dev.lockstep.sql.runtime.connection.SqliteWriter;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Arrays;
import java.util.Random;
import java.util.StringJoiner;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class CorrectedFunctionsTest {
  private static final String[] ARGUMENTS = {
    "(value)", "(value / 2.0)", "(value || '')", "(iif(value % 2, value, value + 0.0))"
  };

  private SqliteWriter writer;

  @BeforeEach
  void open(@TempDir Path directory) throws SQLException {
    writer = SqliteWriter.open(directory.resolve("test.db"));
  }

  @AfterEach
  void close() throws SQLException {
    writer.close();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
              mode(value)           | [1700000000000]         | -807049216           | 1700000000000
              mode(value)           | [1, 2.5, 2.5]           | 2                    | 2.5
              mode(value)           | [1, "1.5", "1.50"]      | 1                    | 1.5
              lower_quartile(value) | [1700000000000, null]   | -807049216           | 1700000000000
              lower_quartile(value) | [1, -2.5, -3.5, 4]      | -2.5                 | -3.0
              upper_quartile(value) | [1, 2.5, 2.75]          | 2                    | 2.75
              upper_quartile(value) | [1, 9223372036854775808] | -1                  | 9.223372036854776E18
          square(value)         | [4000000000]            | -2446744073709551616 | 1.6E19
          """)
  void valueIsRightFromFormat3On(String call, String values, String old, String right)
      throws SQLException {
    assertThat(evaluate(writer.connection(), call, values)).isEqualTo(old);
    writer.offerValueFunctions();
    assertThat(evaluate(writer.connection(), call, values)).isEqualTo(right);
  }

  @Test
  void modeOfWordsIsRefused() throws SQLException {
    writer.offerValueFunctions();
    assertThatThrownBy(() -> evaluate(writer.connection(), "mode('word')", "[1]"))
        .hasMessageContaining("needs numbers");
  }

  @Test
  void valuesThatWereRightStay() throws SQLException {
    writer.offerValueFunctions();
    Random random = new Random(1);
    try (Connection original = Connections.memory()) {
      for (int i = 0; i < 200; i++) {
        String values = Arrays.toString(random.ints(i % 13, -4, 5).toArray());
        for (String name : new String[] {"mode", "lower_quartile", "upper_quartile", "square"}) {
          String call = name + ARGUMENTS[i % ARGUMENTS.length];
          assertThat(evaluate(writer.connection(), call, values))
              .as(call + values)
              .isEqualTo(evaluate(original, call, values));
        }
      }
    }
  }

  @ParameterizedTest
  @CsvSource({"mode, 3 3 3 1 null", "lower_quartile, 3 3 3 1 1"})
  void rowsLeaveASlidingWindow(String name, String expected) throws SQLException {
    writer.offerValueFunctions();
    String call = name + "(value) OVER (ORDER BY key ROWS 1 PRECEDING)";
    assertThat(evaluate(writer.connection(), call, "[3, 3, null, 1, 2]")).isEqualTo(expected);
  }

  private static String evaluate(Connection connection, String call, String values)
      throws SQLException {
    StringJoiner result = new StringJoiner(" ");
    try (Statement statement = connection.createStatement();
        ResultSet rows =
            statement.executeQuery("SELECT " + call + " FROM json_each('" + values + "')")) {
      while (rows.next()) {
        result.add(String.valueOf(rows.getObject(1)));
      }
    }
    return result.toString();
  }
}
