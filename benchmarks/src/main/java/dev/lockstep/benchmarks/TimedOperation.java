package dev.lockstep.benchmarks;

import java.sql.SQLException;
import java.util.SplittableRandom;

/** The unit of work that a client thread repeats, and whose latency is measured. */
interface TimedOperation extends AutoCloseable {
  void run(SplittableRandom random) throws SQLException;

  @Override
  void close() throws SQLException;
}
