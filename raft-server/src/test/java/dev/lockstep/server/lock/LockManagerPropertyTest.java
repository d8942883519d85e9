package dev.lockstep.server.lock;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.ShrinkingMode;

/** Owners that ask, pause and end in an order drawn from a seed. */
final class LockManagerPropertyTest {
  private static final List<LockMode> MODES =
      List.of(
          LockMode.SHARED,
          LockMode.STABLE,
          LockMode.UPDATE,
          LockMode.CHANGE,
          LockMode.COMMIT,
          LockMode.ROW);

  private final ManualAlarm clock = new ManualAlarm();
  private final LockManager manager = LockManagerTest.checkedManager(clock);
  private final Map<LockOwner, LockRequest> requests = new LinkedHashMap<>();
  private long lastId;

  @Property(tries = 200, shrinking = ShrinkingMode.OFF)
  void noWaiterIsForgotten(@ForAll long seed) {
    Random random = new Random(seed);
    for (int i = 0; i < 6; i++) {
      requests.put(new LockOwner(++lastId), null);
    }
    for (int i = 0; i < 200; i++) {
      act(random);
      requests.keySet().stream().filter(this::waits).forEach(this::assertWaitsForAReason);
    }
    // Without any time passing, all come to their end: no cycle is left.
    while (!requests.isEmpty()) {
      List<LockOwner> free = requests.keySet().stream().filter(owner -> !waits(owner)).toList();
      assertThat(free).as("owners that do not wait").isNotEmpty();
      end(free.get(0));
    }
    assertThat(manager.waiting()).isZero();
  }

  private void act(Random random) {
    LockOwner owner = List.copyOf(requests.keySet()).get(random.nextInt(requests.size()));
    int action = random.nextInt(20);
    if (action < 2) {
      end(owner);
      requests.put(new LockOwner(++lastId), null);
    } else if (action < 4) {
      manager.setIdle(owner, () -> owner.id() % 2 == 0);
    } else if (action < 6) {
      clock.pass(random.nextInt(700));
    } else if (action == 6) {
      manager.release(owner, mode -> mode == LockMode.SHARED);
    } else if (!waits(owner)) {
      List<Lock> locks =
          random
              .ints(1 + random.nextInt(2), 0, MODES.size())
              .mapToObj(mode -> LockManagerTest.lock(MODES.get(mode), "t" + random.nextInt(3)))
              .toList();
      owner.setBusy();
      requests.put(owner, manager.acquire(owner, locks));
    }
  }

  private void end(LockOwner owner) {
    manager.close(owner);
    assertThat(waits(owner)).isFalse();
    assertThat(owner.locks).isEmpty();
    requests.remove(owner);
  }

  private boolean waits(LockOwner owner) {
    return requests.get(owner) != null && !requests.get(owner).outcome().isDone();
  }

  /** Its blocker holds a conflicting lock, or has asked for one. */
  private void assertWaitsForAReason(LockOwner owner) {
    long blockerId = manager.waitOf(owner).blockerId();
    LockOwner blocker =
        requests.keySet().stream().filter(each -> each.id() == blockerId).findAny().orElseThrow();
    List<Lock> asked = blocker.request == null ? List.of() : blocker.request.locks;
    assertThat(requests.get(owner).locks)
        .anyMatch(lock ->
            blocker.locks.stream().anyMatch(lock::waitsFor)
                || asked.stream()
                    .anyMatch(
                        other -> lock.waitsFor(other) || blocker.request.holdsBack(lock, other)));
  }
}
