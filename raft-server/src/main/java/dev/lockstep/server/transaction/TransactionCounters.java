package dev.lockstep.server.transaction;

import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;

/** What has happened to transactions on this node since it started. For any thread. */
public final class TransactionCounters {
  private final AtomicLong begun = new AtomicLong();
  private final AtomicLong dryRuns = new AtomicLong();
  private final AtomicLong failedInTrial = new AtomicLong();
  private final AtomicLong lent = new AtomicLong();
  private final AtomicLong deadlocks = new AtomicLong();
  private final AtomicLong replayed = new AtomicLong();
  private final AtomicLong reserved = new AtomicLong();
  private final AtomicLong interrupted = new AtomicLong();
  private final AtomicLong conflicts = new AtomicLong();
  private final AtomicLong inPlace = new AtomicLong();
  private final AtomicLong certified = new AtomicLong();
  private final AtomicLong refused = new AtomicLong();

  void begun() {
    begun.incrementAndGet();
  }

  void dryRun() {
    dryRuns.incrementAndGet();
  }

  void failedInTrial() {
    failedInTrial.incrementAndGet();
  }

  void lent() {
    lent.incrementAndGet();
  }

  void deadlock() {
    deadlocks.incrementAndGet();
  }

  void replayed() {
    replayed.incrementAndGet();
  }

  void reserved() {
    reserved.incrementAndGet();
  }

  void interrupted() {
    interrupted.incrementAndGet();
  }

  void conflict() {
    conflicts.incrementAndGet();
  }

  public void committedInPlace() {
    inPlace.incrementAndGet();
  }

  public void certified(boolean same) {
    (same ? certified : refused).incrementAndGet();
  }

  /** All of them, by the name under which a node's status shows them. */
  void describe(Map<String, String> values) {
    put(values, "writes.dryRuns", dryRuns);
    put(values, "writes.failedInTrial", failedInTrial);
    put(values, "transactions.begun", begun);
    put(values, "transactions.turnsLent", lent);
    put(values, "transactions.deadlocks", deadlocks);
    put(values, "transactions.replays", replayed);
    put(values, "transactions.reservations", reserved);
    put(values, "transactions.stepsInterrupted", interrupted);
    put(values, "transactions.lostBeforeCommit", conflicts);
    put(values, "transactions.committedInPlace", inPlace);
    put(values, "transactions.certified", certified);
    put(values, "transactions.lostAtCommit", refused);
    // Replicas run every read. The key stays for programs that ask for it.
    values.put("transactions.readsSkipped", "0");
  }

  private static void put(Map<String, String> values, String name, AtomicLong counter) {
    values.put(name, String.valueOf(counter.get()));
  }
}
