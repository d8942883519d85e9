package dev.lockstep.server.request;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.protocol.ServerMessage;
import dev.lockstep.protocol.ServerMessage.Done;
import dev.lockstep.protocol.ServerMessage.Failure;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Whatever happens to a request, and in whichever order: it has one answer, and that is true. */
final class RequestOutcomeTest {
  private static final Failure CANCELLED = Failures.statement("57014", "cancelled");
  private static final Failure TIMED_OUT = Failures.statement("57014", "timed out");
  private static final int ROUNDS = 4_000;

  /** A request that is carried out as the service does it, one step after the other. */
  private static class Life implements RequestOutcome.Recipient {
    final RequestOutcome outcome = new RequestOutcome(this);
    final AtomicInteger answers = new AtomicInteger();

    /** Whether the request has had an effect. */
    volatile boolean done;

    /** Whether something is in use that nobody may interrupt before or afterwards. */
    volatile boolean inUse;

    volatile boolean interrupted;
    volatile boolean interruptedTooLate;
    volatile boolean queued;

    /** What a step found out for the next one. */
    boolean goesOn = true;

    @Override
    public void settled() {
      answers.incrementAndGet();
    }

    void interrupt() {
      interrupted = true;
      interruptedTooLate |= !inUse;
    }

    void leaveQueue(Failure why) {
      queued = false;
      outcome.decide(why);
    }

    void work() {
      inUse = true;
      goesOn = outcome.run(this::interrupt);
    }

    /** Work that was not interrupted in time takes effect. */
    void finishWork() {
      boolean taken = goesOn && !interrupted;
      Failure ended = outcome.stop();
      inUse = false;
      done = taken;
      if (taken) {
        outcome.answer(new Done(1));
      } else if (ended != null) {
        outcome.answer(ended);
      }
    }

    void apply() {
      if (goesOn) {
        done = true;
        outcome.decide(new Done(1));
      }
    }

    void check(String what) {
      assertThat(answers.get()).as("answers of " + what).isEqualTo(1);
      ServerMessage answer = outcome.given();
      assertThat(answer instanceof Done)
          .as(what + ": done is " + done + ", " + answer)
          .isEqualTo(done);
      assertThat(interruptedTooLate).as("interrupted too late: " + what).isFalse();
      assertThat(queued).as("still in a queue: " + what).isFalse();
      assertThat(outcome.over()).isTrue();
    }
  }

  /** How requests are carried out. */
  private enum Kind {
    WRITE {
      @Override
      List<Runnable> steps(Life life) {
        return List.of(() -> life.goesOn = life.outcome.claim(), life::apply);
      }
    },
    WRITE_THAT_THE_LOG_REFUSES {
      @Override
      List<Runnable> steps(Life life) {
        return List.of(
            () -> life.goesOn = life.outcome.claim(),
            () -> {
              Failure regret = life.outcome.regret();
              life.outcome.decide(regret == null ? Failures.busy("too much to do") : regret);
            });
      }
    },
    WRITE_THAT_COMES_BACK_ONCE {
      @Override
      List<Runnable> steps(Life life) {
        return List.of(
            () -> life.goesOn = life.outcome.claim(),
            () -> {
              life.queued = life.goesOn;
              Failure ended = life.goesOn ? life.outcome.takeBack(life::leaveQueue) : null;
              if (ended != null) {
                life.leaveQueue(ended);
              }
            },
            () -> {
              life.goesOn = life.outcome.claim();
              life.queued &= !life.goesOn;
            },
            life::apply);
      }
    },
    READ {
      @Override
      List<Runnable> steps(Life life) {
        return List.of(life::work, life::finishWork);
      }
    },
    STEP_THAT_WAITS_FOR_ITS_TURN {
      @Override
      List<Runnable> steps(Life life) {
        return List.of(
            () -> {
              life.goesOn = life.outcome.await(life::leaveQueue);
              life.queued = life.goesOn;
              if (life.outcome.over()) {
                life.queued = false;
              }
            },
            () -> {
              life.goesOn = life.outcome.run(() -> life.interrupted = true);
              life.queued &= !life.goesOn;
            },
            () -> {
              if (life.goesOn) {
                life.work();
              }
            },
            life::finishWork);
      }
    },
    COMMIT {
      @Override
      List<Runnable> steps(Life life) {
        return List.of(
            life::work,
            () -> life.goesOn = life.outcome.claim(),
            () -> {
              Failure ended = life.outcome.stop();
              life.inUse = false;
              if (ended != null) {
                life.outcome.answer(ended);
              }
            },
            life::apply);
      }
    };

    abstract List<Runnable> steps(Life life);
  }

  @ParameterizedTest
  @EnumSource(Kind.class)
  void anyTwoEndsAtAnyTimeLeaveOneTrueAnswer(Kind kind) {
    int steps = kind.steps(new Life()).size();
    for (int first = 0; first <= steps; first++) {
      for (int second = first; second <= steps; second++) {
        Life life = new Life();
        List<Runnable> all = new ArrayList<>(kind.steps(life));
        all.add(second, () -> life.outcome.end(TIMED_OUT));
        all.add(first, () -> life.outcome.end(CANCELLED));
        all.forEach(Runnable::run);
        life.check(kind + ", ended before steps " + first + " and " + second);
        if (first == 0) {
          assertThat(life.outcome.given()).isSameAs(CANCELLED);
        }
      }
    }
  }

  @ParameterizedTest
  @EnumSource(Kind.class)
  void threadsThatEndItAtTheSameTimeLeaveOneTrueAnswer(Kind kind) throws Exception {
    long seed = System.nanoTime();
    ExecutorService threads = Executors.newFixedThreadPool(3);
    try {
      Life[] lives = Stream.generate(Life::new).limit(ROUNDS).toArray(Life[]::new);
      CyclicBarrier together = new CyclicBarrier(3);
      List<Future<?>> parties = new ArrayList<>();
      parties.add(
          threads.submit(() -> {
            for (Life life : lives) {
              List<Runnable> steps = kind.steps(life);
              together.await();
              steps.forEach(Runnable::run);
            }
            return null;
          }));
      for (Failure why : List.of(CANCELLED, TIMED_OUT)) {
        Random random = new Random(seed + parties.size());
        parties.add(
            threads.submit(() -> {
              for (Life life : lives) {
                together.await();
                for (int i = random.nextInt(300); i > 0; i--) {
                  Thread.onSpinWait();
                }
                life.outcome.end(why);
              }
              return null;
            }));
      }
      for (Future<?> party : parties) {
        party.get();
      }
      for (int i = 0; i < ROUNDS; i++) {
        lives[i].check(kind + ", seed " + seed + ", round " + i);
      }
    } finally {
      threads.shutdownNow();
    }
  }

  @Test
  void whatTheLogHasIsNotAnsweredByAnythingElse() {
    Life life = new Life();
    assertThat(life.outcome.claim()).isTrue();
    life.outcome.end(CANCELLED);
    assertThat(life.outcome.answer(Failures.unavailable("a worker failed"))).isFalse();
    assertThat(life.outcome.given()).isNull();
    assertThat(life.outcome.regret()).isSameAs(CANCELLED);
    life.outcome.decide(new Done(7));
    assertThat(life.outcome.given()).isEqualTo(new Done(7));
    assertThat(life.outcome.decide(new Done(8))).isFalse();
  }

  @Test
  void anInterruptionIsRepeatedUntilTheWorkEnds() {
    Life life = new Life();
    List<String> calls = Collections.synchronizedList(new ArrayList<>());
    life.outcome.run(() -> calls.add("interrupt"));
    life.outcome.interruptAgain();
    assertThat(calls).isEmpty();
    life.outcome.end(CANCELLED);
    life.outcome.interruptAgain();
    assertThat(calls).hasSize(2);
    assertThat(life.outcome.stop()).isSameAs(CANCELLED);
    life.outcome.interruptAgain();
    assertThat(calls).hasSize(2);
  }
}
