package dev.lockstep.testkit.jdbc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lockstep.testkit.junit.LockstepExtension;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.Timestamp;
import java.util.Calendar;
import java.util.TimeZone;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** A new database gives PostgreSQL's answers to a URL without properties. */
final class PlainUrlIT {
  private static final TimeZone HOME = TimeZone.getDefault();

  @RegisterExtension
  static final LockstepExtension NODE = LockstepExtension.oneNode().keepingData();

  private SqlSession sql;

  @BeforeEach
  void connectFromBerlin() throws SQLException {
    TimeZone.setDefault(TimeZone.getTimeZone("Europe/Berlin"));
    sql = SqlSession.open(NODE.jdbcUrl());
  }

  @AfterEach
  void disconnect() throws SQLException {
    TimeZone.setDefault(HOME);
    sql.close();
  }

  @Test
  void valuesAreExactAndChecked() throws SQLException {
    sql.run(
        "CREATE TABLE bill (id SERIAL PRIMARY KEY, total DECIMAL(10,2), due DATE)",
        "INSERT INTO bill (total, due) VALUES (10.00, '2026-03-15')");

    assertThat(sql.query("SELECT id, round(total / 4, 2), due + 7 FROM bill"))
        .isEqualTo("1 2.50 2026-03-22");
    sql.assertRefused("INSERT INTO bill (due) VALUES ('2026-02-30')", "22008", "2026-02-30");
  }

  @Test
  void halfOfATransferNeverCommits() throws SQLException {
    sql.run(
        "CREATE TABLE account (id INT PRIMARY KEY, cents INT CHECK (cents >= 0))",
        "INSERT INTO account VALUES (1, 100), (2, 0)");
    sql.connection().setAutoCommit(false);
    sql.run("UPDATE account SET cents = cents + 500 WHERE id = 2");
    sql.assertRefused("UPDATE account SET cents = cents - 500 WHERE id = 1", "23514", "cents");

    assertThatThrownBy(sql.connection()::commit).hasFieldOrPropertyWithValue("SQLState", "25P02");
    assertThat(sql.query("SELECT cents FROM account ORDER BY id")).isEqualTo("100, 0");
  }

  @Test
  void saleAfterMidnightBelongsToItsLocalDay() throws SQLException {
    sql.run("CREATE TABLE sale (sold TIMESTAMPTZ)");
    Timestamp sold = Timestamp.valueOf("2026-07-01 00:30:00");
    try (PreparedStatement insert =
        sql.connection().prepareStatement("INSERT INTO sale VALUES (?), (?)")) {
      insert.setTimestamp(1, sold);
      insert.setTimestamp(2, sold, Calendar.getInstance());
      insert.execute();
    }

    assertThat(sql.query("SELECT sold::date, count(*) FROM sale GROUP BY sold"))
        .isEqualTo("2026-07-01 2");
  }

  @Test
  void copyOfAJoinKeepsItsColumns() throws SQLException {
    sql.run(
        "CREATE TABLE stock (quantity INT, item INT)",
        "CREATE TABLE price (item INT, cents INT)",
        "CREATE TABLE offer (item INT, quantity INT, cents INT)",
        "INSERT INTO stock VALUES (40, 7)",
        "INSERT INTO price VALUES (7, 199)",
        "INSERT INTO offer SELECT * FROM stock JOIN price USING (item)");

    assertThat(sql.query("SELECT item, quantity, cents FROM offer")).isEqualTo("7 40 199");
  }

  @Test
  void optionsChooseTheZoneToWhichResetReturns() throws SQLException {
    try (SqlSession tokyo = SqlSession.open(NODE.jdbcUrl() + "?options=-c%20TimeZone=Asia/Tokyo")) {
      tokyo.run("SET TIME ZONE 'UTC'", "RESET TIME ZONE");

      assertThat(tokyo.query("SHOW TIME ZONE")).isEqualTo("Asia/Tokyo");
      assertThat(tokyo.query("SELECT TIMESTAMPTZ '2026-01-01 00:00Z'"))
          .isEqualTo("2026-01-01 09:00:00+09");
    }
  }
}
