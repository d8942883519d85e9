package dev.lockstep.server.apply;

import dev.lockstep.server.confirm.Electorate;
import dev.lockstep.server.confirm.Marking;
import dev.lockstep.server.confirm.ReportExchange;
import dev.lockstep.server.confirm.ResultAgreement;
import dev.lockstep.server.confirm.ResultAgreement.Verdict;
import dev.lockstep.server.confirm.ResultPeers;
import dev.lockstep.server.confirm.ResultReport;
import dev.lockstep.server.confirm.ResultReport.Progress;
import dev.lockstep.server.confirm.Votes;
import dev.lockstep.sql.runtime.FirstFormat;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * Holds the apply thread between running marked entries and committing them, until {@link
 * ResultAgreement} has a verdict. Nothing else needs to wait: no answer, read, feed or snapshot can
 * see what SQLite has not committed. Other threads may call the public methods and {@link #answer}.
 */
public final class Confirmations {
  private static final long OVERDUE_NANOS = TimeUnit.SECONDS.toNanos(2);
  private static final long RESEND_NANOS_MIN = TimeUnit.MILLISECONDS.toNanos(10);
  private static final long RESEND_NANOS_MAX = TimeUnit.MILLISECONDS.toNanos(200);

  private final StateWriter writer;
  private final ReplicaHealth health;
  private final ResourceShortage shortage;
  private final StuckEntries stuck;
  private final ResultAgreement agreement;
  private final AtomicLong confirmed = new AtomicLong();

  // Both are null outside a node, as in a restore, whose archive has each entry's fate.
  private volatile ReportExchange exchange;
  private volatile Marking marking;

  private volatile boolean overdue;
  private Electorate electorate;
  private long begunNanos;

  Confirmations(
      StateWriter writer,
      ReplicaHealth health,
      ResourceShortage shortage,
      StuckEntries stuck,
      Votes votes) {
    this.writer = writer;
    this.health = health;
    this.shortage = shortage;
    this.stuck = stuck;
    this.agreement = new ResultAgreement(votes, new OwnState());
  }

  /** Call before the log is opened. */
  public void connect(ResultPeers peers) {
    exchange = new ReportExchange(peers);
    marking = new Marking(exchange);
  }

  /** See {@link ReportExchange#greet}. Call periodically. */
  public void greet() {
    if (writer.format() >= FirstFormat.MARKS) {
      exchange.greet(agreement::report);
    }
  }

  /** Returns a client's write with the mark that it needs, if any. */
  public byte[] mark(byte[] entry) {
    return marking == null
        ? entry
        : marking.prepare(entry, writer.members().members(), writer.settings().confirmAllWrites());
  }

  /** Returns how many entries have been confirmed since the start. */
  public long count() {
    return confirmed.get();
  }

  Optional<byte[]> answer(ResultReport question) {
    if (exchange == null) {
      return Optional.empty();
    }
    exchange.asked(question);
    return Optional.of(agreement.answer(question).encode());
  }

  /**
   * Applies some of the commands, or none if the members decide against this one's results.
   *
   * @param commands entries with the same voters
   */
  void apply(List<PendingCommand> commands) {
    List<String> voters = commands.get(0).voters();
    if (voters.isEmpty() || exchange == null || exchange.peers().others().isEmpty()) {
      writer.apply(commands, null);
      return;
    }
    // A retry must compute the same hash as the other members' first attempt.
    commands.forEach(PendingCommand::forgetAttempt);
    electorate = new Electorate(voters, writer.members().members());
    exchange.peers().announceCommit();
    try {
      writer.apply(commands, this::confirm);
    } catch (Unconfirmed e) {
      if (e.getSuppressed().length > 0) {
        // The rollback has failed.
        writer.reopen();
      }
      writer.tellChanges();
      settle(commands);
    } finally {
      agreement.end();
      overdue = false;
    }
  }

  /** Waits inside the SQLite transaction, but only while a verdict is in sight. */
  private void confirm(NavigableMap<Long, Long> hashes) {
    begunNanos = System.nanoTime();
    overdue = false;
    agreement.begin(electorate, hashes);
    if (deliberate() != Verdict.CONFIRMED) {
      throw new Unconfirmed();
    }
    confirmed.addAndGet(hashes.size());
  }

  /** Waits for the verdict without the writer. Entries that it confirms must be run again. */
  private void settle(List<PendingCommand> commands) {
    try {
      while (health.distrust() == null) {
        Verdict verdict = deliberate();
        long index = agreement.next();
        PendingCommand next =
            commands.stream().filter(each -> each.index() == index).findFirst().orElseThrow();
        if (verdict == Verdict.CONFIRMED
            || (verdict == Verdict.VOIDED && stuck.voidUnconfirmed(next))) {
          return;
        }
        if (verdict == Verdict.OTHER_RESULT) {
          stuck.cannotReproduce(next, commands.get(0).index() == index);
          return;
        }
        if (verdict == Verdict.OUTVOTED) {
          health.condemn("a majority has another result than this node for " + stuck.name(next));
        } else {
          List<String> absent = new ArrayList<>(electorate.ids());
          absent.removeAll(present(report -> true));
          stuck.status().unconfirmed(stuck.name(next), index, absent);
          shortage.pause();
        }
      }
    } finally {
      stuck.status().clear();
    }
  }

  /** Exchanges reports until there is a verdict, or none can be expected soon. */
  private Verdict deliberate() {
    ResultReport sent = null;
    long sentNanos = 0;
    long movedNanos = System.nanoTime();
    while (health.distrust() == null) {
      health.checkRunning();
      long now = System.nanoTime();
      long waited = now - begunNanos;
      overdue = waited > OVERDUE_NANOS;
      Verdict verdict = agreement.decide(exchange.reports(), overdue && isHopeless());
      ResultReport own = agreement.report();
      long resend = Math.min(RESEND_NANOS_MAX, Math.max(RESEND_NANOS_MIN, waited / 4));
      if (!own.equals(sent) || now - sentNanos >= resend) {
        exchange.send(own);
        sent = own;
        sentNanos = now;
      }
      // A member that has the chosen result needs a moment to commit it.
      if (verdict != Verdict.OPEN && (verdict != Verdict.OTHER_RESULT || overdue)) {
        return verdict;
      }
      movedNanos = mayGetResults(own) ? now : movedNanos;
      if (now - movedNanos > OVERDUE_NANOS) {
        break;
      }
      if (waited > RESEND_NANOS_MAX) {
        shortage.checkLogOpen();
      }
      exchange.awaitNews(resend);
    }
    return Verdict.OPEN;
  }

  /** Whether a majority is present, and one of them is still on its way to the entry. */
  private boolean mayGetResults(ResultReport own) {
    return present(report -> true).size() >= electorate.majority()
        && !present(report ->
                isAble(report) && report.passed() < own.next() && report.next() < own.next())
            .isEmpty();
  }

  /** Whether a majority is present, but cannot compute a result. */
  private boolean isHopeless() {
    return present(report -> true).size() >= electorate.majority()
        && present(report -> isAble(report) || report.next() > 0).size() < electorate.majority();
  }

  private static boolean isAble(ResultReport report) {
    return report.sender().progress() != Progress.UNABLE;
  }

  private Set<String> present(Predicate<ResultReport> wanted) {
    return electorate.matching(
        Stream.concat(exchange.present(), Stream.of(agreement.report())).toList(), wanted);
  }

  private final class OwnState implements ResultAgreement.State {
    @Override
    public ResultReport.Sender sender() {
      boolean unable =
          health.fault().isPresent()
              || stuck.isFailing()
              || shortage.diskFull().isPresent()
              || shortage.noMemory().isPresent();
      return exchange
          .peers()
          .self(overdue ? Progress.OVERDUE : unable ? Progress.UNABLE : Progress.RUNNING);
    }

    @Override
    public long applied() {
      return writer.applied().index();
    }

    @Override
    public Set<Long> voided(long first, long last) {
      return LongStream.rangeClosed(first, last)
          .filter(stuck::isVoided)
          .boxed()
          .collect(Collectors.toSet());
    }
  }
}
