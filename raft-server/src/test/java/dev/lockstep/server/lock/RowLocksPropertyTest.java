package dev.lockstep.server.lock;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.server.lock.LockOwner.Role;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.ShrinkingMode;

/**
 * Owners of all roles mix row locks and range locks, in an order drawn from a seed. The manager
 * checks its invariants after each operation.
 */
final class RowLocksPropertyTest {
  private static final List<LockMode> MODES =
      List.of(
          LockMode.ROW,
          LockMode.CHANGED_ROW,
          LockMode.SHARED_ROW,
          LockMode.STABLE,
          LockMode.CHANGE,
          LockMode.COMMIT,
          LockMode.WRITER);

  private final ManualAlarm clock = new ManualAlarm();
  private final LockManager manager = LockManagerTest.checkedManager(clock);
  private final List<LockOwner> owners = new ArrayList<>();
  private long lastId;

  @Property(tries = 200, shrinking = ShrinkingMode.OFF)
  void allOwnersComeToTheirEnd(@ForAll long seed) {
    Random random = new Random(seed);
    for (int i = 0; i < 200; i++) {
      if (owners.size() < 6) {
        owners.add(new LockOwner(++lastId, Role.values()[random.nextInt(Role.values().length)]));
      }
      act(owners.get(random.nextInt(owners.size())), random);
    }
    while (!owners.isEmpty()) {
      List<LockOwner> free = owners.stream().filter(owner -> !waits(owner)).toList();
      assertThat(free).as("owners that do not wait").isNotEmpty();
      end(free.getFirst());
    }
    assertThat(manager.waiting()).isZero();
  }

  private void act(LockOwner owner, Random random) {
    int action = random.nextInt(12);
    if (action == 0) {
      end(owner);
    } else if (action == 1) {
      manager.setIdle(owner, () -> true);
    } else if (action == 2) {
      clock.pass(random.nextInt(700));
    } else if (owner.sealed) {
      manager.rows().unseal(owner);
    } else if (!waits(owner)) {
      ask(owner, random);
    }
  }

  private void ask(LockOwner owner, Random random) {
    String table = "t" + random.nextInt(3);
    List<Lock> change = List.of(LockManagerTest.lock(LockMode.CHANGED_ROW, table));
    owner.setBusy();
    if (owner.role == Role.BYPASS) {
      manager.rows().bypass(owner, change);
    } else if (owner.role == Role.AUTOCOMMIT) {
      manager.rows().acquireInTurn(owner, change);
    } else if (owner.role == Role.READ_COMMITTED && random.nextInt(6) == 0) {
      manager.rows().seal(owner);
    } else {
      Lock lock = LockManagerTest.lock(MODES.get(random.nextInt(MODES.size())), table);
      if (manager.acquire(owner, List.of(lock)) == null
          && lock.mode().isPinned()
          && random.nextBoolean()) {
        manager.rows().keep(owner, List.of(lock));
      }
    }
  }

  private boolean waits(LockOwner owner) {
    return manager.waitOf(owner) != null;
  }

  private void end(LockOwner owner) {
    manager.close(owner);
    owners.remove(owner);
  }
}
