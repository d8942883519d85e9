package dev.lockstep.server.lock;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lockstep.server.lock.LockRequest.Outcome;
import dev.lockstep.sql.facts.rows.KeyRange;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The lock manager alone. Its ranges are whole tables, which stand for rows here. */
final class LockManagerTest {
  private final ManualAlarm clock = new ManualAlarm();
  private final LockManager manager = checkedManager(clock);
  private final LockOwner alice = new LockOwner(1);
  private final LockOwner bob = new LockOwner(2);
  private final LockOwner carol = new LockOwner(3);

  static LockManager checkedManager(ManualAlarm clock) {
    LockManager manager = new LockManager(clock::nanoTime, clock, 50, 1_000);
    manager.checkInvariants();
    return manager;
  }

  static Lock lock(LockMode mode, String name) {
    return new Lock(mode, KeyRange.wholeTable(name), mode == LockMode.ROW ? name : null);
  }

  private void holds(LockOwner owner, LockMode mode, String name) {
    assertThat(manager.acquire(owner, List.of(lock(mode, name)))).as("has to wait").isNull();
  }

  private CompletableFuture<Outcome> waits(LockOwner owner, LockMode mode, String name) {
    LockRequest request = manager.acquire(owner, List.of(lock(mode, name)));
    assertThat(request).as("has to wait").isNotNull();
    assertThat(request.outcome()).isNotDone();
    return request.outcome();
  }

  @ParameterizedTest(name = "{0} waits for: {1}")
  @CsvSource({
    "SHARED, COMMIT",
    "STABLE, CHANGE COMMIT",
    "RESERVED, CHANGE COMMIT",
    "UPDATE, UPDATE CHANGE COMMIT",
    "CHANGE, UPDATE",
    "COMMIT, SHARED STABLE UPDATE",
    "ROW, ROW CHANGED_ROW",
    "CHANGED_ROW, ''",
    "SHARED_ROW, ''",
    "WRITER, WRITER",
    "WRITER_USE, WRITER",
    "ADMISSION, ADMISSION"
  })
  void requestWaitsForTheseModesOfOthersOnItsRange(LockMode wanted, String conflicts) {
    List<String> found = new ArrayList<>();
    for (LockMode held : LockMode.values()) {
      LockOwner holder = new LockOwner(1);
      LockOwner other = new LockOwner(2);
      holds(holder, held, "a");
      holds(other, wanted, "b");
      if (manager.acquire(other, List.of(lock(wanted, "a"))) != null) {
        found.add(held.name());
      }
      manager.close(other);
      holds(holder, wanted, "a");
      manager.close(holder);
    }
    assertThat(String.join(" ", found)).isEqualTo(conflicts);
  }

  @ParameterizedTest
  @CsvSource({"STABLE", "RESERVED"})
  void writeThatHasWaitedKeepsChangesOutUntilItHasRun(LockMode mode) {
    holds(alice, LockMode.CHANGE, "a");
    CompletableFuture<Outcome> write = waits(bob, mode, "a");
    manager.close(alice);
    assertThat(write).isCompletedWithValue(Outcome.GRANTED);

    CompletableFuture<Outcome> change = waits(carol, LockMode.CHANGE, "a");
    manager.setIdle(bob, () -> true);

    assertThat(change).isCompletedWithValue(Outcome.GRANTED);
  }

  @Test
  void everyBlockerOfARequestPassesIt() {
    holds(alice, LockMode.STABLE, "a");
    holds(bob, LockMode.STABLE, "a");
    waits(carol, LockMode.COMMIT, "a");

    holds(alice, LockMode.SHARED, "a");
    holds(bob, LockMode.SHARED, "a");
    waits(new LockOwner(4), LockMode.SHARED, "a");
  }

  @Test
  void queuedRowsAreComparedByTheirKeys() {
    Lock row = new Lock(LockMode.ROW, KeyRange.nothingOf("b"), 1L);
    holds(alice, LockMode.ROW, "a");
    manager.acquire(bob, List.of(row, lock(LockMode.ROW, "a")));

    holds(carol, LockMode.ROW, "b");
    assertThat(manager.acquire(carol, List.of(row))).isNotNull();
  }

  @Test
  void lockOnEverythingMeetsEachTable() {
    manager.acquire(alice, List.of(new Lock(LockMode.CHANGE, KeyRange.EVERYTHING)));
    holds(bob, LockMode.SHARED, "b");

    waits(carol, LockMode.STABLE, "a");
    assertThat(manager.acquire(alice, List.of(new Lock(LockMode.COMMIT, KeyRange.EVERYTHING))))
        .isNotNull();
  }

  @Test
  void waitersAreServedInTheOrderOfTheirArrival() {
    holds(alice, LockMode.UPDATE, "a");
    CompletableFuture<Outcome> first = waits(carol, LockMode.UPDATE, "a");
    CompletableFuture<Outcome> second = waits(bob, LockMode.UPDATE, "a");
    assertThat(manager.waitOf(carol)).isEqualTo(new LockManager.Wait(1, LockMode.UPDATE, "a", 0));
    assertThat(manager.isWaitedFor(alice)).isTrue();

    manager.close(alice);
    assertThat(first).isCompletedWithValue(Outcome.GRANTED);
    assertThat(second).isNotDone();
    manager.close(carol);
    assertThat(second).isCompletedWithValue(Outcome.GRANTED);
  }

  @Test
  void changesPassAWaitingWriteUntilItHasMissedATurn() {
    holds(alice, LockMode.CHANGE, "a");
    CompletableFuture<Outcome> first = waits(bob, LockMode.STABLE, "a");
    holds(carol, LockMode.CHANGE, "a");
    manager.close(alice);
    CompletableFuture<Outcome> second = waits(new LockOwner(4), LockMode.CHANGE, "a");

    manager.close(carol);

    assertThat(first).isCompletedWithValue(Outcome.GRANTED);
    assertThat(second).isNotDone();
    manager.setIdle(bob, () -> true);
    assertThat(second).isCompletedWithValue(Outcome.GRANTED);
  }

  @Test
  void requestGetsAllItsLocksOrNoneAndIsNotPassed() {
    holds(alice, LockMode.UPDATE, "a");
    manager.acquire(bob, List.of(lock(LockMode.UPDATE, "b"), lock(LockMode.UPDATE, "a")));

    assertThat(bob.locks).isEmpty();
    CompletableFuture<Outcome> later = waits(carol, LockMode.UPDATE, "b");
    manager.close(bob);
    assertThat(later).isCompletedWithValue(Outcome.GRANTED);
  }

  @Test
  void waitingRequestForEverythingIsNotPassed() {
    holds(alice, LockMode.UPDATE, "a");
    manager.acquire(bob, List.of(new Lock(LockMode.UPDATE, KeyRange.EVERYTHING)));

    waits(carol, LockMode.UPDATE, "b");
  }

  @Test
  void requestForEverythingQueuesBehindAWaiterForOneTable() {
    holds(alice, LockMode.SHARED, "a");
    waits(bob, LockMode.COMMIT, "a");

    manager.acquire(carol, List.of(new Lock(LockMode.SHARED, KeyRange.EVERYTHING)));

    assertThat(manager.waitOf(carol).blockerId()).isEqualTo(bob.id());
  }

  @Test
  void waiterDelaysNoRequestForAnotherTable() {
    holds(alice, LockMode.UPDATE, "an");
    waits(bob, LockMode.UPDATE, "an");

    assertThat("c0").hasSameHashCodeAs("an");
    holds(carol, LockMode.UPDATE, "c0");
    holds(carol, LockMode.UPDATE, "b");
  }

  @Test
  void requestForAFreeLockWithdrawsTheOwnersWaitingRequest() {
    holds(alice, LockMode.UPDATE, "a");
    CompletableFuture<Outcome> replaced = waits(bob, LockMode.UPDATE, "a");

    holds(bob, LockMode.UPDATE, "b");

    assertThat(replaced).isCompletedWithValue(Outcome.WITHDRAWN);
    assertThat(manager.waiting()).isZero();
  }

  @Test
  void cancelledRequestStaysQueuedUntilItsOwnerLeaves() {
    holds(alice, LockMode.UPDATE, "a");
    waits(bob, LockMode.UPDATE, "a").cancel(false);
    CompletableFuture<Outcome> next = waits(carol, LockMode.UPDATE, "a");

    manager.close(bob);
    manager.close(alice);

    assertThat(next).isCompletedWithValue(Outcome.GRANTED);
  }

  @Test
  void readersQueueBehindACommitExceptThoseThatItWaitsFor() {
    holds(alice, LockMode.SHARED, "a");
    LockRequest commit =
        manager.acquire(bob, List.of(lock(LockMode.COMMIT, "a"), lock(LockMode.COMMIT, "b")));

    CompletableFuture<Outcome> reader = waits(carol, LockMode.SHARED, "b");
    holds(alice, LockMode.SHARED, "b");

    manager.close(alice);
    assertThat(commit.outcome()).isCompletedWithValue(Outcome.GRANTED);
    assertThat(reader).isNotDone();
    manager.close(bob);
    assertThat(reader).isCompletedWithValue(Outcome.GRANTED);
  }

  @ParameterizedTest
  @CsvSource({"UPDATE, false, 50", "UPDATE, true, 1000", "WRITER, true, 50"})
  void idleOwnerLosesOnlyTheLockThatIsWanted(LockMode mode, boolean patient, long millis) {
    holds(alice, mode, "a");
    holds(alice, LockMode.UPDATE, "b");
    manager.setIdle(alice, () -> patient);
    CompletableFuture<Outcome> waiter = waits(bob, mode, "a");

    clock.pass(millis - 1);
    assertThat(waiter).isNotDone();
    clock.pass(1);

    assertThat(waiter).isCompletedWithValue(Outcome.GRANTED);
    assertThat(alice.wasRevoked()).isTrue();
    assertThat(alice.locks).containsExactly(lock(LockMode.UPDATE, "b"));
    assertThat(manager.revocations()).isEqualTo(1);
  }

  @Test
  void busyOwnerKeepsItsLocksUntilItsFirstPauseAfterFourSeconds() {
    holds(alice, LockMode.UPDATE, "a");
    CompletableFuture<Outcome> waiter = waits(bob, LockMode.UPDATE, "a");

    clock.pass(3_999);
    manager.setIdle(alice, () -> true);
    alice.setBusy();
    clock.pass(60_000);
    assertThat(waiter).isNotDone();

    manager.setIdle(alice, () -> true);
    assertThat(waiter).isCompletedWithValue(Outcome.GRANTED);
  }

  @Test
  void irrevocableOwnerKeepsItsLocks() {
    holds(alice, LockMode.WRITER, "a");
    alice.setIrrevocable(true);
    manager.setIdle(alice, () -> false);
    CompletableFuture<Outcome> waiter = waits(bob, LockMode.WRITER_USE, "a");

    clock.pass(60_000);
    assertThat(waiter).isNotDone();
    alice.setIrrevocable(false);
    clock.pass(10);
    assertThat(waiter).isCompletedWithValue(Outcome.GRANTED);
  }

  @Test
  void youngestGivesWayInADeadlockOfThree() {
    holds(alice, LockMode.CHANGE, "a");
    holds(bob, LockMode.CHANGE, "b");
    holds(carol, LockMode.CHANGE, "c");
    CompletableFuture<Outcome> forAlice = waits(carol, LockMode.STABLE, "a");
    CompletableFuture<Outcome> forCarol = waits(bob, LockMode.STABLE, "c");

    waits(alice, LockMode.STABLE, "b");

    assertThat(forCarol).isCompletedWithValue(Outcome.GRANTED);
    assertThat(forAlice).isNotDone();
    assertThat(carol.yieldedTo()).isSameAs(bob);
    assertThat(manager.deadlocks()).isEqualTo(1);
  }

  @Test
  void whoHasNotReadItsRowGivesWayBeforeAYoungerOneThatHas() {
    holds(alice, LockMode.CHANGE, "a");
    holds(bob, LockMode.SHARED, "b");
    CompletableFuture<Outcome> commit = waits(alice, LockMode.COMMIT, "b");

    holds(bob, LockMode.STABLE, "a");

    assertThat(commit).isNotDone();
    assertThat(alice.yieldedTo()).isSameAs(bob);
  }

  @Test
  void cycleThroughTheQueueIsResolvedByPassingAndCostsNoLock() {
    holds(alice, LockMode.SHARED, "a");
    holds(carol, LockMode.CHANGE, "c");
    waits(bob, LockMode.COMMIT, "a");
    CompletableFuture<Outcome> reader = waits(carol, LockMode.SHARED, "a");

    waits(alice, LockMode.STABLE, "c");

    assertThat(reader).isCompletedWithValue(Outcome.GRANTED);
    assertThat(manager.deadlocks()).isZero();
  }

  @Test
  void revocableLockGivesWayInADeadlockWithAPinnedOne() {
    holds(alice, LockMode.UPDATE, "a");
    holds(bob, LockMode.ROW, "b");
    CompletableFuture<Outcome> forLock = waits(bob, LockMode.UPDATE, "a");

    waits(alice, LockMode.ROW, "b");

    assertThat(forLock).isCompletedWithValue(Outcome.GRANTED);
  }

  @Test
  void requestThatClosesACycleOfPinnedLocksFails() {
    holds(alice, LockMode.ROW, "a");
    holds(bob, LockMode.CHANGED_ROW, "b");
    CompletableFuture<Outcome> first = waits(bob, LockMode.ROW, "a");

    assertThat(manager.acquire(alice, List.of(lock(LockMode.ROW, "b"))).outcome())
        .isCompletedWithValue(Outcome.DEADLOCK);
    assertThat(first).isNotDone();
    manager.close(alice);
    assertThat(first).isCompletedWithValue(Outcome.GRANTED);
  }

  @Test
  void pinnedLockIsNeitherRevokedNorGrantedTwice() {
    holds(alice, LockMode.ROW, "a");
    holds(alice, LockMode.UPDATE, "b");
    manager.setIdle(alice, () -> false);
    CompletableFuture<Outcome> waiter = waits(bob, LockMode.ROW, "a");

    clock.pass(60_000);

    assertThat(waiter).isCompletedWithValue(Outcome.ASK_AGAIN);
    assertThat(
            manager.acquireAtOnce(
                carol, List.of(lock(LockMode.UPDATE, "b"), lock(LockMode.ROW, "a"))))
        .isFalse();
    assertThat(carol.locks).isEmpty();
    assertThat(manager.rows().pinnedByOthers(carol, "a")).containsExactly(lock(LockMode.ROW, "a"));
    assertThat(manager.rows().pinnedByOthers(alice, "a")).isEmpty();
  }

  /** Bob was told to ask again, Carol has come after him, and the row is free. */
  private CompletableFuture<Outcome> waiterBehindOneWhoIsAway() {
    holds(alice, LockMode.ROW, "a");
    CompletableFuture<Outcome> first = waits(bob, LockMode.ROW, "a");
    clock.pass(1_500);
    assertThat(first).isCompletedWithValue(Outcome.ASK_AGAIN);
    manager.setIdle(bob, () -> false);
    manager.close(alice);
    return waits(carol, LockMode.ROW, "a");
  }

  @ParameterizedTest
  @CsvSource({"false, 0", "true, 1"})
  void deadlockCostsNothingWhileALockIsUnused(boolean used, int deadlocks) {
    holds(carol, LockMode.CHANGE, "a");
    waits(alice, LockMode.STABLE, "a");
    manager.close(carol);
    if (used) {
      manager.setIdle(alice, () -> true);
      alice.setBusy();
    }
    holds(bob, LockMode.CHANGE, "b");
    CompletableFuture<Outcome> retry = waits(alice, LockMode.STABLE, "b");

    manager.acquire(bob, List.of(lock(LockMode.COMMIT, "a")));

    assertThat(bob.wasRevoked()).isEqualTo(used);
    assertThat(retry.isDone()).isEqualTo(used);
    assertThat(manager.deadlocks()).isEqualTo(deadlocks);
  }

  @Test
  void whoAsksAgainKeepsItsPlace() {
    CompletableFuture<Outcome> later = waiterBehindOneWhoIsAway();

    holds(bob, LockMode.WRITER_USE, "writer");
    holds(bob, LockMode.ROW, "a");

    assertThat(later).isNotDone();
  }

  @Test
  void whoDoesNotAskAgainLosesItsPlaceAfterASecond() {
    CompletableFuture<Outcome> later = waiterBehindOneWhoIsAway();

    clock.pass(490);
    assertThat(later).isNotDone();
    clock.pass(10);
    assertThat(later).isCompletedWithValue(Outcome.GRANTED);
  }

  @Test
  void closedOwnerLeavesNothingAndGetsNothing() {
    for (LockMode mode : LockMode.values()) {
      holds(alice, mode, "a");
    }
    holds(bob, LockMode.UPDATE, "b");
    CompletableFuture<Outcome> request = waits(alice, LockMode.UPDATE, "b");

    manager.close(alice);
    manager.acquire(alice, List.of(lock(LockMode.ROW, "a")));
    manager.acquireAtOnce(alice, List.of(lock(LockMode.COMMIT, "a")));

    assertThat(request).isCompletedWithValue(Outcome.WITHDRAWN);
    assertThat(manager.waiting()).isZero();
    for (LockMode mode : LockMode.values()) {
      holds(carol, mode, "a");
    }
  }

  private void fillGateOfTwo(LockOwner... waiters) {
    Stream.concat(Stream.of(alice, bob), Stream.of(waiters))
        .forEach(owner -> owner.setAdmissionLimit(2));
    holds(alice, LockMode.ADMISSION, "gate");
    holds(bob, LockMode.ADMISSION, "gate");
  }

  @Test
  void gateAdmitsOneWaiterForEachHolderThatLeaves() {
    LockOwner dave = new LockOwner(4);
    fillGateOfTwo(carol, dave);
    CompletableFuture<Outcome> first = waits(carol, LockMode.ADMISSION, "gate");
    CompletableFuture<Outcome> second = waits(dave, LockMode.ADMISSION, "gate");
    assertThat(List.of(alice, bob)).allMatch(manager::isWaitedFor);

    manager.close(bob);
    assertThat(first).isCompletedWithValue(Outcome.GRANTED);
    assertThat(second).isNotDone();
    manager.close(carol);
    assertThat(second).isCompletedWithValue(Outcome.GRANTED);
  }

  @Test
  void gateRevokesAnIdleHolderBesideAnOlderBusyOne() {
    fillGateOfTwo(carol);
    CompletableFuture<Outcome> waiter = waits(carol, LockMode.ADMISSION, "gate");
    manager.setIdle(bob, () -> false);

    clock.pass(40);
    assertThat(waiter).isNotDone();
    clock.pass(20);
    assertThat(waiter).isCompletedWithValue(Outcome.GRANTED);
    assertThat(bob.wasRevoked()).isTrue();
  }

  @Test
  void freeRowOfAWaitingRequestIsSkippedExceptByItsBlocker() {
    holds(alice, LockMode.ROW, "a");
    manager.acquire(bob, List.of(lock(LockMode.ROW, "a"), lock(LockMode.ROW, "b")));

    assertThat(manager.rows().pinnedByOthers(carol, "b")).containsExactly(lock(LockMode.ROW, "b"));
    assertThat(manager.rows().pinnedByOthers(alice, "a")).isEmpty();
    assertThat(manager.rows().pinnedByOthers(alice, "b")).isEmpty();
  }

  @Test
  void releaseThatRanOutOfMemoryIsFinishedLater() {
    holds(alice, LockMode.COMMIT, "a");
    CompletableFuture<Outcome> read = waits(bob, LockMode.SHARED, "a");
    AtomicInteger calls = new AtomicInteger();
    Predicate<LockMode> failsHalfway =
        mode -> {
          if (calls.incrementAndGet() == 2) {
            throw new OutOfMemoryError("for a test");
          }
          return true;
        };
    alice.closed = true;
    assertThatThrownBy(() -> manager.release(alice, failsHalfway)).hasMessage("for a test");

    manager.tick();

    assertThat(read).isCompletedWithValue(Outcome.GRANTED);
  }
}
