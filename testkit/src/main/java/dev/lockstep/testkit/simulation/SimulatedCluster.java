package dev.lockstep.testkit.simulation;

import dev.lockstep.server.log.ReplicatedLog;
import dev.lockstep.server.log.StateMachine;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * A replicated log with all its members, on one thread and in virtual time. A test or {@link
 * Turbulence} starts, stops, kills, pauses and partitions the members.
 */
public final class SimulatedCluster {
  private final Simulation simulation;
  private final List<String> members;
  private final Path directory;
  private final Host host;
  private final SimulatedRaft exchange = new SimulatedRaft(this);
  private final History history = new History();
  private final Map<String, DurableLog> disks = new LinkedHashMap<>();
  private final Map<String, SimulatedLog> logs = new LinkedHashMap<>();
  private final Map<String, Long> pausedUntil = new HashMap<>();
  private final Set<String> cutLinks = new HashSet<>();
  private final Map<String, Throwable> faults = new LinkedHashMap<>();
  private Conditions conditions;
  private int snapshotDirectories;
  private int installations;

  /** Creates a cluster of stopped members that keep their snapshots in {@code directory}. */
  public SimulatedCluster(
      Simulation simulation,
      Conditions conditions,
      List<String> members,
      Path directory,
      Host host) {
    this.simulation = simulation;
    this.conditions = conditions;
    this.members = List.copyOf(members);
    this.directory = directory;
    this.host = host;
    members.forEach(member -> disks.put(member, new DurableLog()));
  }

  /** Starts a member from its existing files, unless the member is already running. */
  public void start(String member) {
    if (running(member) != null) {
      return;
    }
    simulation.note(member + " starts");
    pausedUntil.remove(member);
    try {
      StateMachine machine = host.open(member);
      SimulatedLog log = new SimulatedLog(this, member, disks.get(member), machine);
      logs.put(member, log);
      log.start();
      exchange.joined(log);
      host.started(member, log);
    } catch (Exception failure) {
      throw new SimulationFailure(member + " does not start", failure);
    }
  }

  public void startAll() {
    members.forEach(this::start);
  }

  /** Shuts a member down gracefully. */
  public void close(String member) {
    SimulatedLog log = logs.remove(member);
    if (log == null) {
      return;
    }
    simulation.note(member + " is closed");
    log.close();
    try {
      host.close(member);
    } catch (Exception failure) {
      throw new SimulationFailure(member + " does not close", failure);
    }
  }

  public void closeAll() {
    members.forEach(this::close);
  }

  /**
   * Simulates killing a member's process. The crash happens between two events of the simulation,
   * and the member's log makes no further callbacks.
   */
  public void crash(String member) {
    SimulatedLog log = logs.remove(member);
    if (log == null) {
      return;
    }
    simulation.note(member + " crashes");
    log.crash();
    try {
      host.crash(member);
    } catch (Exception failure) {
      throw new SimulationFailure(member + " cannot be killed", failure);
    }
  }

  /** Pauses a member for a while, as SIGSTOP would. */
  public void pause(String member, long micros) {
    simulation.note(member + " stands still for " + micros);
    pausedUntil.put(member, simulation.nowMicros() + micros);
  }

  /** Drops all messages from one member to another, in that direction only. */
  public void cut(String from, String to) {
    simulation.note("cut " + from + ">" + to);
    cutLinks.add(from + ">" + to);
  }

  /** Cuts a member off from all others, both ways. */
  public void isolate(String member) {
    for (String other : others(member)) {
      cut(member, other);
      cut(other, member);
    }
  }

  /** Ends all network partitions. */
  public void heal() {
    simulation.note("healed");
    cutLinks.clear();
  }

  /** Makes a member start an election now, and returns whether it won. */
  public boolean campaign(String member) {
    SimulatedLog log = running(member);
    return log != null && pausedMicros(member) <= 0 && exchange.campaign(log);
  }

  /** Ends all faults: heals partitions, resumes and restarts members, and stops losing messages. */
  public void calm() {
    Conditions rough = conditions;
    conditions =
        new Conditions(
            2_000,
            1_000,
            1_000,
            rough.electionTimeoutMicros(),
            0,
            0,
            rough.synchronousRefusal(),
            1_000,
            rough.batchMax(),
            64,
            rough.snapshotEntries());
    heal();
    pausedUntil.clear();
    startAll();
  }

  /** Returns the running member that claims leadership in the latest term, if any. */
  public Optional<String> leader() {
    return logs.values().stream()
        .filter(log -> log.running() && log.status().leads())
        .max((a, b) -> Long.compare(a.status().term(), b.status().term()))
        .map(SimulatedLog::id);
  }

  /** Returns a member's log, or empty if the member is not running. */
  public Optional<ReplicatedLog> log(String member) {
    return Optional.ofNullable(running(member));
  }

  /**
   * Whether the cluster has no work left: all members are running, the leader has committed its
   * whole log, and every member has delivered all committed entries to its state machine.
   */
  public boolean settled() {
    return logs.size() == members.size()
        && leader().isPresent()
        && logs.values().stream()
            .allMatch(log -> log.running() && log.delivered() == history.committedIndex())
        && logs.get(leader().get()).knowsCommit()
        && logs.get(leader().get()).disk().lastIndex() == history.committedIndex();
  }

  public List<String> members() {
    return members;
  }

  public Simulation simulation() {
    return simulation;
  }

  /**
   * Returns the exceptions thrown by state machines, by member id. A member whose state machine has
   * failed stays stopped.
   */
  public Map<String, Throwable> faults() {
    return faults;
  }

  /** Returns the number of terms that had a leader. */
  public int terms() {
    return history.terms();
  }

  /** Returns how many proposals were committed although their outcome was reported as UNKNOWN. */
  public int unknownThenCommitted() {
    return history.unknownThenCommitted();
  }

  /**
   * Returns how many uncommitted proposals were truncated from logs, counting each member
   * separately.
   */
  public int truncated() {
    return history.truncated();
  }

  /** Returns the number of snapshots that leaders have sent to followers. */
  public int installations() {
    return installations;
  }

  /** Returns the number of committed entries, including no-op entries. */
  public long committed() {
    return history.committedIndex();
  }

  // ---- used by the other classes of the simulation

  /** Decides whether a message sent now arrives, given partitions, pauses and random loss. */
  boolean delivers(String from, String to) {
    return running(to) != null
        && !cutLinks.contains(from + ">" + to)
        && pausedMicros(to) <= 0
        && !simulation.chance().with(conditions.messageLoss());
  }

  SimulatedLog running(String member) {
    SimulatedLog log = logs.get(member);
    return log != null && log.running() ? log : null;
  }

  List<String> others(String member) {
    List<String> others = new ArrayList<>(members);
    others.remove(member);
    return others;
  }

  /** Returns the remaining time of a member's pause; zero or negative if it is not paused. */
  long pausedMicros(String member) {
    return pausedUntil.getOrDefault(member, 0L) - simulation.nowMicros();
  }

  Path newSnapshotDirectory(String member, long index) {
    return directory.resolve(member + "-" + index + "-" + ++snapshotDirectories);
  }

  void addFault(String member, Throwable cause) {
    faults.putIfAbsent(member, cause);
  }

  void countInstallation() {
    installations++;
  }

  int size() {
    return members.size();
  }

  Conditions conditions() {
    return conditions;
  }

  SimulatedRaft exchange() {
    return exchange;
  }

  History history() {
    return history;
  }
}
