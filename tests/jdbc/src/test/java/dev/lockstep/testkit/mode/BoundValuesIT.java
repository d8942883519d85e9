package dev.lockstep.testkit.mode;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.testkit.LocalCluster;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.sql.Types;
import java.time.LocalDate;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Bound values of the standard mode, where the script {@code parameters.sql} cannot show them. */
@Tag("slow")
final class BoundValuesIT {
  private static final String OPTIONS = "?connectTimeout=5m&loginTimeout=5m&failoverTimeout=5m";

  @TempDir static Path nodeData;
  private static LocalCluster node;
  private static Connection lockstep;

  @BeforeAll
  static void start() throws Exception {
    node = LocalCluster.start(nodeData, 1);
    lockstep = DriverManager.getConnection(node.jdbcUrl() + OPTIONS);
    execute(lockstep, "ALTER DATABASE SET auto_analyze = off");
    execute(lockstep, "CREATE TABLE item (id INTEGER PRIMARY KEY, f BOOLEAN, t TIMESTAMP)");
  }

  @AfterAll
  static void stop() throws Exception {
    for (AutoCloseable each : new AutoCloseable[] {lockstep, node}) {
      if (each != null) {
        each.close();
      }
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      textBlock =
          """
          SELECT id FROM item WHERE coalesce(f, 0) = 1;                   ;  1
          UPDATE item SET f = CASE WHEN f THEN 0 ELSE 1 END RETURNING id; ;  1
          SELECT id FROM item WHERE f = ?;                                1; 1
          INSERT INTO item (id) VALUES (NULL) RETURNING id;               ;  2
          """)
  void formsOfSqliteDialectsWorkWherePostgresHasNoResult(String sql, Integer value, String expected)
      throws SQLException {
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
  void typedValueInASubqueryDoesNotConvertATextBesideIt() throws SQLException {
    String sql =
        "WITH given AS (SELECT ? AS x) SELECT coalesce(x, name), name = x"
            + " FROM given, (SELECT CAST('pen' AS TEXT) AS name) AS article";
    try (Connection connection = DriverManager.getConnection(node.jdbcUrl() + OPTIONS);
        PreparedStatement query = connection.prepareStatement(sql)) {
      // Hibernate binds a NULL of unknown type in this way.
      query.setNull(1, Types.VARBINARY);
      try (ResultSet row = query.executeQuery()) {
        assertThat(row.next()).isTrue();
        assertThat(row.getString(1)).isEqualTo("pen");
      }
      query.setObject(1, LocalDate.of(2026, 1, 31));
      try (ResultSet row = query.executeQuery()) {
        assertThat(row.next()).isTrue();
        assertThat(row.getObject(2)).isEqualTo(false);
      }
    }
  }

  @Test
  void escapeFunctionAddsBoundNanoseconds() throws SQLException {
    String sql = "SELECT {fn TIMESTAMPADD(SQL_TSI_FRAC_SECOND, ?, t)} FROM item";
    assertThat(answer(lockstep, sql, 1_500_000_000)).isEqualTo("2026-01-31 00:00:01.5");
    assertThat(answer(lockstep, sql, 5)).isEqualTo("2026-01-31 00:00:00");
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

  /** Runs a statement on a fresh row. Returns its first value, or the SQLSTATE of its failure. */
  private static String answer(Connection connection, String sql, Integer value)
      throws SQLException {
    execute(connection, "DELETE FROM item");
    execute(connection, "INSERT INTO item VALUES (1, true, '2026-01-31 00:00')");
    try (PreparedStatement statement = connection.prepareStatement(sql)) {
      if (value != null) {
        statement.setInt(1, value);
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

  private static void execute(Connection connection, String sql) throws SQLException {
    try (Statement statement = connection.createStatement()) {
      statement.execute(sql);
    }
  }
}
