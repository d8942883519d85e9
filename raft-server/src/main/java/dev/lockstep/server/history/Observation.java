package dev.lockstep.server.history;

import java.util.Comparator;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Optional;

/**
 * The state of all members at one moment.
 *
 * @param members the ids of all members
 * @param statuses the status values of the members that have answered, by id
 */
public record Observation(
    long timeMillis, List<String> members, Map<String, Map<String, String>> statuses) {
  public Observation {
    members = List.copyOf(members);
    statuses = Map.copyOf(statuses);
  }

  boolean answers(String node) {
    return statuses.containsKey(node);
  }

  /** Returns a status value, or an empty string if the node has not reported it. */
  String text(String node, String key) {
    return statuses.getOrDefault(node, Map.of()).getOrDefault(key, "");
  }

  long number(String node, String key) {
    String text = text(node, key);
    return text.isEmpty() ? 0 : Long.parseLong(text);
  }

  /** Returns the member that leads in the latest term. */
  Optional<String> leader() {
    return members.stream()
        .filter(node -> text(node, "role").equals("LEADER"))
        .max(Comparator.comparingLong(node -> number(node, "term")));
  }

  /** Returns how many log entries the slowest serving node is behind the fastest. */
  long lag() {
    LongSummaryStatistics applied =
        statuses.keySet().stream()
            .filter(node -> text(node, "fault").isEmpty())
            .mapToLong(node -> number(node, "applied.index"))
            .summaryStatistics();
    return applied.getCount() == 0 ? 0 : applied.getMax() - applied.getMin();
  }

  /** Adds up a counter's growth on the nodes that answered both times without restarting. */
  long growthSince(Observation before, String counter) {
    return statuses.keySet().stream()
        .filter(
            node -> before.answers(node) && text(node, "start").equals(before.text(node, "start")))
        .mapToLong(node -> Math.max(0, number(node, counter) - before.number(node, counter)))
        .sum();
  }
}
