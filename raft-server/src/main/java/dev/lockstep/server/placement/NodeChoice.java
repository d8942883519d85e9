package dev.lockstep.server.placement;

import dev.lockstep.protocol.ClusterMember;
import dev.lockstep.sql.runtime.error.Refusal;
import dev.lockstep.sql.runtime.error.SqlState;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.runtime.stored.DatabaseCatalog;
import dev.lockstep.sql.runtime.stored.DatabaseEntry;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Chooses nodes for a database, so that copies and leaders spread evenly.
 *
 * @param members the cluster's nodes, which are the members of the first database
 */
public record NodeChoice(DatabaseCatalog catalog, List<ClusterMember> members, Survey survey) {
  /** How many databases a node may hold, including the first. */
  public static final int DATABASES_PER_NODE_MAX = 32;

  static final int COPIES = 3;

  /**
   * With this many voters, further nodes join as learners to add room. In a smaller cluster a
   * learner is rather a distant reader, which no write should wait for.
   */
  private static final int VOTERS_OF_LARGE_CLUSTER = 5;

  public NodeChoice {
    members =
        members.stream().filter(member -> member.role() != ClusterMember.Role.LEAVING).toList();
  }

  Optional<ClusterMember> member(String node) {
    return members.stream().filter(member -> member.id().equals(node)).findFirst();
  }

  /** Returns the nodes of a new database, its preferred leader first. */
  List<String> forNewDatabase(String id) throws StatementException {
    int copies = Math.min(COPIES, eligible().size());
    if (eligible().stream().filter(member -> hasSlot(member.id())).count() < copies) {
      throw full("the cluster");
    }
    List<String> nodes = filled(id, List.of(), COPIES, "");
    if (nodes.size() <= copies / 2) {
      requireRoomBeside(id, nodes);
      throw Refusal.of(
          SqlState.INSUFFICIENT_RESOURCES,
          "too few nodes with room for a database answer; see 'lockstep status'");
    }
    return leaderFirst(nodes);
  }

  /** Adds the answering nodes with room and the fewest databases, as far as there are any. */
  List<String> filled(String id, List<String> kept, int copies, String avoidedIncarnation) {
    Stream<String> added =
        eligible().stream()
            .filter(member ->
                avoidedIncarnation.isEmpty() || !member.incarnation().equals(avoidedIncarnation))
            .map(ClusterMember::id)
            .filter(node -> !kept.contains(node) && survey.answers(node) && hasSlot(node))
            .filter(node -> room().shortage(id, node).isEmpty())
            .sorted(Comparator.comparingLong(this::databasesOn));
    return Stream.concat(kept.stream(), added).limit(copies).toList();
  }

  List<String> leaderFirst(List<String> nodes) {
    return nodes.stream().sorted(Comparator.comparingLong(this::ledBy)).toList();
  }

  /** Checks the nodes that a statement names. Those that the database has already may be down. */
  void check(String id, List<String> nodes, List<String> present) throws StatementException {
    if (Set.copyOf(nodes).size() < nodes.size()) {
      throw Refusal.of(SqlState.INVALID_PARAMETER_VALUE, "a node is named twice");
    }
    for (String node : nodes) {
      if (member(node).isEmpty()) {
        throw Refusal.of(
            SqlState.UNDEFINED_OBJECT,
            "there is no node "
                + node
                + "; there are "
                + members.stream().map(ClusterMember::id).collect(Collectors.joining(", ")));
      } else if (!present.contains(node) && !hasSlot(node)) {
        throw full("node " + node);
      } else if (!present.contains(node) && !survey.answers(node)) {
        throw Refusal.of(
            SqlState.NOT_IN_PREREQUISITE_STATE,
            "node " + node + " does not answer: start it, or choose another");
      }
    }
    refuse(shortage(id, nodes.stream().filter(node -> !present.contains(node))));
  }

  /** Refuses with the figures if a lack of room keeps further nodes from being chosen. */
  void requireRoomBeside(String id, List<String> chosen) throws StatementException {
    refuse(shortageBeside(id, chosen));
  }

  /** Returns the figures of the eligible nodes, other than these, that have no room for a copy. */
  Optional<String> shortageBeside(String id, List<String> chosen) {
    return shortage(
        id, eligible().stream().map(ClusterMember::id).filter(node -> !chosen.contains(node)));
  }

  private Optional<String> shortage(String id, Stream<String> nodes) {
    return nodes
        .flatMap(node -> room().shortage(id, node).stream())
        .reduce((one, other) -> one + "; " + other);
  }

  private static void refuse(Optional<String> shortage) throws StatementException {
    if (shortage.isPresent()) {
      throw Refusal.of(SqlState.DISK_FULL, shortage.get());
    }
  }

  public Room room() {
    return new Room(catalog, survey);
  }

  List<ClusterMember> eligible() {
    List<ClusterMember> voters =
        members.stream().filter(member -> member.role() == ClusterMember.Role.VOTER).toList();
    return voters.size() < VOTERS_OF_LARGE_CLUSTER ? voters : members;
  }

  private static StatementException full(String what) {
    return Refusal.of(
        SqlState.INSUFFICIENT_RESOURCES,
        what
            + " is full: a node holds at most "
            + DATABASES_PER_NODE_MAX
            + " databases; drop one, or add nodes");
  }

  private boolean hasSlot(String node) {
    return databasesOn(node) < DATABASES_PER_NODE_MAX;
  }

  private long databasesOn(String node) {
    return 1 + catalog.live().stream().filter(entry -> entry.nodes().contains(node)).count();
  }

  private long ledBy(String node) {
    return catalog.live().stream().filter(entry -> entry.nodes().get(0).equals(node)).count();
  }

  NodeChoice after(List<DatabaseEntry> changed) {
    return new NodeChoice(catalog.with(changed), members, survey);
  }
}
