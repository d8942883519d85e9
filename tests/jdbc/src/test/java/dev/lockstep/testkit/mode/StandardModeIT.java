package dev.lockstep.testkit.mode;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.testkit.junit.LockstepExtension;
import java.math.BigDecimal;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.Savepoint;
import java.sql.Statement;
import java.time.LocalDateTime;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Definitions, parameters and results in the standard mode, through the driver. */
@Tag("slow")
final class StandardModeIT {
  @RegisterExtension static final LockstepExtension LOCKSTEP = LockstepExtension.oneNode();

  private TypedSession sql;

  @BeforeEach
  void createAccounts(Connection connection) throws SQLException {
    sql = new TypedSession(connection);
    sql.run(
        """
        CREATE TABLE account (id SERIAL PRIMARY KEY, code VARCHAR(3), active BOOLEAN DEFAULT 'true',
          balance DECIMAL(10,2) DEFAULT 0.295 CHECK (balance >= 0), due DATE);
        INSERT INTO account (due) VALUES ('2026-3-15'), (NULL)
        """);
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void computedColumnsAreExactAndHaveTheirTypes(boolean autoCommit) throws SQLException {
    sql.connection().setAutoCommit(autoCommit);

    assertThat(
            sql.run(
                "UPDATE account SET balance = balance - ? WHERE id = 1 RETURNING balance * 2",
                new BigDecimal("0.10")))
        .containsExactly("0.40");
    assertThat(
            sql.run(
                "SELECT sum(balance), max(due) + 7, count(*) > 1 FROM account WHERE active = ?",
                true))
        .containsExactly("0.50 2026-03-22 true");
    assertThat(
            sql.run(
                "SELECT id / ? FROM account WHERE due = ? FOR UPDATE",
                new BigDecimal("2"),
                LocalDateTime.of(2026, 3, 15, 0, 0)))
        .containsExactly("0.5");
  }

  @Test
  void longValuesAreLimitedAfterTheirRewriting() throws SQLException {
    String insert = "INSERT INTO account (due) VALUES (%1$s), (%1$s)";
    for (String constant : List.of("DATE '2026-03-15'", "CAST('2026-03-15' AS DATE)")) {
      String mixed = insert.formatted(constant) + ", (CURRENT_DATE)".repeat(13_000);
      TypedSession.assertFails("54001", () -> sql.run(mixed));
    }

    sql.run(insert.formatted("NULL") + ", (DATE '2026-03-15')".repeat(13_000));

    assertThat(sql.run("SELECT count(*) FROM account")).containsExactly("13004");
  }

  @Test
  void parametersAreRoundedAlsoWhenKeysAreReturned() throws SQLException {
    try (PreparedStatement insert =
        sql.connection()
            .prepareStatement(
                "INSERT INTO account (balance) VALUES (?)", Statement.RETURN_GENERATED_KEYS)) {
      for (String amount :
          List.of("11.8881", "3.33333333333333333333333", "0.004999999999999999")) {
        insert.setBigDecimal(1, new BigDecimal(amount));
        insert.addBatch();
      }
      insert.executeBatch();
      assertThat(insert.getParameterMetaData().getScale(1)).isEqualTo(2);

      for (String amount : List.of("1", "1e8")) {
        insert.setString(1, amount);
        insert.addBatch();
      }
      TypedSession.assertFails("22003", insert::executeBatch).hasMessageContaining("entry 2");
    }
    assertThat(sql.run("SELECT balance FROM account WHERE id > 2"))
        .containsExactly("11.89", "3.33", "0.00");
  }

  @Test
  void refusalsNameTheColumnAndTheCause() {
    sql.assertRefused("22001", "INSERT OR IGNORE INTO account (code) VALUES (?)", "eighteen")
        .hasMessage(
            "'eighteen' does not fit column account.code of type VARCHAR(3): the text has 8"
                + " characters");
    sql.assertRefused("22008", "UPDATE account SET due = '2026-02-' || 30")
        .hasMessageContaining("account.due");
    sql.assertRefused("23514", "UPDATE account SET balance = -1")
        .hasMessageContaining("balance >= 0");
    sql.assertRefused("42703", "DELETE FROM account WHERE \"deletedAt\" IS NOT NULL");
    sql.assertRefused("22008", "CREATE TABLE t (day DATE DEFAULT '2026-02-30')");
    sql.assertRefused("0AL01", "CREATE TABLE t (mail TEXT, small TEXT AS (lower(mail)))");
    sql.assertRefused("22023", "ALTER DATABASE SET sql_mode = sqlite");
  }

  @Test
  void boundZoneEntersTheLogAsItsOffsets() throws SQLException {
    String update =
        "UPDATE account SET code = to_char(due AT TIME ZONE ?, ?) WHERE id = 1 RETURNING code";

    assertThat(sql.run(update, "Asia/Tokyo", "HH24")).containsExactly("09");
    assertThat(sql.run(update, "America/New_York", "HH24")).containsExactly("20");
    sql.assertRefused("22023", update, "Nowhere", "HH24");
  }

  @Test
  void javaFunctionsTakeBoundValues() throws SQLException {
    assertThat(
            sql.run(
                "SELECT to_char(to_timestamp(? / 1000) + make_interval(days => ?), 'DD'), ? ~ ?,"
                    + " split_part(?, ',', ?)",
                1_770_000_000_000L,
                3,
                "ab",
                "^a",
                "a,b",
                2))
        .containsExactly("05 true b");
  }

  @Test
  void sumHasMoreDigitsThanItsTerms() throws SQLException {
    sql.run("CREATE TABLE ledger (x NUMERIC(38,2))");
    sql.run("INSERT INTO ledger VALUES (9000000000000.25), (8000000000000.50)");

    assertThat(sql.run("SELECT sum(x) FROM ledger")).containsExactly("17000000000000.75");
    assertThat(sql.run("SELECT round(sum(x)) FROM ledger")).containsExactly("17000000000001");
  }

  @Test
  void nullSortsLastAsTheMetadataSays() throws SQLException {
    assertThat(sql.run("SELECT id FROM account ORDER BY due")).containsExactly("1", "2");
    assertThat(sql.connection().getMetaData().nullsAreSortedHigh()).isTrue();
  }

  @Test
  void booleansAndDecimalsThatBecomeTextsKeepTheirSpelling() throws SQLException {
    BigDecimal price = new BigDecimal("1.50");

    assertThat(
            sql.run(
                "SELECT ? || '?' || ?, CAST(? AS text), ?::varchar, '' || ?::int, ? | 2",
                true,
                price,
                false,
                price,
                price,
                true))
        .containsExactly("true?1.50 false 1.50 2 3");
  }

  @Test
  void keysAreNumberedOrRequired() throws SQLException {
    sql.run(
        """
        CREATE TABLE a (id BIGINT NOT NULL AUTO_INCREMENT, PRIMARY KEY (id));
        CREATE TABLE b (x TEXT, y, PRIMARY KEY (x, y));
        CREATE SEQUENCE numbers START WITH 7;
        CREATE TABLE c (id BIGINT PRIMARY KEY DEFAULT nextval('numbers'))
        """);

    assertThat(sql.run("INSERT INTO a DEFAULT VALUES RETURNING id")).containsExactly("1");
    sql.assertRefused("23502", "INSERT INTO b VALUES ('x', NULL)");
    assertThat(sql.run("INSERT INTO c DEFAULT VALUES RETURNING id")).containsExactly("7");
    assertThat(sql.run("SELECT nextval('numbers')")).containsExactly("8");
  }

  @Test
  void addedColumnsAndConstraintsAreTyped() throws SQLException {
    sql.run(
        """
        ALTER TABLE account ADD fee DECIMAL(4,1) NOT NULL DEFAULT -0.05, ADD seen TIMESTAMP(0) WITH TIME ZONE DEFAULT now();
        ALTER TABLE account ADD net DECIMAL(12,2) AS (balance + fee);
        ALTER TABLE account ADD CONSTRAINT covered CHECK (balance + fee >= 0.2);
        ALTER TABLE account RENAME fee TO cost;
        ALTER TABLE account DROP code;
        UPDATE account SET seen = '2026-01-01 12:00:00.6+02'
        """);

    assertThat(sql.run("SELECT DISTINCT cost, net, seen AT TIME ZONE 'UTC' FROM account"))
        .containsExactly("-0.1 0.20 2026-01-01 10:00:01.0");
    sql.assertRefused("23514", "UPDATE account SET cost = -0.2").hasMessageContaining("covered");
  }

  @Test
  void tableFromAQueryAndReplayedDefinitionKeepTheTypes() throws SQLException {
    sql.run("CREATE TABLE copy AS SELECT due, balance * 3 AS triple FROM account WHERE id = 1");
    assertThat(sql.run("SELECT due + 1, triple FROM copy")).containsExactly("2026-03-16 0.90");

    String query = "SELECT sql FROM sqlite_schema AS stored_schema WHERE name = 'account'";
    String definition = sql.run(query).get(0);
    sql.run("DROP TABLE account; " + definition);
    assertThat(sql.run(query)).containsExactly(definition);
  }

  @Test
  void typesCannotChangeUnderViewsAndTriggers() throws SQLException {
    sql.run(
        """
        CREATE TABLE audit (amount DECIMAL(10,2));
        CREATE TRIGGER audited AFTER UPDATE ON account BEGIN INSERT INTO audit VALUES (new.balance / 7); END;
        CREATE VIEW doubled AS SELECT balance * 2 AS total FROM (SELECT 1), main.account;
        CREATE VIEW summed AS SELECT sum(total), 1 AS other FROM doubled ORDER BY 1, other;
        CREATE TABLE total (x); CREATE TABLE other (x)
        """);

    sql.assertRefused("2BP01", "DROP TABLE account").hasMessageContaining("view doubled");
    sql.assertRefused("2BP01", "DROP VIEW doubled; CREATE VIEW doubled AS SELECT 0.0001 AS total");
    sql.assertRefused("2BP01", "DROP TABLE audit; CREATE TABLE audit (amount DECIMAL(10,4))")
        .hasMessageContaining("trigger audited");
  }

  @Test
  void typeChangeRecompilesTheExpressionsOnItsColumn() throws SQLException {
    sql.run(
        """
        CREATE TABLE item (item INT, name TEXT, pieces INT);
        CREATE VIEW names AS SELECT name FROM item;
        CREATE INDEX by_name ON item (lower(name));
        CREATE UNIQUE INDEX pairs ON item (pieces / 2)
        """);
    sql.run("ALTER TABLE item ALTER item TYPE BIGINT");

    sql.run("ALTER TABLE item ALTER pieces TYPE DECIMAL(10,2)");
    sql.run("INSERT INTO item (pieces) VALUES (2), (3)");
    sql.assertRefused("23505", "INSERT INTO item (pieces) VALUES (3)")
        .hasMessageContaining("pairs");
  }

  @Test
  void everyQueryOfAReadOnlyTransactionHasItsTypes() throws SQLException {
    sql.connection().setReadOnly(true);
    sql.connection().setAutoCommit(false);
    String query = "SELECT sum(balance), count(*) > 1 FROM account";

    assertThat(sql.run(query)).containsExactly("0.60 true");
    assertThat(sql.run(query)).containsExactly("0.60 true");
  }

  @Test
  void transactionIsLostIfATypeChangesBeforeItsCommit(Connection other) throws SQLException {
    sql.run("CREATE TABLE rate (value DECIMAL(10,2))");
    sql.connection().setAutoCommit(false);
    sql.run("INSERT INTO rate VALUES (1.2345)");

    new TypedSession(other).run("DROP TABLE rate; CREATE TABLE rate (value DECIMAL(10,4))");

    TypedSession.assertFails("40001", sql.connection()::commit);
  }

  @Test
  void transactionWritesBetweenItsOwnDefinitionsAndRollbacks() throws SQLException {
    sql.connection().setAutoCommit(false);
    sql.run("UPDATE account SET balance = 1");
    Savepoint before = sql.connection().setSavepoint();
    sql.run("CREATE TABLE rate (value DECIMAL(10,2))");
    sql.run("INSERT INTO rate VALUES (1)");
    sql.connection().rollback(before);
    sql.run("UPDATE account SET balance = balance / 3");
    sql.connection().commit();

    assertThat(sql.run("SELECT DISTINCT balance FROM account")).containsExactly("0.33");
  }

  @Test
  void entriesOfABatchSeeTheDefinitionsBeforeThem() throws SQLException {
    try (Statement batch = sql.connection().createStatement()) {
      batch.addBatch("DROP TABLE account");
      batch.addBatch("CREATE TABLE IF NOT EXISTS account (balance DECIMAL(10,4))");
      batch.addBatch("INSERT INTO account (balance) VALUES (1.2345)");
      assertThat(batch.executeBatch()).containsExactly(0, 0, 1);
    }

    assertThat(sql.run("SELECT balance FROM account")).containsExactly("1.2345");
  }

  @Test
  void writersOfDifferentRowsDoNotWaitForEachOther(Connection other) throws SQLException {
    String payment = "UPDATE account SET balance = balance - ? WHERE id = ?";
    sql.connection().setAutoCommit(false);
    other.setAutoCommit(false);

    sql.run(payment, new BigDecimal("0.1"), 1);
    new TypedSession(other).run(payment, new BigDecimal("0.2"), new BigDecimal("2"));
    other.commit();
    sql.connection().commit();

    assertThat(sql.run("SELECT balance FROM account")).containsExactly("0.20", "0.10");
  }
}
