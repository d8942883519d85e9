package dev.lockstep.testkit.jdbc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lockstep.jdbc.LockstepDataSource;
import dev.lockstep.testkit.junit.LockstepExtension;
import java.math.BigDecimal;
import java.sql.CallableStatement;
import java.sql.Connection;
import java.sql.DatabaseMetaData;
import java.sql.Date;
import java.sql.DriverManager;
import java.sql.JDBCType;
import java.sql.ParameterMetaData;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Types;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.StringJoiner;
import javax.sql.PooledConnection;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class CallableStatementIT {
  @RegisterExtension static final LockstepExtension LOCKSTEP = LockstepExtension.oneNode();

  private static final String SCHEMA =
      """
      CREATE TABLE account (id int PRIMARY KEY, balance numeric(10, 2));
      INSERT INTO account VALUES (1, 100), (2, 5);
      CREATE PROCEDURE pay(who int, amount numeric, OUT rest numeric) LANGUAGE plpgsql AS $$
      BEGIN
        UPDATE account SET balance = balance - amount WHERE id = who
          RETURNING balance INTO STRICT rest;
        IF rest < 0 THEN RAISE 'account % is overdrawn', who; END IF;
      END $$;
      CREATE PROCEDURE credit(who int, amount numeric DEFAULT 1) LANGUAGE sql
        AS 'UPDATE account SET balance = balance + amount WHERE id = who';
      CREATE FUNCTION twice(n int) RETURNS int LANGUAGE sql AS 'SELECT 2 * n';
      CREATE FUNCTION above(low numeric) RETURNS TABLE (who int) LANGUAGE sql
        AS 'SELECT id FROM account WHERE balance > low ORDER BY id';
      CREATE PROCEDURE postpone(OUT note text, days int[], INOUT due date) LANGUAGE plpgsql
        AS $$ BEGIN due := due + days[2]; RAISE NOTICE 'postponed'; END $$;
      CREATE FUNCTION divide(OUT whole int, a int, b int, OUT rest int) LANGUAGE sql
        AS 'SELECT a / b, a % b';
      COMMENT ON PROCEDURE pay IS 'Charges an account'
      """;

  private Connection connection;

  @BeforeEach
  void createRoutines() throws SQLException {
    connection = DriverManager.getConnection(LOCKSTEP.jdbcUrl());
    connection.createStatement().execute(SCHEMA);
  }

  @AfterEach
  void close() throws SQLException {
    connection.close();
  }

  @Test
  void setterChoosesAmongOverloads() throws SQLException {
    connection
        .createStatement()
        .execute("CREATE FUNCTION twice(t text) RETURNS text RETURN t || t");

    try (CallableStatement call = connection.prepareCall("{? = call twice(?)}")) {
      call.registerOutParameter(1, Types.OTHER);
      call.setInt(2, 21);
      call.execute();
      assertThat(call.getString(1)).isEqualTo("42");
      call.setString(2, "21");
      call.execute();
      assertThat(call.getString(1)).isEqualTo("2121");
    }
    try (ResultSet functions = connection.getMetaData().getFunctions(null, null, "twice")) {
      assertThat(rows(functions, "SPECIFIC_NAME"))
          .hasSize(2)
          .doesNotHaveDuplicates()
          .allMatch(name -> name.startsWith("twice_"));
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "{call pay(?, ?, ?)}",
        "CALL public.pay(?, ?, ?);",
        "/* c */ { CALL \"pay\"({fn abs(?)}, amount => ?, rest := ?) }"
      })
  void outParameterIsNoResultSet(String sql) throws SQLException {
    CallableStatement call = connection.prepareCall(sql);
    call.setInt(1, 1);
    call.setBigDecimal(2, new BigDecimal("0.25"));
    call.registerOutParameter(3, Types.NUMERIC);

    assertThat(call.execute()).isFalse();
    assertThat(call.getMoreResults()).isFalse();
    assertThat(call.getUpdateCount()).isEqualTo(-1);
    assertThat(call.getBigDecimal(3)).isEqualByComparingTo("99.75");
    assertThat(call.executeUpdate()).isZero();
    assertThat(call.getBigDecimal("rest")).isEqualByComparingTo("99.5");
  }

  @Test
  void parametersAreNamedInAnyOrder() throws SQLException {
    CallableStatement call = connection.prepareCall("{call pay(?, ?, ?)}");
    call.registerOutParameter("rest", Types.NUMERIC);
    call.setInt("AMOUNT", 2);
    call.setInt("who", 1);

    call.execute();

    assertThat(call.getInt("rest")).isEqualTo(98);
    assertState(() -> call.setInt("fourth", 1), "07009");
  }

  @Test
  void inOutNullAndNoticeComeBack() throws SQLException {
    CallableStatement call = connection.prepareCall("{call postpone(?, ARRAY[1, ?], ?)}");
    call.registerOutParameter(1, Types.VARCHAR);
    call.setInt(2, 3);
    call.setObject(3, LocalDate.of(2026, 1, 31));
    call.registerOutParameter(3, JDBCType.DATE);

    call.execute();

    assertThat(call.getObject(3)).isEqualTo(Date.valueOf("2026-02-03"));
    assertThat(call.getString(1)).isNull();
    assertThat(call.wasNull()).isTrue();
    assertThat(call.getWarnings().getMessage()).contains("postponed");
  }

  @ParameterizedTest
  @ValueSource(strings = {"{? = call twice(?)}", "{?=call abs(-2 * ?)}"})
  void firstMarkerIsTheFunctionsResult(String sql) throws SQLException {
    CallableStatement call = connection.prepareCall(sql);
    call.registerOutParameter(1, Types.INTEGER);
    call.setInt(2, 21);

    call.execute();

    assertThat(call.getInt(1)).isEqualTo(42);
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void escapeAlsoCallsFunctions(boolean autoCommit) throws SQLException {
    connection.setAutoCommit(autoCommit);
    CallableStatement call = connection.prepareCall("{call divide(?, 17, ?, ?)}");
    call.registerOutParameter(1, Types.INTEGER);
    call.setInt(2, 5);
    call.registerOutParameter(3, Types.INTEGER);

    call.execute();

    assertThat(List.of(call.getObject(1), call.getObject(3))).containsExactly(3, 2);
    assertThat(rows(connection.prepareCall("{call above(0)}").executeQuery(), "who"))
        .containsExactly("1", "2");
  }

  @Test
  void batchRunsOnAPooledConnection() throws SQLException {
    LockstepDataSource source = new LockstepDataSource();
    source.setUrl(LOCKSTEP.jdbcUrl());
    PooledConnection pooled = source.getPooledConnection();
    try (CallableStatement call = pooled.getConnection().prepareCall("{call credit(?)}")) {
      for (int who : List.of(1, 2, 2)) {
        call.setInt(1, who);
        call.addBatch();
      }
      assertThat(call.executeBatch()).hasSize(3);
    } finally {
      pooled.close();
    }

    assertThat(
            rows(
                connection.prepareCall("SELECT * FROM account ORDER BY id").executeQuery(),
                "balance"))
        .containsExactly("101.00", "7.00");
  }

  @Test
  void failedCallLeavesNoOldValues() throws SQLException {
    CallableStatement call = connection.prepareCall("{call pay(2, 3, ?)}");
    call.registerOutParameter(1, Types.NUMERIC);
    call.execute();

    assertState(call::execute, "P0001");
    assertThatThrownBy(() -> call.getInt(1)).hasMessageContaining("no OUT values");
  }

  @Test
  void unregisteredOutParameterShiftsNoValue() throws SQLException {
    CallableStatement call = connection.prepareCall("{call divide(17, 5, ?)}");
    call.registerOutParameter(1, Types.INTEGER);
    call.execute();

    assertThatThrownBy(() -> call.getInt(1)).hasMessageContaining("has 2 OUT parameters");
  }

  @Test
  void mistakesAreNamed() throws SQLException {
    assertState(connection.prepareCall("{call missing}")::execute, "42883");
    assertState(connection.prepareCall("{call pay(1,, 2)}")::execute, "42601");
    assertState(connection.prepareCall("CALL twice(1)")::execute, "42809");
    assertThatThrownBy(connection.prepareCall("{call pay(1, 1, ?)}")::execute)
        .hasMessage("parameter 1 of 1 has no value");
  }

  @Test
  void metadataDescribesRoutines() throws SQLException {
    DatabaseMetaData meta = connection.getMetaData();
    String[] columns = {"ORDINAL_POSITION", "COLUMN_NAME", "COLUMN_TYPE", "DATA_TYPE"};

    assertThat(rows(meta.getProcedures(null, null, "p%"), "PROCEDURE_NAME", "REMARKS"))
        .containsExactly("pay Charges an account", "postpone null");
    assertThat(rows(meta.getProcedureColumns(null, "public", "postpone", null), columns))
        .containsExactly("1 note 4 12", "2 days 1 2003", "3 due 2 91");
    assertThat(rows(meta.getFunctions(null, null, "ab%"), "FUNCTION_NAME", "FUNCTION_TYPE"))
        .containsExactly("above 2");
    assertThat(rows(meta.getFunctionColumns(null, null, "twice", "%"), columns))
        .containsExactly("0 returnValue 4 4", "1 n 1 4");
    assertThat(rows(meta.getFunctionColumns(null, null, "above", "%"), columns))
        .containsExactly("1 low 1 2", "2 who 3 4");
  }

  @Test
  void markersHaveTheDeclaredModesAndTypes() throws SQLException {
    ParameterMetaData markers =
        connection.prepareCall("{call postpone(?, NULL, ?)}").getParameterMetaData();

    assertThat(markers.getParameterMode(1)).isEqualTo(ParameterMetaData.parameterModeOut);
    assertThat(markers.getParameterMode(2)).isEqualTo(ParameterMetaData.parameterModeInOut);
    assertThat(markers.getParameterType(2)).isEqualTo(Types.DATE);
  }

  private static void assertState(ThrowingCallable work, String state) {
    assertThatThrownBy(work).hasFieldOrPropertyWithValue("SQLState", state);
  }

  private static List<String> rows(ResultSet result, String... columns) throws SQLException {
    List<String> rows = new ArrayList<>();
    while (result.next()) {
      StringJoiner row = new StringJoiner(" ");
      for (String column : columns) {
        row.add(result.getString(column));
      }
      rows.add(row.toString());
    }
    return rows;
  }
}
