package dev.lockstep.server.history;

import dev.lockstep.server.history.ClusterEvent.Kind;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** Finds events by comparing successive observations of the cluster. Not thread-safe. */
final class EventDetector {
  /** A status value that is empty unless the node has a certain problem. */
  private record Problem(String key, String begins, String ends) {}

  private static final List<Problem> PROBLEMS =
      List.of(
          new Problem("fault", "is out of service", "serves again"),
          new Problem("stuck", "is stuck", "applies the log again"),
          new Problem("disk.full", "has a full disk", "has disk space again"),
          new Problem("snapshot.failure", "cannot take snapshots", "takes snapshots again"),
          new Problem("archive.failure", "does not archive", "archives again"));

  private static final Observation NOTHING = new Observation(0, List.of(), Map.of());

  private final Consumer<ClusterEvent> events;

  /** For each member, the latest observation in which it answered. */
  private final Map<String, Observation> lastAnswers = new HashMap<>();

  private Observation previous = NOTHING;
  private long leaderTerm;

  EventDetector(Consumer<ClusterEvent> events) {
    this.events = events;
  }

  void observe(Observation now) {
    if (!previous.members().isEmpty()) {
      onlyIn(now, previous).forEach(node -> report(now, Kind.MEMBERSHIP, node, "was added", ""));
      onlyIn(previous, now).forEach(node -> report(now, Kind.MEMBERSHIP, node, "was removed", ""));
    }
    lastAnswers.keySet().retainAll(now.members());
    for (String node : now.members()) {
      if (now.answers(node)) {
        compareStatus(node, lastAnswers.getOrDefault(node, NOTHING), now);
        lastAnswers.put(node, now);
      } else if (previous.answers(node)) {
        report(now, Kind.FAILURE, node, "does not answer", "");
      }
    }
    compareLeader(now);
    previous = now;
  }

  private static List<String> onlyIn(Observation one, Observation other) {
    List<String> members = new ArrayList<>(one.members());
    members.removeAll(other.members());
    return members;
  }

  private void compareStatus(String node, Observation last, Observation now) {
    String start = now.text(node, "start");
    if (!start.equals(last.text(node, "start"))) {
      long uptimeMillis = TimeUnit.SECONDS.toMillis(now.number(node, "uptime.seconds"));
      // A node's uptime begins before it answers, but its restart must be listed after its failure.
      long earliestMillis = last.answers(node) ? previous.timeMillis() : 0;
      long timeMillis = Math.max(earliestMillis, now.timeMillis() - uptimeMillis);
      events.accept(
          new ClusterEvent(node + " " + start, timeMillis, Kind.START, node + " has started"));
    } else if (!previous.answers(node)) {
      report(now, Kind.RECOVERY, node, "answers again", "");
    }
    for (Problem problem : PROBLEMS) {
      String reason = now.text(node, problem.key());
      boolean hadProblem = !last.text(node, problem.key()).isEmpty();
      if (!reason.isEmpty() && !hadProblem) {
        report(now, Kind.FAILURE, node, problem.begins(), ": " + reason);
      } else if (reason.isEmpty() && hadProblem) {
        report(now, Kind.RECOVERY, node, problem.ends(), "");
      }
    }
  }

  private void compareLeader(Observation now) {
    String leader = now.leader().orElse("");
    long term = now.number(leader, "term");
    if (term > leaderTerm) {
      leaderTerm = term;
      String text = leader + " leads in term " + term;
      events.accept(new ClusterEvent("term " + term, now.timeMillis(), Kind.ELECTION, text));
    }
  }

  private void report(Observation now, Kind kind, String node, String change, String detail) {
    String text = node + " " + change;
    events.accept(
        new ClusterEvent(now.timeMillis() + " " + text, now.timeMillis(), kind, text + detail));
  }
}
