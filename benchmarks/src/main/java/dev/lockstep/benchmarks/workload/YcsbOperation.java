package dev.lockstep.benchmarks.workload;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * One operation of YCSB (Cooper et al., "Benchmarking Cloud Serving Systems with YCSB") as a
 * transaction: 50 % read, 20 % update, 15 % scan, 10 % read-modify-write, 5 % insert.
 */
final class YcsbOperation implements TimedOperation {
  private static final int SCAN_ROWS_MAX = 100;
  private static final String INSERT =
      "INSERT INTO bench_record VALUES (?" + ", ?".repeat(YcsbTable.FIELDS) + ")";

  private final Terminal terminal;
  private final int records;
  private final Zipfian keys;
  private final AtomicInteger lastId;

  /**
   * Creates the operation for one client.
   *
   * @param records the number of initially loaded rows; only these rows are read and updated
   * @param lastId the highest key assigned so far, shared by all clients
   */
  YcsbOperation(Connection connection, int records, AtomicInteger lastId) throws SQLException {
    this.records = records;
    this.keys = new Zipfian(records);
    this.lastId = lastId;
    // Start new keys after the highest existing key, since an earlier run may have inserted rows.
    long highest = BenchmarkTables.count(connection, "SELECT max(id) FROM bench_record");
    lastId.accumulateAndGet(Math.toIntExact(highest), Math::max);
    this.terminal = new Terminal(connection);
  }

  @Override
  public void run(SplittableRandom random) throws SQLException {
    terminal.run(random, this::anyTransaction);
  }

  private boolean anyTransaction(SplittableRandom random) throws SQLException {
    int key = keys.next(random);
    int draw = random.nextInt(100);
    if (draw < 50) {
      read(key);
    } else if (draw < 70) {
      update(key, random);
    } else if (draw < 85) {
      scan(key, Math.min(records, key + RandomValues.between(random, 1, SCAN_ROWS_MAX)));
    } else if (draw < 95) {
      read(key);
      update(key, random);
    } else {
      terminal.updateOne(INSERT, YcsbTable.row(lastId.incrementAndGet(), random));
    }
    return true;
  }

  private void read(int key) throws SQLException {
    terminal.queryOne("SELECT * FROM bench_record WHERE id = ?", key);
  }

  private void update(int key, SplittableRandom random) throws SQLException {
    terminal.updateOne(
        "UPDATE bench_record SET field" + random.nextInt(YcsbTable.FIELDS) + " = ? WHERE id = ?",
        YcsbTable.field(random),
        key);
  }

  private void scan(int from, int to) throws SQLException {
    int found =
        terminal
            .query("SELECT * FROM bench_record WHERE id >= ? AND id < ? ORDER BY id", from, to)
            .size();
    if (found != to - from) {
      throw new SQLException(found + " rows have keys from " + from + " to " + (to - 1), "21000");
    }
  }

  @Override
  public void close() throws SQLException {
    terminal.close();
  }
}
