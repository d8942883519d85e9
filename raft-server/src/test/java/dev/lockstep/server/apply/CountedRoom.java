package dev.lockstep.server.apply;

import dev.lockstep.sql.runtime.connection.QueryMemory;

/** Counts a transaction's memory without limiting it. */
public final class CountedRoom implements QueryMemory {
  /** Computes a value that needs the largest room, and returns a small one. */
  public static final String LARGE_READ =
      "SELECT typeof(zeroblob(" + (QueryMemory.MEDIUM_BYTES + 1) + "))";

  @Override
  public int valueBytesMax() {
    return VALUE_BYTES_MAX;
  }

  @Override
  public boolean widen() {
    return false;
  }

  @Override
  public boolean holdSort(long bytes) {
    return true;
  }
}
