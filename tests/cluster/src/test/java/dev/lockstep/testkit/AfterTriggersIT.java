package dev.lockstep.testkit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.sql.Types;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** AFTER triggers and DO blocks with batches, other clients and a failing leader. */
@Tag("slow")
final class AfterTriggersIT {
  private static final Duration TIMEOUT = Duration.ofMinutes(2);
  private static final String SCHEMA =
      """
      DROP TABLE IF EXISTS item, trail;
      CREATE TABLE item (id serial PRIMARY KEY, name text);
      CREATE TABLE trail (n serial PRIMARY KEY, what text);
      INSERT INTO trail VALUES (100, NULL);
      CREATE OR REPLACE FUNCTION audit() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN
        INSERT INTO trail (what) VALUES (NEW.id || NEW.name); RETURN NULL; END $$;
      CREATE TRIGGER audit AFTER INSERT OR UPDATE ON item FOR EACH ROW EXECUTE FUNCTION audit()
      """;
  private static final String TRAIL = "SELECT what FROM trail WHERE n > 100 ORDER BY n";

  private static LocalCluster cluster;
  private Connection first;
  private Connection second;

  @BeforeAll
  static void start(@TempDir Path directory) throws Exception {
    cluster = LocalCluster.start(directory, 3);
    cluster.awaitLeader(TIMEOUT);
  }

  @AfterAll
  static void stop() {
    cluster.close();
  }

  @BeforeEach
  void connect() throws SQLException {
    String url = cluster.jdbcUrl() + "?failoverTimeout=120";
    first = DriverManager.getConnection(url);
    second = DriverManager.getConnection(url);
    run(first, SCHEMA);
  }

  @AfterEach
  void disconnect() throws SQLException {
    first.close();
    second.close();
  }

  @Test
  void batchKeepsItsCountsAndKeysAndFeedSeesTheTriggersWrites() throws SQLException {
    run(first, "CREATE FEED both_tables ON item, trail KEEP 1 DAYS");

    assertThat(insert(first, "a", "b")).containsExactly("1", "2");

    assertThat(run(first, "SELECT last_insert_rowid()")).containsExactly("2");
    assertThat(run(first, TRAIL)).containsExactly("1a", "2b");
    assertThat(
            run(first, "SELECT table_name FROM both_tables WHERE op = 'insert' ORDER BY position"))
        .containsExactly("item", "trail", "item", "trail");
    run(first, "DROP FEED both_tables");
  }

  @Test
  void openTransactionsInsertSideBySideAndTriggersSeeTheirKeys() throws SQLException {
    first.setAutoCommit(false);
    second.setAutoCommit(false);

    List<String> early = insert(first, "a", "b");
    List<String> late = insert(second, "c");
    second.commit();
    first.commit();

    // As in PostgreSQL, the trail's serial keys follow the inserts, and not the commits.
    assertThat(run(first, TRAIL))
        .containsExactly(early.get(0) + "a", early.get(1) + "b", late.get(0) + "c");
  }

  @Test
  void workersSkipEachOthersLockedRows() throws SQLException {
    String claim =
        """
        UPDATE item SET name = 'taken' WHERE id =
          (SELECT id FROM item WHERE name = 'open' ORDER BY id LIMIT 1 FOR UPDATE SKIP LOCKED)
        RETURNING id\
        """;
    insert(first, "open", "open");
    first.setAutoCommit(false);
    second.setAutoCommit(false);

    assertThat(run(first, claim)).containsExactly("1");
    assertThat(run(second, claim)).containsExactly("2");
    first.commit();
    second.commit();

    assertThat(run(first, TRAIL)).endsWith("1taken", "2taken");
  }

  @Test
  void openTransactionCannotSkipATriggerThatIsEnabledMeanwhile() throws SQLException {
    run(second, "ALTER TABLE item DISABLE TRIGGER audit");
    first.setAutoCommit(false);
    insert(first, "a");

    run(second, "ALTER TABLE item ENABLE TRIGGER audit");

    assertThatThrownBy(first::commit).hasFieldOrPropertyWithValue("SQLState", "40001");
    assertThat(run(second, "SELECT name FROM item")).isEmpty();
  }

  @Test
  void triggerInSqlitesStyleFiresTheFunctionsOfWhatItWrites() throws SQLException {
    run(
        first,
        "CREATE TRIGGER echo AFTER DELETE ON item BEGIN INSERT INTO item (name) VALUES ('echo');"
            + " END");
    insert(first, "a");

    run(first, "DELETE FROM item");

    assertThat(run(first, TRAIL)).containsExactly("1a", "2echo");
  }

  @Test
  void transactionWithTriggersAndConditionalDdlSurvivesItsLeader() throws Exception {
    String block =
        """
        DO $$ BEGIN IF to_regclass('by_name') IS NULL THEN
          CREATE INDEX by_name ON item (name);
          ALTER TABLE item ADD more text DEFAULT '!';
          UPDATE item SET name = name || more;
        END IF; END $$\
        """;
    first.setAutoCommit(false);
    String key = insert(first, "a").get(0);
    run(first, block);
    String leader = cluster.awaitLeader(TIMEOUT);

    cluster.kill(leader);
    run(first, block);
    first.commit();
    run(second, block);
    cluster.start(leader);

    assertThat(run(second, TRAIL)).containsExactly(key + "a", key + "a!");
  }

  /** Inserts a batch, and returns its keys. */
  private static List<String> insert(Connection connection, String... names) throws SQLException {
    try (PreparedStatement insert =
        connection.prepareStatement("INSERT INTO item (name) VALUES (?)", new String[] {"id"})) {
      assertThat(insert.getParameterMetaData().getParameterType(1)).isEqualTo(Types.VARCHAR);
      for (String name : names) {
        insert.setString(1, name);
        insert.addBatch();
      }
      assertThat(insert.executeBatch()).hasSize(names.length).containsOnly(1);
      return column(insert.getGeneratedKeys());
    }
  }

  private static List<String> run(Connection connection, String sql) throws SQLException {
    try (Statement statement = connection.createStatement()) {
      return statement.execute(sql) ? column(statement.getResultSet()) : List.of();
    }
  }

  private static List<String> column(ResultSet rows) throws SQLException {
    List<String> values = new ArrayList<>();
    while (rows.next()) {
      values.add(rows.getString(1));
    }
    return values;
  }
}
