package dev.lockstep.server.apply;

import dev.lockstep.sql.QueryRoom;

/**
 * Counts a transaction's memory without limiting it. With such a room, a transaction that has only
 * read moves to a snapshot when it runs {@link #LARGE_READ}.
 */
public final class CountedRoom implements QueryRoom {
  /** Computes a value that is too large for the writer, and returns a small one. */
  public static final String LARGE_READ =
      "SELECT typeof(zeroblob(" + (QueryRoom.MEDIUM_BYTES + 1) + "))";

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
