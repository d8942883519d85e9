package dev.lockstep.testkit.postgres;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lockstep.testkit.LocalCluster;
import dev.lockstep.testkit.support.PostgresServer;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.sql.Types;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Compares with PostgreSQL how the type of a bound value decides a result in the standard mode. */
@Tag("slow")
final class BoundValuesIT {
  private static final String OPTIONS =
      "?sqlMode=standard&connectTimeout=5m&loginTimeout=5m&failoverTimeout=5m";

  @TempDir static Path nodeData;
  @TempDir static Path postgresData;
  private static LocalCluster node;
  private static PostgresServer server;
  private static Connection lockstep;
  private static Connection postgres;

  @BeforeAll
  static void start() throws Exception {
    server = PostgresServer.start(postgresData);
    postgres = server.connect();
    node = LocalCluster.start(nodeData, 1);
    lockstep = DriverManager.getConnection(node.jdbcUrl() + OPTIONS);
    execute(lockstep, "ALTER DATABASE SET auto_analyze = off");
    for (Connection connection : List.of(postgres, lockstep)) {
      execute(
          connection,
          "CREATE TABLE item (id INTEGER PRIMARY KEY, a DECIMAL(10,2), n NUMERIC, i INTEGER, r"
              + " DOUBLE PRECISION, s TEXT, c VARCHAR(1), f BOOLEAN, t TIMESTAMP, z TIMESTAMPTZ)");
    }
  }

  @AfterAll
  static void stop() throws Exception {
    for (AutoCloseable each : new AutoCloseable[] {lockstep, node, postgres, server}) {
      if (each != null) {
        each.close();
      }
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      quoteCharacter = '"',
      textBlock =
          """
          UPDATE item SET s = ? RETURNING s;                      decimal 1.50;   1.50
          UPDATE item SET s = ? RETURNING s;                      decimal 2E+3;   2000
          UPDATE item SET s = ? RETURNING s;                      boolean true;   true
          UPDATE item SET s = ? RETURNING s;                      double 1e20;    1e+20
          UPDATE item SET s = ? RETURNING s;                      scaled 1.5;     1.500
          UPDATE item SET s = ? RETURNING s;                      bit 1;          true
          UPDATE item SET c = ? RETURNING c;                      boolean true;   22001
          UPDATE item SET i = ? RETURNING i;                      boolean true;   42804
          UPDATE item SET i = ? RETURNING i;                      double 2.5;     2
          UPDATE item SET i = ? RETURNING i;                      decimal 2.5;    3
          UPDATE item SET n = ? RETURNING n;                      float 0.1;      0.1
          UPDATE item SET a = a * ? RETURNING a;                  double 1.15;    0.35
          UPDATE item SET a = a - ? RETURNING a;                  double 0.1;     0.2
          UPDATE item SET a = ? RETURNING a;                      decimal 0.12499999999999999999; 0.12
          SELECT s || (?) FROM item;                              decimal 1.50;   11.50
          SELECT concat(?, s) FROM item;                          boolean false;  f1
          SELECT format('%s', ?);                                 boolean true;   t
          SELECT CAST(? AS TEXT);                                 double 0.00001; 1e-05
          SELECT CAST(? AS INTEGER);                              boolean true;   1
          SELECT i / ? FROM item;                                 decimal 2;      2.5
          SELECT i / ? FROM item;                                 double 2;       2.5
          SELECT count(*) FROM item WHERE a - ? = 0.2;            decimal 0.1;    1
          SELECT count(*) FROM item WHERE a - ? = 0.2;            double 0.1;     0
          SELECT count(*) FROM item WHERE a + (- ?) = 0.2;        double 0.1;     0
          SELECT count(*) FROM item WHERE a = ? AND f;            double 0.3;     1
          SELECT floor(100 * ?);                                  double 1.15;    114
          SELECT floor(100 * ?);                                  decimal 1.15;   115
          SELECT r * (1 - ?) FROM item;                           double 0.25;    1.5
          SELECT sum(a * ?) FROM item;                            double 0.5;     0.15
          SELECT round(i * CAST(? AS DOUBLE PRECISION)) FROM item; double 0.5;    2
          SELECT count(*) FROM item WHERE z = ?;                  other 2026-01-31 02:00+02; 1
          SELECT count(*) FROM item WHERE t = ?;                  other 2026-01-31 00:00Z;   1
          SELECT id FROM item WHERE i;                            ;               42804
          SELECT id FROM item WHERE f = i;                        ;               42883
          SELECT id FROM item WHERE f = 2;                        ;               42883
          UPDATE item SET i = f RETURNING i;                      ;               42804
          UPDATE item SET f = id RETURNING i;                     ;               42804
          """)
  void answerIsThatOfPostgres(String sql, String value, String expected) throws SQLException {
    assertThat(answer(postgres, sql, value)).as("PostgreSQL").isEqualTo(expected);
    assertThat(answer(lockstep, sql, value)).isEqualTo(expected);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      quoteCharacter = '"',
      textBlock =
          """
          UPDATE item SET s = CASE WHEN f THEN ? END RETURNING s; decimal 1.50; 1.50;  42804
          UPDATE item SET s = ? RETURNING s;                      float 0.1;    0.1;   42804
          UPDATE item SET i = i * ? RETURNING i;                  double 0.5;   2;     42804
          UPDATE item SET a = a - ? RETURNING a;                  double 0.285; 0.02;  42804
          UPDATE item SET r = ? RETURNING r || '';                double NaN;   NaN;   22003
          SELECT x || '' FROM (SELECT ? AS x) AS v;               boolean true; true;  42804
          SELECT floor(x * 100) FROM (SELECT ? AS x) AS v;        double 1.15;  114;   42804
          SELECT floor(coalesce(n, ?) * 100) FROM item;           double 1.15;  114;   42804
          SELECT floor(coalesce(n / 2, ?) * 100) FROM item;       double 1.15;  114;   42804
          SELECT round(?);                                        double 2.5;   2;     42804
          SELECT count(*) WHERE ? = '1.5';                        decimal 1.50; 1;     42804
          SELECT count(*) WHERE (SELECT ?) < 1;   decimal 0.12499999999999999999; 1;   42804
          SELECT id FROM item WHERE s = ?;                        integer 1;    42883; 42804
          SELECT id FROM item WHERE s = ?;                        boolean true; 42883; 42804
          SELECT i + ? FROM item;                                 boolean true; 42883; 42804
          SELECT sum(f) FROM item;                                ;             42883; 42804
          UPDATE item SET t = ? RETURNING id;        other 2026-01-31 02:00+02; 1;     0AL01
          UPDATE item SET t = ? || '+02' RETURNING id;  other 2026-01-31 02:00; 42804; 0AL01
          SELECT count(*) FROM item WHERE t = ?;     other 2026-01-31 02:00+02; 0;     0AL01
          """)
  void otherAnswerIsRefused(String sql, String value, String ofPostgres, String state)
      throws SQLException {
    assertThat(answer(postgres, sql, value)).as("PostgreSQL").isEqualTo(ofPostgres);
    assertThat(answer(lockstep, sql, value)).isEqualTo(state);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      textBlock =
          """
          SELECT id FROM item WHERE coalesce(f, 0) = 1;                  ;          42804; 1
          UPDATE item SET f = CASE WHEN f THEN 0 ELSE 1 END RETURNING id; ;         42804; 1
          SELECT id FROM item WHERE f = ?;                               integer 1; 42883; 1
          INSERT INTO item (id) VALUES (NULL) RETURNING id;              ;          23502; 2
          """)
  void formsOfSqliteDialectsWorkWherePostgresHasNoResult(
      String sql, String value, String state, String expected) throws SQLException {
    assertThat(answer(postgres, sql, value)).as("PostgreSQL").isEqualTo(state);
    assertThat(answer(lockstep, sql, value)).isEqualTo(expected);
  }

  @Test
  void rowsOfALargeBatchInATransactionKeepTheirOwnTypes() throws SQLException {
    execute(lockstep, "CREATE TABLE note (s TEXT)");
    execute(lockstep, "CREATE TABLE untyped (s)");
    List<Object> values = List.of("x", true, new BigDecimal("1.50"), 2.0);
    try (Connection connection = DriverManager.getConnection(node.jdbcUrl() + OPTIONS)) {
      connection.setAutoCommit(false);
      for (String table : List.of("note", "untyped")) {
        try (PreparedStatement insert =
            connection.prepareStatement("INSERT INTO " + table + " VALUES (?)")) {
          for (int i = 0; i < 400; i++) {
            insert.setObject(1, values.get(i % values.size()));
            insert.addBatch();
          }
          insert.executeBatch();
        }
      }
      connection.commit();
    }
    String distinct = "SELECT group_concat(DISTINCT s ORDER BY s) FROM ";
    assertThat(answer(lockstep, distinct + "note", null)).isEqualTo("1.50,2,true,x");
    assertThat(answer(lockstep, distinct + "untyped", null)).isEqualTo("1,1.5,2.0,x");
  }

  @Test
  void escapeFunctionAddsBoundNanoseconds() throws SQLException {
    String sql = "SELECT {fn TIMESTAMPADD(SQL_TSI_FRAC_SECOND, ?, t)} FROM item";
    assertThat(answer(lockstep, sql, "integer 1500000000")).isEqualTo("2026-01-31 00:00:01.500");
    assertThat(answer(lockstep, sql, "integer 5")).isEqualTo("2026-01-31 00:00:00");
  }

  @Test
  void updatedRowKeepsTheTypesOfItsValues() throws SQLException {
    execute(lockstep, "CREATE TABLE edited (id INTEGER PRIMARY KEY, a TEXT, b TEXT, i INT, k INT)");
    execute(lockstep, "INSERT INTO edited (id) VALUES (1)");
    try (Statement statement =
            lockstep.createStatement(ResultSet.TYPE_FORWARD_ONLY, ResultSet.CONCUR_UPDATABLE);
        ResultSet row = statement.executeQuery("SELECT * FROM edited")) {
      assertThat(row.next()).isTrue();
      row.updateBigDecimal("a", new BigDecimal("1.50"));
      row.updateBoolean("b", true);
      row.updateObject("i", new BigDecimal("2.5"));
      row.updateObject("k", 2.5);
      row.updateRow();
    }
    assertThat(answer(lockstep, "SELECT concat_ws(' ', a, b, i, k) FROM edited", null))
        .isEqualTo("1.50 true 3 2");
  }

  @Test
  void refusedOffsetNamesItsColumn() {
    assertThatThrownBy(
            () -> execute(lockstep, "INSERT INTO item (t) VALUES ('2026-01-31 02:00' || '+02')"))
        .hasMessageContainingAll("item.t", "TIMESTAMPTZ");
  }

  /** Runs a statement on a fresh row. Returns its first value, or the SQLSTATE of its failure. */
  private static String answer(Connection connection, String sql, String value)
      throws SQLException {
    execute(connection, "DELETE FROM item");
    execute(
        connection,
        "INSERT INTO item VALUES (1, 0.30, NULL, 5, 2, '1', '1', true, '2026-01-31 00:00',"
            + " '2026-01-31 00:00Z')");
    try (PreparedStatement statement = connection.prepareStatement(sql)) {
      if (value != null) {
        String[] parts = value.split(" ", 2);
        bind(statement, parts[0], parts[1]);
      }
      try (ResultSet row = statement.executeQuery()) {
        assertThat(row.next()).isTrue();
        return row.getObject(1) instanceof Number number
            ? new BigDecimal(number.toString()).stripTrailingZeros().toPlainString()
            : row.getString(1);
      }
    } catch (SQLException e) {
      return e.getSQLState();
    }
  }

  private static void bind(PreparedStatement statement, String type, String value)
      throws SQLException {
    switch (type) {
      case "decimal" -> statement.setBigDecimal(1, new BigDecimal(value));
      case "scaled" -> statement.setObject(1, new BigDecimal(value), Types.DECIMAL, 3);
      case "boolean" -> statement.setBoolean(1, Boolean.parseBoolean(value));
      case "bit" -> statement.setObject(1, value, Types.BIT);
      case "double" -> statement.setDouble(1, Double.parseDouble(value));
      case "float" -> statement.setFloat(1, Float.parseFloat(value));
      case "integer" -> statement.setInt(1, Integer.parseInt(value));
      case "other" -> statement.setObject(1, value, Types.OTHER);
      default -> throw new IllegalArgumentException(type);
    }
  }

  private static void execute(Connection connection, String sql) throws SQLException {
    try (Statement statement = connection.createStatement()) {
      statement.execute(sql);
    }
  }
}
