package dev.lockstep.testkit.isolation;

import static dev.lockstep.testkit.isolation.Sql.run;
import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.testkit.junit.LockstepExtension;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import javax.sql.DataSource;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * At READ COMMITTED, a commit stores the rows that its writes have produced when they ran. In each
 * test another client writes just before the commit, and the outcome is PostgreSQL's.
 */
final class RowsOfTheCommitIT {
  @RegisterExtension static final LockstepExtension LOCKSTEP = LockstepExtension.oneNode();

  private Connection transaction;
  private Connection auto;

  @BeforeEach
  void connect(DataSource source) throws SQLException {
    auto = source.getConnection();
    transaction = source.getConnection();
    transaction.setAutoCommit(false);
  }

  @AfterEach
  void close() throws SQLException {
    try {
      transaction.close();
    } finally {
      auto.close();
    }
  }

  @Test
  void guardedDebitTakesThePriceThatItsGuardHasSeen() throws SQLException {
    run(
        auto,
        """
        CREATE TABLE price (id INT PRIMARY KEY, cents INT); INSERT INTO price VALUES (1, 10);
        CREATE TABLE account (id INT PRIMARY KEY, balance INT); INSERT INTO account VALUES (1, 100)
        """);
    expect("SELECT cents FROM price WHERE id = 1", "10");
    expect(
        """
        UPDATE account SET balance = balance - (SELECT cents FROM price WHERE id = 1)
        WHERE id = 1 AND balance >= (SELECT cents FROM price WHERE id = 1)
        """,
        "1");

    commitAfter("UPDATE price SET cents = 500");

    assertThat(run(auto, "SELECT balance FROM account")).isEqualTo("90");
  }

  @Test
  void invoiceHasOnlyTheUsageThatIsMarkedAsBilled() throws SQLException {
    run(
        auto,
        """
        CREATE TABLE usage (id INT PRIMARY KEY, customer INT, cents INT, billed BOOLEAN);
        CREATE TABLE invoice (customer INT PRIMARY KEY, cents INT);
        INSERT INTO usage VALUES (1, 1, 10, false), (2, 1, 20, false)
        """);
    String unbilled = " WHERE customer = 1 AND NOT billed";
    expect("INSERT INTO invoice SELECT 1, sum(cents) FROM usage" + unbilled, "1");
    expect("UPDATE usage SET billed = true" + unbilled, "2");

    commitAfter("INSERT INTO usage VALUES (3, 1, 500, false)");

    assertThat(run(auto, "SELECT cents FROM invoice")).isEqualTo("30");
    assertThat(run(auto, "SELECT sum(cents) FROM usage WHERE billed")).isEqualTo("30");
  }

  @Test
  void consumerSkipsNoEvent() throws SQLException {
    run(
        auto,
        """
        CREATE TABLE event (id INT PRIMARY KEY); INSERT INTO event VALUES (1), (2);
        CREATE TABLE consumer (name TEXT PRIMARY KEY, pos INT);
        CREATE TABLE handled (id INT PRIMARY KEY); INSERT INTO consumer VALUES ('mail', 0)
        """);
    expect("UPDATE consumer SET pos = (SELECT max(id) FROM event) WHERE name = 'mail'", "1");
    expect("SELECT id FROM event WHERE id > 0 ORDER BY id", "1 2");
    expect("INSERT INTO handled VALUES (1), (2)", "2");

    commitAfter("INSERT INTO event VALUES (3)");

    assertThat(run(auto, "SELECT pos, (SELECT max(id) FROM handled) FROM consumer"))
        .isEqualTo("2=2");
  }

  @Test
  void valueFromJoinInParenthesesIsStoredAsShown() throws SQLException {
    run(
        auto,
        """
        CREATE TABLE product (id INT PRIMARY KEY, tax INT, price INT);
        CREATE TABLE tax (id INT PRIMARY KEY, cents INT);
        CREATE TABLE line (id INT PRIMARY KEY, basket INT, cents INT);
        INSERT INTO product VALUES (1, 1, 100); INSERT INTO tax VALUES (1, 10)
        """);
    String total = "SELECT sum(cents) FROM line WHERE basket = 7";
    expect(
        """
        INSERT INTO line SELECT 1, 7, p.price + t.cents
        FROM (product p JOIN tax t ON t.id = p.tax) WHERE p.id = 1
        """,
        "1");
    expect(total, "110");

    commitAfter("UPDATE product SET price = 900 WHERE id = 1");

    assertThat(run(auto, total)).isEqualTo("110");
  }

  @Test
  void randomPickIsStoredAsShown() throws SQLException {
    run(
        auto,
        """
        CREATE TABLE voucher (id INT PRIMARY KEY, owner TEXT);
        INSERT INTO voucher SELECT g, NULL FROM generate_series(1, 200) g
        """);
    String ofAnn = "SELECT id FROM voucher WHERE owner = 'ann'";
    expect(
        """
        UPDATE voucher SET owner = 'ann'
        WHERE id = (SELECT id FROM voucher WHERE owner IS NULL ORDER BY random() LIMIT 1)
        """,
        "1");
    String shown = run(transaction, ofAnn);
    run(auto, "UPDATE voucher SET owner = 'bob' WHERE id < 100 AND id <> " + shown);

    commitAfter("INSERT INTO voucher SELECT -g, NULL FROM generate_series(1, 50) g");

    assertThat(run(auto, ofAnn)).isEqualTo(shown);
  }

  @Test
  void newIndexDoesNotChangeWhichRowGetsWhichNumber() throws SQLException {
    run(
        auto,
        """
        CREATE TABLE doc (id INT PRIMARY KEY, batch INT, name TEXT, no BIGINT);
        CREATE SEQUENCE doc_no;
        INSERT INTO doc VALUES (1, 1, 'c', NULL), (2, 1, 'b', NULL), (3, 1, 'a', NULL)
        """);
    String numbers = "SELECT id, no FROM doc WHERE batch = 1 ORDER BY id";
    expect("UPDATE doc SET no = nextval('doc_no') WHERE batch = 1", "3");
    expect(numbers, "1=1 2=2 3=3");

    commitAfter("CREATE INDEX CONCURRENTLY doc_name ON doc (batch, name)");

    assertThat(run(auto, numbers)).isEqualTo("1=1 2=2 3=3");
  }

  @Test
  void textOfTwoStatementsKeepsTheJobThatItHasClaimed() throws SQLException {
    run(
        auto,
        """
        CREATE TABLE job (id INT PRIMARY KEY, urgency INT, worker TEXT);
        CREATE TABLE claim (worker TEXT); INSERT INTO job VALUES (1, 1, NULL)
        """);
    String ofAnn = "SELECT id FROM job WHERE worker = 'ann'";
    expect(
        """
        UPDATE job SET worker = 'ann'
        WHERE id = (SELECT id FROM job WHERE worker IS NULL ORDER BY urgency DESC LIMIT 1);
        INSERT INTO claim VALUES ('ann')
        """,
        "1");
    expect(ofAnn, "1");

    commitAfter("INSERT INTO job VALUES (2, 9, NULL)");

    assertThat(run(auto, ofAnn)).isEqualTo("1");
  }

  @Test
  void procedureThatHasFoundNoRowChangesNone() throws SQLException {
    run(
        auto,
        """
        CREATE TABLE purchase (id INT PRIMARY KEY, state TEXT);
        CREATE PROCEDURE refund(which INT) LANGUAGE plpgsql AS $$ BEGIN
          UPDATE purchase SET state = 'refunded' WHERE id = which AND state = 'paid'; END $$;
        INSERT INTO purchase VALUES (1, 'new')
        """);
    run(transaction, "CALL refund(1)");
    expect("SELECT state FROM purchase", "new");

    commitAfter("UPDATE purchase SET state = 'paid'");

    assertThat(run(auto, "SELECT state FROM purchase")).isEqualTo("paid");
  }

  @Test
  void listedKeyThatMatchesOnlyLaterIsLeftAlone() throws SQLException {
    run(
        auto,
        """
        CREATE TABLE purchase (id INT PRIMARY KEY, state TEXT);
        INSERT INTO purchase VALUES (1, 'paid'), (2, 'new')
        """);
    expect("UPDATE purchase SET state = 'shipped' WHERE id IN (1, 2) AND state = 'paid'", "1");

    commitAfter("UPDATE purchase SET state = 'paid' WHERE id = 2");

    assertThat(run(auto, "SELECT * FROM purchase ORDER BY id")).isEqualTo("1=shipped 2=paid");
  }

  @Test
  void keyThatBatchHasMissedIsLeftAlone() throws SQLException {
    run(auto, "CREATE TABLE cache (id INT PRIMARY KEY, n INT); INSERT INTO cache VALUES (1, 1)");
    try (PreparedStatement batch = transaction.prepareStatement("DELETE FROM cache WHERE id = ?")) {
      for (int id = 1; id <= 2; id++) {
        batch.setInt(1, id);
        batch.addBatch();
      }
      assertThat(batch.executeBatch()).containsExactly(1, 0);
    }

    commitAfter("INSERT INTO cache VALUES (2, 2)");

    assertThat(run(auto, "SELECT * FROM cache")).isEqualTo("2=2");
  }

  @Test
  void countMayChangeAfterInsertWithFromInItsLiteral() throws SQLException {
    run(auto, "CREATE TABLE visit (id SERIAL PRIMARY KEY, who TEXT)");
    expect("INSERT INTO visit (who) VALUES ('Mail from Ann')", "1");
    expect("SELECT count(*) FROM visit", "1");

    commitAfter("INSERT INTO visit (who) VALUES ('Bob')");

    assertThat(run(auto, "SELECT * FROM visit ORDER BY id")).isEqualTo("1=Mail from Ann 2=Bob");
  }

  @Test
  void countMayChangeAfterUpsertWithIsDistinctFrom() throws SQLException {
    run(auto, "CREATE TABLE item (id INT PRIMARY KEY, name TEXT)");
    expect(
        """
        INSERT INTO item VALUES (1, 'a') ON CONFLICT (id)
        DO UPDATE SET name = excluded.name WHERE item.name IS DISTINCT FROM excluded.name
        """,
        "1");
    expect("SELECT count(*) FROM item", "1");

    commitAfter("INSERT INTO item VALUES (2, 'b')");

    assertThat(run(auto, "SELECT * FROM item ORDER BY id")).isEqualTo("1=a 2=b");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          UPDATE memo SET n = 1                 | ALTER TABLE memo RENAME note TO note_old
          SELECT note FROM memo FOR UPDATE      | ALTER TABLE memo RENAME note TO note_old
          INSERT INTO memo (id, mood) VALUES (2, 'b') | ALTER TYPE mood RENAME VALUE 'b' TO 'c'
          """)
  void rowsDoNotOutliveTheDefinitionOfTheirColumns(String write, String definition)
      throws SQLException {
    run(
        auto,
        """
        CREATE TYPE mood AS ENUM ('a', 'b');
        CREATE TABLE memo (id INT PRIMARY KEY, mood mood, n INT, note TEXT);
        INSERT INTO memo VALUES (1, 'a', 0, 'old')
        """);
    run(transaction, write);
    run(auto, definition);

    // A text that still means the same runs again, and no other is stored.
    assertThat(Sql.outcome(transaction, "commit"))
        .isEqualTo(write.startsWith("UPDATE") ? "ok" : "40001");
    assertThat(run(auto, "SELECT id, n FROM memo"))
        .isEqualTo(write.startsWith("UPDATE") ? "1=1" : "1=0");
  }

  @Test
  void rowThatItsOwnCascadeHasMetKeepsItsOtherValues() throws SQLException {
    run(
        auto,
        """
        CREATE TABLE folder (id INT PRIMARY KEY, parent TEXT REFERENCES folder (code) ON UPDATE CASCADE,
          code TEXT UNIQUE, n INT);
        INSERT INTO folder VALUES (1, NULL, 'a', 0), (2, 'a', 'b', 0)
        """);
    expect("UPDATE folder SET code = upper(code), n = n + 1", "2");

    transaction.commit();

    assertThat(run(auto, "SELECT parent, code, n FROM folder WHERE id = 2")).isEqualTo("A=B=1");
  }

  @Test
  void firstCommitOfConnectionFiresDeferredTriggerOnce() throws SQLException {
    run(
        auto,
        """
        CREATE TABLE rate (factor INT); INSERT INTO rate VALUES (2);
        CREATE TABLE item (worth INT); CREATE TABLE audit (worth INT);
        CREATE FUNCTION audited() RETURNS trigger LANGUAGE plpgsql
          AS $$ BEGIN INSERT INTO audit VALUES (NEW.worth); RETURN NULL; END $$;
        CREATE CONSTRAINT TRIGGER auditing AFTER INSERT ON item INITIALLY DEFERRED
          FOR EACH ROW EXECUTE FUNCTION audited()
        """);
    expect("INSERT INTO item SELECT factor FROM rate", "1");

    commitAfter("UPDATE rate SET factor = 9");

    assertThat(run(auto, "SELECT worth FROM audit")).isEqualTo("2");
  }

  private void expect(String sql, String outcome) throws SQLException {
    assertThat(run(transaction, sql)).as(sql).isEqualTo(outcome);
  }

  private void commitAfter(String writeOfAnother) throws SQLException {
    run(auto, writeOfAnother);
    transaction.commit();
  }
}
