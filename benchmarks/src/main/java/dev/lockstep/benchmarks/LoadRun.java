package dev.lockstep.benchmarks;

import dev.lockstep.benchmarks.workload.BenchmarkTables;
import dev.lockstep.benchmarks.workload.OrderOperation;
import dev.lockstep.benchmarks.workload.Scale;
import dev.lockstep.benchmarks.workload.SerialOperation;
import dev.lockstep.benchmarks.workload.TimedOperation;
import dev.lockstep.benchmarks.workload.Workload;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.Lock;
import org.HdrHistogram.Histogram;

/**
 * Runs one workload on several threads, each with its own connection. The load is closed-loop: a
 * thread sends its next operation only after the previous response. A database pause therefore
 * affects only one latency sample per thread (coordinated omission).
 */
final class LoadRun {
  private final ConnectionSource connections;
  private final Workload workload;
  private final int threads;
  private final Scale scale;
  private final CpuClock cpu;
  private final Lock lock;

  LoadRun(ConnectionSource connections, Workload workload, int threads, Scale scale, CpuClock cpu) {
    this(connections, workload, threads, scale, cpu, null);
  }

  /**
   * Creates a run whose operations can be serialized by a shared lock.
   *
   * @param lock the lock that a thread holds during each operation, or null for no locking
   */
  LoadRun(
      ConnectionSource connections,
      Workload workload,
      int threads,
      Scale scale,
      CpuClock cpu,
      Lock lock) {
    this.lock = lock;
    this.connections = connections;
    this.workload = workload;
    this.threads = threads;
    this.scale = scale;
    this.cpu = cpu;
  }

  /** Opens connections; called by several threads. */
  interface ConnectionSource {
    Connection open() throws SQLException;
  }

  /**
   * Creates the tables, warms up, measures, and drops the tables.
   *
   * @throws SQLException if the tables cannot be made
   * @throws IllegalStateException if the content of the tables is wrong afterwards
   */
  LoadResult run(double warmUpSeconds, double seconds) throws SQLException, InterruptedException {
    try (Connection connection = connections.open()) {
      workload.createTables(connection, scale);
    }
    LoadResult result = measure(warmUpSeconds, seconds);
    try (Connection connection = connections.open()) {
      workload.checkAndDropTables(connection);
    }
    return result;
  }

  /** Warms up and then measures the workload. The caller must create and drop the tables. */
  LoadResult measure(double warmUpSeconds, double seconds)
      throws SQLException, InterruptedException {
    AtomicInteger nextId = new AtomicInteger();
    LoadPhase phase = new LoadPhase();
    List<LoadThread> workers = new ArrayList<>();
    for (int i = 0; i < threads; i++) {
      LoadThread worker =
          new LoadThread(
              "load-" + i, connections, connection -> prepare(connection, nextId), phase, i);
      workers.add(worker);
      worker.start();
    }
    double measured;
    long cpuMicros;
    try {
      Thread.sleep(Math.round(warmUpSeconds * 1_000));
      long cpuBefore = cpu.micros();
      long begin = System.nanoTime();
      phase.measure();
      Thread.sleep(Math.round(seconds * 1_000));
      awaitEnoughOperations(phase, workers);
      phase.end();
      measured = (System.nanoTime() - begin) / 1e9;
      cpuMicros = cpu.micros() - cpuBefore;
    } finally {
      phase.end();
      for (LoadThread worker : workers) {
        worker.join();
      }
    }
    LoadResult result = result(workers, measured, cpuMicros);
    check(workers);
    return result;
  }

  /** Returns early if all threads have given up. */
  private static void awaitEnoughOperations(LoadPhase phase, List<LoadThread> workers)
      throws InterruptedException {
    while (workers.stream().anyMatch(Thread::isAlive)) {
      if (phase.awaitEnoughOperations()) {
        return;
      }
    }
  }

  private TimedOperation prepare(Connection connection, AtomicInteger nextId) throws SQLException {
    TimedOperation operation = workload.prepare(connection, scale, nextId);
    return lock == null ? operation : new SerialOperation(operation, lock);
  }

  private LoadResult result(List<LoadThread> workers, double seconds, long cpuMicros) {
    Histogram micros = new Histogram(3);
    long errors = 0;
    long rolledBack = 0;
    String firstError = "";
    for (LoadThread worker : workers) {
      micros.add(worker.micros());
      errors += worker.errors();
      rolledBack += worker.rolledBack();
      firstError = firstError.isEmpty() ? worker.firstError() : firstError;
    }
    return new LoadResult(
        workload,
        threads,
        seconds,
        micros.getTotalCount(),
        workload.rowsEach(scale.rows()),
        micros,
        cpuMicros,
        errors,
        rolledBack,
        firstError);
  }

  /** Verifies that the database has not lost any acknowledged writes. */
  private void check(List<LoadThread> workers) throws SQLException {
    boolean failed = workers.stream().anyMatch(worker -> worker.errors() > 0);
    long succeeded = workers.stream().mapToLong(LoadThread::succeeded).sum();
    try (Connection connection = connections.open()) {
      if (workload == Workload.TRANSFER
          && !BenchmarkTables.moneyIsAllThere(connection, scale.rows())) {
        throw new IllegalStateException("transfers have made or lost money");
      }
      if ((workload == Workload.INSERT || workload == Workload.BATCH100) && !failed) {
        long expected = succeeded * workload.rowsEach(scale.rows());
        long found = BenchmarkTables.entries(connection);
        if (found != expected) {
          throw new IllegalStateException(expected + " rows inserted, " + found + " found");
        }
      }
      if (workload == Workload.ORDER
          && !failed
          && BenchmarkTables.lines(connection) != succeeded * OrderOperation.LINES) {
        throw new IllegalStateException("the lines are not those of " + succeeded + " orders");
      }
    }
  }
}
