package dev.lockstep.server.placement;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.protocol.ClusterMember;
import dev.lockstep.server.placement.CopyReport.Flag;
import dev.lockstep.sql.runtime.stored.DatabaseCatalog;
import dev.lockstep.sql.runtime.stored.DatabaseEntry.State;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Nodes, their copies and the Raft groups, as a model that fails when an action is unsafe. */
final class SimulatedGroups {
  final Map<String, Node> nodes = new TreeMap<>();
  final Map<String, Group> groups = new TreeMap<>();
  private int lastId;

  final class Node {
    final String id;
    final Map<String, Copy> copies = new TreeMap<>();
    final Set<String> founded = new HashSet<>();
    String start = newId();
    boolean up = true;

    Node(String id) {
      this.id = id;
    }
  }

  final class Copy {
    final String incarnation = newId();
    Map<String, String> knownMembers = Map.of();
    long knownVersion;
    boolean admitted;
    int rows;
  }

  static final class Group {
    final Map<String, String> members = new TreeMap<>();
    final Set<String> voters = new TreeSet<>();
    String name;
    String leader;
    String leaving;
    long term;
    long version;
    int acknowledged;
  }

  SimulatedGroups(int count) {
    IntStream.rangeClosed(1, count).forEach(i -> nodes.put("n" + i, new Node("n" + i)));
  }

  String newId() {
    return "i" + ++lastId;
  }

  List<ClusterMember> members() {
    return nodes.keySet().stream()
        .map(id -> new ClusterMember(id, id, 1, 2, ClusterMember.Role.VOTER, id))
        .toList();
  }

  /** Whether the node has the very copy that the group lists. */
  boolean isIntact(String id, String node) {
    Copy copy = nodes.get(node).copies.get(id);
    return copy != null && copy.incarnation.equals(groups.get(id).members.get(node));
  }

  private List<String> running(String id, Collection<String> among) {
    return among.stream().filter(node -> nodes.get(node).up && isIntact(id, node)).toList();
  }

  private boolean hasMajority(String id, Collection<String> voters) {
    return running(id, voters).size() > voters.size() / 2;
  }

  /** Lets a group elect, change one member, and acknowledge a row. */
  void advance(String id, Random random) {
    Group group = groups.get(id);
    if (!hasMajority(id, group.voters)) {
      group.leader = null;
      return;
    }
    List<String> voting = running(id, group.voters);
    if (group.leader == null || !voting.contains(group.leader)) {
      group.leader =
          Collections.max(
              voting, Comparator.comparingInt(node -> nodes.get(node).copies.get(id).rows));
      group.term++;
    }
    Copy leading = nodes.get(group.leader).copies.get(id);
    assertThat(leading.rows).as("rows of the leader").isEqualTo(group.acknowledged);
    group.acknowledged += leading.admitted ? 1 : 0;
    changeMember(id, group, nodes.get("n" + (1 + random.nextInt(nodes.size()))));
    for (String node : running(id, group.members.keySet())) {
      if (group.voters.contains(node) || random.nextBoolean()) {
        Copy copy = nodes.get(node).copies.get(id);
        copy.rows = group.acknowledged;
        copy.knownVersion = group.version;
        copy.knownMembers = Map.copyOf(group.members);
      }
    }
  }

  private void changeMember(String id, Group group, Node node) {
    Copy copy = node.up ? node.copies.get(id) : null;
    if (group.leaving != null) {
      if (hasMajority(id, without(group.voters, group.leaving))) {
        group.voters.remove(group.leaving);
        group.members.remove(group.leaving);
        group.leader = group.leaving.equals(group.leader) ? null : group.leader;
        group.leaving = null;
        group.version++;
      }
    } else if (copy != null
        && copy.knownVersion == 0
        && !group.members.containsKey(node.id)
        && !running(id, copy.knownMembers.keySet()).isEmpty()) {
      group.members.put(node.id, copy.incarnation);
      group.version++;
    } else if (copy != null && copy.knownVersion == group.version && isIntact(id, node.id)) {
      group.voters.add(node.id);
    }
  }

  private static List<String> without(Set<String> all, String one) {
    return all.stream().filter(each -> !each.equals(one)).toList();
  }

  NodeReport report(Node node) {
    Map<String, CopyReport> copies = new TreeMap<>();
    node.copies.forEach((id, copy) -> {
      Group group = groups.get(id);
      boolean leads = node.id.equals(group.leader) && isIntact(id, node.id);
      Set<Flag> flags =
          Stream.of(Flag.values())
              .filter(flag ->
                  switch (flag) {
                    case ADMITTED -> copy.admitted;
                    case JOINING -> copy.knownVersion == 0;
                    case HEALTHY -> group.leader != null && isIntact(id, node.id);
                    case LEADS -> leads;
                    case SETTLED ->
                        leads
                            && group.leaving == null
                            && group.voters.equals(group.members.keySet());
                    case BUSY -> false;
                  })
              .collect(Collectors.toSet());
      Set<String> voters = leads ? Set.copyOf(without(group.voters, group.leaving)) : Set.of();
      copies.put(
          id,
          new CopyReport(
              node.id,
              id,
              group.name,
              copy.incarnation,
              flags,
              new CopyReport.Group(id, group.term, copy.knownVersion, copy.knownMembers, voters),
              copy.rows,
              0,
              0,
              0));
    });
    return new NodeReport(node.id, node.start, copies, Map.of(), Set.of());
  }

  Survey survey() {
    return new Survey(nodes.values().stream().filter(node -> node.up).map(this::report).toList());
  }

  void carryOut(Node node, Action action, DatabaseCatalog committed) {
    String id = action.id();
    Group group = groups.get(id);
    if (action instanceof Action.Found found) {
      assertThat(group).as("a group that is founded again").isNull();
      found(node, found);
    } else if (action instanceof Action.Join join) {
      assertThat(group.voters).as("votes that an empty copy inherits").doesNotContain(node.id);
      Copy copy = new Copy();
      copy.knownMembers = join.leader().group().members();
      assertThat(node.copies.put(id, copy)).isNull();
    } else if (action instanceof Action.Admit) {
      assertThat(committed.withId(id).orElseThrow().state()).isNotEqualTo(State.CREATING);
      node.copies.get(id).admitted = true;
    } else if (action instanceof Action.Delete delete) {
      if (delete.ifJoining() && node.copies.get(id).knownVersion > 0) {
        return;
      }
      assertThat(
              !committed.isDropped(id) && isIntact(id, node.id) && group.voters.contains(node.id))
          .as("a voter's copy is deleted")
          .isFalse();
      node.copies.remove(id);
    } else if (action instanceof Action.Remove remove) {
      if (group.leader != null
          && group.leaving == null
          && group.members.containsKey(remove.node())
          && hasMajority(id, without(group.voters, remove.node()))) {
        group.leaving = remove.node();
      }
    } else if (action instanceof Action.HandOver to
        && running(id, group.voters).contains(to.node())
        && nodes.get(to.node()).copies.get(id).rows == group.acknowledged) {
      group.leader = to.node();
      group.term++;
    }
  }

  private void found(Node node, Action.Found found) {
    Copy copy = new Copy();
    Group group = new Group();
    group.name = found.name();
    group.members.put(node.id, copy.incarnation);
    group.voters.add(node.id);
    group.version = 1;
    groups.put(found.id(), group);
    node.copies.put(found.id(), copy);
    node.founded.add(found.id());
  }
}
