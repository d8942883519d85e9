package dev.lockstep.sql.pipeline.standard;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.sql.catalog.ClientOptions;
import dev.lockstep.sql.legacy.schema.SchemaReader;
import dev.lockstep.sql.runtime.connection.SqliteWriter;
import dev.lockstep.sql.runtime.stored.SqlMode;
import dev.lockstep.sql.runtime.value.ClockValue;
import dev.lockstep.sql.syntax.Dialect;
import dev.lockstep.sql.syntax.ParsedStatement;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class ClocksTest {
  private SqliteWriter writer;

  @BeforeEach
  void open(@TempDir Path directory) throws SQLException {
    writer = SqliteWriter.open(directory.resolve("data.db"));
    writer.offerAllFunctions();
    SqlMode.markStandard(writer.connection());
  }

  @AfterEach
  void close() throws SQLException {
    writer.close();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      textBlock =
          """
          10120; now();                       1970-01-01 00:00:10.120
          10000; now();                       1970-01-01 00:00:10
          10120; localtimestamp;              1970-01-01 00:00:10.120
          10120; current_time;                00:00:10.120
          10120; current_date;                1970-01-01
          10120; now()::text;                 1970-01-01 00:00:10.12+00
          10000; now()::text;                 1970-01-01 00:00:10+00
          10499; current_timestamp(0);        1970-01-01 00:00:10
          10501; now()::timestamp(0);         1970-01-01 00:00:11
          10160; current_timestamp(1);        1970-01-01 00:00:10.200
          10120; now() + INTERVAL '1 day';    1970-01-02 00:00:10.120
          10620; date_trunc('second', now()); 1970-01-01 00:00:10
          10120; extract(epoch FROM now());   10.12
          """)
  void clockHasMilliseconds(long millis, String expression, String expected) throws Exception {
    assertThat(at(millis, "SELECT " + expression)).isEqualTo(expected);
  }

  @Test
  void oldDefinitionsKeepWholeSeconds() throws Exception {
    writer.execute("CREATE TABLE plain (a TIMESTAMP DEFAULT CURRENT_TIMESTAMP)");
    writer.execute("CREATE TABLE checked (a TIMESTAMP CHECK (a <= CURRENT_TIMESTAMP))");

    assertThat(at(10_120, "INSERT INTO plain DEFAULT VALUES RETURNING a")).endsWith(":10");
    assertThat(at(10_120, "INSERT INTO plain VALUES (now()) RETURNING a")).endsWith(":10.120");
    assertThat(at(10_120, "INSERT INTO checked VALUES (now()) RETURNING a")).endsWith(":10");
  }

  @Test
  void checkAgainstAnOldDefaultAcceptsThePresent() throws Exception {
    writer.execute(
        "CREATE TABLE t (a TIMESTAMP, b TIMESTAMP DEFAULT CURRENT_TIMESTAMP, CHECK (b >= a))");

    assertThat(at(10_120, "INSERT INTO t (a) VALUES (now()) RETURNING a")).endsWith(":10");
  }

  @Test
  void storedTriggerGoesOnWritingWholeSecondsIntoATextColumn() throws Exception {
    writer.execute("CREATE TABLE t (a VARCHAR(19))");
    String trigger =
        "CREATE TRIGGER r AFTER DELETE ON t BEGIN INSERT INTO t VALUES (coalesce(NULL,"
            + " CURRENT_TIMESTAMP)); END";

    assertThat(
            StandardTranslator.forStored(SchemaReader.catalogOf(writer.connection()))
                .translate(ParsedStatement.of(trigger, Dialect.SQLITE))
                .sql())
        .contains("CURRENT_TIMESTAMP")
        .doesNotContain("subsec");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      textBlock =
          """
          10.120045; now();                     1970-01-01 00:00:10.120045
          10.120000; now();                     1970-01-01 00:00:10.120
          10.000045; now();                     1970-01-01 00:00:10
          10.120450; now()::text;               1970-01-01 00:00:10.12045+00
          10.120045; localtime;                 00:00:10.120045
          10.120045; current_timestamp(3);      1970-01-01 00:00:10.120
          10.120045; now() + INTERVAL '1 day';  1970-01-02 00:00:10.120045
          10.120045; datetime('now', 'subsec'); 1970-01-01 00:00:10.120
          """)
  void clockHasMicroseconds(BigDecimal seconds, String expression, String expected)
      throws Exception {
    assertThat(atSeconds(seconds, "SELECT " + expression)).isEqualTo(expected);
  }

  @Test
  void databaseWithADefaultInMillisecondsKeepsThem() throws Exception {
    writer.execute(
        "CREATE TABLE t (a TIMESTAMPTZ DEFAULT (replace(datetime('now', 'subsec'), '.000', '')))");

    assertThat(
            atSeconds(
                new BigDecimal("10.120045"), "INSERT INTO t DEFAULT VALUES RETURNING a = now()"))
        .isEqualTo("1");
  }

  private String atSeconds(BigDecimal seconds, String sql) throws Exception {
    Instant time = Instant.ofEpochSecond(0, seconds.movePointRight(9).longValueExact());
    return at(ClockValue.of(time.toEpochMilli(), time), sql);
  }

  private String at(long clock, String sql) throws Exception {
    StandardTranslator translator =
        new StandardTranslator(
            new SchemaReader().catalog(writer.connection(), ClientOptions.DEFAULT));
    writer.beginStatement(clock, 0, 0);
    try (ResultSet row =
        writer
            .prepare(translator.translate(ParsedStatement.of(sql, Dialect.EXTENDED)).sql())
            .executeQuery()) {
      row.next();
      return row.getString(1);
    }
  }
}
