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
 * What a cluster is known by, whatever its name and its addresses: the data directories of its
 * members. Each draws an incarnation when it is made, and the list that the cluster agrees on has
 * them. Members come and go one by one, so that two lists of one cluster share some, and those of
 * two clusters none. At first a list has that of the first leader alone. Who missed the others, and
 * then the removal of that leader, is taken for a stranger: it loses nothing that the others do not
 * have. To let a stranger in could end the cluster. Safe for use by several threads.
 */
public final class Lineage implements ClusterIdentityCheck {
  /** Enough of an incarnation to tell it from all others; a text of all members stays short. */
  private static final int PREFIX_LENGTH = 13;

  private static final int COUNT_MAX = 70;

  private final Supplier<MemberList> list;

  /**
   * @param list the members as far as this node knows them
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

  /** The empty text as long as nothing was agreed on. */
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
