package dev.lockstep.testkit.jdbc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import dev.lockstep.testkit.LocalCluster;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.file.Path;
import java.sql.BatchUpdateException;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.ResultSetMetaData;
import java.sql.SQLDataException;
import java.sql.SQLException;
import java.sql.Statement;
import java.sql.Timestamp;
import java.time.Duration;
import java.time.LocalDateTime;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A value is stored as it was given, and a value that was read finds its row again. */
@Tag("slow")
final class ValuesIT {
  private static final String LONG = "99999999999999.99";

  @TempDir static Path directory;
  private static LocalCluster nodes;

  private Connection connection;

  @BeforeAll
  static void startNode() throws Exception {
    nodes = LocalCluster.startInSqliteMode(directory, 1);
    nodes.awaitLeader(Duration.ofMinutes(1));
  }

  @AfterAll
  static void stopNode() {
    nodes.close();
  }

  @BeforeEach
  void open() throws SQLException {
    connection = DriverManager.getConnection(nodes.jdbcUrl());
    execute(
        "CREATE TABLE v(id INTEGER PRIMARY KEY, amount DECIMAL(38,10), digits TEXT, ratio REAL)");
    execute("CREATE TABLE page(id INTEGER PRIMARY KEY, created TIMESTAMP)");
  }

  @AfterEach
  void close() throws SQLException {
    execute("DROP TABLE v");
    execute("DROP TABLE page");
    connection.close();
  }

  private void execute(String sql) throws SQLException {
    try (Statement statement = connection.createStatement()) {
      statement.execute(sql);
    }
  }

  private int update(Connection on, String sql, Object... values) throws SQLException {
    try (PreparedStatement statement = on.prepareStatement(sql)) {
      for (int i = 0; i < values.length; i++) {
        statement.setObject(i + 1, values[i]);
      }
      return statement.executeUpdate();
    }
  }

  private String text(String sql) throws SQLException {
    try (Statement statement = connection.createStatement();
        ResultSet row = statement.executeQuery(sql)) {
      return row.next() ? row.getString(1) : "no row";
    }
  }

  @Test
  void aDecimalThatItsColumnCannotHoldIsRefused() throws SQLException {
    for (Object value :
        new Object[] {new BigDecimal(LONG), LONG, BigInteger.TWO.pow(70), "1".repeat(30)}) {
      for (String sql :
          List.of(
              "INSERT INTO v(amount) VALUES (?)",
              "INSERT INTO v(id, amount) VALUES (1, 1) ON CONFLICT DO UPDATE SET amount = ?",
              "UPDATE v SET amount = ?")) {
        assertThatThrownBy(() -> update(connection, sql, value))
            .as(sql + " " + value)
            .isInstanceOf(SQLDataException.class)
            .hasMessageContaining("DECIMAL(38,10)");
      }
      update(connection, "INSERT INTO v(digits, ratio) VALUES (?, ?)", value, value);
      assertThat(text("SELECT digits FROM v ORDER BY id DESC")).isEqualTo(value.toString());
    }
    assertThat(text("SELECT count(amount) FROM v")).isEqualTo("0");
    // These numbers survive in a REAL, but not in SQLite's conversion of a REAL to text.
    for (String digits : List.of("0.30000000000000004", "654139.54658732", "0.000981")) {
      BigDecimal exact = new BigDecimal(digits);
      update(connection, "REPLACE INTO v(id, amount, digits) VALUES (9, ?, ?)", exact, exact);
      assertThat(text("SELECT digits FROM v WHERE id = 9")).isEqualTo(digits);
      assertThat(text("SELECT typeof(amount) || (amount = " + digits + ") FROM v WHERE id = 9"))
          .isEqualTo("real1");
    }
    try (Connection rounding = DriverManager.getConnection(nodes.jdbcUrl() + "?decimals=rounded")) {
      update(rounding, "INSERT INTO v(id, amount) VALUES (10, ?)", new BigDecimal(LONG));
    }
    // A search for the unrounded number finds the rounded value.
    try (PreparedStatement select =
        connection.prepareStatement("SELECT id FROM v WHERE amount = ?")) {
      select.setBigDecimal(1, new BigDecimal(LONG));
      assertThat(select.executeQuery().next()).isTrue();
    }
  }

  @Test
  void aLongDecimalIsAddedAsANumberAndStoredAsText() throws SQLException {
    BigDecimal value = new BigDecimal("654139.54658732");
    execute("INSERT INTO v(amount) VALUES (0)");

    update(connection, "UPDATE v SET amount = amount + ?, digits = ?", value, value);

    assertThat(text("SELECT digits FROM v WHERE amount = " + value)).isEqualTo(value.toString());
  }

  @Test
  void aBatchWithSuchADecimalIsNotSent() throws SQLException {
    try (PreparedStatement insert =
        connection.prepareStatement("INSERT INTO v(amount) VALUES (?)")) {
      for (String amount : List.of("1.5", LONG)) {
        insert.setBigDecimal(1, new BigDecimal(amount));
        insert.addBatch();
      }
      BatchUpdateException e =
          catchThrowableOfType(BatchUpdateException.class, insert::executeBatch);
      assertThat(e.getSQLState()).isEqualTo("22003");
      assertThat((Throwable) e).hasMessageContaining("entry 2");
      assertThat(e.getUpdateCounts()).isEmpty();
    }
    assertThat(text("SELECT count(*) FROM v")).isEqualTo("0");
  }

  @Test
  void aBatchForAMissingTableFailsAsABatchWhateverItsValues() throws SQLException {
    try (PreparedStatement insert =
        connection.prepareStatement("INSERT INTO nowhere(amount) VALUES (?)")) {
      insert.setBigDecimal(1, new BigDecimal(LONG));
      insert.addBatch();
      BatchUpdateException e =
          catchThrowableOfType(BatchUpdateException.class, insert::executeBatch);
      assertThat(e.getSQLState()).isEqualTo("42P01");
    }
  }

  @Test
  void aColumnOfAnyTypeKeepsLongNumbersAsTheyAreGiven() throws SQLException {
    String digits = "1".repeat(30);
    execute("CREATE TABLE a(id INTEGER PRIMARY KEY, x ANY) STRICT");
    update(connection, "INSERT INTO a VALUES (1, ?)", digits);
    try (Statement statement =
            connection.createStatement(ResultSet.TYPE_FORWARD_ONLY, ResultSet.CONCUR_UPDATABLE);
        ResultSet row = statement.executeQuery("SELECT id, x FROM a")) {
      row.next();
      assertThat(row.getString(2)).isEqualTo(digits);
      row.updateBigDecimal(2, new BigDecimal(digits + ".5"));
      row.updateRow();
      assertThat(text("SELECT x FROM a")).isEqualTo(digits + ".5");
    } finally {
      execute("DROP TABLE a");
    }
  }

  /**
   * SQLite's own defaults write one timestamp in a thousand like row 2, ending in ".000". Tools
   * write the other forms.
   */
  @Test
  void aTimestampThatWasReadFindsItsRowAgainWhateverItsForm() throws SQLException {
    execute(
        "INSERT INTO page VALUES (1, '2026-03-04 05:06:07.120'), (2, '2026-03-04 05:06:08.000'),"
            + " (3, '2026-03-04 05:06:08.000'), (4, '2026-03-04 05:06:09'),"
            + " (5, '2026-03-04T05:06:10Z'), (6, '2026-03-04T05:06:11.5Z'), (7, '2026-03-05')");
    List<Integer> seen = new ArrayList<>();
    Timestamp last = new Timestamp(0);
    for (int page = 0; page < 8; page++) {
      try (PreparedStatement select =
          connection.prepareStatement(
              "SELECT id, created AS moment FROM page WHERE created > ? ORDER BY created LIMIT"
                  + " 2")) {
        select.setTimestamp(1, last);
        try (ResultSet rows = select.executeQuery()) {
          while (rows.next()) {
            seen.add(rows.getInt(1));
            last = rows.getTimestamp(2);
            assertThat(update(connection, "UPDATE page SET id = id WHERE created = ?", last))
                .as("row %s", rows.getInt(1))
                .isPositive();
          }
        }
      }
    }
    assertThat(seen).containsExactly(1, 2, 4, 5, 6, 7);
    // When a timestamp that was read is stored, or compared with another column, it has the usual
    // form.
    execute("INSERT INTO page VALUES (8, '2026-03-04T05:06:12Z')");
    Timestamp read;
    try (Statement statement = connection.createStatement();
        ResultSet row = statement.executeQuery("SELECT created FROM page WHERE id = 8")) {
      row.next();
      read = row.getTimestamp(1);
    }
    update(connection, "INSERT INTO page VALUES (9, ?)", read);
    assertThat(text("SELECT created FROM page WHERE id = 9")).isEqualTo("2026-03-04 05:06:12");
    update(connection, "INSERT INTO v(id, digits) VALUES (1, ?)", read);
    assertThat(update(connection, "UPDATE v SET digits = NULL WHERE digits = ?", read)).isOne();
  }

  /**
   * The driver cannot remember the text from which a java.time object was read. textMillis is the
   * form of a column that SQLite fills.
   */
  @Test
  void columnsThatSqliteFillsHaveAFormOfTheirOwn() throws SQLException {
    execute("INSERT INTO page VALUES (1, '2026-03-04 05:06:08.000')");
    try (Connection millis =
        DriverManager.getConnection(nodes.jdbcUrl() + "?dateTimeFormat=textMillis")) {
      LocalDateTime moment = LocalDateTime.parse("2026-03-04T05:06:08");
      assertThat(update(millis, "UPDATE page SET id = 2 WHERE created = ?", moment)).isOne();
    }
  }

  @Test
  void columnsBehindAliasesHaveTheirNames() throws SQLException {
    try (Statement statement = connection.createStatement();
        ResultSet rows = statement.executeQuery("SELECT amount AS a, 1 + 1 AS two FROM v");
        PreparedStatement prepared = connection.prepareStatement("SELECT v.digits AS d FROM v")) {
      ResultSetMetaData columns = rows.getMetaData();
      assertThat(columns.getColumnName(1)).isEqualTo("amount");
      assertThat(columns.getColumnLabel(1)).isEqualTo("a");
      assertThat(columns.getColumnName(2)).isEqualTo("two");
      assertThat(prepared.getMetaData().getColumnName(1)).isEqualTo("digits");
    }
    try (Connection former = DriverManager.getConnection(nodes.jdbcUrl() + "?columnNames=alias");
        PreparedStatement prepared = former.prepareStatement("SELECT v.digits AS d FROM v")) {
      assertThat(prepared.getMetaData().getColumnName(1)).isEqualTo("d");
    }
  }

  @Test
  void longTextsAreCutWhereAFieldSizeIsSet() throws SQLException {
    execute("CREATE TABLE f(a VARCHAR(20), b CLOB, c VARBINARY(9), d INTEGER)");
    execute("INSERT INTO f VALUES ('aäöü', 'aäöü', x'010203040506', 123456)");
    try (Statement statement = connection.createStatement()) {
      statement.setMaxFieldSize(4);
      assertThat(statement.getMaxFieldSize()).isEqualTo(4);
      ResultSet row = statement.executeQuery("SELECT * FROM f");
      row.next();
      assertThat(row.getString(1)).isEqualTo("aä");
      assertThat(row.getObject(1)).isEqualTo("aä");
      assertThat(row.getString(2)).isEqualTo("aäöü");
      assertThat(row.getBytes(3)).containsExactly(1, 2, 3, 4);
      assertThat(row.getObject(4)).isEqualTo(123456);
    } finally {
      execute("DROP TABLE f");
    }
  }

  @Test
  void fractionsOfSecondsAreBillionths() throws SQLException {
    assertThat(
            text(
                "SELECT {fn TIMESTAMPADD(SQL_TSI_FRAC_SECOND, 1500000000, {ts '2026-01-31"
                    + " 23:59:59'})}"))
        .isEqualTo("2026-02-01 00:00:00.500");
    assertThat(
            text(
                "SELECT {fn TIMESTAMPDIFF(SQL_TSI_FRAC_SECOND, {ts '2026-01-31 23:59:59'}, {ts"
                    + " '2026-02-01 00:00:00.5'})}"))
        .isEqualTo("1500000000");
  }

  @Test
  void aTextWithHalfAnEmojiIsNotSent() {
    assertThatThrownBy(() -> execute("INSERT INTO v(digits) VALUES ('x\uD83Dy')"))
        .isInstanceOf(SQLDataException.class);
  }
}
