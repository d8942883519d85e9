package dev.lockstep.server.write;

import dev.lockstep.protocol.ClusterMember;
import dev.lockstep.protocol.ServerMessage.Failure;
import dev.lockstep.server.disk.VacuumRoom;
import dev.lockstep.server.log.Blocking;
import dev.lockstep.server.request.Failures;
import dev.lockstep.server.request.NodeStatuses;
import dev.lockstep.server.request.PeerStatus;
import dev.lockstep.server.request.RefusedException;
import dev.lockstep.server.request.Request;
import dev.lockstep.server.request.ServedDatabase;
import dev.lockstep.sql.runtime.error.SqlState;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Refuses a VACUUM unless all members answer and have room for it. A VACUUM cannot be tried out
 * first. If it fails in the log, the database stands still until every member agrees to void it.
 * Thread-safe.
 */
final class VacuumCheck {
  /** A busy member may miss one request for its status. */
  private static final int ATTEMPTS = 3;

  private static final long MIB = 1 << 20;

  private final ServedDatabase database;
  private final SizeLimit size;
  private final NodeStatuses others;

  VacuumCheck(ServedDatabase database, SizeLimit size, NodeStatuses others) {
    this.database = database;
    this.size = size;
    this.others = others;
  }

  /** Blocks while it asks the other members. */
  void check(Request request) throws RefusedException {
    List<String> members =
        database.replica().members().members().stream().map(ClusterMember::id).toList();
    String self = database.options().nodeId();
    String room = String.valueOf(database.replica().storage().vacuumBytesMax());
    Map<String, PeerStatus> statuses = new HashMap<>();
    statuses.put(self, PeerStatus.parse(Map.of("node", self, VacuumRoom.KEY, room)));
    for (int i = 0; i < ATTEMPTS && !statuses.keySet().containsAll(members); i++) {
      Blocking.run(() -> statuses.putAll(others.ask()));
      request.check();
    }
    RefusedException.throwIfAny(
        refusal(members.isEmpty() ? List.of(self) : members, statuses, size.measure(request)));
  }

  /** Returns why the members cannot compact a database with this much content, or null. */
  static Failure refusal(List<String> members, Map<String, PeerStatus> statuses, long bytes) {
    for (String member : members) {
      PeerStatus status = statuses.getOrDefault(member, PeerStatus.UNKNOWN);
      if (!status.node().equals(member)) {
        return absent(member + " does not answer");
      }
      if (!status.fault().isEmpty()) {
        return absent(member + " is out of service");
      }
      long room = VacuumRoom.reportedIn(status.values());
      if (room < bytes) {
        return Failures.statement(
            SqlState.DISK_FULL,
            "VACUUM was not run: the database holds "
                + (bytes + MIB - 1) / MIB
                + " MiB, but "
                + member
                + " has room to compact only "
                + room / MIB
                + " MiB; each node needs that size free for a temporary file (in the data"
                + " directory, or SQLITE_TMPDIR), and once more for the WAL");
      }
    }
    return null;
  }

  private static Failure absent(String why) {
    return Failures.statement(
        SqlState.NOT_IN_PREREQUISITE_STATE,
        "VACUUM was not run: it needs all members, and "
            + why
            + "; run it again when 'lockstep status' shows them all");
  }
}
