package dev.lockstep.server.confirm;

import dev.lockstep.server.confirm.ResultReport.Progress;
import dev.lockstep.server.confirm.ResultReport.Sender;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;

/**
 * One member's part in agreeing on the results of marked entries, which it has run but not
 * committed. Each voter casts one durable vote per entry: for a result that a majority has
 * computed, or to void the entry. A majority of equal votes decides. Any two majorities share a
 * voter, so there is only one decision, whatever a member computes after a restart.
 *
 * <p>This class has no clock, thread or network. Thread-safe; one thread decides.
 */
public final class ResultAgreement {
  /** What this member must do with its results. */
  public enum Verdict {
    /** Commit them. */
    CONFIRMED,
    /** Roll them back, and void the {@linkplain #next next} entry. */
    VOIDED,
    /** Give up the state, because a member has committed another result. */
    OUTVOTED,
    /** Another result is chosen, but no member is known to have committed it. */
    OTHER_RESULT,
    OPEN
  }

  /** The member's replica. */
  public interface State {
    Sender sender();

    long applied();

    /** Returns the voided entries in a range. Complete up to an applied index read before. */
    Set<Long> voided(long first, long last);
  }

  private final Votes votes;
  private final State state;
  private Electorate electorate;
  private NavigableMap<Long, Long> results = new TreeMap<>();
  private long next;

  public ResultAgreement(Votes votes, State state) {
    this.votes = votes;
    this.state = state;
  }

  /** Offers the hashes of this member's next entries, by index. */
  public synchronized void begin(Electorate voters, NavigableMap<Long, Long> hashes) {
    electorate = voters;
    results = hashes;
    next = hashes.firstKey();
  }

  /** Withdraws the results. */
  public synchronized void end() {
    results = new TreeMap<>();
    next = 0;
  }

  /** Returns the first entry that is not confirmed. */
  public synchronized long next() {
    return next;
  }

  /** Reports on the offered entries, if any. */
  public synchronized ResultReport report() {
    return results.isEmpty() ? report(1, 0) : report(results.firstKey(), results.lastKey());
  }

  private ResultReport report(long first, long last) {
    long passed = Math.max(state.applied(), votes.forgottenUpTo());
    return new ResultReport(
        state.sender(),
        first,
        last,
        passed,
        next,
        state.voided(first, last),
        results,
        votes.between(first, last));
  }

  /** Answers another member's report. Seconding needs no result, so even a stuck member can. */
  public synchronized ResultReport answer(ResultReport asker) {
    Long vote = asker.standingVote();
    if (vote != null && asker.sender().progress() == Progress.OVERDUE) {
      ResultReport own = report(asker.next(), asker.next());
      if (own.passed() < asker.next() && own.votes().isEmpty()) {
        votes.store(Map.of(asker.next(), vote));
      }
    }
    return report(asker.first(), asker.last());
  }

  /**
   * Votes as far as the others' reports allow, and evaluates the votes.
   *
   * @param hopeless whether too few voters are able to compute a result
   */
  public synchronized Verdict decide(Collection<ResultReport> others, boolean hopeless) {
    while (true) {
      Map<Long, Long> cast = new HashMap<>();
      Verdict verdict = evaluate(others, hopeless, cast);
      if (cast.isEmpty()) {
        return verdict;
      }
      if (!votes.store(cast)) {
        return Verdict.OPEN;
      }
    }
  }

  /** Returns a verdict that holds if no votes have been added to {@code cast}. */
  private Verdict evaluate(
      Collection<ResultReport> others, boolean hopeless, Map<Long, Long> cast) {
    ResultReport own = report();
    List<ResultReport> reports = new ArrayList<>(others);
    reports.add(own);
    boolean overdue = own.sender().progress() == Progress.OVERDUE;
    boolean isNext = true;
    for (Map.Entry<Long, Long> result : results.entrySet()) {
      long index = result.getKey();
      next = isNext ? index : next;
      Tally tally = new Tally(index, result.getValue(), electorate, reports);
      Long decision = tally.decision(overdue);
      // Keep a decision in place of the own vote. That cannot change it, and informs latecomers.
      Long vote = decision != null ? decision : own.votes().get(index);
      if (vote == null && electorate.includes(own)) {
        vote = tally.choice(isNext, hopeless);
      }
      if (vote != null && !vote.equals(own.votes().get(index)) && index > own.passed()) {
        cast.put(index, vote);
      }
      isNext &= decision != null;
      if (!result.getValue().equals(vote)) {
        if (!isNext) {
          return Verdict.OPEN;
        }
        if (vote == Votes.VOID) {
          return Verdict.VOIDED;
        }
        return tally.isPassed() ? Verdict.OUTVOTED : Verdict.OTHER_RESULT;
      }
    }
    return isNext ? Verdict.CONFIRMED : Verdict.OPEN;
  }
}
