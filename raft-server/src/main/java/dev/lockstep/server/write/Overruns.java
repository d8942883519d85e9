package dev.lockstep.server.write;

import dev.lockstep.server.query.Plan;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The programs whose latest call needed more than the initial fuel. They get dry runs until a call
 * fits again, so that replicas do not keep running them in vain. Thread-safe.
 */
final class Overruns {

  private static final int PROGRAMS_MAX = 1_024;

  /** The hashes of their texts. A collision only costs a dry run. */
  private final Set<Integer> hashes = ConcurrentHashMap.newKeySet();

  boolean contains(Plan plan) {
    return !hashes.isEmpty() && plan.hasProgram() && hashes.contains(hashOf(plan));
  }

  void note(Plan plan, boolean hasOverrun) {
    if (!hasOverrun) {
      hashes.remove(hashOf(plan));
      return;
    }
    if (hashes.size() >= PROGRAMS_MAX) {
      hashes.clear();
    }
    hashes.add(hashOf(plan));
  }

  private static int hashOf(Plan plan) {
    return plan.statements().stream().mapToInt(each -> each.call().sql().hashCode()).sum();
  }
}
