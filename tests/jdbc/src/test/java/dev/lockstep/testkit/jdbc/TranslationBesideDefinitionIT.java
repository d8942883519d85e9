package dev.lockstep.testkit.jdbc;

import static dev.lockstep.testkit.jdbc.Clients.run;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lockstep.testkit.LocalCluster;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What a translation holds as a constant is certified like a row that its query has read. */
@Tag("slow")
final class TranslationBesideDefinitionIT {
  private static final String GROSS =
      "CREATE OR REPLACE FUNCTION gross(n int) RETURNS int LANGUAGE sql RETURN ";
  private static final String PRICE = "SELECT gross(net) FROM item";
  private static final String BILL = "INSERT INTO bill VALUES (1)";
  private static final String COLUMNS =
      "SELECT column_name FROM information_schema.columns WHERE table_name = 'item'";
  private static final String TABLES =
      "SELECT count(*) FROM information_schema.tables WHERE table_name = 'other'";

  private static final String SCHEMA =
      """
      CREATE TABLE item (net int);
      CREATE TABLE bill (total int);
      CREATE TABLE tax (rate int);
      CREATE VIEW rate AS SELECT 19 AS percent;
      """;

  private static LocalCluster cluster;

  private final Clients clients = new Clients(cluster);

  @BeforeAll
  static void start(@TempDir Path directory) throws Exception {
    cluster = LocalCluster.start(directory, 3);
    cluster.awaitLeader(Duration.ofMinutes(5));
    try (Connection connection = DriverManager.getConnection(cluster.jdbcUrl())) {
      run(connection, SCHEMA);
    }
  }

  @AfterAll
  static void stop() {
    cluster.close();
  }

  @AfterEach
  void disconnect() throws SQLException {
    clients.close();
  }

  @BeforeEach
  void reset() throws SQLException {
    clients.autocommit(
        """
        DROP TABLE IF EXISTS other; DROP INDEX IF EXISTS by_net; DROP FUNCTION IF EXISTS later;
        DROP TYPE IF EXISTS mood; CREATE TYPE mood AS ENUM ('sad');
        DROP DOMAIN IF EXISTS small; CREATE DOMAIN small AS int;
        CREATE OR REPLACE VIEW rate AS SELECT 19 AS percent;
        DELETE FROM bill; DELETE FROM item; INSERT INTO item VALUES (100);
        DELETE FROM tax; INSERT INTO tax VALUES (19);
        """
            + GROSS
            + "n + 19");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      value = {
        PRICE + "|" + GROSS + "n + 21",
        PRICE + " FOR UPDATE|" + GROSS + "n + 21",
        "SELECT gross(100)|" + GROSS + "n + 21",
        TABLES + "|CREATE TABLE other (a int)",
        "SELECT count(*) FROM pg_indexes WHERE tablename = 'item'|CREATE INDEX by_net ON item"
            + " (net)",
        "SELECT to_regclass('other') IS NULL|CREATE TABLE other (a int)",
        "SELECT enum_range(NULL::mood)::text|ALTER TYPE mood ADD VALUE 'glad'",
        "SELECT 100::small|ALTER DOMAIN small ADD CHECK (VALUE < 10)",
        "SELECT percent FROM rate|CREATE OR REPLACE VIEW rate AS SELECT 21 AS percent"
      })
  void writeFailsIfAnEarlierQueryHasAnotherResultNow(String query, String definition)
      throws SQLException {
    Connection transaction = clients.begin();
    run(transaction, query);

    clients.autocommit(definition);

    assertFails(transaction, BILL, "40001");
  }

  @Test
  void commitFailsIfAnIndexHasAppearedThatTheTransactionSawMissing() throws SQLException {
    Connection transaction = clients.begin();
    run(transaction, BILL);
    run(transaction, "SELECT indexname FROM pg_indexes WHERE tablename = 'item'");

    clients.autocommit("CREATE INDEX by_net ON item (net)");

    assertThatThrownBy(transaction::commit).hasFieldOrPropertyWithValue("SQLState", "40001");
  }

  @Test
  void errorAboutAMissingFunctionIsCertifiedToo() throws SQLException {
    Connection transaction = clients.begin();
    assertFails(transaction, "SELECT later(net) FROM item", "42883");

    clients.autocommit("CREATE FUNCTION later(n int) RETURNS int LANGUAGE sql RETURN n");

    assertFails(transaction, BILL, "40001");
  }

  @Test
  void readerKeepsTheSchemaOfItsSnapshot() throws SQLException {
    Connection reader = clients.begin();
    assertThat(run(reader, PRICE)).containsExactly("119");

    clients.autocommit(GROSS + "n + 21; CREATE TABLE other (a int)");

    assertThat(run(reader, PRICE)).containsExactly("119");
    assertThat(run(reader, TABLES)).containsExactly("0");
    reader.commit();
    assertThat(run(reader, PRICE)).containsExactly("121");
  }

  @Test
  void unrelatedDefinitionAbortsNothingAndBecomesVisible() throws SQLException {
    Connection transaction = clients.begin();
    for (String query : List.of(PRICE, COLUMNS, "SELECT gross(1)")) {
      run(transaction, query);
    }

    clients.autocommit("CREATE TABLE other (a int)");

    assertThat(run(transaction, TABLES)).containsExactly("1");
    run(transaction, BILL);
    clients.autocommit("CREATE INDEX by_net ON item (net)");
    transaction.commit();
    assertThat(clients.autocommit("SELECT total FROM bill")).containsExactly("1");
  }

  @Test
  void readerOfSystemTablesSurvivesAnUnrelatedDefinition() throws SQLException {
    String join = "SELECT gross(net) FROM item, lockstep.databases";
    Connection reader = clients.begin();
    run(reader, join);

    clients.autocommit("CREATE TABLE other (a int)");

    assertThat(run(reader, join)).containsExactly("119");
    assertThat(run(reader, PRICE)).containsExactly("119");
    assertThat(run(reader, TABLES)).containsExactly("0");
    reader.commit();
  }

  @Test
  void migrationThatReadsTheCatalogSurvivesAnUnrelatedIndex() throws SQLException {
    Connection migration = clients.begin();
    run(migration, "CREATE TABLE other (a int)");
    assertThat(run(migration, "SELECT count(*) FROM pg_indexes WHERE tablename = 'other'"))
        .containsExactly("0");

    clients.autocommit("CREATE INDEX by_net ON item (net)");

    migration.commit();
    assertThat(clients.autocommit(TABLES)).containsExactly("1");
  }

  @Test
  void newBodyWithTheSameResultIsCertifiedInPlaceOfTheOldOne() throws SQLException {
    Connection transaction = clients.begin();
    run(transaction, PRICE);
    clients.autocommit(GROSS + "n + (SELECT rate FROM tax)");
    run(transaction, BILL);

    clients.autocommit("UPDATE tax SET rate = 21");

    assertThatThrownBy(transaction::commit).hasFieldOrPropertyWithValue("SQLState", "40001");
  }

  @Test
  void nextLeaderCertifiesTheTranslationsToo() throws Exception {
    Connection before = clients.begin();
    Connection after = clients.begin();
    Connection unaffected = clients.begin();
    run(before, PRICE);
    run(after, PRICE);
    run(unaffected, COLUMNS);

    replaceLeader();
    run(after, "SELECT 1");
    clients.autocommit(GROSS + "n + 21");

    assertFails(before, BILL, "40001");
    assertFails(after, BILL, "40001");
    run(unaffected, BILL);
    unaffected.commit();
  }

  private static void assertFails(Connection connection, String sql, String state) {
    assertThatThrownBy(() -> run(connection, sql)).hasFieldOrPropertyWithValue("SQLState", state);
  }

  private static void replaceLeader() throws Exception {
    Duration patience = Duration.ofMinutes(2);
    String leader = cluster.awaitLeader(patience);
    cluster.stop(leader);
    cluster.awaitLeader(patience);
    cluster.start(leader);
  }
}
