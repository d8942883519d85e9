package dev.lockstep.testkit.isolation;

import static dev.lockstep.testkit.isolation.Sql.outcome;
import static dev.lockstep.testkit.isolation.Sql.run;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.lockstep.testkit.LocalCluster;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/** A cluster with small tables, and the means to run fixed schedules at READ COMMITTED. */
abstract class RowLocksFixture {
  static final Duration PATIENCE = Duration.ofMinutes(2);
  static final String PLAIN = "";
  static final String CERTIFIED = Sql.CERTIFIED;
  static final String SERIALIZABLE = "&isolation=serializable";

  static final String TOUCH = "UPDATE item SET n = n WHERE id = 1";
  static final String CHILDREN = "SELECT count(*) FROM line WHERE item = 1";
  static final String CHILD = "INSERT INTO line (item) VALUES (1)";
  static final String MOST_URGENT =
      "DELETE FROM job WHERE id = (SELECT id FROM job ORDER BY priority LIMIT 1)";

  @TempDir static Path data;
  static LocalCluster cluster;

  /** A connection in autocommit mode. */
  static Connection auto;

  private final List<Connection> opened = new ArrayList<>();
  final ExecutorService threads = Executors.newCachedThreadPool();

  @BeforeAll
  static void start() throws Exception {
    // Row locks end with their leader. The nodes share a heap, and its collections pause them all
    // while a statement finds 100,000 rows.
    cluster = LocalCluster.start(data, 3, config -> config.withElectionTimeoutMillis(3_000));
    auto = DriverManager.getConnection(cluster.jdbcUrl() + Sql.OPTIONS);
    run(
        auto,
        """
        CREATE TABLE item (id INT PRIMARY KEY, n INT, name TEXT UNIQUE);
        CREATE TABLE line (id BIGSERIAL PRIMARY KEY, item INT REFERENCES item, seen INT DEFAULT 0);
        CREATE INDEX ON line (item);
        CREATE TABLE job (id INT PRIMARY KEY, priority INT);
        CREATE TABLE tag (name TEXT PRIMARY KEY, n INT);
        CREATE TABLE label (id SERIAL PRIMARY KEY, name TEXT UNIQUE);
        CREATE TABLE pair (a TEXT, b INT, n INT, PRIMARY KEY (a, b));
        CREATE TABLE note (body TEXT, n INT);
        CREATE TABLE watched (id INT PRIMARY KEY, n INT);
        CREATE FUNCTION noted() RETURNS trigger LANGUAGE plpgsql
          AS $$ BEGIN UPDATE line SET seen = 1 WHERE seen = 0; RETURN NEW; END $$;
        CREATE TRIGGER noting AFTER UPDATE ON watched FOR EACH ROW EXECUTE FUNCTION noted();
        CREATE PROCEDURE see() LANGUAGE plpgsql
          AS $$ BEGIN UPDATE line SET seen = 1 WHERE seen = 0; END $$;
        CREATE PROCEDURE book(which INT) LANGUAGE plpgsql AS $$ BEGIN
          PERFORM 1 FROM item WHERE id = which FOR NO KEY UPDATE;
          IF NOT EXISTS (SELECT 1 FROM line WHERE item = which) THEN
            INSERT INTO line (item) VALUES (which);
          END IF; END $$;
        CREATE PROCEDURE attach() LANGUAGE plpgsql AS $$ BEGIN
          PERFORM 1 FROM item WHERE id = 1 FOR SHARE; INSERT INTO line (item) VALUES (1); END $$;
        CREATE FUNCTION pinned(which INT) RETURNS INT LANGUAGE sql
          AS $$ SELECT n FROM item WHERE id = which FOR SHARE $$;
        CREATE PROCEDURE urgent() LANGUAGE plpgsql AS $$ DECLARE which INT; BEGIN
          SELECT id INTO which FROM item ORDER BY n, id DESC LIMIT 1;
          UPDATE item SET name = NULL WHERE id = which; INSERT INTO line (item) VALUES (which);
          END $$;
        CREATE PROCEDURE bill() LANGUAGE plpgsql AS $$ DECLARE due INT; BEGIN
          SELECT count(*) INTO due FROM line WHERE seen = 0;
          UPDATE line SET seen = 1 WHERE seen = 0; INSERT INTO note VALUES ('bill', due); END $$;
        CREATE PROCEDURE bump(which INT) LANGUAGE plpgsql
          AS $$ BEGIN UPDATE item SET n = n + 1 WHERE id = which; END $$
        """);
  }

  @AfterAll
  static void stop() throws SQLException {
    try {
      auto.close();
    } finally {
      cluster.close();
    }
  }

  @BeforeEach
  void fill() throws SQLException {
    run(
        auto,
        """
        DELETE FROM line; DELETE FROM item; DELETE FROM job; DELETE FROM tag; DELETE FROM pair;
        DELETE FROM note; DELETE FROM watched; DELETE FROM label;
        INSERT INTO item SELECT i, 10, 'n' || i FROM generate_series(1, 300) i;
        INSERT INTO job VALUES (1, 5); INSERT INTO tag VALUES ('a', 0), ('b', 0);
        INSERT INTO pair VALUES ('a', 1, 0); INSERT INTO note VALUES ('a', 0);
        INSERT INTO watched VALUES (1, 0)
        """);
  }

  @AfterEach
  void close() throws SQLException {
    for (Connection connection : opened) {
      connection.close();
    }
    threads.shutdownNow();
  }

  Connection connect(String properties) throws SQLException {
    opened.add(DriverManager.getConnection(cluster.jdbcUrl() + Sql.OPTIONS + properties));
    return opened.get(opened.size() - 1);
  }

  Connection begin(String properties) throws SQLException {
    Connection connection = connect(properties);
    connection.setAutoCommit(false);
    return connection;
  }

  /** Starts a statement, and returns once it waits for a lock. */
  Future<String> waiting(Connection connection, String sql) throws Exception {
    Future<String> result = threads.submit(() -> outcome(connection, sql));
    String leader = cluster.awaitLeader(PATIENCE);
    await()
        .atMost(PATIENCE)
        .pollDelay(Duration.ZERO)
        .pollInterval(Duration.ofMillis(5))
        .until(() ->
            result.isDone()
                || cluster.status(leader).values().get("transactions.waiting").equals("1"));
    assertThat(cluster.awaitLeader(PATIENCE)).as("the leader that has the locks").isEqualTo(leader);
    assertThat(result.isDone() ? result.get() : "waits").as(sql).isEqualTo("waits");
    return result;
  }
}
