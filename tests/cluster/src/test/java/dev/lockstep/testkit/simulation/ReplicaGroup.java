package dev.lockstep.testkit.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.server.apply.Replica;
import dev.lockstep.server.apply.SimulatedReplica;
import dev.lockstep.server.command.Command;
import dev.lockstep.server.command.CommandProposal;
import dev.lockstep.server.command.CommandResult;
import dev.lockstep.server.command.RaiseFormat;
import dev.lockstep.server.log.LogFailure;
import dev.lockstep.server.log.ReplicatedLog;
import dev.lockstep.server.log.SnapshotRules;
import dev.lockstep.server.log.StateMachine;
import dev.lockstep.server.node.OtherVersion;
import dev.lockstep.server.state.StateOptions;
import dev.lockstep.server.transaction.BlindAnalysis;
import dev.lockstep.sql.runtime.function.RandomKey;
import dev.lockstep.testkit.ReferenceReplica;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;

/** A simulated group of real replicas, each with its files on the disk. */
final class ReplicaGroup implements Host {
  static final String DATABASE = "shop";

  /** The format that every state begins with, whatever its members read. */
  static final int FIRST_FORMAT = 1;

  private static final long FIRST_CLOCK_MILLIS = 1_700_000_000_000L;

  final Simulation simulation;
  final SimulatedCluster cluster;
  final Map<String, Replica> replicas = new TreeMap<>();
  final Map<String, SimulatedReplica> nodes = new TreeMap<>();
  final Map<String, ReplicatedLog> logs = new TreeMap<>();
  int powerFailures;

  /** What clients found wrong while they were told something by a replica. */
  final List<AssertionError> complaints = new ArrayList<>();

  /** What proposers were told, by the index of their entry. */
  private final Map<Long, CommandResult> answers = new HashMap<>();

  private final Chance chance;
  private final double upgradeChance;
  private final Path directory;
  private final Map<String, Path> homes = new HashMap<>();
  private final Map<String, Long> clockErrorMillis = new HashMap<>();
  private int lives;
  private boolean blind;

  /** The newest format that each member reads: upgraded at some start, and never set back. */
  private final Map<String, Integer> reads = new HashMap<>();

  ReplicaGroup(Simulation simulation, Conditions conditions, List<String> members, Path directory) {
    this(simulation, conditions, members, directory, 0.7);
  }

  /** {@code upgradeChance} is the chance that a member starts as the newest version. */
  ReplicaGroup(
      Simulation simulation,
      Conditions conditions,
      List<String> members,
      Path directory,
      double upgradeChance) {
    this.upgradeChance = upgradeChance;
    this.simulation = simulation;
    this.directory = directory;
    this.chance = simulation.chance().split();
    this.cluster =
        new SimulatedCluster(simulation, conditions, members, directory.resolve("snapshots"), this);
    for (String member : members) {
      homes.put(member, directory.resolve(member));
      clockErrorMillis.put(member, chance.between(-5_000, 5_000));
    }
    cluster.startAll();
    keepFormat();
  }

  /** Leaders ask the members now and then which format they read, as the nodes' do. */
  private void keepFormat() {
    simulation.after(
        chance.between(20_000, 500_000),
        "leaders ask for formats",
        () -> {
          leaders().forEach(this::raiseFormat);
          keepFormat();
        });
  }

  private void raiseFormat(String leader) {
    int agreed = replicas.get(leader).format();
    Map<String, Integer> formats = new HashMap<>(reads);
    formats.keySet().retainAll(replicas.keySet());
    int format = OtherVersion.nextFormat(agreed, reads.get(leader), cluster.members(), formats);
    if (format > agreed) {
      ReplicatedLog log = logs.get(leader);
      log.propose(
          log.status().term(), new Raise(new RaiseFormat(DATABASE, format, randomKey()).encode()));
    }
  }

  private RandomKey randomKey() {
    ByteBuffer bytes = ByteBuffer.allocate(RandomKey.BYTES);
    while (bytes.hasRemaining()) {
      bytes.putLong(chance.bits());
    }
    return new RandomKey(bytes.array());
  }

  /** The entry as the next version of the product would write it, if the member may do that. */
  byte[] inNewestForm(String member, byte[] entry) {
    byte[] newer = entry.clone();
    newer[0] = (byte) Command.FORMAT_VERSION;
    return replicas.get(member).refusal(newer).isEmpty() ? newer : entry;
  }

  /** Nobody waits for it: the next look shows whether it was of use. */
  private record Raise(byte[] command) implements CommandProposal {
    @Override
    public void applied(long index, CommandResult result) {}

    @Override
    public void failed(LogFailure failure) {}
  }

  /** From now on the analysis finds no key ranges, also on members that start later. */
  void blindAnalysis() {
    blind = true;
    nodes.values().forEach(node -> BlindAnalysis.install(node.transactions()));
  }

  /** Members that believe they lead: none, one, or with it some of the past. */
  List<String> leaders() {
    List<String> leaders = new ArrayList<>();
    logs.forEach((member, log) -> {
      if (log.status().leads()) {
        leaders.add(member);
      }
    });
    return leaders;
  }

  /** What a leader writes into a command: not before what it has applied. */
  long clockMillis(String member) {
    return Math.max(
        replicas.get(member).lastClockMillis(),
        FIRST_CLOCK_MILLIS + clockErrorMillis.get(member) + simulation.nowMillis());
  }

  /** Keeps what a client finds wrong: thrown, it would be a fault of the replica. */
  void guard(Runnable action) {
    try {
      action.run();
    } catch (AssertionError wrong) {
      complaints.add(wrong);
    }
  }

  void answered(long index, CommandResult result) {
    answers.put(index, result);
  }

  /** A reference replica gives each answer that was given, and ends where all members are. */
  void compareWithReference() throws IOException, SQLException {
    try (ReferenceReplica reference = ReferenceReplica.empty("simulated", DATABASE)) {
      for (long index = 1; index <= cluster.committed(); index++) {
        DurableLog.Entry entry = cluster.history().committed(index);
        if (entry.command() != null) {
          CommandResult result = reference.apply(index, entry.term(), entry.command());
          if (answers.containsKey(index)) {
            assertThat(answers.get(index)).as("the answer to entry %d", index).isEqualTo(result);
          }
        }
      }
      for (Replica replica : replicas.values()) {
        reference.assertSameAs(replica.currentFile());
      }
    }
  }

  boolean settle(BooleanSupplier idle) {
    cluster.calm();
    // Delays that were drawn before run out first.
    simulation.runForMillis(3_000);
    return simulation.runUntil(
        () -> !complaints.isEmpty() || (idle.getAsBoolean() && cluster.settled()), 300_000);
  }

  @Override
  public StateMachine open(String member) {
    SimulatedReplica node =
        SimulatedReplica.open(
            new StateOptions(
                homes.get(member),
                "simulated",
                DATABASE,
                SnapshotRules.DEFAULT_BYTES_PER_SECOND,
                reads.merge(
                    member,
                    chance.with(upgradeChance) ? Command.FORMAT_VERSION : FIRST_FORMAT,
                    Math::max)),
            () -> simulation.nowMicros() * 1_000,
            (nanos, task) -> simulation.after(nanos / 1_000, member + " looks at locks", task),
            () -> meanwhile(member));
    if (blind) {
      BlindAnalysis.install(node.transactions());
    }
    nodes.put(member, node);
    replicas.put(member, node.replica());
    return node.replica();
  }

  /** Between two operations of SQLite on the member's writer. */
  private void meanwhile(String member) {
    SimulatedLog log = cluster.running(member);
    if (log != null) {
      guard(log::meanwhile);
    }
  }

  /** Closes what a failed run has left open. */
  void closeAll() {
    nodes.values().forEach(SimulatedReplica::close);
    nodes.clear();
    replicas.clear();
  }

  @Override
  public void started(String member, ReplicatedLog log) {
    logs.put(member, log);
  }

  @Override
  public void close(String member) {
    logs.remove(member);
    replicas.remove(member);
    nodes.remove(member).close();
  }

  /** The next life begins with a copy of the files as they are now, as no closing leaves them. */
  @Override
  public void crash(String member) throws IOException {
    logs.remove(member);
    Path next = directory.resolve(member + "-" + ++lives);
    boolean powerFails = chance.with(0.4);
    powerFailures += powerFails ? 1 : 0;
    KilledFiles.copy(homes.get(member), next, powerFails ? chance : null);
    homes.put(member, next);
    replicas.remove(member);
    nodes.remove(member).close();
  }
}
