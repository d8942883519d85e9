package dev.lockstep.server.node.placement;

import dev.lockstep.server.log.LogStatus;
import dev.lockstep.server.node.membership.PollBackoff;
import dev.lockstep.server.node.runtime.FirstDatabaseFence;
import dev.lockstep.server.node.runtime.HostedDatabase;
import dev.lockstep.server.placement.Action;
import dev.lockstep.server.placement.Coordinator;
import dev.lockstep.server.placement.NodeChoice;
import dev.lockstep.server.placement.NodePlan;
import dev.lockstep.server.placement.Survey;
import dev.lockstep.server.request.PeerStatus;
import dev.lockstep.server.request.RefusedException;
import dev.lockstep.server.thread.DaemonThreads;
import dev.lockstep.sql.runtime.stored.DatabaseCatalog;
import dev.lockstep.sql.runtime.stored.DatabaseEntry;
import java.io.IOException;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs the {@link NodePlan} in rounds, and on the first database's leader the {@link Coordinator}.
 * The rounds also show whether a recovery has replaced a copy's history. One thread plans. Each
 * action has a thread of its own, so a large file delays no other database.
 */
final class PlacementReconciler implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(PlacementReconciler.class);
  private static final long BRISK_MILLIS = 80;
  private static final long BUSY_MILLIS = 400;
  private static final long IDLE_MILLIS = 3_000;
  private static final long RETRY_MILLIS_MIN = 500;
  private static final long RETRY_MILLIS_MAX = 8_000;
  private static final String CATALOG = "the catalog";

  private final HostedDatabase first;
  private final ClusterCatalog catalog;
  private final LocalCopies copies;
  private final LocalRoom room;
  private final PollBackoff backoff = new PollBackoff(BRISK_MILLIS);

  /** The ids of the databases for which an action runs, and {@link #CATALOG}. */
  private final Set<String> running = ConcurrentHashMap.newKeySet();

  /** A failed step. While the same failure repeats, it is not logged, and the pause doubles. */
  private record Failure(String why, long pauseMillis) {}

  /** The last failure for each of those. */
  private final Map<String, Failure> failures = new ConcurrentHashMap<>();

  /** Null unless this node leads. Confined to the planning thread. */
  private Coordinator coordinator;

  private boolean started;

  PlacementReconciler(
      HostedDatabase first, ClusterCatalog catalog, LocalCopies copies, LocalRoom room) {
    this.room = room;
    this.first = first;
    this.catalog = catalog;
    this.copies = copies;
  }

  /** Begins a round soon. A lone node that has only ever had one database needs no thread. */
  synchronized void wake() {
    backoff.stir();
    if (!started && (catalog.local().version() > 0 || !first.members().isAlone())) {
      started = true;
      DaemonThreads.create("lockstep-placement", this::run).start();
    }
  }

  private void run() {
    long pauseMillis;
    do {
      try {
        pauseMillis = round();
      } catch (IOException | RuntimeException | OutOfMemoryError e) {
        if (!backoff.isClosed()) {
          LOG.error("could not reconcile the placement of databases", e);
        }
        pauseMillis = IDLE_MILLIS;
      }
    } while (backoff.rest(pauseMillis));
  }

  /** Returns how long to wait for the next round. */
  private long round() throws IOException {
    // An action that ends during the round outdates what the round knows of its database.
    Set<String> skipped = new HashSet<>(running);
    NodePlan plan = copies.plan(catalog.local());
    begin(plan.next(Survey.NONE), skipped);
    List<DatabaseEntry> live = plan.catalog().live();
    if (!catalog.first().leads() || live.isEmpty()) {
      coordinator = null;
      room.coordinatorWaits(Map.of());
      // A follower relies on its leader to look out for a recovery.
      if (!plan.needsSurvey() && follows()) {
        room.clearWaits();
        return IDLE_MILLIS;
      }
    } else if (coordinator == null) {
      coordinator = new Coordinator(() -> UUID.randomUUID().toString());
    }
    DatabaseCatalog known = catalog.local();
    Map<String, PeerStatus> answers = catalog.ask(nodesOfNewDatabases(live));
    if (backoff.isClosed()) {
      return IDLE_MILLIS;
    }
    FirstDatabaseFence.check(first, answers.values());
    NodeChoice choice =
        new NodeChoice(known, first.members().list().members(), catalog.survey(answers));
    if (plan.catalog().version() != catalog.local().version()) {
      return BRISK_MILLIS;
    }
    begin(choice.room().releasesOf(first.config().node()), skipped);
    begin(copies.plan(choice.catalog()).next(room.admit(choice)), skipped);
    if (coordinator != null) {
      coordinate(choice, skipped);
    }
    if (live.stream()
        .anyMatch(entry -> !entry.admitsClients() && entry.origin().upload().isEmpty())) {
      return BRISK_MILLIS;
    }
    return live.stream().allMatch(entry -> entry.state() == DatabaseEntry.State.READY)
        ? IDLE_MILLIS
        : BUSY_MILLIS;
  }

  /** A creation makes no progress while one of its nodes is missing from the survey. */
  private static Set<String> nodesOfNewDatabases(List<DatabaseEntry> live) {
    return live.stream()
        .filter(entry -> entry.state() == DatabaseEntry.State.CREATING)
        .flatMap(entry -> entry.nodes().stream())
        .collect(Collectors.toSet());
  }

  private boolean follows() {
    LogStatus status = catalog.first().log().status();
    return !status.leads() && !status.leader().isEmpty() && catalog.first().unavailable() == null;
  }

  private void coordinate(NodeChoice choice, Set<String> skipped) {
    coordinator.replaceCopiesAfter(catalog.replaceCopiesAfter());
    Coordinator.Decisions decisions =
        coordinator.next(choice, TimeUnit.NANOSECONDS.toMillis(System.nanoTime()));
    room.coordinatorWaits(decisions.waits());
    begin(decisions.actions(), skipped);
    if (!decisions.changes().isEmpty() && skipped.add(CATALOG)) {
      begin(CATALOG, () -> catalog.store(choice.catalog(), decisions.changes()));
    }
  }

  private void begin(List<Action> actions, Set<String> skipped) {
    for (Action action : actions) {
      if (skipped.add(action.id())) {
        begin(action.id(), () -> copies.carryOut(action));
      }
    }
  }

  private void begin(String subject, Task task) {
    if (backoff.isClosed()) {
      return;
    }
    running.add(subject);
    try {
      DaemonThreads.create("lockstep-placement-step", () -> attempt(subject, task)).start();
    } catch (OutOfMemoryError e) {
      running.remove(subject);
      throw e;
    }
  }

  private interface Task {
    void run() throws IOException, RefusedException;
  }

  private void attempt(String subject, Task task) {
    try {
      task.run();
      failures.remove(subject);
    } catch (IOException | RefusedException | RuntimeException e) {
      String why =
          e instanceof RefusedException refused ? refused.failure().message() : e.toString();
      Failure before = failures.get(subject);
      boolean repeats = before != null && before.why().equals(why);
      long pauseMillis =
          repeats ? Math.min(RETRY_MILLIS_MAX, 2 * before.pauseMillis()) : RETRY_MILLIS_MIN;
      failures.put(subject, new Failure(why, pauseMillis));
      if (!repeats && !backoff.isClosed()) {
        LOG.info(
            "a step for {} has failed: {}",
            catalog.local().withId(subject).map(DatabaseEntry::name).orElse(subject),
            why);
      }
      backoff.pause(pauseMillis);
    } finally {
      running.remove(subject);
    }
  }

  /** Ends the rounds. Actions that still run end with the node's databases. */
  @Override
  public void close() {
    backoff.close();
  }
}
