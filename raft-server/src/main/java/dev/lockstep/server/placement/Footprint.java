package dev.lockstep.server.placement;

/**
 * The disk space of a copy of a database.
 *
 * @param heldBytes what its files take now: state, WAL, snapshots, log, and an unfinished download
 * @param neededBytes what another copy like it would take
 */
public record Footprint(long heldBytes, long neededBytes) {
  /**
   * Counts the state twice, because a copy also keeps it as a snapshot.
   *
   * @param stateBytes the database file and its WAL
   */
  public static Footprint of(long heldBytes, long stateBytes, long logBytes) {
    return new Footprint(heldBytes, 2 * stateBytes + logBytes);
  }

  String encode() {
    return heldBytes + " " + neededBytes;
  }

  static Footprint decode(String text) {
    String[] fields = text.split(" ", -1);
    return new Footprint(Long.parseLong(fields[0]), Long.parseLong(fields[1]));
  }
}
