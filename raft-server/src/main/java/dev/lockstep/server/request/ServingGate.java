package dev.lockstep.server.request;

import dev.lockstep.protocol.FailureKind;
import dev.lockstep.protocol.ServerMessage.Failure;
import dev.lockstep.sql.runtime.error.SqlState;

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

  /** Returns null if the gate is open. A driver waits, and tries the other members meanwhile. */
  public static Failure refusal(ServedDatabase database) {
    if (isOpen(database)) {
      return null;
    }
    // A driver whose greeting is refused goes on only if the failure names members to try.
    return new Failure(
        FailureKind.UNAVAILABLE,
        SqlState.CANNOT_CONNECT_NOW.code(),
        0,
        "node " + database.options().nodeId() + " " + reason(database),
        0,
        0,
        database.topology());
  }

  private static String reason(ServedDatabase database) {
    if (!database.replica().isFounded()) {
      return "waits for the founding of the database, which needs a majority of the members";
    }
    // Only the leader asks the members for their formats.
    String holders = database.membership().formatWaitsFor();
    return ("has the database in format %d, and serves from format %d on: upgrade or remove the"
            + " members that hold it back (%s), or go back to the earlier version")
        .formatted(
            database.replica().format(),
            FORMAT_MIN,
            holders.isEmpty() ? "'lockstep status' names them" : holders);
  }
}
