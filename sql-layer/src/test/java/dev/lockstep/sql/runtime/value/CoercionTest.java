package dev.lockstep.sql.runtime.value;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.sql.runtime.connection.SqliteWriter;
import dev.lockstep.sql.runtime.failure.SqlErrors;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Random;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Inputs and results are SQL literals, and all accepted values are stored under their checks. */
final class CoercionTest {
  private SqliteWriter writer;

  @BeforeEach
  void open(@TempDir Path directory) throws SQLException {
    writer = SqliteWriter.open(directory.resolve("data.db"));
    writer.offerValueFunctions();
  }

  @AfterEach
  void close() throws SQLException {
    writer.close();
  }

  private void createColumn(String type) throws SQLException {
    writer.execute(
        "CREATE TABLE t (c " + type + " " + TypeCheck.constraint("c", ColumnType.of(type)) + ")");
  }

  /** The stored value as a literal, or the SQLSTATE of its refusal. */
  private String store(String expression) {
    try (Statement statement = writer.connection().createStatement();
        ResultSet row =
            statement.executeQuery("INSERT INTO t VALUES (" + expression + ") RETURNING c")) {
      row.next();
      return Coercion.literal(row.getObject(1));
    } catch (SQLException e) {
      return SqlErrors.classify(e).error().sqlState();
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          DECIMAL(6,2)  | 11.8881                            | 11.89
          DECIMAL(6,2)  | -1.005                             | -1.01
          DECIMAL(6,2)  | 0.3 - 0.1                          | 0.2
          DECIMAL(6,2)  | '0.00499999999999999999'           | 0
          DECIMAL(6,2)  | 9999.995                           | 22003
          DECIMAL(6,2)  | '1e999999999'                      | 22P02
          DECIMAL(6,2)  | 9e999                              | 22003
          DECIMAL(38,2) | 9999999999999.99                   | 9999999999999.99
          DECIMAL(38,2) | 10000000000000                     | 22003
          DECIMAL(19)   | '9223372036854775807'              | 9223372036854775807
          NUMERIC       | '0.1234567890123456'               | 22003
          SMALLINT      | -32768                             | -32768
          INTEGER       | 2147483648                         | 22003
          INTEGER       | 2.5                                | 3
          BIGINT        | '2.5'                              | 22P02
          BIGINT        | 1e19                               | 22003
          BOOLEAN       | ' Yes'                             | 1
          BOOLEAN       | 2                                  | 22P02
          VARCHAR(3)    | 'a😀c  '                           | 'a😀c'
          VARCHAR(3)    | 'abcd'                             | 22001
          VARCHAR(3)    | ''                                 | ''
          DATE          | '2024-2-29 23:00:00-05'            | '2024-02-29'
          DATE          | '2100-02-29'                       | 22008
          DATE          | 2033                               | 22007
          DATE          | NULL                               | NULL
          TIME          | '9:30:00.5'                        | '09:30:00.500'
          TIME(0)       | '23:59:59.5'                       | 22008
          TIMESTAMP     | '2026-07-01T01:30:00.12+02'        | '2026-06-30 23:30:00.120'
          TIMESTAMP     | '2026-12-31 23:59:59.9999996'      | '2027-01-01 00:00:00'
          TIMESTAMP     | '2026-02-29 10:00:00'              | 22008
          TIMESTAMP     | '2026-01-31 24:00:00'              | 22008
          TIMESTAMP     | '2026-01-31 10:00:00.120000'       | '2026-01-31 10:00:00.120'
          TIMESTAMP(2)  | '2026-01-31 10:00:00.125'          | '2026-01-31 10:00:00.130'
          TIMESTAMP(9)  | '2026-01-31 10:00:00.000000001'    | '2026-01-31 10:00:00.000000001'
          UUID          | '7C9E6679742540DE944BE07FC1F90AE7' | '7c9e6679-7425-40de-944b-e07fc1f90ae7'
          UUID          | x'7c9e'                            | 22P02
          """)
  void valuesAreConvertedOrRefused(String type, String input, String expected) throws SQLException {
    createColumn(type);

    assertThat(store("lockstep_as(" + input + ", '" + type + "')")).isEqualTo(expected);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          DECIMAL(6,2) | 0.3 - 0.1                 | 22003
          DECIMAL(6,2) | 10000                     | 22003
          NUMERIC      | 'many'                    | 22003
          BIGINT       | 1.5                       | 22003
          BOOLEAN      | 'true'                    | 22P02
          VARCHAR(3)   | 'abcd'                    | 22001
          DATE         | 2033                      | 22007
          TIMESTAMP    | '2026-01-31 10:00:00.000' | 22007
          TIME         | '10:00:00.1234'           | 22007
          """)
  void checksRefuseValuesThatWereNotConverted(String type, String input, String sqlState)
      throws SQLException {
    createColumn(type);

    assertThat(store(input)).isEqualTo(sqlState);
  }

  @Test
  void decimalsOfFifteenDigitsPassTheCheckAndComeBack() throws SQLException {
    Random random = new Random(1);
    writer.execute("BEGIN");
    for (int scale = 1; scale <= 9; scale++) {
      String type = "DECIMAL(15," + scale + ")";
      createColumn(type);
      for (int i = 0; i < 300; i++) {
        BigDecimal decimal = BigDecimal.valueOf(random.nextLong() % 1_000_000_000_000_000L, scale);
        assertThat(new BigDecimal(store("lockstep_as(" + decimal + ", '" + type + "')")))
            .isEqualByComparingTo(decimal);
      }
      writer.execute("DROP TABLE t");
    }
  }

  @Test
  void comparandsAreNotRoundedToTheType() throws InvalidValueException {
    assertThat(
            (Double) Coercion.comparand("0.20000000000000000001", ColumnType.decimal(6, 2), null))
        .isStrictlyBetween(0.2, 0.200000000000001);
    assertThat(Coercion.comparand("2026-03-01T00:00", ColumnType.DATE, null))
        .isEqualTo("2026-03-01");
    assertThat(Coercion.comparand("2026-03-01T00:01", ColumnType.DATE, null))
        .isEqualTo("2026-03-01 00:01:00");
    assertThat(Coercion.comparand("abcd", ColumnType.of("VARCHAR(3)"), null)).isEqualTo("abcd");
  }
}
