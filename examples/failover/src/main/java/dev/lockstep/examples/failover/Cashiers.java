package dev.lockstep.examples.failover;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import javax.sql.DataSource;

/**
 * Threads that insert sales until stopped. They know nothing about nodes or leaders, and never
 * retry.
 */
final class Cashiers implements AutoCloseable {
  /**
   * The timeout for waiting on the cashiers. It is well above the 30 s that a write waits for a
   * leader before failing.
   */
  private static final int PATIENCE_SECONDS = 300;

  private final DataSource dataSource;
  private final ExecutorService threads;
  private final List<Future<Void>> cashiers = new ArrayList<>();
  private final ConcurrentLinkedQueue<String> receipts = new ConcurrentLinkedQueue<>();
  private final ConcurrentLinkedQueue<Long> timesNanos = new ConcurrentLinkedQueue<>();
  private final Semaphore sold = new Semaphore(0);
  private volatile boolean open = true;

  Cashiers(DataSource dataSource, int count) {
    this.dataSource = dataSource;
    this.threads = Executors.newFixedThreadPool(count);
    for (int i = 1; i <= count; i++) {
      String name = "cashier " + i;
      cashiers.add(threads.submit(() -> sell(name)));
    }
  }

  private Void sell(String name) throws SQLException {
    for (int number = 1; open; number++) {
      String receipt = name + ", sale " + number;
      try (Connection connection = dataSource.getConnection();
          PreparedStatement insert =
              connection.prepareStatement("INSERT INTO sale (receipt) VALUES (?)")) {
        insert.setString(1, receipt);
        insert.executeUpdate();
      }
      receipts.add(receipt);
      timesNanos.add(System.nanoTime());
      sold.release();
    }
    return null;
  }

  /** Waits until {@code count} more sales have been acknowledged. */
  void awaitSales(int count) throws InterruptedException, TimeoutException {
    if (!sold.tryAcquire(count, PATIENCE_SECONDS, TimeUnit.SECONDS)) {
      throw new TimeoutException(count + " sales took more than " + PATIENCE_SECONDS + " s");
    }
  }

  /** Stops after the sales in progress, and rethrows the first failure of a cashier. */
  void stop() throws ExecutionException, InterruptedException, TimeoutException {
    open = false;
    for (Future<Void> cashier : cashiers) {
      cashier.get(PATIENCE_SECONDS, TimeUnit.SECONDS);
    }
  }

  /** Returns the receipts of all acknowledged sales. */
  List<String> receipts() {
    return List.copyOf(receipts);
  }

  /** Returns the longest interval between two acknowledged sales. */
  Duration longestPause() {
    long[] times = timesNanos.stream().mapToLong(Long::longValue).sorted().toArray();
    long longest = 0;
    for (int i = 1; i < times.length; i++) {
      longest = Math.max(longest, times[i] - times[i - 1]);
    }
    return Duration.ofNanos(longest);
  }

  @Override
  public void close() {
    open = false;
    threads.shutdownNow();
  }
}
