package dev.lockstep.server.placement;

import com.google.common.collect.Sets;
import dev.lockstep.server.placement.CopyReport.Flag;
import dev.lockstep.sql.runtime.stored.DatabaseCatalog;
import dev.lockstep.sql.runtime.stored.DatabaseEntry;
import dev.lockstep.sql.runtime.stored.DatabaseEntry.State;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * What one node does about its own copies. The node's catalog may be outdated or empty, so a copy
 * that may hold data is deleted only for a tombstone or for its committed removal from the group. A
 * copy of another history is never deleted, but set aside.
 *
 * @param own this node's report, made while none of its actions for that database was running
 * @param founded the databases that this process has tried to found
 * @param stalled the databases whose data does not arrive, and which therefore delay no other
 */
public record NodePlan(
    DatabaseCatalog catalog, NodeReport own, Set<String> founded, Set<String> stalled) {
  /** Creates the plan of a node on which nothing is stalled. */
  public NodePlan(DatabaseCatalog catalog, NodeReport own, Set<String> founded) {
    this(catalog, own, founded, Set.of());
  }

  /** Whether any step could depend on what other nodes report. */
  public boolean needsSurvey() {
    return catalog.live().stream()
        .anyMatch(entry -> {
          CopyReport copy = own.copies().get(entry.id());
          return copy == null
              ? isWanted(entry)
              : !isWanted(entry)
                  || !copy.is(Flag.HEALTHY)
                  || copy.is(Flag.JOINING)
                  || !copy.history().equals(entry.history());
        });
  }

  /** Returns at most one step for each database. */
  public List<Action> next(Survey all) {
    Survey survey = all.within(catalog);
    List<Action> actions = new ArrayList<>();
    for (CopyReport copy : own.copies().values()) {
      if (isSuperseded(copy, all)) {
        actions.add(new Action.SetAside(copy.id()));
      } else {
        catalog
            .withId(copy.id())
            .flatMap(entry -> withCopy(entry, copy, survey))
            .ifPresent(actions::add);
      }
    }
    boolean receives = own.copies().values().stream().anyMatch(copy -> isArriving(copy, survey));
    for (DatabaseEntry entry : catalog.live()) {
      Action action = holdsName(entry) ? null : withoutCopy(entry, survey);
      // Data arrives for one database at a time. New databases do not wait for that.
      boolean moves = action instanceof Action.Join && entry.admitsClients();
      if (action != null && !(moves && receives)) {
        actions.add(action);
        receives |= moves && !stalled.contains(entry.id());
      }
    }
    return actions;
  }

  /**
   * Whether another history has taken the place of the copy's. Of two recoveries that know nothing
   * of each other, the one in the catalog stays, if it has a leader.
   */
  public boolean isSuperseded(CopyReport copy, Survey survey) {
    if (catalog.isDropped(copy.id())) {
      return false;
    }
    Set<String> replaced = Sets.union(own.replaced(), survey.replaced());
    return replaced.contains(copy.history())
        || survey
            .within(catalog)
            .leader(copy.id())
            .filter(leader ->
                !leader.history().equals(copy.history()) && !replaced.contains(leader.history()))
            // A recovery says what it replaces only once it has started.
            .filter(leader -> copy.hasStarted())
            .isPresent();
  }

  private Optional<Action> withCopy(DatabaseEntry entry, CopyReport copy, Survey survey) {
    if (entry.state() == State.DROPPED) {
      return Optional.of(new Action.Delete(entry.id(), false));
    } else if (entry.admitsClients() && !copy.is(Flag.ADMITTED)) {
      return Optional.of(new Action.Admit(entry.id()));
    }
    return survey
        .leader(entry.id())
        .filter(leader -> isObsolete(copy, leader.group()))
        .map(leader -> new Action.Delete(entry.id(), copy.is(Flag.JOINING)));
  }

  private boolean isObsolete(CopyReport copy, CopyReport.Group group) {
    String listed = group.members().get(own.node());
    if (copy.incarnation().equals(listed)) {
      // Even a member that is leaving may have to vote, so that its removal can complete.
      return false;
    } else if (!copy.history().equals(group.clusterId())) {
      // After "lockstep recover" elsewhere, this copy may have rows that the new group lacks.
      return false;
    } else if (copy.is(Flag.JOINING)) {
      // The copy has never voted. It cannot get in if its place is taken, or the members that it
      // asks are gone. One that is merely unwanted may be getting in right now, so it stays.
      return listed != null
          || Collections.disjoint(copy.group().members().keySet(), group.members().keySet());
    }
    return group.version() >= copy.group().version();
  }

  /** Returns null if there is nothing to do now. */
  private Action withoutCopy(DatabaseEntry entry, Survey survey) {
    if (entry.state() == State.CREATING
        && entry.origin().founderStart().equals(own.start())
        && !founded.contains(entry.id())) {
      return new Action.Found(entry.id(), entry.name(), entry.origin());
    }
    CopyReport leader = survey.leader(entry.id()).orElse(null);
    if (leader == null || !isWanted(entry)) {
      return null;
    }
    // Raft knows members by address. An empty copy must not inherit the vote of a lost one.
    return leader.group().members().containsKey(own.node())
        ? new Action.Remove(entry.id(), leader, own.node())
        : new Action.Join(entry.id(), leader);
  }

  private boolean isArriving(CopyReport copy, Survey survey) {
    return !stalled.contains(copy.id())
        && catalog.withId(copy.id()).filter(this::isWanted).isPresent()
        && survey
            .leader(copy.id())
            .map(CopyReport::group)
            .filter(group -> group.clusterId().equals(copy.history()))
            .filter(group -> !group.voters().contains(own.node()))
            .isPresent();
  }

  /** Whether the node has this database, or a dropped one of the same name. */
  private boolean holdsName(DatabaseEntry entry) {
    return own.copies().values().stream().anyMatch(copy -> copy.name().equals(entry.name()));
  }

  private boolean isWanted(DatabaseEntry entry) {
    return entry.nodes().contains(own.node());
  }
}
