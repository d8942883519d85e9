package dev.lockstep.benchmarks;

import com.zaxxer.hikari.HikariDataSource;
import dev.lockstep.replica.ReplicaStatus;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.LongAdder;
import java.util.concurrent.locks.LockSupport;
import javax.sql.DataSource;
import org.HdrHistogram.Histogram;

/**
 * Compares reads from an in-process replica with reads from a Lockstep node and from PostgreSQL.
 * Also measures the load that replicas put on the cluster.
 */
final class ReplicaBenchmark {
  private static final int PRODUCTS = 10_000;
  private static final int REPLICAS = 20;
  private static final int WRITERS = 8;
  private static final String CHANGE_PRODUCT = "UPDATE product SET stock = stock + 1 WHERE id = ?";

  private final BenchmarkCluster cluster;
  private final String postgresUrl;
  private final Path directory;
  private final double warmUpSeconds;
  private final double seconds;

  ReplicaBenchmark(
      BenchmarkCluster cluster,
      String postgresUrl,
      Path directory,
      double warmUpSeconds,
      double seconds) {
    this.cluster = cluster;
    this.postgresUrl = postgresUrl;
    this.directory = directory;
    this.warmUpSeconds = warmUpSeconds;
    this.seconds = seconds;
  }

  void run() throws Exception {
    createTable(postgresUrl, "product", PRODUCTS, 40);
    createTable(cluster.url(), "product", PRODUCTS, 40);
    execute(cluster.url(), "CREATE TABLE orders (id BIGSERIAL PRIMARY KEY, product INTEGER)");
    execute(cluster.url(), "CREATE FEED catalog ON product KEEP 1 HOUR");

    print("| read by key, one client | replica/s | node/s | PostgreSQL/s | ratio | p50 µs |");
    print("|---|--:|--:|--:|--:|--:|");
    compareReads("loopback", cluster.url(), postgresUrl, warmUpSeconds);
    try (DelayingProxy node =
            new DelayingProxy(cluster.url(cluster.leader()), Duration.ofMillis(1));
        DelayingProxy postgres = new DelayingProxy(postgresUrl, Duration.ofMillis(1))) {
      compareReads("1 ms away", node.url(), postgres.url(), 1);
    }
    measureBesideWrites();
    measureLeaderLoad(0);
    measureLeaderLoad(REPLICAS);
    measureCopy();
  }

  private void compareReads(String label, String nodeUrl, String otherUrl, double warmUp)
      throws Exception {
    List<Long> counts = new ArrayList<>();
    List<String> medians = new ArrayList<>();
    for (String url : List.of(withReplica(nodeUrl, "catalog", "reads"), nodeUrl, otherUrl)) {
      try (HikariDataSource pool = openPool(url, 1)) {
        readFor(pool, warmUp);
        Histogram nanos = readFor(pool, seconds);
        counts.add(nanos.getTotalCount());
        medians.add(String.format(Locale.ROOT, "%,.1f", nanos.getValueAtPercentile(50) / 1e3));
      }
    }
    print(
        "| %s | %,.0f | %,.0f | %,.0f | %.1f | %s |",
        label,
        counts.get(0) / seconds,
        counts.get(1) / seconds,
        counts.get(2) / seconds,
        (double) counts.get(0) / counts.get(2),
        String.join(" / ", medians));
  }

  private void measureBesideWrites() throws Exception {
    try (HikariDataSource pool =
        openPool(withReplica(cluster.url(), "catalog", "mixed"), WRITERS + 1)) {
      String order = "INSERT INTO orders (product) VALUES (?)";
      writeSteadily(pool, order, 1_000, warmUpSeconds).join();
      CompletableFuture<Double> writes = writeSteadily(pool, order, 1_000, seconds);
      Histogram nanos = readFor(pool, seconds);
      print(
          "%nBeside %,.0f writes a second to another table: %.2f %% local, p50 %.1f µs",
          writes.join(),
          100 * ReplicaStatus.all().get(0).localShare(),
          nanos.getValueAtPercentile(50) / 1e3);

      nanos.reset();
      for (long end = deadline(seconds); System.nanoTime() - end < 0; ) {
        write(pool, CHANGE_PRODUCT);
        nanos.recordValue(timeRead(pool));
      }
      print(
          "Read after an own write to the feed: p50 %.2f ms", nanos.getValueAtPercentile(50) / 1e6);
    }
  }

  private void measureLeaderLoad(int replicaCount) throws Exception {
    List<HikariDataSource> replicas = new ArrayList<>();
    try (HikariDataSource writers = openPool(cluster.url(), WRITERS)) {
      for (int i = 0; i < replicaCount; i++) {
        replicas.add(openPool(withReplica(cluster.url(), "catalog", "many" + i), 1));
      }
      writeSteadily(writers, CHANGE_PRODUCT, 200, warmUpSeconds).join();
      ProcessHandle leader = ProcessHandle.of(cluster.pid(cluster.leader())).orElseThrow();
      Duration before = leader.info().totalCpuDuration().orElseThrow();
      double rate = writeSteadily(writers, CHANGE_PRODUCT, 200, seconds).join();
      Duration used = leader.info().totalCpuDuration().orElseThrow().minus(before);
      print(
          "Leader with %d replicas at %.0f changes a second: %.2f cores",
          replicaCount, rate, used.toNanos() / 1e9 / seconds);
    } finally {
      replicas.forEach(HikariDataSource::close);
    }
  }

  private void measureCopy() throws Exception {
    createTable(cluster.url(), "archive", 500_000, 200);
    execute(cluster.url(), "CREATE FEED large ON archive KEEP 1 HOUR");
    long start = System.nanoTime();
    openPool(withReplica(cluster.url(), "large", "copy"), 1).close();
    print(
        "Copy of %,.0f MB: %.1f s",
        Files.size(directory.resolve("copy/replica.db")) / 1e6, (System.nanoTime() - start) / 1e9);
  }

  private String withReplica(String url, String feed, String subdirectory) {
    return url
        + "?replicaIdleTimeout=0&replicaFeed="
        + feed
        + "&replica="
        + directory.resolve(subdirectory);
  }

  /**
   * Opens a connection pool, and waits until all read replicas in this process have finished
   * copying their tables.
   */
  private static HikariDataSource openPool(String url, int size)
      throws SQLException, InterruptedException {
    HikariDataSource pool = new HikariDataSource();
    pool.setJdbcUrl(url);
    pool.setMaximumPoolSize(size);
    pool.getConnection().close();
    long end = deadline(300);
    while (!ReplicaStatus.all().stream().allMatch(ReplicaStatus::ready)) {
      if (System.nanoTime() - end > 0) {
        pool.close();
        throw new IllegalStateException("the replica has no copy: " + url);
      }
      Thread.sleep(10);
    }
    return pool;
  }

  private static Histogram readFor(DataSource pool, double duration) throws SQLException {
    Histogram nanos = new Histogram(3);
    for (long end = deadline(duration); System.nanoTime() - end < 0; ) {
      nanos.recordValue(timeRead(pool));
    }
    return nanos;
  }

  /** Returns the nanoseconds for borrowing a connection, preparing a query, and reading a row. */
  private static long timeRead(DataSource pool) throws SQLException {
    int id = ThreadLocalRandom.current().nextInt(PRODUCTS);
    long start = System.nanoTime();
    try (Connection connection = pool.getConnection();
        PreparedStatement query =
            connection.prepareStatement("SELECT id, name, stock FROM product WHERE id = ?")) {
      query.setInt(1, id);
      try (ResultSet row = query.executeQuery()) {
        if (!row.next() || row.getInt(1) != id || row.getString(2).isEmpty() || row.getInt(3) < 0) {
          throw new IllegalStateException("wrong row for product " + id);
        }
      }
    }
    return System.nanoTime() - start;
  }

  /**
   * Runs a write statement at a target rate on background threads. The returned future yields the
   * writes per second that were achieved.
   */
  private static CompletableFuture<Double> writeSteadily(
      DataSource pool, String sql, int perSecond, double duration) {
    long end = deadline(duration);
    AtomicLong due = new AtomicLong(System.nanoTime());
    LongAdder writes = new LongAdder();
    Runnable writer =
        () -> {
          while (System.nanoTime() - end < 0 && due.get() - end < 0) {
            LockSupport.parkNanos(due.getAndAdd(1_000_000_000L / perSecond) - System.nanoTime());
            write(pool, sql);
            writes.increment();
          }
        };
    CompletableFuture<?>[] writers = new CompletableFuture<?>[WRITERS];
    Arrays.setAll(
        writers, i -> CompletableFuture.runAsync(writer, task -> new Thread(task).start()));
    return CompletableFuture.allOf(writers).thenApply(done -> writes.sum() / duration);
  }

  private static void write(DataSource pool, String sql) {
    try (Connection connection = pool.getConnection();
        PreparedStatement statement = connection.prepareStatement(sql)) {
      statement.setInt(1, ThreadLocalRandom.current().nextInt(PRODUCTS));
      statement.executeUpdate();
    } catch (SQLException e) {
      throw new IllegalStateException(sql, e);
    }
  }

  private static void createTable(String url, String table, int rows, int nameLength)
      throws SQLException {
    execute(url, "CREATE TABLE " + table + " (id INTEGER PRIMARY KEY, name TEXT, stock INTEGER)");
    for (int first = 0; first < rows; first += PRODUCTS) {
      execute(
          url,
          "WITH RECURSIVE n(i) AS (SELECT %s UNION ALL SELECT i + 1 FROM n WHERE i < %s) INSERT INTO %s SELECT i, '%s', 0 FROM n"
              .formatted(first, first + PRODUCTS - 1, table, "x".repeat(nameLength)));
    }
  }

  private static void execute(String url, String sql) throws SQLException {
    try (Connection connection = DriverManager.getConnection(url);
        Statement statement = connection.createStatement()) {
      statement.execute(sql);
    }
  }

  /** Returns the leader's number, from 0. */
  private static long deadline(double duration) {
    return System.nanoTime() + (long) (duration * 1e9);
  }

  private static void print(String format, Object... values) {
    System.out.printf(Locale.ROOT, format + "%n", values);
  }
}
