package dev.lockstep.server.confirm;

import dev.lockstep.protocol.ClusterMember;
import dev.lockstep.server.confirm.ResultReport.Progress;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.IntStream;

/**
 * Members that run marked entries in batches of their own, while a function differs between them,
 * disks are full, processes end, machines lose power, members are absent, and reports arrive late.
 * Each result depends on the earlier ones.
 */
final class ResultSimulation {
  static final int ENTRIES = 6;
  private static final int STEPS = 250;

  /** A rule to break, to show that the simulation notices. */
  enum Mistake {
    NONE,
    MEMBER_DECIDES_ALONE,
    VOTES_ARE_NOT_DURABLE
  }

  /** What any member has ever committed for each entry, and so a client may have seen. */
  final Map<Long, Set<Long>> fates = new TreeMap<>();

  int rebuilds;

  private final Random random;
  private final Mistake mistake;
  private final boolean upgrades;
  private final List<Node> nodes = new ArrayList<>();

  /** For each entry, how many different values its function has among the members. */
  private final int[] variety;

  private boolean calm;

  /** With {@code upgrades}, a member may compute other values after each restart. */
  ResultSimulation(long seed, Mistake mistake, boolean upgrades) {
    this.random = new Random(seed);
    this.mistake = mistake;
    this.upgrades = upgrades;
    this.variety = random.ints(ENTRIES + 1, 1, 4).toArray();
    IntStream.range(0, seed % 2 == 0 ? 3 : 2 + random.nextInt(4))
        .forEach(number -> nodes.add(new Node(number)));
  }

  ResultSimulation runWithFaults() {
    for (int step = 0; step < STEPS; step++) {
      Node node = nodes.get(random.nextInt(nodes.size()));
      switch (random.nextInt(40)) {
        case 0, 1 -> node.restart();
        case 2 -> node.losePower();
        case 3 -> node.absentSteps = random.nextInt(20);
        default -> node.step();
      }
    }
    return this;
  }

  /** Runs without faults, while the last members stay away. Returns whether the others finish. */
  boolean finishes(int absent) {
    calm = true;
    List<Node> present = nodes.subList(0, nodes.size() - absent);
    nodes.forEach(node -> node.absentSteps = present.contains(node) ? 0 : 1);
    for (int round = 0; round < 10 * ENTRIES; round++) {
      present.forEach(Node::step);
    }
    return present.stream().allMatch(node -> node.applied() == ENTRIES);
  }

  int minority() {
    return (nodes.size() - 1) / 2;
  }

  boolean isSafe() {
    return fates.values().stream().allMatch(seen -> seen.size() == 1);
  }

  private final class Node implements ResultAgreement.State, Votes {
    private final ClusterMember member;
    private final NavigableMap<Long, Long> state = new TreeMap<>();
    private final NavigableMap<Long, Long> disk = new TreeMap<>();
    private final NavigableSet<Long> voided = new TreeSet<>();
    private final List<ResultReport> heard = new ArrayList<>();
    private NavigableMap<Long, Long> votes = new TreeMap<>();
    private NavigableMap<Long, Long> batch;
    private ResultAgreement agreement = new ResultAgreement(this, this);
    private int version;
    private int absentSteps;
    private int waitedSteps;

    Node(int number) {
      member = new ClusterMember("n" + number, "localhost", 1, 2, ClusterMember.Role.VOTER, "");
      version = number;
    }

    void restart() {
      votes = mistake == Mistake.VOTES_ARE_NOT_DURABLE ? new TreeMap<>() : new TreeMap<>(disk);
      agreement = new ResultAgreement(this, this);
      batch = null;
      heard.clear();
      version = upgrades ? random.nextInt(6) : version;
    }

    void losePower() {
      state.tailMap(random.nextLong(applied() + 1), false).clear();
      restart();
    }

    void step() {
      if (absentSteps > 0) {
        absentSteps--;
      } else if (batch != null) {
        exchange();
        decide();
      } else if (voided.contains(applied() + 1)) {
        commit(applied() + 1, VOID);
      } else if (applied() < ENTRIES && works()) {
        runBatch();
      }
    }

    private void runBatch() {
      batch = new TreeMap<>();
      waitedSteps = 0;
      long last = Math.min(ENTRIES, applied() + 1 + random.nextInt(3));
      long hash = state.getOrDefault(applied(), 1L);
      for (long index = applied() + 1; index <= last && !voided.contains(index); index++) {
        hash = 31 * hash + 1 + version % variety[(int) index];
        batch.put(index, hash);
      }
      List<ClusterMember> voters =
          mistake == Mistake.MEMBER_DECIDES_ALONE
              ? List.of(member)
              : nodes.stream().map(node -> node.member).toList();
      agreement.begin(
          new Electorate(voters.stream().map(ClusterMember::id).toList(), voters), batch);
    }

    private void exchange() {
      waitedSteps++;
      heard.removeIf(report -> calm || random.nextBoolean());
      ResultReport question = ResultReport.decode(agreement.report().encode());
      for (Node other : nodes) {
        if (!other.equals(this) && other.absentSteps == 0 && works()) {
          other.heard.add(question);
          heard.add(other.agreement.answer(question));
        }
      }
    }

    private void decide() {
      switch (agreement.decide(heard, !calm && random.nextInt(50) == 0)) {
        case CONFIRMED -> {
          if (works()) {
            batch.forEach(this::commit);
          }
        }
        case VOIDED -> voided.add(agreement.next());
        case OUTVOTED -> rebuild();
        case OTHER_RESULT, OPEN -> {
          return;
        }
      }
      agreement.end();
      batch = null;
    }

    private void rebuild() {
      rebuilds++;
      Node donor = Collections.max(nodes, Comparator.comparing(Node::applied));
      state.putAll(donor.state);
      voided.addAll(donor.voided);
    }

    private void commit(long index, long result) {
      state.put(index, result);
      fates.computeIfAbsent(index, none -> new HashSet<>()).add(result);
    }

    private boolean works() {
      return calm || random.nextInt(5) > 0;
    }

    @Override
    public ResultReport.Sender sender() {
      return new ResultReport.Sender(
          member.id(), "", "3", waitedSteps > 3 ? Progress.OVERDUE : Progress.RUNNING);
    }

    @Override
    public long applied() {
      return state.size();
    }

    @Override
    public Set<Long> voided(long first, long last) {
      return Set.copyOf(voided.subSet(first, last + 1));
    }

    @Override
    public NavigableMap<Long, Long> between(long first, long last) {
      return new TreeMap<>(votes.subMap(first, last + 1));
    }

    @Override
    public long forgottenUpTo() {
      return 0;
    }

    @Override
    public boolean store(Map<Long, Long> cast) {
      boolean stored = works();
      if (stored || random.nextBoolean()) {
        disk.clear();
        disk.putAll(votes);
        disk.putAll(cast);
      }
      if (stored) {
        votes.putAll(cast);
      }
      return stored;
    }
  }
}
