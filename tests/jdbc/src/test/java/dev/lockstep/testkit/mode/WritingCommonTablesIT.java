package dev.lockstep.testkit.mode;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.testkit.junit.LockstepExtension;
import dev.lockstep.testkit.support.Together;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.sql.Types;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Common tables that change rows, beyond the answers that the SQL scripts compare. */
@Tag("slow")
final class WritingCommonTablesIT {
  @RegisterExtension static final LockstepExtension CLUSTER = LockstepExtension.threeNodes();

  private static final int JOBS = 60;
  private static final String CLAIM =
      """
      WITH mine AS (UPDATE job j SET claims = claims + 1 WHERE (j.kind, j.id) IN (
        SELECT k.kind, k.id FROM job k WHERE claims = ? ORDER BY id FOR UPDATE SKIP LOCKED LIMIT ?)
        RETURNING j.*)
      SELECT id FROM mine ORDER BY id DESC
      """;

  private static TypedSession open() throws SQLException {
    return TypedSession.open(CLUSTER.jdbcUrl());
  }

  private static TypedSession withJobs() throws SQLException {
    TypedSession session = open();
    session.run(
        "CREATE TABLE job (kind TEXT, id INT, claims INT NOT NULL, PRIMARY KEY (kind, id))");
    session.run("INSERT INTO job SELECT 'a', i, 0 FROM generate_series(1, " + JOBS + ") AS i");
    return session;
  }

  @Test
  void openTransactionsSkipEachOthersJobs() throws SQLException {
    try (TypedSession first = withJobs();
        TypedSession second = open()) {
      first.run("BEGIN");
      second.run("BEGIN");
      assertThat(first.run(CLAIM, 0, 2)).containsExactly("2", "1");
      assertThat(second.run(CLAIM, 0, 2)).containsExactly("4", "3");
      first.run("ROLLBACK");
      second.run("COMMIT");
      assertThat(first.run(CLAIM, 0, 3)).containsExactly("5", "2", "1");
    }
  }

  @Test
  void eachJobIsClaimedOnceThroughAFailover() throws Exception {
    try (TypedSession session = withJobs()) {
      Queue<String> claimed = new ConcurrentLinkedQueue<>();
      CountDownLatch begun = new CountDownLatch(6);
      List<Callable<Void>> tasks = new ArrayList<>();
      for (boolean inTransactions : List.of(true, true, false, false)) {
        tasks.add(() -> work(inTransactions, claimed, begun));
      }
      tasks.add(() -> {
        begun.await();
        CLUSTER.killLeader();
        return null;
      });
      Together.all(tasks);

      // A worker may have stopped at the jobs of a transaction that then failed.
      claimed.addAll(session.run(CLAIM, 0, JOBS));
      assertThat(claimed).hasSize(JOBS).doesNotHaveDuplicates();
      assertThat(session.run("SELECT DISTINCT claims FROM job")).containsExactly("1");
    }
  }

  private static Void work(boolean inTransactions, Queue<String> claimed, CountDownLatch begun)
      throws SQLException {
    try (TypedSession worker = open()) {
      worker.connection().setAutoCommit(!inTransactions);
      while (true) {
        try {
          List<String> jobs = worker.run(CLAIM, 0, 2);
          if (inTransactions) {
            worker.connection().commit();
          }
          if (jobs.isEmpty()) {
            return null;
          }
          claimed.addAll(jobs);
          begun.countDown();
        } catch (SQLException e) {
          if (!inTransactions || !"40001".equals(e.getSQLState())) {
            throw e;
          }
          worker.connection().rollback();
        }
      }
    }
  }

  @Test
  void statementIsDescribedAndReturnsGeneratedKeys() throws SQLException {
    try (TypedSession session = withJobs()) {
      session.run("CREATE TABLE done (number SERIAL PRIMARY KEY, job INT)");
      try (PreparedStatement claim = session.connection().prepareStatement(CLAIM)) {
        assertThat(claim.getMetaData().getColumnType(1)).isEqualTo(Types.INTEGER);
        assertThat(claim.getParameterMetaData().getParameterCount()).isEqualTo(2);
        assertThat(claim.getParameterMetaData().getParameterType(1)).isEqualTo(Types.INTEGER);
        claim.setInt(1, 0);
        claim.setInt(2, 1);
        assertThat(claim.executeQuery().next()).isTrue();
      }
      session.run("BEGIN");
      try (PreparedStatement move =
          session
              .connection()
              .prepareStatement(
                  "WITH x AS (DELETE FROM job WHERE id = ? RETURNING id)"
                      + " INSERT INTO done (job) SELECT id FROM x",
                  Statement.RETURN_GENERATED_KEYS)) {
        move.setInt(1, 7);
        assertThat(move.executeUpdate()).isEqualTo(1);
        ResultSet keys = move.getGeneratedKeys();
        assertThat(keys.next()).isTrue();
        assertThat(keys.getInt("number")).isEqualTo(1);
        for (int id : List.of(8, 7)) {
          move.setInt(1, id);
          move.addBatch();
        }
        assertThat(move.executeBatch()).containsExactly(1, 0);
      }
      session.run("COMMIT");
      assertThat(session.run("SELECT * FROM done ORDER BY 1")).containsExactly("1 7", "2 8");
    }
  }

  @Test
  void nameWithASchemaIsATableAndNoCommonTable() throws SQLException {
    try (TypedSession session = withJobs()) {
      session.run("CREATE TABLE seen (id INT)");
      String gone = "WITH job AS (DELETE FROM public.job WHERE id = 1 RETURNING id) ";
      session.assertRefused("0AL01", gone + "SELECT count(*) FROM public.job");
      session.assertRefused("0AL01", gone + "INSERT INTO seen SELECT id FROM public.job");
      session.assertRefused("0AL01", gone + "INSERT INTO seen SELECT id FROM main.job");
      assertThat(session.run(gone + "SELECT id FROM job")).containsExactly("1");
      assertThat(
              session.run(
                  "WITH job AS (INSERT INTO seen VALUES (7) RETURNING id)"
                      + " SELECT max(id) FROM public.job"))
          .containsExactly(String.valueOf(JOBS));
    }
  }
}
