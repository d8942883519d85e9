package dev.lockstep.server.apply;

import dev.lockstep.protocol.ClusterMember;
import dev.lockstep.server.state.VoidLedger;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.NavigableSet;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;

/**
 * Members that apply a committed log, while attempts fail at random, processes are killed, machines
 * lose power, states are lost, and statuses arrive late. The last member joins later.
 */
final class VoidSimulation {
  private static final int FOUNDERS = 3;
  private static final int ENTRIES = 4;
  private static final int STEPS = 400;

  /** A rule to break, to show that the simulation notices. */
  enum Mistake {
    NONE,
    MAJORITY_SUFFICES,
    PROMISE_DOES_NOT_BIND,
    PROMISE_IS_NOT_DURABLE,
    REBOOT_IS_IGNORED,
    NEW_MEMBER_DOES_NOT_ASK
  }

  /** The entries whose effects a client may have seen. */
  final Set<Long> shown = new HashSet<>();

  final Set<Long> voided = new HashSet<>();

  private final Random random;
  private final Mistake mistake;
  private final List<Node> nodes = new ArrayList<>();
  private final double successRate;
  private long committed = 1;
  private boolean calm;

  VoidSimulation(long seed, Mistake mistake) {
    this.random = new Random(seed);
    this.mistake = mistake;
    this.successRate = random.nextInt(5) * 0.05;
    IntStream.rangeClosed(0, FOUNDERS).forEach(number -> nodes.add(new Node(number)));
  }

  void runWithFaults() {
    for (int step = 0; step < STEPS; step++) {
      Node node = nodes.get(random.nextInt(nodes.size()));
      switch (random.nextInt(100)) {
        case 0, 1, 2 -> node.restart();
        case 3 -> node.losePower();
        case 4 -> node.absentSteps = random.nextInt(40);
        case 5 -> committed = Math.min(ENTRIES, committed + 1);
        default -> node.step();
      }
    }
  }

  /** Lets all members run undisturbed, while only entries that somebody has run can succeed. */
  void runCalmly() {
    calm = true;
    for (int round = 0; round < 10 * ENTRIES; round++) {
      nodes.forEach(Node::step);
    }
  }

  /** Whether all entries are applied, or else a reboot is what leaves the next to an operator. */
  boolean isSettled() {
    long next = nodes.stream().mapToLong(node -> node.applied).min().orElseThrow() + 1;
    return next > committed
        || nodes.stream().limit(FOUNDERS).anyMatch(node -> node.doubtUpTo >= next);
  }

  private final class Node {
    private final ClusterMember member;
    private final boolean founder;
    private final List<VoidReport> said = new ArrayList<>();
    private final NavigableSet<Long> voidedInState = new TreeSet<>();
    private VoidLedger disk = VoidLedger.EMPTY;
    private VoidAgreement agreement;
    private long applied;
    private long logEnd;
    private long doubtUpTo;
    private long failed;
    private int absentSteps;

    Node(int number) {
      member =
          new ClusterMember(
              "n" + number, "localhost", 1, 2, ClusterMember.Role.VOTER, "i" + number);
      founder = number < FOUNDERS;
      restart();
    }

    void restart() {
      failed = 0;
      agreement = new VoidAgreement(disk, this::save);
    }

    /** Loses some commits, or the whole state. */
    void losePower() {
      applied = random.nextLong(applied + 1);
      voidedInState.removeIf(index -> index > applied);
      doubtUpTo = mistake == Mistake.REBOOT_IS_IGNORED ? 0 : logEnd;
      disk = mistake == Mistake.PROMISE_IS_NOT_DURABLE ? disk.withPromised(0) : disk;
      restart();
    }

    private boolean save(VoidLedger ledger) {
      boolean succeeds = calm || random.nextInt(5) > 0;
      disk = succeeds || random.nextBoolean() ? ledger : disk;
      return succeeds;
    }

    void step() {
      if (!calm && absentSteps > 0) {
        absentSteps--;
        return;
      }
      logEnd = committed;
      long next = applied + 1;
      // Only a leader that has passed an entry can add a member after it.
      if (next <= logEnd && (founder || shown.contains(next) || voided.contains(next))) {
        advance(next);
      }
      NavigableSet<Long> known = new TreeSet<>(voidedInState);
      known.addAll(agreement.ledger().voided());
      said.add(
          new VoidReport(
              member.id(),
              member.incarnation(),
              applied,
              offers(applied + 1) ? applied + 1 : 0,
              agreement.durablePromise(),
              known));
    }

    private boolean offers(long index) {
      return founder && failed == index && index > doubtUpTo;
    }

    private void advance(long index) {
      VoidLedger ledger = agreement.ledger();
      boolean bound = ledger.promised() == index && mistake != Mistake.PROMISE_DOES_NOT_BIND;
      if (!founder && ledger.knownUpTo() < index && mistake != Mistake.NEW_MEMBER_DOES_NOT_ASK) {
        agreement.catchUp(index, ask());
      } else if (ledger.voided().contains(index)) {
        voided.add(index);
        voidedInState.add(++applied);
      } else if (!bound && (calm ? shown.contains(index) : random.nextDouble() < successRate)) {
        shown.add(++applied);
      } else {
        failed = index;
        List<ClusterMember> others =
            nodes.stream()
                .filter(node -> node.founder && !node.equals(this))
                .limit(mistake == Mistake.MAJORITY_SUFFICES ? 1 : FOUNDERS)
                .map(node -> node.member)
                .toList();
        agreement.decide(index, offers(index), others, ask());
      }
    }

    private List<VoidReport> ask() {
      List<VoidReport> reports = new ArrayList<>();
      for (Node node : nodes) {
        int count = node.said.size();
        if (!node.equals(this) && count > 0 && (calm || node.absentSteps == 0)) {
          reports.add(
              node.said.get(calm || random.nextBoolean() ? count - 1 : random.nextInt(count)));
        }
      }
      return reports;
    }
  }
}
