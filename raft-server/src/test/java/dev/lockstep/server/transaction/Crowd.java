package dev.lockstep.server.transaction;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.protocol.SessionId;
import dev.lockstep.server.apply.LeaderAndFollower;
import dev.lockstep.server.apply.TestTransaction;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;

/** Transactions that run together in an order drawn from a seed, while the clock stands still. */
final class Crowd {
  private final LeaderAndFollower cluster;
  private final Random random;
  private final Map<TestTransaction, Deque<String>> open = new LinkedHashMap<>();

  Crowd(LeaderAndFollower cluster, Random random) {
    this.cluster = cluster;
    this.random = random;
  }

  void add(SessionId session, List<String> steps) {
    open.put(cluster.begin(session), new ArrayDeque<>(steps));
  }

  /** Runs all to their end, and returns how many got 40001 before their commit. */
  int run() {
    int lost = 0;
    Set<TestTransaction> committing = new HashSet<>();
    while (!open.isEmpty()) {
      TestTransaction next = nextReady();
      if (next.lost != null) {
        assertThat(next.lost.sqlState()).isEqualTo("40001");
        lost++;
        open.remove(next);
      } else if (!open.get(next).isEmpty()) {
        next.send(open.get(next).poll());
      } else if (committing.add(next)) {
        next.sendCommit();
      } else {
        open.remove(next);
      }
      cluster.deliver(random.nextInt(8) == 0 ? random.nextInt(cluster.proposed() + 1) : 0);
    }
    cluster.deliverAll();
    return lost;
  }

  private TestTransaction nextReady() {
    // One that goes on may free another that was asked before it.
    for (int i = 0; i <= 2 * open.size(); i++) {
      List<TestTransaction> ready = open.keySet().stream().filter(each -> !each.waits()).toList();
      if (!ready.isEmpty()) {
        return ready.get(random.nextInt(ready.size()));
      }
      cluster.deliverAll();
    }
    throw new AssertionError("all wait: " + cluster.registry().views());
  }
}
