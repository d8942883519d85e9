package dev.lockstep.server.confirm;

import dev.lockstep.protocol.ClusterMember;
import dev.lockstep.server.command.Mark;
import java.util.List;

/** Decides on the leader which writes a majority must confirm. Thread-safe. */
public final class Marking {
  private final ReportExchange exchange;
  private final ResultReport.Sender self;

  public Marking(ReportExchange exchange) {
    this.exchange = exchange;
    this.self = exchange.peers().self(ResultReport.Progress.RUNNING);
  }

  /**
   * Returns a client's write as it enters the log.
   *
   * @param confirmAll whether the database's setting demands a mark on plain writes too
   */
  public byte[] prepare(byte[] entry, List<ClusterMember> members, boolean confirmAll) {
    if (!confirmAll && !Mark.isOn(entry) && hasOneSqlite(members)) {
      return entry;
    }
    List<String> voters = exchange.peers().voters();
    return voters.equals(List.of(self.node()))
        ? entry
        : new Mark(Mark.of(entry).plainWrites(), voters).putOn(entry);
  }

  /** Whether a majority is known to run this node's SQLite, and no voter to run another. */
  private boolean hasOneSqlite(List<ClusterMember> members) {
    int same = 0;
    int unknown = 0;
    for (ClusterMember member : members) {
      if (member.role() != ClusterMember.Role.VOTER) {
        continue;
      }
      String version =
          member.id().equals(self.node()) ? self.sqlite() : exchange.sqliteOf(member.id());
      if (version == null) {
        unknown++;
      } else if (version.equals(self.sqlite())) {
        same++;
      } else {
        return false;
      }
    }
    return same > unknown;
  }
}
