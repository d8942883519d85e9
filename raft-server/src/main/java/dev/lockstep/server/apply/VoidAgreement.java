package dev.lockstep.server.apply;

import dev.lockstep.protocol.ClusterMember;
import dev.lockstep.server.state.VoidLedger;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

/**
 * One member's part in deciding that a committed entry is <em>voided</em>: recorded as failed
 * without being run. That is safe only if no member has ever committed the entry to SQLite, and
 * none will. So every member must promise not to run it. A majority does not suffice, because the
 * leader answers a client as soon as it has applied the entry itself.
 *
 * <p>This class has no clock, thread or network. One thread decides; any thread may read.
 */
final class VoidAgreement {
  /** The fate of an entry. */
  enum Verdict {
    VOIDED,
    /** Another member has run the entry, so every member must. */
    STANDS,
    OPEN
  }

  /** Stable storage for the ledger. */
  interface Store {
    /** Returns whether the ledger is durable. If not, it may or may not have been stored. */
    boolean save(VoidLedger ledger);
  }

  private final Store store;
  private volatile VoidLedger ledger;

  /** A promise binds before it is written, but others must not count on it until it is durable. */
  private volatile long durablePromise;

  VoidAgreement(VoidLedger stored, Store store) {
    this.store = store;
    this.ledger = stored;
    this.durablePromise = stored.promised();
  }

  VoidLedger ledger() {
    return ledger;
  }

  long durablePromise() {
    return durablePromise;
  }

  /**
   * Takes the next step for this member's first unapplied entry.
   *
   * @param offers whether the entry has failed here, and this member has surely never committed it
   * @param others all other members as of that entry, with learners and leaving ones
   */
  Verdict decide(long index, boolean offers, List<ClusterMember> others, List<VoidReport> reports) {
    if (reports.stream().anyMatch(report -> report.voided().contains(index))) {
      return voided(index);
    }
    if (reports.stream().anyMatch(report -> report.covers(index))) {
      if (ledger.promised() == index) {
        // If the write fails, the promise comes back after a restart, and is released again.
        ledger = ledger.withPromised(0);
        change(ledger);
      }
      return Verdict.STANDS;
    }
    // Promising only when all are ready leaves the members free to retry while one is absent.
    if (durablePromise != index && offers && unready(index, others, reports).isEmpty()) {
      ledger = ledger.withPromised(index);
      change(ledger);
    }
    return durablePromise == index
            && without(report -> report.promised() == index, others, reports).isEmpty()
        ? voided(index)
        : Verdict.OPEN;
  }

  /** Returns the ids of the members that have neither offered nor given their promise. */
  static List<String> unready(long index, List<ClusterMember> members, List<VoidReport> reports) {
    return without(
        report -> report.offered() == index || report.promised() == index, members, reports);
  }

  private static List<String> without(
      Predicate<VoidReport> wanted, List<ClusterMember> members, List<VoidReport> reports) {
    return members.stream()
        .filter(
            member -> reports.stream().filter(wanted).noneMatch(report -> report.isFrom(member)))
        .map(ClusterMember::id)
        .toList();
  }

  /**
   * Learns what was voided from this index on. A member was not asked about entries before it
   * joined.
   */
  void catchUp(long index, List<VoidReport> reports) {
    for (VoidReport report : reports) {
      if (report.covers(index) && report.applied() > ledger.knownUpTo()) {
        change(ledger.withVoided(report.voided()).withKnownUpTo(report.applied()));
      }
    }
  }

  /**
   * A verdict counts only once it is durable. Otherwise a later promise could replace the only
   * trace of it on disk, and a replay would run the entry.
   */
  Verdict voided(long index) {
    return change(ledger.withVoided(Set.of(index))) ? Verdict.VOIDED : Verdict.OPEN;
  }

  /** Adopts a ledger if it can be made durable. */
  private boolean change(VoidLedger next) {
    if (!store.save(next)) {
      return false;
    }
    ledger = next;
    durablePromise = next.promised();
    return true;
  }
}
