package dev.lockstep.server.cli.doctor;

import dev.lockstep.server.cli.common.Findings;
import dev.lockstep.server.cli.common.NodeAnswer;
import java.util.Map;
import java.util.TreeMap;

/** Checks a cluster by comparing the statuses of its nodes. */
final class ClusterCheck {
  /**
   * The difference between the nodes' clocks at which a warning is reported, because users would
   * notice it in timestamps. The larger difference {@link #CLOCK_BAD_MILLIS} also makes sessions
   * expire early.
   */
  private static final long CLOCK_WARNING_MILLIS = 500;

  private static final long CLOCK_BAD_MILLIS = 10_000;

  private static final long LAG_ENTRIES = 10_000;

  private final Findings findings;

  ClusterCheck(Findings findings) {
    this.findings = findings;
  }

  /**
   * Runs all cluster checks.
   *
   * @param members the number of nodes in the cluster
   * @param answers the statuses of the responding nodes, by node id
   */
  void run(int members, Map<String, NodeAnswer> answers) {
    if (answers.isEmpty()) {
      return;
    }
    majority(members, answers);
    answers.forEach(this::state);
    clocks(answers);
    versions("version.lockstep", "versions", answers);
    versions("version.sqlite", "SQLite", answers);
    lag(answers);
  }

  private void majority(int members, Map<String, NodeAnswer> answers) {
    long leaders =
        answers.values().stream().filter(answer -> answer.get("role").equals("LEADER")).count();
    if (leaders == 0) {
      findings.bad(
          "leader",
          "there is no leader; " + answers.size() + " of " + members + " nodes answer",
          "start the missing nodes, and check the connections between their ports for nodes");
    } else if (members > 1 && members % 2 == 0) {
      findings.warning(
          "leader",
          members + " nodes survive no more failures than " + (members - 1) + " do",
          "add one, or remove one");
    } else {
      findings.good("leader", answers.size() + " of " + members + " nodes answer, one leads");
    }
  }

  private void state(String node, NodeAnswer answer) {
    if (!answer.get("fault").isEmpty()) {
      findings.bad(
          node,
          "out of service: " + answer.get("fault"),
          answer.get("rebuild").isEmpty()
              ? "look for it in docs/OPERATIONS.md"
              : "it is copying the state of another node: " + answer.get("rebuild"));
    } else if (!answer.get("disk.full").isEmpty()) {
      findings.bad(
          node, answer.get("disk.full"), "free some disk space; it continues automatically");
    } else if (!answer.get("snapshot.failure").isEmpty()) {
      findings.warning(
          node,
          "no snapshot could be taken: " + answer.get("snapshot.failure"),
          "its log grows until that works");
    } else {
      findings.good(node, "serves the database");
    }
  }

  private void clocks(Map<String, NodeAnswer> answers) {
    long least = Long.MAX_VALUE;
    long greatest = Long.MIN_VALUE;
    long doubt = 0;
    for (NodeAnswer answer : answers.values()) {
      least = Math.min(least, answer.clockAheadMillis());
      greatest = Math.max(greatest, answer.clockAheadMillis());
      doubt = Math.max(doubt, answer.tripMillis());
    }
    long difference = Math.max(0, greatest - least - doubt);
    String text = "the nodes' clocks differ by " + difference + " ms";
    if (difference > CLOCK_BAD_MILLIS) {
      findings.bad(
          "clocks", text, "run NTP on every node: the clock of the data follows the leader's");
    } else if (difference > CLOCK_WARNING_MILLIS) {
      findings.warning("clocks", text, "run NTP on every node");
    } else {
      findings.good("clocks", text + " or less");
    }
  }

  private void versions(String value, String subject, Map<String, NodeAnswer> answers) {
    Map<String, String> nodes = new TreeMap<>();
    answers.forEach(
        (node, answer) -> nodes.merge(answer.get(value), node, (all, one) -> all + ", " + one));
    if (nodes.size() == 1) {
      findings.good(subject, nodes.keySet().iterator().next() + " on all nodes");
    } else {
      findings.warning(
          subject, "the nodes run different ones: " + nodes, "upgrade the others, too");
    }
  }

  private void lag(Map<String, NodeAnswer> answers) {
    long newest =
        answers.values().stream()
            .mapToLong(answer -> answer.number("applied.index"))
            .max()
            .orElse(0);
    answers.forEach(
        (node, answer) -> {
          long behind = newest - answer.number("applied.index");
          if (behind > LAG_ENTRIES) {
            findings.warning(
                node,
                "is " + behind + " log entries behind",
                "if the number does not shrink, its disk or network is too slow: run 'lockstep"
                    + " doctor --data DIR' on that machine");
          }
        });
  }
}
