package dev.lockstep.server.placement;

import dev.lockstep.server.placement.CopyReport.Flag;
import dev.lockstep.sql.error.StatementException;
import dev.lockstep.sql.runtime.stored.DatabaseEntry;
import dev.lockstep.sql.runtime.stored.DatabaseEntry.State;
import dev.lockstep.sql.syntax.DatabaseCommand;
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
 * What the leader of the first database does for the others: it advances their states, removes
 * unwanted members, and spreads leaders. It remembers only how long conditions have lasted, so a
 * new leader can take over at any time. Not thread-safe.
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

  /** The entries to store, if the catalog is still the same, and the steps to take. */
  public record Decisions(List<DatabaseEntry> changes, List<Action> actions) {}

  public Coordinator(Supplier<String> newId) {
    this.newId = newId;
  }

  /** Decides one round. The survey must have begun after the catalog was read. */
  public Decisions next(NodeChoice choice, long millis) {
    nowMillis = millis;
    heldBefore = held;
    held = new HashMap<>();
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
              : whileServing(entry, leader, current);
      changes.addAll(changed);
      if (changed.isEmpty() && leader != null) {
        removal(entry, leader, survey)
            .or(() -> handOver(entry, leader, survey))
            .ifPresent(actions::add);
      }
    }
    return new Decisions(changes, actions);
  }

  /**
   * Records the history of a recovered database. A recovery that does not descend from the recorded
   * history is recorded only after no copy of that history has answered for some time.
   */
  private Optional<DatabaseEntry> recovery(DatabaseEntry entry, Survey survey) {
    return survey
        .only(
            copy ->
                !copy.history().equals(entry.history())
                    && !entry.replacedHistories().contains(copy.history()))
        .leader(entry.id())
        .filter(
            leader ->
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
    for (String node :
        Stream.concat(Stream.of(origin.founder()), entry.nodes().stream()).toList()) {
      NodeReport report = choice.survey().of(node).orElse(null);
      if (report == null) {
        if (hasLasted(entry, "silence of " + node, SILENCE_MILLIS_MAX)) {
          return startOver(entry, "node " + node + " does not answer", choice);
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
    return origin.upload().isEmpty() && hasLasted(entry, "creation", CREATION_MILLIS_MAX)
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
                  new DatabaseCommand.Create(false, entry.name(), List.of(), null, null),
                  newId.get(),
                  entry.origin().standardMode());
      return List.of(tombstone.get(0), again.get(0));
    } catch (StatementException e) {
      return List.of(entry.abandoned(why + ", and " + e.error().message()));
    }
  }

  private List<DatabaseEntry> whileServing(
      DatabaseEntry entry, CopyReport leader, NodeChoice choice) {
    if (leader == null) {
      return List.of();
    }
    List<String> kept =
        entry.nodes().stream()
            .filter(
                node ->
                    choice.member(node).isPresent()
                        || !hasLasted(entry, "absence of " + node, RETURN_MILLIS_MAX))
            .toList();
    List<String> nodes = choice.filled(entry.id(), kept, entry.copies(), entry.avoided());
    if (!nodes.isEmpty() && !nodes.equals(entry.nodes())) {
      return List.of(entry.movingTo(choice.leaderFirst(nodes), entry.copies(), entry.avoided()));
    } else if (entry.state() == State.MOVING) {
      return isPlaced(entry, leader) ? List.of(entry.in(State.READY)) : List.of();
    }
    return leader.group().members().keySet().equals(Set.copyOf(entry.nodes()))
        ? List.of()
        : List.of(entry.in(State.MOVING));
  }

  /** Once all wanted nodes vote, removes the others: silent ones first, and the leader last. */
  private static Optional<Action> removal(DatabaseEntry entry, CopyReport leader, Survey survey) {
    if (!leader.group().voters().containsAll(entry.nodes()) || !hasHealthyMajority(entry, survey)) {
      return Optional.empty();
    }
    return survey.members(entry.id()).stream()
        .filter(node -> !entry.nodes().contains(node))
        .min(
            Comparator.comparing((String node) -> survey.copy(entry.id(), node).isPresent())
                .thenComparing(node -> node.equals(leader.node())))
        .map(node -> new Action.Remove(entry.id(), leader, node));
  }

  /** A condemned or failed copy is still a voter, but cannot replace one that has the data. */
  private static boolean hasHealthyMajority(DatabaseEntry entry, Survey survey) {
    return survey.copies(entry.id()).stream()
            .filter(copy -> entry.nodes().contains(copy.node()) && copy.is(Flag.HEALTHY))
            .count()
        > entry.nodes().size() / 2;
  }

  private Optional<Action> handOver(DatabaseEntry entry, CopyReport leader, Survey survey) {
    return survey
        .copy(entry.id(), entry.nodes().get(0))
        .filter(
            copy ->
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
    String key = entry.id() + " " + condition;
    long since = heldBefore.getOrDefault(key, nowMillis);
    held.put(key, since);
    return nowMillis - since >= millis;
  }
}
