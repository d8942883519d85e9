package dev.lockstep.server.request;

import dev.lockstep.protocol.ServerMessage.Failure;

/**
 * Keeps SQL away from a database that is not founded yet, or whose members have not agreed on a
 * format that this version serves. Replicas apply the entries of every format, but no other code
 * that serves clients needs to know an older one.
 */
public final class ServingGate {
  /** The oldest format in which clients are served. */
  public static final int FORMAT_MIN = 6;

  private ServingGate() {}

  public static boolean isOpen(ServedDatabase database) {
    return database.replica().format() >= FORMAT_MIN;
  }

  /** Returns null if the gate is open. A driver waits, and tries other nodes meanwhile. */
  public static Failure refusal(ServedDatabase database) {
    if (isOpen(database)) {
      return null;
    }
    String node = "node " + database.options().nodeId();
    if (database.replica().lastClockMillis() == 0) {
      return Failures.unavailable(
          node + " waits for the founding of the database, which needs a majority of the members");
    }
    String holders = "";
    return Failures.unavailable(
        "%s has the database in format %d, and serves from format %d on: upgrade or remove %s, or go back to the earlier version"
            .formatted(
                node,
                database.replica().format(),
                FORMAT_MIN,
                holders.isEmpty() ? "the members that 'lockstep status' names" : holders));
  }
}
