package dev.lockstep.testkit.matrix;

/** A user's connection to a database. */
interface Session extends AutoCloseable {
  Outcome run(String sql);

  @Override
  void close();
}
