package dev.lockstep.benchmarks.workload;

import java.sql.SQLException;
import java.util.SplittableRandom;

/** The unit of work that a client thread repeats, and whose latency is measured. */
public interface TimedOperation extends AutoCloseable {
  void run(SplittableRandom random) throws SQLException;

  @Override
  void close() throws SQLException;
}
