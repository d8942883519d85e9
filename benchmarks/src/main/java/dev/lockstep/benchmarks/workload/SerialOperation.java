package dev.lockstep.benchmarks.workload;

import java.sql.SQLException;
import java.util.SplittableRandom;
import java.util.concurrent.locks.Lock;

/** Runs an operation under a shared lock, to model a database with one global lock. */
public final class SerialOperation implements TimedOperation {
  private final TimedOperation operation;
  private final Lock lock;

  public SerialOperation(TimedOperation operation, Lock lock) {
    this.operation = operation;
    this.lock = lock;
  }

  @Override
  public void run(SplittableRandom random) throws SQLException {
    lock.lock();
    try {
      operation.run(random);
    } finally {
      lock.unlock();
    }
  }

  @Override
  public void close() throws SQLException {
    operation.close();
  }
}
