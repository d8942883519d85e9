package dev.lockstep.testkit.history;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.sql.runtime.connection.QueryMemory;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.Random;
import java.util.concurrent.ConcurrentLinkedQueue;

/**
 * Leads transactions on their less usual paths: to a snapshot, through PRAGMAs and the schema, and
 * over a partial index that a bound value chooses, beside ANALYZE. Each stores a random token.
 */
final class JobClient implements Clients.Client {
  /** What the clients of one history share. */
  static final class Jobs {
    private final String url;
    private final Clients clients;
    private final Queue<String> acknowledged = new ConcurrentLinkedQueue<>();

    Jobs(String url, Clients clients) {
      this.url = url;
      this.clients = clients;
    }

    void create() throws SQLException {
      try (Connection connection = DriverManager.getConnection(url);
          Statement statement = connection.createStatement()) {
        statement.execute(
            """
            CREATE TABLE job(id INTEGER PRIMARY KEY, state TEXT, rank INTEGER, body TEXT);
            CREATE INDEX by_state ON job(state);
            CREATE INDEX open_by_rank ON job(state, rank) WHERE state = 'open';
            CREATE TABLE taken(job INTEGER, token TEXT DEFAULT (hex(randomblob(8))));
            INSERT INTO job(state, rank) VALUES ('open', 1), ('open', 2), ('done', 3)
            """);
      }
    }

    void assertAcknowledgedTokensAreStored() throws SQLException {
      try (Connection connection = DriverManager.getConnection(url)) {
        assertThat(run(connection, "SELECT token FROM taken"))
            .isNotEmpty()
            .containsExactlyInAnyOrderElementsOf(acknowledged);
      }
    }
  }

  private final Jobs jobs;
  private final Random random;
  private final ClientProfile profile;
  private final Connection connection;

  JobClient(Jobs jobs, Random random, ClientProfile profile) throws SQLException {
    this.jobs = jobs;
    this.random = random;
    this.profile = profile;
    this.connection = profile.connect(jobs.url);
  }

  @Override
  public void act() throws SQLException {
    boolean autoCommit = random.nextBoolean();
    connection.setAutoCommit(autoCommit);
    try {
      if (!autoCommit) {
        takeJob();
      } else if (random.nextInt(20) == 0) {
        run(connection, "ANALYZE");
      } else {
        run(
            connection,
            "UPDATE job SET rank = ? WHERE id = ?",
            random.nextInt(9),
            1 + random.nextInt(2));
      }
    } catch (SQLException e) {
      jobs.clients.outcomeOf(e, profile);
      if (!autoCommit) {
        connection.rollback();
      }
    }
  }

  private void takeJob() throws SQLException {
    if (random.nextBoolean()) {
      run(connection, "SELECT typeof(zeroblob(?))", QueryMemory.MEDIUM_BYTES + 1);
    }
    if (random.nextBoolean()) {
      run(connection, random.nextBoolean() ? "PRAGMA foreign_keys" : "SELECT * FROM sqlite_master");
    }
    String state = random.nextInt(4) == 0 ? "done" : "open";
    String job = run(connection, "SELECT id FROM job WHERE state = ? LIMIT 1", state).get(0);
    List<String> token = run(connection, "INSERT INTO taken(job) VALUES (?) RETURNING token", job);
    connection.commit();
    jobs.acknowledged.addAll(token);
  }

  /** Returns the first column of the result, if there is one. */
  private static List<String> run(Connection connection, String sql, Object... values)
      throws SQLException {
    List<String> column = new ArrayList<>();
    try (PreparedStatement statement = connection.prepareStatement(sql)) {
      for (int i = 0; i < values.length; i++) {
        statement.setObject(i + 1, values[i]);
      }
      if (statement.execute()) {
        try (ResultSet rows = statement.getResultSet()) {
          while (rows.next()) {
            column.add(rows.getString(1));
          }
        }
      }
    }
    return column;
  }

  @Override
  public void close() throws SQLException {
    connection.close();
  }
}
