package dev.lockstep.server.log;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

final class RecoveringLogTest {
  /** Takes what is proposed. */
  private static final class TakingLog implements ReplicatedLog {
    private final List<Proposal> taken = new ArrayList<>();
    private boolean diskFull;
    private Consumer<Proposal> beforeTaking = proposal -> {};

    @Override
    public boolean ranOutOfRoom() {
      return diskFull;
    }

    @Override
    public void propose(long term, Proposal proposal) {
      beforeTaking.accept(proposal);
      taken.add(proposal);
    }

    @Override
    public void readIndex(ReadIndexCompletion completion) {
      throw new UnsupportedOperationException();
    }

    @Override
    public LogStatus status() {
      return new LogStatus(LogStatus.Role.LEADER, 1, "n1");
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

  /** Refuses entries that begin with 2. */
  private static final class PickyMachine implements StateMachine {
    @Override
    public Optional<String> refusal(byte[] entry) {
      return entry[0] == 2 ? Optional.of("too new") : Optional.empty();
    }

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

  private record Offered(byte[] command, List<LogFailure> failures) implements Proposal {
    Offered(int first) {
      this(new byte[] {(byte) first}, new ArrayList<>());
    }

    @Override
    public void failed(LogFailure failure) {
      failures.add(failure);
    }
  }

  @Test
  void entryThatNotAllMembersReadDoesNotEnterTheLog() throws Exception {
    TakingLog engine = new TakingLog();
    Offered readable = new Offered(1);
    Offered newer = new Offered(2);
    try (RecoveringLog log = RecoveringLog.open("shop", machine -> engine, new PickyMachine())) {
      log.propose(1, readable);
      log.propose(1, newer);
    }

    assertThat(engine.taken).containsExactly(readable);
    assertThat(readable.failures()).isEmpty();
    assertThat(newer.failures())
        .containsExactly(new LogFailure(LogFailure.Kind.NOT_READABLE, "too new"));
  }

  @Test
  void proposalThatHasMissedAHoldComesBeforeThoseOfTheHolder() throws Exception {
    TakingLog engine = new TakingLog();
    Offered slow = new Offered(1);
    Offered ofHolder = new Offered(3);
    try (RecoveringLog log = RecoveringLog.open("shop", machine -> engine, new PickyMachine())) {
      Thread holder =
          new Thread(() -> {
            log.hold("a write");
            log.propose(1, ofHolder);
          });
      engine.beforeTaking =
          proposal -> {
            if (proposal.equals(slow)) {
              holder.start();
              while (holder.isAlive() && holder.getState() != Thread.State.TIMED_WAITING) {
                Thread.onSpinWait();
              }
            }
          };

      log.propose(1, slow);
      holder.join();
    }

    assertThat(engine.taken).containsExactly(slow, ofHolder);
  }

  /** The room that was missing may have been given back at once. */
  @Test
  void logThatRanOutOfRoomIsOpenedAgainThoughNobodyHasSeenTheDiskFull() throws Exception {
    TakingLog full = new TakingLog();
    full.diskFull = true;
    Openings openings = new Openings(full, new TakingLog());
    try (RecoveringLog log = RecoveringLog.open("shop", openings, new PickyMachine())) {
      openings.drives.get(0).stopped("EIO");

      openings.awaitAll();
      // Waits until it is open.
      log.close();
      assertThat(log.status().leads()).isTrue();
    }
  }

  @Test
  void logThatStopsWhileItIsBeingOpenedAgainIsOpenedOnceMore() throws Exception {
    TakingLog first = new TakingLog();
    TakingLog second = new TakingLog();
    first.diskFull = true;
    second.diskFull = true;
    Openings openings = new Openings(first, second, new TakingLog());
    openings.stopsAtOnce = second;
    try (RecoveringLog log = RecoveringLog.open("shop", openings, new PickyMachine())) {
      openings.drives.get(0).stopped("EIO");

      openings.awaitAll();
      // Waits until it is open.
      log.close();
      assertThat(log.status().leads()).isTrue();
    }
  }

  /** Gives one log after the other. */
  private static final class Openings implements RecoveringLog.Opening {
    private final List<TakingLog> logs;
    private final List<StateMachine> drives = new CopyOnWriteArrayList<>();
    private final CountDownLatch left;

    /** Has failed before it is given. */
    private TakingLog stopsAtOnce;

    Openings(TakingLog... logs) {
      this.logs = List.of(logs);
      this.left = new CountDownLatch(logs.length);
    }

    @Override
    public ReplicatedLog open(StateMachine machine) {
      TakingLog next = logs.get(drives.size());
      drives.add(machine);
      if (next == stopsAtOnce) {
        machine.stopped("EIO");
      }
      left.countDown();
      return next;
    }

    void awaitAll() throws InterruptedException {
      assertThat(left.await(60, TimeUnit.SECONDS)).isTrue();
    }
  }
}
