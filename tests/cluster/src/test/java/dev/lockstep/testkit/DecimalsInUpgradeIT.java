package dev.lockstep.testkit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.lockstep.server.node.OtherVersion;
import dev.lockstep.sql.runtime.FirstFormat;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.StringJoiner;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Columns of 15 digits, before and after the cluster agrees on the format of long decimals. */
final class DecimalsInUpgradeIT {
  private Connection connection;

  @Test
  void oldColumnsKeepTheirMeaningUntilTheyAreWidened(@TempDir Path directory) throws Exception {
    AtomicInteger format = new AtomicInteger(FirstFormat.LONG_DECIMALS - 1);
    try (LocalCluster cluster =
        LocalCluster.start(
            directory,
            1,
            node -> OtherVersion.reading(node, format.get()).withStandardMode(true))) {
      try (Connection before = connect(cluster, "?dialect=postgresql")) {
        connection = before;
        createOldTables();
        statementsNeedNoNewFormat();
      }
      cluster.stop("n1");
      format.incrementAndGet();
      cluster.start("n1");
      await()
          .atMost(Duration.ofMinutes(1))
          .until(() -> cluster.status("n1").values().get("format.agreed").equals("" + format));
      try (Connection after = connect(cluster, "?dialect=postgresql&longQuotients=true");
          Connection released = connect(cluster, "?dialect=postgresql");
          Connection plain = connect(cluster, "")) {
        connection = after;
        oldColumnsRoundQuotients();
        oldAndNewColumnsMeet();
        foreignKeysMatchNoRounding();
        wideningRecompilesWhatUsesTheColumn();
        connection = released;
        quotientsThatWereReadFitOldColumns();
        connection = plain;
        assertThat(run("SELECT 10.00 / 3, max(amount) FROM old"))
            .isEqualTo("3.33333333333333 123456789012345678901234567890.12");
      }
    }
  }

  private void createOldTables() throws SQLException {
    run(
        "CREATE TABLE old (id INT PRIMARY KEY, amount NUMERIC(38,2) UNIQUE CHECK (amount > -5),"
            + " rate NUMERIC(20,10), n NUMERIC)");
    run("CREATE TABLE log (amount NUMERIC(38,2))");
    run("CREATE INDEX positive ON old (id) WHERE amount > 0");
    run("CREATE VIEW small AS SELECT id, amount * 2 AS doubled FROM old WHERE amount < 2");
    run(
        "CREATE TRIGGER logged AFTER UPDATE OF amount ON old WHEN new.amount < 0 BEGIN INSERT INTO"
            + " log VALUES (-1); END");
    run("INSERT INTO old VALUES (1, 1, 1.0834567891, 1), (2, 1234567.89, 1.0834567891, 2)");
  }

  /** A transaction that writes puts its queries into the log. */
  private void statementsNeedNoNewFormat() throws SQLException {
    connection.setAutoCommit(false);
    run("UPDATE old SET n = amount / 3 WHERE amount * rate * rate > 1.17387861384688 AND id = 1");
    assertThat(run("SELECT n FROM old WHERE id = 1")).isEqualTo("0.333333333333333");
    assertThat(run("SELECT amount * rate FROM old ORDER BY amount * rate DESC"))
        .isEqualTo("1337600.962025361999 1.083456789100");
    assertThat(
            run(
                "SELECT round(sum(total), 2), avg(amount), max(amount) FROM (SELECT amount, amount"
                    + " * rate AS total FROM old) AS q WHERE total BETWEEN 1 AND 2000000"))
        .isEqualTo("1337602.05 617284.445 1234567.89");
    assertThat(
            run(
                "SELECT amount::numeric(38,4), coalesce(sum(n * n), 0) > 0 FROM old GROUP BY amount"
                    + " ORDER BY 1 LIMIT 1"))
        .isEqualTo("1.0000 t");
    connection.commit();
    connection.setAutoCommit(true);
    run("ALTER TABLE old ALTER amount TYPE NUMERIC(38,2)");
    run("CREATE TABLE copied AS SELECT amount / 7 AS seventh FROM old");
    fails("22003", "INSERT INTO old (id, amount) VALUES (3, 10000000000000)");
  }

  private void oldColumnsRoundQuotients() throws SQLException {
    assertThat(run("SELECT amount / 3 FROM old WHERE n = amount / 3"))
        .isEqualTo("0.33333333333333333333");
    run(
        "INSERT INTO old (id, rate, n) SELECT 3, q, q FROM (SELECT 1000000 / 3.0 AS q) AS"
            + " quotient");
    run("INSERT INTO old (id, rate, n) SELECT 4, avg(amount / 7), sum(n) FROM old");
    assertThat(run("SELECT rate, n FROM old WHERE id > 2 ORDER BY id"))
        .isEqualTo("333333.3333333330 333333.333333333 88183.4921428571 333335.666666666");
    fails("22003", "UPDATE old SET n = amount * rate WHERE id = 2");
    fails("22003", "INSERT INTO old (id, amount) VALUES (5, 10000000000000)");
  }

  private void quotientsThatWereReadFitOldColumns() throws SQLException {
    for (String query :
        List.of(
            "SELECT 10.00 / 3",
            "SELECT avg(id * id * 1.0) FROM old WHERE id > 1",
            "SELECT extract(epoch FROM timestamp '2026-01-01 10:00:00.123456')")) {
      try (PreparedStatement update = connection.prepareStatement("UPDATE old SET n = ?")) {
        update.setBigDecimal(1, new BigDecimal(run(query)));
        assertThat(update.executeUpdate()).isEqualTo(4);
      }
      assertThat(run("SELECT DISTINCT n FROM old")).isEqualTo(run(query));
    }
  }

  private void oldAndNewColumnsMeet() throws SQLException {
    run("CREATE TABLE wide (amount NUMERIC)");
    run("INSERT INTO wide VALUES (1), (1.00000000000000000001), (0.99999999999999999999)");
    assertThat(run("SELECT wide.amount FROM old JOIN wide ON wide.amount = old.amount"))
        .isEqualTo("1");
    assertThat(run("SELECT wide.amount FROM old JOIN wide USING (amount)")).isEqualTo("1");
    assertThat(run("SELECT count(*) FROM wide NATURAL JOIN old WHERE id = 1 OR id = 2"))
        .isEqualTo("1");
    fails("22003", "SELECT id FROM wide LEFT JOIN old USING (amount)");
    assertThat(run("SELECT count(*) FROM old, wide WHERE id = 1 AND old.amount < wide.amount"))
        .isEqualTo("1");
    assertThat(run("SELECT amount FROM old WHERE id = 1 UNION SELECT amount FROM wide ORDER BY 1"))
        .isEqualTo("0.99999999999999999999 1 1.00000000000000000001");
    fails("22003", "INSERT INTO old (id, n) SELECT 5, amount FROM wide WHERE amount > 1");
    fails("22003", "INSERT INTO copied SELECT * FROM wide");
  }

  private void foreignKeysMatchNoRounding() throws SQLException {
    String almostOne = "1.00000000000000000001";
    run("CREATE TABLE child (amount NUMERIC REFERENCES old (amount))");
    run("INSERT INTO child VALUES (1)");
    fails("22003", "INSERT INTO child VALUES (" + almostOne + ")");
    fails("22003", "ALTER TABLE wide ADD FOREIGN KEY (amount) REFERENCES old (amount)");

    run("CREATE TABLE parent (id NUMERIC PRIMARY KEY)");
    run("CREATE TABLE narrow (parent INT REFERENCES parent)");
    run("INSERT INTO parent VALUES (1)");
    run("INSERT INTO narrow VALUES (1)");
    run("ALTER TABLE parent RENAME id TO code");
    fails("22003", "UPDATE parent SET code = " + almostOne);
    run("ALTER TABLE narrow ALTER parent TYPE NUMERIC");
    fails("23503", "UPDATE parent SET code = " + almostOne);
    run("ALTER TABLE narrow ALTER parent TYPE BIGINT");
    fails("22003", "INSERT INTO parent VALUES (" + almostOne + ")");
    run("DROP TABLE narrow");
    run("INSERT INTO parent VALUES (" + almostOne + ")");
    run("ALTER TABLE child ADD id INT, DROP amount");
  }

  private void wideningRecompilesWhatUsesTheColumn() throws SQLException {
    run("ALTER TABLE old ALTER amount TYPE NUMERIC(38,2)");
    run("UPDATE old SET amount = 123456789012345678901234567890.12 WHERE id = 2");
    fails("23514", "UPDATE old SET amount = -amount WHERE id = 2");
    run("ALTER TABLE old DROP CONSTRAINT old_amount_check");
    run("UPDATE old SET amount = -123456789012345678901234567890.12 WHERE id = 3");
    assertThat(run("SELECT doubled FROM small ORDER BY doubled"))
        .isEqualTo("-246913578024691357802469135780.24 2.00");
    assertThat(run("SELECT count(*) FROM log")).isEqualTo("1");
    assertThat(run("SELECT id FROM old INDEXED BY positive WHERE amount > 0 ORDER BY id"))
        .isEqualTo("1 2");
    assertThat(run("PRAGMA integrity_check")).isEqualTo("ok");
  }

  private static Connection connect(LocalCluster cluster, String properties) throws SQLException {
    return DriverManager.getConnection(cluster.jdbcUrl() + properties);
  }

  private void fails(String sqlState, String sql) {
    assertThatThrownBy(() -> run(sql)).as(sql).hasFieldOrPropertyWithValue("SQLState", sqlState);
  }

  /** Returns all values of the result, row by row. */
  private String run(String sql) throws SQLException {
    StringJoiner values = new StringJoiner(" ");
    try (Statement statement = connection.createStatement()) {
      if (statement.execute(sql)) {
        ResultSet rows = statement.getResultSet();
        while (rows.next()) {
          for (int i = 1; i <= rows.getMetaData().getColumnCount(); i++) {
            values.add(rows.getString(i));
          }
        }
      }
    }
    return values.toString();
  }
}
