package dev.lockstep.server.log.jraft.request;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.server.log.CommitDelay;
import dev.lockstep.server.log.LogFailure;
import dev.lockstep.server.log.LogFailure.Kind;
import dev.lockstep.server.log.Proposal;
import dev.lockstep.server.log.jraft.WaitingProposal;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

final class ProposalBatcherTest {
  private static final LogFailure REFUSED = new LogFailure(Kind.NOT_LEADER, "refused");

  private final List<PendingProposal> given = Collections.synchronizedList(new ArrayList<>());
  private Consumer<PendingProposal> engine = given::add;
  private final List<Alarm> alarms = new ArrayList<>();
  private long now;
  private final PendingProposals proposals =
      new PendingProposals(
          100_000,
          new ProposalBatcher(
              group -> group.forEach(open -> engine.accept(open)),
              (nanos, task) -> alarms.add(new Alarm(now + nanos, task)),
              () -> now));

  private record Alarm(long at, Runnable task) {}

  private record Delayed(byte[] command, CommitDelay delay) implements Proposal {
    @Override
    public void failed(LogFailure failure) {}
  }

  @Test
  void oneThatComesAlonePassesAtOnce() {
    for (int i = 0; i < 3; i++) {
      PendingProposal alone = pass("alone");
      assertThat(given).last().isSameAs(alone);
      alone.take();
    }
  }

  @Test
  void fewCommitsWaitForAllThatAreExpected() {
    PendingProposal first = passDelayed(2, 100);
    PendingProposal second = passDelayed(1, 100);
    assertThat(given).isEmpty();

    PendingProposal third = passDelayed(0, 100);

    assertThat(given).containsExactly(first, second, third);
  }

  @Test
  void manyCommitsGoWhenTheyAreHalfOfAll() {
    for (int siblings = 31; siblings > 16; siblings--) {
      passDelayed(siblings, 100);
    }
    assertThat(given).isEmpty();

    passDelayed(16, 100);

    assertThat(given).hasSize(16);
  }

  @Test
  void commitThatExpectsNobodyPassesHoweverManyAreUnderWay() {
    pass(4);
    PendingProposal last = passDelayed(0, 100);
    assertThat(given).last().isSameAs(last);
  }

  @Test
  void groupGoesWhenTheFirstDelayInItIsOver() {
    passDelayed(9, 100);
    passTime(10);
    passDelayed(9, 40);
    passDelayed(9, 100);
    passTime(39);
    assertThat(given).isEmpty();

    passTime(1);

    assertThat(given).hasSize(3);
  }

  @Test
  void writeWithoutDelayTakesThoseAlongThatWait() {
    PendingProposal commit = passDelayed(9, 100);
    PendingProposal write = pass("write");
    assertThat(given).containsExactly(commit, write);
  }

  @Test
  void alarmOfAnEarlierGroupLeavesTheNextItsDelay() {
    PendingProposal first = passDelayed(9, 100);
    pass("write").take();
    first.take();
    passDelayed(9, 200);
    passTime(100);
    assertThat(given).hasSize(2);

    passTime(100);

    assertThat(given).hasSize(3);
  }

  @Test
  void alarmThatComesEarlyIsSetAgain() {
    passDelayed(9, 100);
    alarms.remove(0).task().run();
    assertThat(given).isEmpty();

    passTime(100);

    assertThat(given).hasSize(1);
  }

  @Test
  void groupsGrowToAsManyAsAreUnderWay() {
    for (int i = 1; i <= 16; i++) {
      pass("p" + i);
      // 1, 1 beside it, 2 beside these, 4, 8: always as many as are under way already.
      assertThat(given).hasSize(Integer.highestOneBit(i));
    }
  }

  @Test
  void whatWaitsPassesWhenNoMoreAreUnderWayThanWait() {
    List<PendingProposal> all = pass(7);
    assertThat(given).containsExactlyElementsOf(all.subList(0, 4));

    all.get(0).take();

    assertThat(given).containsExactlyElementsOf(all);
  }

  @Test
  void whatTheEngineRefusesMakesWayForTheNext() {
    List<PendingProposal> all = pass(3);
    engine =
        open -> {
          given.add(open);
          open.fail(REFUSED);
        };

    all.get(0).take();

    assertThat(given).containsExactlyElementsOf(all);
    all.get(1).take();
    PendingProposal next = pass("next");
    assertThat(given).last().isSameAs(next);
    assertThat(proposals.count()).isZero();
  }

  @Test
  void manyRefusalsNeedNoStack() {
    PendingProposal first = pass("first");
    pass("beside");
    List<PendingProposal> waiting = new ArrayList<>();
    engine =
        open -> {
          given.add(open);
          open.fail(REFUSED);
          if (waiting.size() < 50_000) {
            waiting.add(pass("another"));
          }
        };

    pass("last straw");
    first.take();

    assertThat(waiting).hasSize(50_000);
    assertThat(given).hasSize(50_003);
  }

  @Test
  void whatEndsWhileItWaitsIsNotGiven() {
    List<PendingProposal> all = pass(3);
    all.get(2).fail(REFUSED);

    all.get(0).take();
    all.get(1).take();

    assertThat(given).containsExactlyElementsOf(all.subList(0, 2));
    assertThat(proposals.count()).isZero();
  }

  @Test
  void whatEndsBeforeItPassesIsNotGiven() {
    PendingProposal open = proposals.add(1, new WaitingProposal("a"));
    open.fail(REFUSED);

    proposals.pass(open);

    assertThat(given).isEmpty();
  }

  @Test
  void whatTheEngineForgetsHoldsUpNobodyForEver() {
    List<PendingProposal> all = pass(5);
    PendingProposal waiting = all.get(4);

    proposals.sweep();
    assertThat(given).doesNotContain(waiting);
    proposals.sweep();

    assertThat(given).contains(waiting);
  }

  @Test
  void eachThreadsOrderIsKeptAndNothingIsLost() throws Exception {
    int threads = 4;
    int each = 5_000;
    ExecutorService ending = Executors.newSingleThreadExecutor();
    ExecutorService passing = Executors.newFixedThreadPool(threads);
    engine =
        open -> {
          given.add(open);
          ending.execute(open::take);
        };
    try {
      List<Future<?>> done = new ArrayList<>();
      for (int thread = 0; thread < threads; thread++) {
        String name = thread + ":";
        done.add(
            passing.submit(() -> {
              for (int i = 0; i < each; i++) {
                pass(name + i);
              }
            }));
      }
      for (Future<?> one : done) {
        one.get();
      }
    } finally {
      passing.shutdown();
    }
    while (proposals.count() > 0) {
      Thread.onSpinWait();
    }
    ending.shutdown();

    int[] next = new int[threads];
    for (PendingProposal open : given) {
      String[] name = WaitingProposal.text(open.command).split(":");
      assertThat(next[Integer.parseInt(name[0])]++).isEqualTo(Integer.parseInt(name[1]));
    }
    assertThat(next).containsOnly(each);
  }

  private void passTime(long nanos) {
    now += nanos;
    List<Alarm> due = alarms.stream().filter(alarm -> alarm.at() <= now).toList();
    alarms.removeAll(due);
    due.forEach(alarm -> alarm.task().run());
  }

  private PendingProposal passDelayed(int siblings, long nanos) {
    PendingProposal open =
        proposals.add(1, new Delayed(new byte[0], new CommitDelay(siblings, nanos)));
    proposals.pass(open);
    return open;
  }

  private List<PendingProposal> pass(int count) {
    List<PendingProposal> all = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      all.add(pass("p" + i));
    }
    return all;
  }

  private PendingProposal pass(String command) {
    PendingProposal open = proposals.add(1, new WaitingProposal(command));
    proposals.pass(open);
    return open;
  }
}
