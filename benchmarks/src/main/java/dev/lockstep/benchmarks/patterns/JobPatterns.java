package dev.lockstep.benchmarks.patterns;

import static dev.lockstep.benchmarks.patterns.UsagePattern.Role.job;
import static dev.lockstep.benchmarks.patterns.UsagePattern.Role.transactions;

import dev.lockstep.benchmarks.patterns.UsagePattern.Role;
import java.util.List;
import java.util.stream.LongStream;

/** Jobs and migrations on a large table, each beside small transactions on another table. */
public final class JobPatterns {
  private static final int WRITERS = 8;
  private static final int ACCOUNTS = 100;

  /** The job that goes row by row takes one row in this many. */
  private static final int ROWS_PER_STEP = 10;

  private static final String SCHEMA =
      """
      CREATE TABLE account (id BIGINT PRIMARY KEY, n BIGINT NOT NULL);
      INSERT INTO account SELECT i, 0 FROM generate_series(1, %d) i;
      CREATE TABLE item (id BIGINT PRIMARY KEY, n BIGINT NOT NULL, rank BIGINT);
      INSERT INTO item SELECT i, 0, i %% 1009 FROM generate_series(1, %d) i
      """;
  private static final String SUM = "(SELECT sum(n) FROM item)";
  private static final String INCREMENT = "UPDATE item SET n = n + 1 WHERE id = ?";

  private final int rows;

  private JobPatterns(int rows) {
    this.rows = rows;
  }

  /** Returns the patterns for a table of this many rows. */
  public static List<UsagePattern> all(int rows) {
    return new JobPatterns(rows).patterns();
  }

  private List<UsagePattern> patterns() {
    String allChanged = SUM + " = " + rows + " * :job";
    String allKept = "(SELECT count(*) FROM item) = " + rows;
    return List.of(
        beside(
            "update all rows", job(client -> client.update("UPDATE item SET n = 1")), allChanged),
        beside(
            "update all rows in a batch",
            job(client ->
                client.batch(INCREMENT, LongStream.rangeClosed(1, rows).boxed().toList())),
            allChanged),
        beside(
            "delete all rows",
            job(client -> client.update("DELETE FROM item WHERE n = 0")),
            "(SELECT count(*) FROM item) = " + rows + " * (1 - :job)"),
        beside("a job, row by row", rowByRow(), SUM + " = " + rows / ROWS_PER_STEP + " * :job"),
        beside("a report after a write", report(), SUM + " = :job"),
        beside(
            "`CREATE INDEX CONCURRENTLY`",
            job("CREATE INDEX CONCURRENTLY ON item (rank)"),
            allKept),
        beside("`ADD COLUMN`", job("ALTER TABLE item ADD COLUMN note TEXT"), allKept),
        beside("`CREATE TABLE`", createTable(), allKept),
        beside("`DROP COLUMN`", job("ALTER TABLE item DROP COLUMN rank"), allKept));
  }

  private UsagePattern beside(String name, Role job, String invariant) {
    Role writers =
        transactions(
            "writer",
            WRITERS,
            client -> {
              client.update("UPDATE account SET n = n + 1 WHERE id = ?", client.random(ACCOUNTS));
              client.pause();
            });
    return new UsagePattern(
        name,
        SCHEMA.formatted(ACCOUNTS, rows),
        invariant + " AND (SELECT sum(n) FROM account) = :writer",
        job,
        writers);
  }

  private Role rowByRow() {
    return job(client -> {
      for (int id = 1; id <= rows / ROWS_PER_STEP; id++) {
        client.update(INCREMENT, id);
      }
    });
  }

  /** The report also reads the table that the writers change. */
  private static Role report() {
    return job(client -> {
      client.update(INCREMENT, 1);
      client.numbers(
          "SELECT count(DISTINCT item.id) + sum(account.n) FROM item"
              + " JOIN account ON account.id = item.rank % 100 GROUP BY item.rank");
    });
  }

  private static Role createTable() {
    return job(client -> {
      client.update("CREATE TABLE draft (id BIGINT PRIMARY KEY)");
      client.connection().commit();
      client.update("DROP TABLE draft");
    });
  }
}
