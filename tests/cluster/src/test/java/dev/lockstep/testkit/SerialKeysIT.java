package dev.lockstep.testkit;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A serial key that a client has seen is never given out again, however its row has got it. */
@Tag("slow")
final class SerialKeysIT {
  private static final Duration TIMEOUT = Duration.ofMinutes(5);

  private static final String SCHEMA =
      """
      CREATE TABLE person (id BIGSERIAL PRIMARY KEY, mail TEXT UNIQUE, logins INT);
      CREATE TABLE "Ticket" (id SERIAL PRIMARY KEY, mail TEXT, label TEXT);
      CREATE TABLE visit (mail TEXT PRIMARY KEY);
      CREATE FUNCTION enrol(address text) RETURNS bigint LANGUAGE plpgsql AS $$
        DECLARE made bigint;
        BEGIN INSERT INTO person (mail) VALUES (address) RETURNING id INTO made; RETURN made; END $$;
      CREATE FUNCTION enrol_with_key(address text) RETURNS bigint LANGUAGE plpgsql AS $$
        DECLARE made bigint := nextval('person_id_seq');
        BEGIN INSERT INTO person VALUES (made, address); RETURN currval('person_id_seq'); END $$;
      CREATE FUNCTION enrol_visitor() RETURNS trigger LANGUAGE plpgsql AS $$
        BEGIN INSERT INTO person (mail) VALUES (NEW.mail); RETURN NEW; END $$;
      CREATE TRIGGER enrols AFTER INSERT ON visit FOR EACH ROW EXECUTE FUNCTION enrol_visitor();
      CREATE FUNCTION label() RETURNS trigger LANGUAGE plpgsql AS $$
        BEGIN NEW.label := 'T-' || NEW.id; RETURN NEW; END $$;
      CREATE TRIGGER labels BEFORE INSERT ON "Ticket" FOR EACH ROW EXECUTE FUNCTION label()
      """;

  private static final String OWN_PERSON = "; SELECT id FROM person WHERE mail = '@'";

  private static LocalCluster cluster;

  private Connection auto;
  private Connection ann;
  private Connection bob;

  /** The ways in which a row gets its key. Each returns its keys, and {@code @} is a new name. */
  static List<String> forms() {
    return List.of(
        "INSERT INTO person (mail) VALUES ('@') RETURNING id",
        "INSERT INTO person (mail) VALUES ('@')" + OWN_PERSON,
        "INSERT INTO person (mail) VALUES ('@'); SELECT currval('person_id_seq')",
        "INSERT INTO person DEFAULT VALUES RETURNING id",
        "INSERT INTO person VALUES (DEFAULT, '@', 1) RETURNING id",
        "INSERT INTO person (id, mail) VALUES (nextval('person_id_seq'), '@') RETURNING id",
        "INSERT INTO person (id, mail) VALUES (nullif(1, 1), '@') RETURNING id",
        "INSERT INTO person (mail) VALUES ('@1'), ('@2') RETURNING id",
        "INSERT INTO person (id, mail) VALUES (DEFAULT, '@1'), (DEFAULT, '@2') RETURNING id",
        "INSERT INTO person (logins) VALUES (0)" + ", (123456789)".repeat(1_200) + " RETURNING id",
        "INSERT INTO person (mail) VALUES ('@') ON CONFLICT DO NOTHING RETURNING id",
        "INSERT INTO person (mail, logins) VALUES ('@', 1) ON CONFLICT (mail)"
            + " DO UPDATE SET logins = person.logins + 1 RETURNING id",
        "INSERT INTO person (mail) SELECT '@' || n FROM generate_series(1, 3) n RETURNING id",
        "INSERT INTO person (id, mail) SELECT NULL, '@' RETURNING id",
        "WITH made AS (INSERT INTO person (mail) VALUES ('@') RETURNING id) SELECT id FROM made",
        "MERGE INTO person USING (SELECT '@' AS mail) s ON person.mail = s.mail"
            + " WHEN NOT MATCHED THEN INSERT (mail) VALUES (s.mail)"
            + OWN_PERSON,
        "SELECT nextval('person_id_seq')",
        "SELECT 0 + nextval('person_id_seq')",
        "SELECT enrol_with_key('@')",
        "SELECT enrol('@')",
        "DO $$ BEGIN INSERT INTO person (mail) VALUES ('@'); END $$" + OWN_PERSON,
        "INSERT INTO visit VALUES ('@')" + OWN_PERSON,
        "INSERT INTO \"Ticket\" (mail) VALUES ('@') RETURNING id",
        "INSERT INTO \"Ticket\" (mail) VALUES ('@1'), ('@2'), ('@3') RETURNING id");
  }

  @BeforeAll
  static void start(@TempDir Path directory) throws Exception {
    cluster = LocalCluster.start(directory, 3);
    cluster.awaitLeader(TIMEOUT);
    try (Connection owner = open(true)) {
      keys(owner, SCHEMA);
    }
  }

  @AfterAll
  static void stop() {
    cluster.close();
  }

  @BeforeEach
  void connect() throws SQLException {
    auto = open(true);
    keys(auto, "TRUNCATE person, \"Ticket\", visit RESTART IDENTITY");
    ann = open(false);
    bob = open(false);
  }

  @AfterEach
  void disconnect() throws SQLException {
    ann.close();
    bob.close();
    assertThat(keys(auto, "SELECT id FROM \"Ticket\" WHERE label <> 'T-' || id")).isEmpty();
    auto.close();
  }

  @ParameterizedTest
  @MethodSource("forms")
  void keysNeitherRepeatNorConflict(String form) throws SQLException {
    List<Long> seen = new ArrayList<>(insert(ann, form, "undone"));
    ann.rollback();

    seen.addAll(insert(ann, form, "ann"));
    seen.addAll(insert(bob, form, "bob"));
    seen.addAll(insert(auto, form, "auto"));
    bob.commit();
    ann.commit();

    assertThat(seen).hasSizeGreaterThanOrEqualTo(4).doesNotHaveDuplicates().isSorted();
  }

  @Test
  void keysOutlastAFailover() throws Exception {
    List<Long> seen = new ArrayList<>();
    List<String> ofPersons =
        forms().stream()
            .filter(form -> !form.contains("Ticket") && !form.contains("currval"))
            .toList();
    for (int i = 0; i < ofPersons.size(); i++) {
      seen.addAll(insert(ann, ofPersons.get(i), "ann" + i + "-"));
      seen.addAll(insert(bob, ofPersons.get(i), "bob" + i + "-"));
    }
    List<Long> ofAnn = keys(ann, "SELECT id FROM person WHERE mail = 'ann0-'");

    String leader = cluster.awaitLeader(TIMEOUT);
    cluster.kill(leader);
    bob.rollback();
    seen.addAll(insert(auto, forms().get(0), "auto"));
    seen.addAll(insert(bob, forms().get(0), "bob"));
    bob.commit();
    ann.commit();
    cluster.start(leader);

    assertThat(seen).doesNotHaveDuplicates();
    assertThat(keys(auto, "SELECT id FROM person WHERE mail = 'ann0-'")).isEqualTo(ofAnn);
  }

  @Test
  void batchesAndSavepointsRepeatNoKey() throws SQLException {
    List<Long> seen = new ArrayList<>();
    for (String tail : List.of("", " ON CONFLICT DO NOTHING")) {
      keys(ann, "SAVEPOINT s");
      try (PreparedStatement batch =
          ann.prepareStatement(
              "INSERT INTO person (id, logins) VALUES (?, 1)" + tail, new String[] {"id"})) {
        for (int i = 0; i < 3; i++) {
          batch.setObject(1, null);
          batch.addBatch();
        }
        batch.executeBatch();
        seen.addAll(firstColumn(batch.getGeneratedKeys()));
      }
      keys(ann, "ROLLBACK TO s");
    }

    assertThat(seen).containsExactly(1L, 2L, 3L, 4L, 5L, 6L);
  }

  @Test
  void ownExplicitKeysAdvanceTheCounter() throws SQLException {
    keys(ann, "INSERT INTO person (id) VALUES (1), (2)");
    keys(ann, "INSERT INTO person DEFAULT VALUES");
    keys(ann, "INSERT INTO person (id) VALUES (DEFAULT), (10), (DEFAULT)");
    keys(ann, "INSERT INTO person (id) SELECT 20");
    keys(ann, "INSERT INTO person DEFAULT VALUES");
    ann.commit();

    assertThat(keys(auto, "SELECT id FROM person ORDER BY id"))
        .containsExactly(1L, 2L, 3L, 4L, 10L, 11L, 20L, 21L);
  }

  @Test
  void reservationAvoidsTheKeysOfATransactionThatCannotReserve() throws SQLException {
    String insert = "INSERT INTO person DEFAULT VALUES RETURNING id";
    keys(ann, "SELECT count(*) FROM sqlite_sequence WHERE seq < 0");

    assertThat(keys(ann, insert)).containsExactly(1L);
    assertThat(keys(bob, insert)).containsExactly(2L);
    assertThat(keys(ann, insert)).containsExactly(3L);
    ann.commit();
    bob.commit();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "SELECT setval('person_id_seq', 10)",
        "TRUNCATE person RESTART IDENTITY",
        "SELECT last_value FROM person_id_seq",
        "SELECT setval('person_id_seq', 10); INSERT INTO person DEFAULT VALUES"
      })
  void useOfOneCounterLeavesTheKeysOfOtherTablesReserved(String use) throws SQLException {
    String insert = "INSERT INTO \"Ticket\" (mail) VALUES ('a') RETURNING id";
    keys(ann, use);
    List<Long> seen = new ArrayList<>(keys(ann, insert));
    ann.rollback();
    seen.addAll(keys(auto, insert));

    keys(ann, use);
    seen.addAll(keys(ann, insert));
    seen.addAll(keys(ann, insert));
    ann.commit();

    assertThat(seen).doesNotHaveDuplicates();
    assertThat(keys(auto, "SELECT id FROM \"Ticket\" ORDER BY id")).isEqualTo(seen.subList(1, 4));
  }

  @Test
  void restartedCounterGivesItsOwnTableTheFirstKey() throws SQLException {
    String insert = "INSERT INTO \"Ticket\" (mail) VALUES ('a') RETURNING id";
    keys(auto, insert);

    keys(ann, "TRUNCATE \"Ticket\" RESTART IDENTITY");
    keys(ann, "INSERT INTO person DEFAULT VALUES");

    assertThat(keys(ann, insert)).containsExactly(1L);
    ann.commit();
  }

  @Test
  void keyThatAnUpdateHasMovedAdvancesTheCounter() throws SQLException {
    String insert = "INSERT INTO person DEFAULT VALUES RETURNING id";
    keys(ann, insert);
    keys(ann, "UPDATE person SET id = id + 1");
    keys(auto, "INSERT INTO \"Ticket\" DEFAULT VALUES");

    assertThat(keys(ann, insert)).containsExactly(3L);
    ann.commit();
  }

  @Test
  void keyThatATriggerHasStoredAdvancesTheCounter() throws SQLException {
    keys(
        auto,
        """
        CREATE TABLE imported (id INT);
        CREATE TRIGGER copies AFTER INSERT ON imported
          BEGIN INSERT INTO person (id) VALUES (1); END
        """);
    keys(ann, "INSERT INTO imported VALUES (1)");

    assertThat(keys(ann, "INSERT INTO person DEFAULT VALUES RETURNING id")).containsExactly(2L);
    ann.commit();
    keys(auto, "DROP TABLE imported");
  }

  @Test
  void keysFollowTheOrderOfAQuery() throws SQLException {
    keys(ann, "INSERT INTO person (logins) SELECT n FROM generate_series(1, 3) n ORDER BY -n");

    assertThat(keys(ann, "SELECT logins FROM person ORDER BY id")).containsExactly(3L, 2L, 1L);
  }

  @Test
  void spareKeysLeaveNoGapAndYieldToTheCounter() throws SQLException {
    String insert = "INSERT INTO person DEFAULT VALUES RETURNING id";
    List<Long> seen = new ArrayList<>();
    for (Connection next : List.of(auto, bob)) {
      for (int i = 0; i < 50; i++) {
        seen.addAll(keys(ann, insert));
      }
      ann.commit();
      seen.addAll(keys(next, insert));
    }
    keys(bob, "SELECT setval('person_id_seq', 5000)");
    bob.commit();

    assertThat(seen).isEqualTo(LongStream.rangeClosed(1, 102).boxed().toList());
    assertThat(keys(ann, insert)).containsExactly(5001L);
  }

  @Test
  void concurrentClientsNeverRetry() throws Exception {
    List<String> forms =
        forms().stream().filter(form -> !form.contains("Ticket") && form.length() < 500).toList();
    List<Long> seen = Collections.synchronizedList(new ArrayList<>());
    ExecutorService clients = Executors.newCachedThreadPool();
    try {
      List<Future<?>> running = new ArrayList<>();
      for (int client = 0; client < 6; client++) {
        int number = client;
        running.add(clients.submit(() -> seen.addAll(insertAll(forms, number))));
      }
      for (Future<?> client : running) {
        client.get();
      }
    } finally {
      clients.shutdownNow();
    }

    assertThat(seen).doesNotHaveDuplicates().containsAll(keys(auto, "SELECT id FROM person"));
  }

  /** Uses each form twice. The first client is in autocommit mode, and the second rolls back. */
  private static List<Long> insertAll(List<String> forms, int client) throws SQLException {
    List<Long> seen = new ArrayList<>();
    try (Connection connection = open(client == 0)) {
      for (int i = 0; i < 2 * forms.size(); i++) {
        seen.addAll(
            insert(connection, forms.get((i + client) % forms.size()), client + "-" + i + "-"));
        if (client == 1) {
          connection.rollback();
        } else if (client > 1) {
          connection.commit();
        }
      }
    }
    return seen;
  }

  private static List<Long> insert(Connection connection, String form, String name)
      throws SQLException {
    return keys(connection, form.replace("@", name)).stream().sorted().toList();
  }

  private static Connection open(boolean autoCommit) throws SQLException {
    Connection connection = DriverManager.getConnection(cluster.jdbcUrl());
    connection.setAutoCommit(autoCommit);
    return connection;
  }

  /** Returns the first column of all results. */
  private static List<Long> keys(Connection connection, String sql) throws SQLException {
    List<Long> keys = new ArrayList<>();
    try (Statement statement = connection.createStatement()) {
      statement.setQueryTimeout(30);
      for (boolean hasRows = statement.execute(sql);
          hasRows || statement.getUpdateCount() >= 0;
          hasRows = statement.getMoreResults()) {
        if (hasRows) {
          keys.addAll(firstColumn(statement.getResultSet()));
        }
      }
    }
    return keys;
  }

  private static List<Long> firstColumn(ResultSet rows) throws SQLException {
    List<Long> values = new ArrayList<>();
    while (rows.next()) {
      values.add(rows.getLong(1));
    }
    return values;
  }
}
