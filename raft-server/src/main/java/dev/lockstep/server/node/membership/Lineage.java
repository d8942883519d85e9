package dev.lockstep.server.node.membership;

import dev.lockstep.protocol.ClusterMember;
import dev.lockstep.server.log.jraft.transport.ClusterIdentityCheck;
import dev.lockstep.server.state.MemberList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Checks whether a peer belongs to this cluster, without relying on names or addresses. Each data
 * directory has a random id, called its incarnation. A peer is accepted if its member list shares
 * an incarnation with this node's list. Lists of the same cluster do, because members change one at
 * a time; lists of different clusters never do. Thread-safe.
 *
 * <p>The check can wrongly reject a member. A cluster's first list has only the first leader's
 * incarnation. A member that still has this list is rejected once that leader has been removed.
 * Such a rejection loses no data, whereas admitting another cluster's member could destroy this
 * cluster.
 */
public final class Lineage implements ClusterIdentityCheck {
  /**
   * The length to which the members' data directory ids are shortened before they are sent to
   * peers. A prefix of this length is unique enough.
   */
  private static final int PREFIX_LENGTH = 13;

  private static final int COUNT_MAX = 70;

  private final Supplier<MemberList> list;

  /**
   * Creates a cluster identity check based on the current member list.
   *
   * @param list supplies the latest member list known to this node
   */
  Lineage(Supplier<MemberList> list) {
    this.list = list;
  }

  @Override
  public String own() {
    MemberList known = list.get();
    return text(known.version(), known.members());
  }

  @Override
  public boolean mayInclude(String other) {
    return mayBeOne(own(), other);
  }

  boolean mayInclude(long version, List<ClusterMember> members) {
    return mayInclude(text(version, members));
  }

  /**
   * Returns the shortened data directory ids of the members, separated by spaces. Returns "" until
   * a member list has been committed.
   */
  private static String text(long version, List<ClusterMember> members) {
    if (version == 0) {
      return "";
    }
    return members.stream()
        .map(ClusterMember::incarnation)
        .filter(incarnation -> !incarnation.isEmpty())
        .map(incarnation -> incarnation.substring(0, Math.min(PREFIX_LENGTH, incarnation.length())))
        .limit(COUNT_MAX)
        .collect(Collectors.joining(" "));
  }

  static boolean mayBeOne(String one, String other) {
    return one.isEmpty()
        || other.isEmpty()
        || !Collections.disjoint(Set.of(one.split(" ")), Set.of(other.split(" ")));
  }
}
