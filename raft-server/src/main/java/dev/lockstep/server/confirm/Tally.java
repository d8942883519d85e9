package dev.lockstep.server.confirm;

import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Predicate;

/** Evaluates the reports on one marked entry. A member may have several, of different ages. */
final class Tally {
  private final long index;
  private final Electorate electorate;
  private final List<ResultReport> reports;
  private final long result;

  /** The number of voters for each vote. */
  private final NavigableMap<Long, Integer> counts = new TreeMap<>();

  /**
   * Counts the votes.
   *
   * @param result the hash of this member's result
   * @param all the reports, including this member's
   */
  Tally(long index, long result, Electorate electorate, List<ResultReport> all) {
    this.index = index;
    this.result = result;
    this.electorate = electorate;
    this.reports = all.stream().filter(report -> report.isAbout(index)).toList();
    for (ResultReport report : reports) {
      if (voteOf(report) != null) {
        counts.computeIfAbsent(voteOf(report), vote -> count(other -> vote.equals(voteOf(other))));
      }
    }
  }

  /** Returns the hash of the entry's final result, or {@link Votes#VOID}, or null if undecided. */
  Long decision(boolean overdue) {
    if (reports.stream().anyMatch(report -> report.voided().contains(index))) {
      return Votes.VOID;
    }
    int most = 0;
    for (Map.Entry<Long, Integer> vote : counts.entrySet()) {
      if (vote.getValue() >= electorate.majority()) {
        return vote.getKey();
      }
      most = Math.max(most, vote.getKey() == Votes.VOID ? 0 : vote.getValue());
    }
    if (isPassed()) {
      return earlierDecision(overdue);
    }
    int silent = electorate.ids().size() - count(report -> voteOf(report) != null);
    return most + silent < electorate.majority() ? Votes.VOID : null;
  }

  /** Whether a member has got past the entry. */
  boolean isPassed() {
    return reports.stream().anyMatch(report -> report.passed() >= index);
  }

  /**
   * A member that passes an entry keeps the decision as its vote. If nobody remembers it, this
   * member's result is left to the periodic comparison.
   */
  private Long earlierDecision(boolean overdue) {
    boolean heardEnough = overdue || count(report -> true) >= electorate.majority();
    for (ResultReport report : reports) {
      if (report.passed() >= index && voteOf(report) != null && voteOf(report) != Votes.VOID) {
        // A member that has passed by a snapshot may still hold a losing vote.
        return heardEnough || voteOf(report) == result ? voteOf(report) : null;
      }
    }
    if (!heardEnough) {
      return null;
    }
    return counts.keySet().stream().filter(vote -> vote != Votes.VOID).findFirst().orElse(result);
  }

  /**
   * Returns how this member should vote, or null to wait. It seconds another's vote, so that the
   * votes rarely split. It prefers a failed write to an outvoted member, which must be rebuilt.
   *
   * @param isNext whether all earlier entries are decided
   * @param hopeless whether too few voters are able to compute a result
   */
  Long choice(boolean isNext, boolean hopeless) {
    if (counts.containsKey(Votes.VOID)) {
      return Votes.VOID;
    }
    if (counts.containsKey(result)) {
      return result;
    }
    // A member that has not settled an earlier entry may differ only because of that one.
    if (isNext && count(report -> differs(report) && report.next() == index) > 0) {
      return reports.stream()
          .filter(report -> report.next() == index)
          .map(ResultReport::standingVote)
          .filter(Objects::nonNull)
          .findFirst()
          .orElse(Votes.VOID);
    }
    if (count(report -> Objects.equals(report.results().get(index), result))
        >= electorate.majority()) {
      return isNext || count(this::differs) == 0 ? result : null;
    }
    return isNext && hopeless ? Votes.VOID : null;
  }

  private boolean differs(ResultReport report) {
    return report.results().getOrDefault(index, result) != result;
  }

  private Long voteOf(ResultReport report) {
    return report.votes().get(index);
  }

  private int count(Predicate<ResultReport> wanted) {
    return electorate.matching(reports, wanted).size();
  }
}
