package dev.lockstep.server.placement;

import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Reports how long a node has seen no progress of each move or creation. It looks whenever the
 * node's status is read, which the coordinator does several times a second meanwhile. Thread-safe.
 */
public final class MoveProgress {
  private static final String IDLE = "placement.idleMillis.";

  private Map<String, Seen> seen = Map.of();

  /**
   * The furthest that a move has got. A download that starts over is no progress.
   *
   * @param goal the database's state and wanted nodes
   * @param version of the member list
   * @param joinIndex what a joining copy has applied; the others apply entries in any case
   */
  private record Mark(String goal, long version, int percent, long joinIndex) {
    Mark furthest(Mark earlier) {
      return goal.equals(earlier.goal)
          ? new Mark(
              goal,
              Math.max(version, earlier.version),
              Math.max(percent, earlier.percent),
              Math.max(joinIndex, earlier.joinIndex))
          : this;
    }
  }

  private record Seen(Mark mark, long sinceMillis) {}

  /**
   * Adds the times to a status that has the node's catalog and report already.
   *
   * @param nowMillis of a clock that never goes back
   */
  public synchronized void describe(Map<String, String> status, long nowMillis) {
    Map<String, Seen> now = new HashMap<>();
    for (DatabaseSummary database : DatabaseSummary.ofStatuses(List.of(status))) {
      if (!database.state().equals("ready")) {
        String id = database.id();
        Mark mark = markOf(database, NodeReport.ofStatus(status).copies().get(id));
        Seen before = seen.get(id);
        Mark furthest = before == null ? mark : mark.furthest(before.mark());
        now.put(
            id,
            before != null && furthest.equals(before.mark())
                ? before
                : new Seen(furthest, nowMillis));
        status.put(IDLE + id, String.valueOf(nowMillis - now.get(id).sinceMillis()));
      }
    }
    seen = now;
  }

  private static Mark markOf(DatabaseSummary database, CopyReport own) {
    String goal = database.state() + database.wantedNodes();
    return own == null
        ? new Mark(goal, 0, 0, 0)
        : new Mark(
            goal,
            own.group().version(),
            own.receivedPercent(),
            own.is(CopyReport.Flag.JOINING) ? own.appliedIndex() : 0);
  }

  /** Reads a node's status. Returns 0 if the node knows of no such move, or cannot tell. */
  public static long idleMillis(Map<String, String> status, String id) {
    return Long.parseLong(status.getOrDefault(IDLE + id, "0"));
  }
}
