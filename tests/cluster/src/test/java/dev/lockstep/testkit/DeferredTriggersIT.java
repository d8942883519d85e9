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
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Deferred and statement triggers with batches, other clients and a failing leader. */
@Tag("slow")
final class DeferredTriggersIT {
  private static final Duration TIMEOUT = Duration.ofMinutes(2);
  private static final String SCHEMA =
      """
      DROP TABLE IF EXISTS posting, trail, sizes;
      CREATE TABLE posting (id serial PRIMARY KEY, entry int, cents int);
      CREATE INDEX ON posting (entry);
      CREATE TABLE trail (n serial PRIMARY KEY, posting int);
      CREATE TABLE sizes (size int);
      CREATE OR REPLACE FUNCTION balanced() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN
        IF (SELECT sum(cents) FROM posting WHERE entry = NEW.entry) <> 0 THEN
          RAISE check_violation;
        END IF;
        INSERT INTO trail (posting) VALUES (NEW.id); RETURN NULL; END $$;
      CREATE CONSTRAINT TRIGGER balanced AFTER INSERT ON posting INITIALLY DEFERRED
        FOR EACH ROW EXECUTE FUNCTION balanced();
      CREATE OR REPLACE FUNCTION measure() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN
        INSERT INTO sizes SELECT count(*) FROM added; RETURN NULL; END $$;
      CREATE TRIGGER measure AFTER INSERT ON posting REFERENCING NEW TABLE AS added
        EXECUTE FUNCTION measure()
      """;
  private static final String TRAIL = "SELECT posting FROM trail ORDER BY n";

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
    first = connect("");
    second = connect("");
    run(first, SCHEMA);
  }

  private static Connection connect(String properties) throws SQLException {
    return DriverManager.getConnection(cluster.jdbcUrl() + "?failoverTimeout=120" + properties);
  }

  @AfterEach
  void disconnect() throws SQLException {
    first.close();
    second.close();
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "&certifyQueries=true", "&isolation=serializable"})
  void everyLevelFiresAtTheEndOfABatchOrTransaction(String properties) throws SQLException {
    try (Connection client = connect(properties)) {
      List<String> keys = new ArrayList<>(post(client, 1, 5, -5));
      assertThatThrownBy(() -> post(client, 2, 5, -4))
          .hasFieldOrPropertyWithValue("SQLState", "23514");

      client.setAutoCommit(false);
      post(client, 3, 5);
      assertThatThrownBy(client::commit).hasFieldOrPropertyWithValue("SQLState", "23514");
      keys.addAll(post(client, 4, 5));
      keys.addAll(post(client, 4, -5));
      client.commit();

      assertThat(run(second, TRAIL)).hasSize(4).isEqualTo(keys);
      assertThat(run(second, "SELECT size FROM sizes")).containsExactly("1", "1", "1", "1");
    }
  }

  @Test
  void commitFiresOnlyItsOwnEventsAndSeesOthersCommits() throws SQLException {
    first.setAutoCommit(false);
    second.setAutoCommit(false);
    List<String> early = post(first, 1, 5, -5);
    List<String> late = post(second, 2, 0);

    second.commit();
    assertThat(run(second, TRAIL)).isEqualTo(late);
    first.commit();

    assertThat(run(second, TRAIL)).containsExactly(late.get(0), early.get(0), early.get(1));
  }

  @Test
  void eventsAndSettingsSurviveTheLeader() throws Exception {
    first.setAutoCommit(false);
    second.setAutoCommit(false);
    List<String> keys = new ArrayList<>(post(first, 1, 5));
    post(second, 2, 5);
    String leader = cluster.awaitLeader(TIMEOUT);

    cluster.kill(leader);
    keys.addAll(post(first, 1, -5));
    first.commit();
    assertThatThrownBy(second::commit).hasFieldOrPropertyWithValue("SQLState", "23514");
    cluster.start(leader);

    run(first, "SET CONSTRAINTS ALL IMMEDIATE");
    leader = cluster.awaitLeader(TIMEOUT);
    cluster.kill(leader);
    assertThatThrownBy(() -> post(first, 3, 5)).hasFieldOrPropertyWithValue("SQLState", "23514");
    first.rollback();
    cluster.start(leader);

    assertThat(run(second, TRAIL)).isEqualTo(keys);
  }

  @Test
  void manyEventsGetEnoughFuel() throws SQLException {
    run(first, "INSERT INTO posting (entry, cents) SELECT n, 0 FROM generate_series(1, 3000) n");

    assertThat(run(second, "SELECT count(*) FROM trail")).containsExactly("3000");
    assertThat(run(second, "SELECT size FROM sizes")).containsExactly("3000");
  }

  @ParameterizedTest
  @ValueSource(strings = {"ALTER TABLE posting ADD note text", "DROP TRIGGER balanced ON posting"})
  void definitionCannotSkipPendingEvents(String definition) throws SQLException {
    first.setAutoCommit(false);
    post(first, 1, 5);
    run(first, definition);

    assertThatThrownBy(first::commit).hasFieldOrPropertyWithValue("SQLState", "55006");
    assertThat(run(second, "SELECT id FROM posting")).isEmpty();
  }

  @Test
  void triggerInSqlitesStyleCannotSkipAStatementTrigger() throws SQLException {
    run(
        first,
        "CREATE TRIGGER echo AFTER DELETE ON trail BEGIN INSERT INTO posting (entry) VALUES (1);"
            + " END");

    assertThatThrownBy(() -> run(first, "DELETE FROM trail"))
        .hasMessageContaining("would skip the trigger measure");
    run(first, "DROP TRIGGER echo");
  }

  /** Inserts a batch, and returns its keys. */
  private static List<String> post(Connection connection, int entry, int... amounts)
      throws SQLException {
    try (PreparedStatement insert =
        connection.prepareStatement(
            "INSERT INTO posting (entry, cents) VALUES (?, ?)", new String[] {"id"})) {
      for (int cents : amounts) {
        insert.setInt(1, entry);
        insert.setInt(2, cents);
        insert.addBatch();
      }
      assertThat(insert.executeBatch()).hasSize(amounts.length).containsOnly(1);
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
