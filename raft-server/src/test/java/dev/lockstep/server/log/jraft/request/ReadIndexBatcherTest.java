package dev.lockstep.server.log.jraft.request;

import static org.assertj.core.api.Assertions.assertThat;

import com.alipay.sofa.jraft.Status;
import com.alipay.sofa.jraft.rpc.RpcRequests.ReadIndexResponse;
import com.alipay.sofa.jraft.rpc.RpcResponseClosure;
import dev.lockstep.server.log.LogFailure;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class ReadIndexBatcherTest {
  private final FakeEngine engine = new FakeEngine();
  private final PendingReads reads = new PendingReads();
  private final Deque<Runnable> later = new ArrayDeque<>();
  private final List<String> ended = new ArrayList<>();
  private long nanoTime;
  private final ReadIndexBatcher rounds =
      new ReadIndexBatcher(engine, Runnable::run, later::add, () -> nanoTime);

  private static final class FakeEngine implements ReadIndexBatcher.Engine {
    private final Deque<RpcResponseClosure<ReadIndexResponse>> asked = new ArrayDeque<>();
    private final List<PendingReads.OpenRead> inTurn = new ArrayList<>();
    private boolean alone;
    private boolean busy;
    private long appliedIndex = 7;

    @Override
    public boolean isAlone() {
      return alone;
    }

    @Override
    public boolean ask(RpcResponseClosure<ReadIndexResponse> answer) {
      if (!busy) {
        asked.add(answer);
      }
      return !busy;
    }

    @Override
    public void enqueueRead(PendingReads.OpenRead read) {
      inTurn.add(read);
    }

    @Override
    public long appliedIndex() {
      return appliedIndex;
    }

    /** The others answer the round that was begun first. */
    void answer(long index) {
      RpcResponseClosure<ReadIndexResponse> answer = asked.remove();
      answer.setResponse(ReadIndexResponse.newBuilder().setIndex(index).setSuccess(true).build());
      answer.run(Status.OK());
    }
  }

  private void read(String name) {
    rounds.add(
        reads.add((index, failure) ->
            ended.add(name + (failure == null ? " at " + index : " " + failure.kind()))));
  }

  @Test
  void readsThatComeDuringARoundShareTheNextOne() {
    read("first");
    read("second");
    read("third");
    assertThat(engine.asked).hasSize(1);

    engine.answer(7);
    assertThat(ended).containsExactly("first at 7");
    assertThat(engine.asked).hasSize(1);

    engine.answer(7);
    assertThat(ended).containsExactly("first at 7", "second at 7", "third at 7");
    assertThat(engine.asked).isEmpty();
  }

  @Test
  void severalRoundsAreOpenWhereTheOthersAreFarAway() {
    read("first");
    nanoTime += TimeUnit.MILLISECONDS.toNanos(1);
    engine.answer(7);

    read("second");
    read("third");
    assertThat(engine.asked).hasSize(2);
  }

  @Test
  void readWaitsUntilItsIndexIsApplied() {
    read("first");
    engine.answer(9);
    assertThat(ended).isEmpty();

    rounds.applied(8);
    assertThat(ended).isEmpty();

    rounds.applied(9);
    assertThat(ended).containsExactly("first at 9");
  }

  @Test
  void readIsNotLateForAnEntryOfTheEngineItself() {
    read("first");
    engine.answer(8);
    later.remove().run();
    assertThat(ended).isEmpty();

    engine.appliedIndex = 8;
    later.remove().run();
    assertThat(ended).containsExactly("first at 8");
    assertThat(later).isEmpty();
  }

  @Test
  void readsFailWhereNoMajorityAnswers() {
    read("first");
    read("second");
    RpcResponseClosure<ReadIndexResponse> answer = engine.asked.remove();
    answer.setResponse(ReadIndexResponse.newBuilder().setIndex(7).setSuccess(false).build());
    answer.run(Status.OK());

    assertThat(ended).containsExactly("first " + LogFailure.Kind.NOT_LEADER);
    assertThat(engine.asked).hasSize(1);
  }

  @Test
  void laterReadsDoNotWaitForARoundThatTheEngineHasForgotten() {
    read("first");
    engine.asked.clear();
    nanoTime += TimeUnit.SECONDS.toNanos(1);

    read("second");
    read("third");
    assertThat(engine.asked).hasSize(1);
    engine.answer(7);
    engine.answer(7);
    assertThat(ended).containsExactly("second at 7", "third at 7");
  }

  @Test
  void engineAsksInItsOwnTimeWhereItsLockIsHeld() {
    engine.busy = true;
    read("first");
    read("second");
    assertThat(engine.inTurn).hasSize(2);
  }

  @Test
  void memberWithoutOthersAsksForEachRead() {
    engine.alone = true;
    read("first");
    read("second");
    assertThat(engine.asked).hasSize(2);
  }
}
