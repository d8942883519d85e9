package dev.lockstep.server.placement;

import dev.lockstep.protocol.ClusterMember;
import dev.lockstep.server.placement.CopyReport.Flag;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.runtime.stored.DatabaseEntry;
import dev.lockstep.sql.runtime.stored.DatabaseEntry.State;
import dev.lockstep.sql.syntax.DatabaseCommand;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * What the leader of the first database does for the others: it advances their states, replaces the
 * copies of dead nodes, removes unwanted members, and spreads leaders. It remembers only how long
 * conditions have lasted, so a new leader can take over at any time. Not thread-safe.
 */
public final class Coordinator {
  static final long SILENCE_MILLIS_MAX = 10_000;
  static final long CREATION_MILLIS_MAX = 60_000;
  static final long HANDOVER_DELAY_MILLIS = 60_000;

  /** How long a database waits for a node that is rejoining with an empty disk. */
  static final long RETURN_MILLIS_MAX = 30_000;

  private static final long LAG_ENTRIES_MAX = 1_000;

  private final Supplier<String> newId;

  /** Since when each condition has held without a break, as of the round before and of this one. */
  private Map<String, Long> heldBefore = Map.of();

  private Map<String, Long> held = Map.of();
  private long nowMillis;

  private long deathMillis = Long.MAX_VALUE;

  /** The waits of this round. */
  private Map<String, String> waits = Map.of();

  /**
   * The outcome of a round.
   *
   * @param changes the entries to store, if the catalog is still the same
   * @param waits why a database does not get a copy that it lacks, by its id
   */
  public record Decisions(
      List<DatabaseEntry> changes, List<Action> actions, Map<String, String> waits) {}

  public Coordinator(Supplier<String> newId) {
    this.newId = newId;
  }

  /** Sets how long a node may be silent before its copies are replaced; empty for ever. */
  public void replaceCopiesAfter(Optional<Duration> silence) {
    deathMillis = silence.map(Duration::toMillis).orElse(Long.MAX_VALUE);
  }

  /** Decides one round. The survey must have begun after the catalog was read. */
  public Decisions next(NodeChoice choice, long millis) {
    nowMillis = millis;
    heldBefore = held;
    held = new HashMap<>();
    waits = new HashMap<>();
    List<String> dead =
        choice.members().stream()
            .map(ClusterMember::id)
            .filter(node ->
                !choice.survey().answers(node) && hasLasted("silence of " + node, deathMillis))
            .toList();
    List<DatabaseEntry> changes = new ArrayList<>();
    List<Action> actions = new ArrayList<>();
    Survey survey = choice.survey().within(choice.catalog());
    for (DatabaseEntry entry : choice.catalog().live()) {
      Optional<DatabaseEntry> recovered = recovery(entry, choice.survey());
      if (recovered.isPresent()) {
        changes.add(recovered.get());
        continue;
      }
      NodeChoice current = changes.isEmpty() ? choice : choice.after(changes);
      CopyReport leader = survey.leader(entry.id()).orElse(null);
      List<DatabaseEntry> changed =
          entry.state() == State.CREATING
              ? whileCreating(entry, leader, current)
              : whileServing(entry, leader, current, dead);
      changes.addAll(changed);
      if (changed.isEmpty() && leader != null) {
        removal(entry, leader, survey, choice)
            .or(() -> handOver(entry, leader, survey))
            .ifPresent(actions::add);
      }
    }
    return new Decisions(changes, actions, waits);
  }

  /**
   * Records the history of a recovered database. A recovery that does not descend from the recorded
   * history is recorded only after no copy of that history has answered for some time.
   */
  private Optional<DatabaseEntry> recovery(DatabaseEntry entry, Survey survey) {
    return survey
        .only(copy ->
            !copy.history().equals(entry.history())
                && !entry.replacedHistories().contains(copy.history()))
        .leader(entry.id())
        .filter(leader ->
            survey.replaced().contains(entry.history())
                || (survey.copies(entry.id()).stream()
                        .noneMatch(copy -> copy.history().equals(entry.history()))
                    && hasLasted(entry, "silence of its history", SILENCE_MILLIS_MAX)))
        .map(leader -> entry.recoveredAs(leader.history()));
  }

  private static boolean isPlaced(DatabaseEntry entry, CopyReport leader) {
    return leader != null
        && leader.is(Flag.SETTLED)
        && leader.group().members().keySet().equals(Set.copyOf(entry.nodes()));
  }

  private List<DatabaseEntry> whileCreating(
      DatabaseEntry entry, CopyReport leader, NodeChoice choice) {
    // "lockstep recover" can set the catalog back to before the admission of clients.
    if (isPlaced(entry, leader)
        || choice.survey().copies(entry.id()).stream().anyMatch(copy -> copy.is(Flag.ADMITTED))) {
      return List.of(entry.in(State.READY));
    }
    DatabaseEntry.Origin origin = entry.origin();
    boolean overdue = hasLasted(entry, "creation", CREATION_MILLIS_MAX);
    for (String node :
        Stream.concat(Stream.of(origin.founder()), entry.nodes().stream()).toList()) {
      NodeReport report = choice.survey().of(node).orElse(null);
      if (report == null) {
        if (hasLasted(entry, "silence of " + node, SILENCE_MILLIS_MAX)) {
          List<DatabaseEntry> changes =
              startOver(entry, "node " + node + " does not answer", choice);
          // If no other node can take its place, a node that is only slow deserves more time.
          boolean startsOver = changes.size() > 1;
          if (startsOver || overdue) {
            return changes;
          }
        }
      } else if (report.problems().containsKey(entry.id())) {
        return List.of(entry.abandoned(node + ": " + report.problems().get(entry.id())));
      } else if (node.equals(origin.founder())
          && !report.start().equals(origin.founderStart())
          && !report.copies().containsKey(entry.id())) {
        return startOver(entry, "node " + node + " has restarted", choice);
      }
    }
    // An uploaded file may take any time to reach the nodes.
    return origin.upload().isEmpty() && overdue
        ? List.of(entry.abandoned("its nodes have not found each other; see their logs"))
        : List.of();
  }

  /** Gives up an id. An empty database whose nodes the cluster may choose gets another. */
  private List<DatabaseEntry> startOver(DatabaseEntry entry, String why, NodeChoice choice) {
    List<DatabaseEntry> tombstone = List.of(entry.abandoned(why));
    if (entry.origin().pinned() || !entry.origin().upload().isEmpty()) {
      return tombstone;
    }
    try {
      List<DatabaseEntry> again =
          new CatalogChanges("", choice.after(tombstone))
              .create(
                  new DatabaseCommand.Create(
                      false, entry.name(), List.of(), null, null, entry.origin().collation()),
                  newId.get(),
                  entry.origin().standardMode());
      return List.of(tombstone.get(0), again.get(0));
    } catch (StatementException e) {
      return List.of(entry.abandoned(why + ", and " + e.error().message()));
    }
  }

  private List<DatabaseEntry> whileServing(
      DatabaseEntry entry, CopyReport leader, NodeChoice choice, List<String> dead) {
    if (leader == null) {
      return List.of();
    }
    List<String> kept =
        entry.nodes().stream()
            .filter(node ->
                choice.member(node).isPresent()
                    || !hasLasted(entry, "absence of " + node, RETURN_MILLIS_MAX))
            .toList();
    List<String> nodes = choice.filled(entry.id(), kept, entry.copies(), entry.avoided());
    if (nodes.size() < entry.copies()) {
      noteLackOfRoom(entry, nodes, choice);
    } else if (nodes.equals(entry.nodes())) {
      nodes = withoutDead(entry, choice, dead);
    }
    if (!nodes.isEmpty() && !nodes.equals(entry.nodes())) {
      return List.of(entry.movingTo(choice.leaderFirst(nodes), entry.copies(), entry.avoided()));
    } else if (entry.state() == State.MOVING) {
      return isPlaced(entry, leader) ? List.of(entry.in(State.READY)) : List.of();
    }
    return leader.group().members().keySet().equals(Set.copyOf(entry.nodes()))
        ? List.of()
        : List.of(entry.in(State.MOVING));
  }

  /**
   * Returns the wanted nodes with a dead one exchanged, if another can take its place. The dead one
   * stays a member until its successor votes, as in any move, so it is welcome to return meanwhile.
   */
  private List<String> withoutDead(DatabaseEntry entry, NodeChoice choice, List<String> dead) {
    List<String> alive = entry.nodes().stream().filter(node -> !dead.contains(node)).toList();
    if (alive.equals(entry.nodes())
        || hasNamedNodes(entry)
        || !hasHealthyMajority(entry, choice.survey().within(choice.catalog()))) {
      return entry.nodes();
    }
    List<String> nodes = choice.filled(entry.id(), alive, entry.copies(), entry.avoided());
    if (nodes.size() < entry.copies()) {
      noteLackOfRoom(entry, nodes, choice);
      return entry.nodes();
    }
    return nodes;
  }

  /**
   * Version 0.3.0 did not record SET NODES, but only that can have changed the number of copies.
   */
  private static boolean hasNamedNodes(DatabaseEntry entry) {
    return entry.origin().pinned() || entry.copies() != NodeChoice.COPIES;
  }

  private void noteLackOfRoom(DatabaseEntry entry, List<String> chosen, NodeChoice choice) {
    choice.shortageBeside(entry.id(), chosen).ifPresent(why -> waits.put(entry.id(), why));
  }

  /** Once all wanted nodes vote, removes the others: silent ones first, and the leader last. */
  private static Optional<Action> removal(
      DatabaseEntry entry, CopyReport leader, Survey survey, NodeChoice choice) {
    if (!leader.group().voters().containsAll(entry.nodes()) || !hasHealthyMajority(entry, survey)) {
      return Optional.empty();
    }
    return survey.members(entry.id()).stream()
        .filter(
            node -> !entry.nodes().contains(node) && !isStillNeeded(node, entry, survey, choice))
        .min(
            Comparator.comparing((String node) -> survey.copy(entry.id(), node).isPresent())
                .thenComparing(node -> node.equals(leader.node())))
        .map(node -> new Action.Remove(entry.id(), leader, node));
  }

  /**
   * Whether a node that nobody has asked to leave is healthy again, while a wanted one is not. Its
   * removal would cost a good copy.
   */
  private static boolean isStillNeeded(
      String node, DatabaseEntry entry, Survey survey, NodeChoice choice) {
    return !hasNamedNodes(entry)
        && choice
            .member(node)
            .filter(member -> !member.incarnation().equals(entry.avoided()))
            .isPresent()
        && isHealthy(node, entry, survey)
        && !entry.nodes().stream().allMatch(wanted -> isHealthy(wanted, entry, survey));
  }

  private static boolean isHealthy(String node, DatabaseEntry entry, Survey survey) {
    return survey.copy(entry.id(), node).filter(copy -> copy.is(Flag.HEALTHY)).isPresent();
  }

  /** A condemned or failed copy is still a voter, but cannot replace one that has the data. */
  private static boolean hasHealthyMajority(DatabaseEntry entry, Survey survey) {
    return entry.nodes().stream().filter(node -> isHealthy(node, entry, survey)).count()
        > entry.nodes().size() / 2;
  }

  private Optional<Action> handOver(DatabaseEntry entry, CopyReport leader, Survey survey) {
    return survey
        .copy(entry.id(), entry.nodes().get(0))
        .filter(copy ->
            isPlaced(entry, leader)
                && !copy.node().equals(leader.node())
                && copy.is(Flag.HEALTHY)
                && hasLasted(
                    entry,
                    copy.node() + " fit in term " + leader.group().term(),
                    HANDOVER_DELAY_MILLIS)
                && copy.appliedIndex() >= leader.appliedIndex() - LAG_ENTRIES_MAX
                && !leader.is(Flag.BUSY))
        .map(copy -> new Action.HandOver(entry.id(), leader, copy.node()));
  }

  /** Notes that a condition holds in this round, and tells whether it has held for so long. */
  private boolean hasLasted(DatabaseEntry entry, String condition, long millis) {
    return hasLasted(entry.id() + " " + condition, millis);
  }

  private boolean hasLasted(String key, long millis) {
    long since = heldBefore.getOrDefault(key, nowMillis);
    held.put(key, since);
    return nowMillis - since >= millis;
  }
}
