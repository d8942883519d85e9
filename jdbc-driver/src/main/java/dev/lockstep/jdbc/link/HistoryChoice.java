package dev.lockstep.jdbc.link;

import dev.lockstep.protocol.History;
import dev.lockstep.protocol.ServerMessage.Welcome;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Decides from the nodes' greetings which history a {@link Cluster} stands for. The choice can
 * change until a connection uses it, and never afterwards: sessions, log indexes and pending writes
 * mean nothing in another history. Not thread-safe.
 */
final class HistoryChoice {
  private final UrlMemory memory;

  /** The addresses at which the latest greeting came from another history. */
  private final Map<NodeAddress, Stranger> strangers = new LinkedHashMap<>();

  /** Null before the first greeting. */
  private History chosen;

  /** Whether a node of the chosen history has named a leader. */
  private boolean serves;

  private boolean used;
  private boolean heardAll;

  /**
   * Another history.
   *
   * @param rival whether it has a leader, and neither history replaces the other
   */
  private record Stranger(History history, boolean rival) {}

  /** What a greeting means. */
  enum Verdict {
    /** The node has the chosen history. */
    SAME,
    /** The node's history is chosen from now on. */
    CHOSEN,
    /** The node's history is retired. */
    RETIRED,
    /** The node's history replaces the chosen one, which connections use. */
    SUCCESSOR,
    /** The node has an unrelated history. */
    STRANGER
  }

  HistoryChoice(UrlMemory memory) {
    this.memory = memory;
  }

  Verdict greeted(NodeAddress address, Welcome welcome) {
    History other = Link.historyOf(welcome);
    boolean hasLeader = !welcome.topology().leader().isEmpty();
    strangers.remove(address);
    other.ancestors().stream()
        .filter(History.Ancestor::replaced)
        .forEach(ancestor -> memory.retire(ancestor.id()));
    if (chosen != null && other.replaces(chosen)) {
      return used ? Verdict.SUCCESSOR : choose(other, hasLeader);
    } else if (memory.isRetired(other) || (chosen != null && chosen.replaces(other))) {
      return Verdict.RETIRED;
    } else if (chosen == null) {
      return choose(other, hasLeader);
    }
    // A node that could name the history's id and does not may have founded another a moment ago.
    boolean unsure = welcome.history() != null && other.id().isEmpty() && !chosen.id().isEmpty();
    if (chosen.mayBe(other) && !unsure) {
      chosen =
          chosen.id().isEmpty() || other.ancestors().size() > chosen.ancestors().size()
              ? other
              : chosen;
      serves |= hasLeader;
      return Verdict.SAME;
    } else if (!used && !serves && hasLeader && !chosen.mayBe(other)) {
      return choose(other, true);
    }
    strangers.put(address, new Stranger(other, hasLeader && !chosen.mayBe(other)));
    return Verdict.STRANGER;
  }

  private Verdict choose(History history, boolean hasLeader) {
    chosen = history;
    serves = hasLeader;
    strangers
        .values()
        .removeIf(each -> history.mayBe(each.history()) || history.replaces(each.history()));
    return Verdict.CHOSEN;
  }

  /** Records that a node has sent no greeting. */
  void silent(NodeAddress address) {
    strangers.remove(address);
  }

  /** Whether other histories have taken all these addresses, as after a restart without data. */
  boolean isGoneFrom(Collection<NodeAddress> addresses) {
    return strangers.keySet().containsAll(addresses);
  }

  /** Returns the addresses at which a rival history was serving when it was last asked. */
  List<NodeAddress> rivals() {
    return strangers.keySet().stream().filter(address -> strangers.get(address).rival()).toList();
  }

  void heardAll() {
    heardAll = true;
  }

  /** Whether all nodes should be heard before a link is used. */
  boolean isDoubtful() {
    return !rivals().isEmpty() || !(used || heardAll || (chosen != null && memory.wasUsed(chosen)));
  }

  /** Says why the node at this address must not be used, if a rival history serves too. */
  Optional<String> conflict(NodeAddress own) {
    Optional<NodeAddress> rival = rivals().stream().findFirst();
    rival.ifPresent(address -> memory.use(null));
    return rival.map(address ->
        "two different databases serve behind this URL: %s has history %s, and %s has history %s; stop the wrong nodes, or correct the URL"
            .formatted(own, chosen.name(), address, strangers.get(address).history().name()));
  }

  /** Makes the choice final. Returns false if it has changed since this history was chosen. */
  boolean use(History history) {
    if (!chosen.mayBe(history)) {
      return false;
    }
    used = true;
    memory.use(chosen);
    return true;
  }

  /** Records that the nodes have declared the chosen history to be dropped or replaced. */
  void retire() {
    if (chosen != null) {
      memory.retire(chosen.id());
    }
  }

  /** Returns null before the first greeting. */
  History chosen() {
    return chosen;
  }
}
