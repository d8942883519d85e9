package dev.lockstep.replica;

import static dev.lockstep.replica.Replicas.PATIENCE;
import static dev.lockstep.replica.Replicas.connect;
import static dev.lockstep.replica.Replicas.execute;
import static dev.lockstep.replica.Replicas.localRows;
import static dev.lockstep.replica.Replicas.patiently;
import static dev.lockstep.replica.Replicas.status;
import static dev.lockstep.replica.Replicas.url;
import static org.assertj.core.api.Assertions.assertThat;

import com.zaxxer.hikari.HikariDataSource;
import dev.lockstep.testkit.LocalCluster;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.SQLTransactionRollbackException;
import java.sql.Statement;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import javax.sql.DataSource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * While leaders die, no read of a pool misses an own write, goes back, or shows half a transaction.
 */
@Tag("slow")
final class OwnWritesIT {
  private static final String BALANCES = "SELECT max(balance), sum(balance) FROM account";

  /** The highest balance that any thread has committed or read. */
  private final AtomicLong known = new AtomicLong();

  private final AtomicBoolean done = new AtomicBoolean();

  @Test
  void poolReadsItsOwnWritesThroughFailovers(@TempDir Path directory) throws Exception {
    ExecutorService threads = Executors.newFixedThreadPool(2);
    try (LocalCluster cluster = LocalCluster.start(directory, 3);
        Connection plain = connect(url(cluster));
        HikariDataSource pool = new HikariDataSource()) {
      execute(
          plain,
          "CREATE TABLE account (id INTEGER PRIMARY KEY, balance INTEGER)",
          "INSERT INTO account VALUES (1, 0), (2, 0)",
          "CREATE FEED catalog ON account KEEP 1 HOUR");
      String replicaUrl =
          url(url(cluster), directory.resolve("replica")) + "&targetServerType=preferFollower";
      pool.setJdbcUrl(replicaUrl);
      pool.setMaximumPoolSize(3);
      pool.setConnectionTimeout(PATIENCE.toMillis());
      try (Connection watcher = connect(replicaUrl)) {
        List<Future<?>> work =
            List.of(threads.submit(() -> write(pool, plain)), threads.submit(() -> read(pool)));
        awaitProgress(watcher, work);
        for (int i = 0; i < 3; i++) {
          String leader = cluster.awaitLeader(PATIENCE);
          cluster.kill(leader);
          awaitProgress(watcher, work);
          cluster.start(leader);
        }
        done.set(true);
        for (Future<?> each : work) {
          each.get();
        }
        assertThat(localRows(watcher, BALANCES)).containsExactly(known.get() + "|0");
        assertThat(status(watcher).copies()).isEqualTo(1);
      }
    } finally {
      done.set(true);
      threads.shutdownNow();
    }
    // The pool closes connections in the background.
    patiently()
        .until(() ->
            ReplicaStatus.all().stream().noneMatch(open -> open.directory().startsWith(directory)));
  }

  private void awaitProgress(Connection watcher, List<Future<?>> work) {
    long wanted = known.get() + 40;
    patiently()
        .until(() ->
            work.stream().anyMatch(Future::isDone)
                || (known.get() >= wanted && status(watcher).ready()));
  }

  private Void write(DataSource pool, Connection plain) throws SQLException {
    for (long balance = 1; !done.get(); balance++) {
      try (Connection pooled = pool.getConnection()) {
        if (transfer(balance % 2 == 0 ? pooled : plain, balance)) {
          known.accumulateAndGet(balance, Math::max);
        }
        check(pool);
      }
    }
    return null;
  }

  private static boolean transfer(Connection connection, long balance) throws SQLException {
    connection.setAutoCommit(false);
    try {
      execute(
          connection,
          "UPDATE account SET balance = " + balance + " WHERE id = 1",
          "UPDATE account SET balance = " + -balance + " WHERE id = 2");
      connection.commit();
      return true;
    } catch (SQLTransactionRollbackException lostInFailover) {
      connection.rollback();
      return false;
    }
  }

  private Void read(DataSource pool) throws SQLException {
    while (!done.get()) {
      check(pool);
      // Local reads never block, so leave the processor to the nodes.
      LockSupport.parkNanos(500_000);
    }
    return null;
  }

  private void check(DataSource pool) throws SQLException {
    long expected = known.get();
    try (Connection connection = pool.getConnection();
        Statement statement = connection.createStatement();
        ResultSet row = statement.executeQuery(BALANCES)) {
      row.next();
      assertThat(row.getLong(1)).isGreaterThanOrEqualTo(expected);
      assertThat(row.getLong(2)).isZero();
      known.accumulateAndGet(row.getLong(1), Math::max);
    }
  }
}
