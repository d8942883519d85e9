package dev.lockstep.server.confirm;

import dev.lockstep.protocol.ClusterMember;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

/**
 * The members whose results and votes count for an entry.
 *
 * @param ids the voters that the entry's mark names
 * @param members the member list before the entry. It tells a voter from a successor of the same
 *     id, which does not know the voter's votes
 */
public record Electorate(List<String> ids, List<ClusterMember> members) {
  public int majority() {
    return ids.size() / 2 + 1;
  }

  public boolean includes(ResultReport report) {
    return ids.contains(report.sender().node()) && members.stream().anyMatch(report::isFrom);
  }

  /** Returns the ids of the voters that have a matching report. */
  public Set<String> matching(Collection<ResultReport> reports, Predicate<ResultReport> wanted) {
    Set<String> found = new HashSet<>();
    for (ResultReport report : reports) {
      if (wanted.test(report) && includes(report)) {
        found.add(report.sender().node());
      }
    }
    return found;
  }
}
