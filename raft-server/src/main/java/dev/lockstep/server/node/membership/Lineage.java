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
 * Identifies a cluster by the incarnations (random data directory ids) of its members, regardless
 * of names and addresses. Members change one at a time, so two member lists of the same cluster
 * share an incarnation, and lists of different clusters do not. Thread-safe.
 *
 * <p>The first list has only the first leader's incarnation. A member that misses all updates until
 * that leader is removed is wrongly rejected. That loses no data, whereas admitting a foreign
 * member could destroy the cluster.
 */
public final class Lineage implements ClusterIdentityCheck {
  /**
   * How many leading characters of each data directory id are sent. This length is unique enough,
   * and keeps the encoded lineage short.
   */
  private static final int PREFIX_LENGTH = 13;

  private static final int COUNT_MAX = 70;

  private final Supplier<MemberList> list;

  /**
   * Creates a lineage that follows the member list.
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
