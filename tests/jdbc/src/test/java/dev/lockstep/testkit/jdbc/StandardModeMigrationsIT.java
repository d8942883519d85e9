package dev.lockstep.testkit.jdbc;

import static org.assertj.core.api.Assertions.assertThat;

import java.sql.PreparedStatement;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The same migrations in the standard mode, where they must also renew the checks of types. */
@Tag("slow")
final class StandardModeMigrationsIT extends OrdinaryMigrationsIT {
  @Override
  boolean isStandardMode() {
    return true;
  }

  @Test
  @Override
  void unknownTypeDoesNotTurnTextsIntoOtherNumbers() throws Exception {
    sql.run("CREATE TABLE agent (code TEXT)");
    sql.run("INSERT INTO agent VALUES ('007'), ('8'), ('9a'), (''), (NULL)");
    sql.run("ALTER TABLE agent ALTER code TYPE rank_enum");
    assertThat(sql.query("SELECT code FROM agent")).isEqualTo("007, 8, 9a, , null");
  }

  @Test
  void changedTypeIsCheckedAndComputedWith() throws Exception {
    sql.run("CREATE TABLE item (price DECIMAL(4, 2) DEFAULT 1.25, sold BOOLEAN, n BIGINT)");
    sql.run("INSERT INTO item VALUES (9.5, TRUE, 3000000000)");
    sql.assertRefused("ALTER TABLE artist ALTER name TYPE VARCHAR(4)", "22001", "artist.name");
    sql.assertRefused("ALTER TABLE item ALTER n TYPE INT", "22003", "item.n");
    sql.run("ALTER TABLE item ALTER price TYPE DECIMAL(8, 4)");
    assertThat(sql.query("UPDATE item SET price = price + 100.001 RETURNING price = 109.501"))
        .isEqualTo("t");
    sql.run("ALTER TABLE item ALTER price TYPE TEXT, ALTER sold TYPE VARCHAR(5)");
    assertThat(sql.query("SELECT price, sold FROM item")).isEqualTo("109.5010 true");
  }

  @Test
  void statementWithSeveralStepsIsAtomicAndCanBePrepared() throws Exception {
    sql.run("CREATE TABLE a (id SERIAL PRIMARY KEY); CREATE TABLE b (a INT REFERENCES a)");
    sql.run("INSERT INTO a VALUES (1), (2); INSERT INTO b VALUES (1)");
    sql.connection().setAutoCommit(false);
    sql.assertRefused("ALTER TABLE a ADD n INT DEFAULT 1 UNIQUE", "23505", "a.n");
    sql.assertRefused("ALTER TABLE a ADD n INT NOT NULL", "23502", "a.n");
    sql.assertRefused("ALTER TABLE a ADD CHECK (id < 2)", "23514", "a_id_check");
    assertThat(sql.query("INSERT INTO a VALUES (3) RETURNING *")).isEqualTo("3");
    try (PreparedStatement truncate =
        sql.connection().prepareStatement("TRUNCATE a RESTART IDENTITY CASCADE")) {
      truncate.executeUpdate();
    }
    sql.connection().setAutoCommit(true);

    assertThat(sql.query("INSERT INTO a DEFAULT VALUES RETURNING *")).isEqualTo("1");
  }

  @Test
  void viewFollowsTheTypeOfItsColumn() throws Exception {
    sql.run("CREATE VIEW fees AS SELECT fee FROM artist");
    sql.run("ALTER TABLE artist ALTER fee TYPE REAL");
    assertThat(sql.query("SELECT type FROM pragma_table_info('fees')")).isEqualTo("REAL");
  }

  @Test
  void newDefaultsAndKeysAreTyped() throws Exception {
    sql.run("CREATE TABLE item (code TEXT, sold BOOLEAN)");
    sql.run("ALTER TABLE item ALTER sold SET DEFAULT 'yes', ADD PRIMARY KEY (code)");
    assertThat(sql.query("INSERT INTO item (code) VALUES ('a') RETURNING sold = TRUE"))
        .isEqualTo("t");
    sql.assertRefused("INSERT INTO item DEFAULT VALUES", "23502", "code");
    sql.assertRefused("ALTER TABLE item ALTER sold SET DEFAULT 'maybe'", "22P02", "maybe");
  }

  @Test
  void mergeRefusesANewKeyThatIsRoundedToAMatchedOne() throws Exception {
    sql.run("CREATE TABLE m (id INTEGER PRIMARY KEY, v INT); INSERT INTO m VALUES (1, 0)");

    sql.assertRefused(
        "MERGE INTO m USING (VALUES (1), (1.2)) AS s (k) ON m.id = s.k"
            + " WHEN MATCHED THEN UPDATE SET v = 1 WHEN NOT MATCHED THEN INSERT VALUES (s.k, 2)",
        "23505",
        "m.id");
  }

  @ParameterizedTest
  @ValueSource(strings = {"VARCHAR(2)", "CHAR(2)", "NVARCHAR(2)", "CHARACTER VARYING(2)"})
  void mergeRefusesANewKeyThatIsTrimmedToAMatchedOne(String type) throws Exception {
    sql.run("CREATE TABLE m (id " + type + " PRIMARY KEY, v INT) WITHOUT ROWID");
    sql.run("INSERT INTO m VALUES ('ab', 1)");
    String merge =
        "MERGE INTO m USING (VALUES (1), (2)) AS s (v) ON m.v = s.v"
            + " WHEN MATCHED THEN UPDATE SET v = 1 WHEN NOT MATCHED THEN INSERT VALUES ";

    sql.assertRefused(merge + "('ab  ', 2)", "23505", "m.id");
    sql.run(merge + "('a', 2)");

    assertThat(sql.query("SELECT count(*) FROM m")).isEqualTo("2");
  }
}
