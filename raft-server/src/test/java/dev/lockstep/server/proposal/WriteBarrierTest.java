package dev.lockstep.server.proposal;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.protocol.SessionId;
import dev.lockstep.server.command.CommandProposal;
import dev.lockstep.server.command.CommandResult.Done;
import dev.lockstep.server.log.CommittedEntry;
import dev.lockstep.server.log.LogFailure;
import dev.lockstep.server.log.LogStatus;
import dev.lockstep.server.log.Proposal;
import dev.lockstep.server.log.RecoveringLog;
import dev.lockstep.server.log.ReplicatedLog;
import dev.lockstep.server.log.StateMachine;
import dev.lockstep.server.transaction.state.LogHold;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

final class WriteBarrierTest {
  private static final byte[] RENEWAL = {1};
  private static final byte[] WRITE = {2};

  private final ScheduledThreadPoolExecutor timer = new ScheduledThreadPoolExecutor(1);
  private final Engine engine = new Engine();
  private RecoveringLog log;
  private WriteBarrier holds;

  @BeforeEach
  void open() throws Exception {
    log = RecoveringLog.open("shop", machine -> engine, new Machine());
    holds = new WriteBarrier(log, timer, Set::of, session -> RENEWAL);
  }

  @AfterEach
  void close() {
    timer.shutdownNow();
    log.close();
  }

  private LogHold hold(int looksMax) {
    AtomicInteger looks = new AtomicInteger();
    return holds.hold(
        SessionId.NONE, "UPDATE t", () -> looks.incrementAndGet() <= looksMax, () -> {});
  }

  /** Waits until the timer has run all tasks that are due. */
  private void awaitTimer() throws Exception {
    timer.submit(() -> {}).get();
  }

  private void write() throws Exception {
    Thread other = new Thread(() -> log.propose(1, new Write()));
    other.start();
    other.join();
  }

  @Test
  void othersWriteWhenAHoldIsClosed() throws Exception {
    LogHold hold = hold(Integer.MAX_VALUE);
    write();
    assertThat(hold.isWaitedFor()).isTrue();
    assertThat(engine.taken).containsExactly(RENEWAL);

    hold.close();

    awaitTimer();
    assertThat(engine.taken).containsExactly(RENEWAL, WRITE);
  }

  @Test
  void nextHoldIsPossibleOnceAClosedOneIsLifted() {
    LogHold hold = hold(Integer.MAX_VALUE);
    Semaphore busyTimer = new Semaphore(0);
    timer.execute(busyTimer::acquireUninterruptibly);
    hold.close();
    assertThat(hold(Integer.MAX_VALUE)).isNull();

    holds.awaitLifted(() -> {
      busyTimer.release();
      return true;
    });

    assertThat(hold(Integer.MAX_VALUE)).isNotNull();
  }

  /** As on a full disk. */
  @Test
  void whoIsNotWantedAnyMoreDoesNotWaitForWhatIsNotApplied() throws Exception {
    engine.applies = false;

    assertThat(hold(2)).isNull();

    awaitTimer();
    write();
    assertThat(engine.taken).containsExactly(RENEWAL, WRITE);
  }

  @Test
  void othersWriteThoughTheEndOfAHoldFails() throws Exception {
    LogHold hold = hold(Integer.MAX_VALUE);
    write();
    engine.fails = true;

    hold.close();

    awaitTimer();
    assertThat(engine.taken).containsExactly(RENEWAL, WRITE);
    engine.fails = false;
    assertThat(hold(Integer.MAX_VALUE)).isNotNull();
  }

  private static final class Write implements Proposal {
    @Override
    public byte[] command() {
      return WRITE;
    }

    @Override
    public void failed(LogFailure failure) {
      throw new AssertionError(failure);
    }
  }

  /** Applies renewals at once. */
  private static final class Engine implements ReplicatedLog {
    private final List<byte[]> taken = new ArrayList<>();
    private boolean applies = true;
    private volatile boolean fails;

    @Override
    public synchronized void propose(long term, Proposal proposal) {
      taken.add(proposal.command());
      if (applies && proposal instanceof CommandProposal renewal) {
        renewal.applied(taken.size(), Done.INSTANCE);
      }
    }

    @Override
    public LogStatus status() {
      if (fails) {
        throw new IllegalStateException("no memory");
      }
      return new LogStatus(LogStatus.Role.LEADER, 1, "n1");
    }

    @Override
    public void readIndex(ReadIndexCompletion completion) {
      throw new UnsupportedOperationException();
    }

    @Override
    public void snapshot(Completion completion) {
      throw new UnsupportedOperationException();
    }

    @Override
    public void transferLeadership(String targetMember, Completion completion) {
      throw new UnsupportedOperationException();
    }

    @Override
    public void close() {}
  }

  private static final class Machine implements StateMachine {
    @Override
    public void apply(Iterator<CommittedEntry> batch) {}

    @Override
    public SnapshotWriter beginSnapshot() {
      throw new UnsupportedOperationException();
    }

    @Override
    public void loadSnapshot(Path directory, long index, long term) {}

    @Override
    public void leadershipGained(long term) {}

    @Override
    public void leadershipLost(LogStatus status) {}

    @Override
    public void leaderChanged(String leader, long term) {}

    @Override
    public void stopped(String reason) {}
  }
}
