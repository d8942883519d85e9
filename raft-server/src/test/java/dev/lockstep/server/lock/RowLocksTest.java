package dev.lockstep.server.lock;

import static dev.lockstep.server.lock.LockManagerTest.lock;
import static dev.lockstep.server.lock.LockMode.CHANGED_ROW;
import static dev.lockstep.server.lock.LockMode.SHARED_ROW;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.base.VerifyException;
import dev.lockstep.server.lock.LockOwner.Role;
import dev.lockstep.server.lock.LockRequest.Outcome;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** The row locks of READ COMMITTED in the lock manager. Whole tables stand for rows here. */
final class RowLocksTest {
  private final ManualAlarm clock = new ManualAlarm();
  private final LockManager manager = LockManagerTest.checkedManager(clock);
  private final LockOwner alice = new LockOwner(1, Role.READ_COMMITTED);
  private final LockOwner bob = new LockOwner(2, Role.READ_COMMITTED);
  private final LockOwner carol = new LockOwner(3, Role.READ_COMMITTED);

  private static List<Lock> row(String name) {
    return List.of(lock(CHANGED_ROW, name));
  }

  private void keeps(LockOwner owner, List<Lock> locks) {
    assertThat(manager.acquire(owner, locks)).as("has to wait").isNull();
    manager.rows().keep(owner, locks);
  }

  private CompletableFuture<Outcome> waits(LockOwner owner, List<Lock> locks) {
    LockRequest request = manager.acquire(owner, locks);
    assertThat(request).as("has to wait").isNotNull();
    assertThat(request.outcome()).isNotDone();
    return request.outcome();
  }

  @Test
  void keptRowOutlastsAPauseAndGoesToOneWaiter() {
    keeps(alice, row("a"));
    manager.setIdle(alice, () -> true);
    CompletableFuture<Outcome> first = waits(bob, row("a"));
    CompletableFuture<Outcome> second = waits(carol, row("a"));

    clock.pass(60_000);
    assertThat(first).isNotDone();
    manager.close(alice);

    assertThat(first).isCompletedWithValue(Outcome.GRANTED);
    assertThat(second).isNotDone();
  }

  @Test
  void rowThatIsNotKeptEndsWithTheRequest() {
    assertThat(manager.acquire(alice, row("a"))).isNull();
    CompletableFuture<Outcome> write = waits(bob, row("a"));

    manager.setIdle(alice, () -> true);

    assertThat(write).isCompletedWithValue(Outcome.GRANTED);
  }

  @Test
  void checkOfInvariantsNoticesALostLock() {
    keeps(alice, row("a"));
    alice.locks.clear();

    assertThatThrownBy(() -> manager.acquire(bob, row("b"))).isInstanceOf(VerifyException.class);
  }

  @Test
  void sharedLocksKeepOnlyWritersOut() {
    keeps(alice, List.of(lock(SHARED_ROW, "a")));
    keeps(bob, List.of(lock(SHARED_ROW, "a")));

    waits(carol, row("a"));
  }

  @Test
  void writerThatWaitsThroughAPauseHoldsNobodyBack() {
    keeps(alice, row("a"));
    keeps(bob, List.of(lock(LockMode.WRITER, "all")));
    CompletableFuture<Outcome> parked = waits(bob, row("a"));

    CompletableFuture<Outcome> writer = waits(carol, List.of(lock(LockMode.WRITER_USE, "all")));
    clock.pass(100);

    assertThat(writer).isCompletedWithValue(Outcome.GRANTED);
    assertThat(parked).isNotDone();
  }

  @Test
  void writeOfARangeWaitsOnlyForOlderOwners() {
    keeps(carol, row("a"));

    keeps(bob, row("a"));
  }

  @Test
  void autocommitWritesOverlapUntilATransactionWaits() {
    LockOwner first = new LockOwner(-3, Role.AUTOCOMMIT);
    LockOwner second = new LockOwner(-2, Role.AUTOCOMMIT);
    assertThat(manager.rows().acquireInTurn(first, row("a"))).isNull();
    assertThat(manager.rows().acquireInTurn(second, row("a"))).isNull();
    CompletableFuture<Outcome> transaction = waits(alice, row("a"));

    LockRequest third = manager.rows().acquireInTurn(new LockOwner(-1, Role.AUTOCOMMIT), row("a"));
    manager.close(first);
    assertThat(third.outcome()).isNotDone();
    manager.close(second);

    assertThat(transaction).isCompletedWithValue(Outcome.GRANTED);
    assertThat(third.outcome()).isCompletedWithValue(Outcome.GRANTED);
  }

  @Test
  void bypassBreaksTheLocksThatItMeetsBeforeAndAfter() {
    keeps(alice, row("a"));
    keeps(carol, row("c"));
    LockOwner bypass = new LockOwner(4, Role.BYPASS);

    assertThat(
            manager.rows().bypass(bypass, List.of(lock(CHANGED_ROW, "a"), lock(CHANGED_ROW, "b"))))
        .isNull();
    keeps(bob, row("b"));

    assertThat(manager.rows().seal(alice)).isFalse();
    assertThat(manager.rows().seal(bob)).isFalse();
    assertThat(manager.rows().seal(carol)).isTrue();
  }

  @Test
  void bypassWaitsForASealedCommit() {
    keeps(alice, row("a"));
    assertThat(manager.rows().seal(alice)).isTrue();

    LockRequest request = manager.rows().bypass(new LockOwner(4, Role.BYPASS), row("a"));
    assertThat(request.outcome()).isNotDone();
    manager.rows().unseal(alice);

    assertThat(request.outcome()).isCompletedWithValue(Outcome.GRANTED);
    assertThat(manager.rows().seal(alice)).isFalse();
  }
}
