package dev.lockstep.server.node.membership;

import dev.lockstep.protocol.AdminResponse;
import dev.lockstep.protocol.ClusterMember;
import dev.lockstep.protocol.History;
import dev.lockstep.server.log.jraft.transport.ClusterIdentityCheck;
import dev.lockstep.server.state.MemberList;
import java.util.Collections;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Checks whether a peer with this cluster's id also has its {@link History}. Clusters that are
 * founded from the same member list share a cluster id. Thread-safe.
 *
 * <p>If both nodes know the id of their history, that decides. Until then, and for versions without
 * histories, a peer is accepted if its member list shares an incarnation (the random id of a data
 * directory) with this node's list. Lists of the same cluster do, because members change one at a
 * time; lists of different clusters never do.
 *
 * <p>The comparison of lists can wrongly reject a member. A cluster's first list has only the first
 * leader's incarnation. A member that still has this list is rejected once that leader has been
 * removed. Such a rejection loses no data, whereas admitting another cluster's member could destroy
 * this cluster.
 */
public final class Lineage implements ClusterIdentityCheck {
  /**
   * The length to which the members' data directory ids are shortened before they are sent to
   * peers. A prefix of this length is unique enough.
   */
  private static final int PREFIX_LENGTH = 13;

  private static final int COUNT_MAX = 66;

  /** Marks the word with the history's id. Older versions take it for one more incarnation. */
  private static final String HISTORY = "history=";

  private final Supplier<MemberList> list;
  private final Supplier<History> history;

  /** Creates a check that uses the latest member list and history known to this node. */
  Lineage(Supplier<MemberList> list, Supplier<History> history) {
    this.list = list;
    this.history = history;
  }

  @Override
  public String own() {
    MemberList known = list.get();
    return text(known.version(), known.members(), history.get());
  }

  @Override
  public boolean mayInclude(String other) {
    String own = own();
    if (own.isEmpty() || other.isEmpty()) {
      return true;
    }
    List<String> ownWords = List.of(own.split(" "));
    List<String> otherWords = List.of(other.split(" "));
    return own.startsWith(HISTORY) && other.startsWith(HISTORY)
        ? ownWords.get(0).equals(otherWords.get(0))
        : !Collections.disjoint(ownWords, otherWords);
  }

  boolean mayInclude(AdminResponse.Members said) {
    return mayInclude(text(said.version(), said.members(), said.history()));
  }

  /**
   * Returns the history's id, if it has one, and the members' shortened incarnations, separated by
   * spaces. Returns "" until a member list has been committed.
   */
  private static String text(long version, List<ClusterMember> members, History history) {
    if (version == 0) {
      return "";
    }
    Stream<String> incarnations =
        members.stream()
            .map(ClusterMember::incarnation)
            .filter(incarnation -> !incarnation.isEmpty())
            .map(incarnation ->
                incarnation.substring(0, Math.min(PREFIX_LENGTH, incarnation.length())))
            .limit(COUNT_MAX);
    return Stream.concat(
            history.id().isEmpty() ? Stream.empty() : Stream.of(HISTORY + history.id()),
            incarnations)
        .collect(Collectors.joining(" "));
  }
}
