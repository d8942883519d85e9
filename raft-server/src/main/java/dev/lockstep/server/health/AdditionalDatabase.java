package dev.lockstep.server.health;

import dev.lockstep.server.placement.CopyReport;
import dev.lockstep.server.placement.CopyReport.Flag;
import dev.lockstep.server.placement.DatabaseSummary;
import dev.lockstep.server.placement.Survey;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * An additional database, as the nodes describe it in their status of the first.
 *
 * @param report what its own members have answered, if they were asked
 */
record AdditionalDatabase(DatabaseSummary summary, Survey survey, DatabaseReport report) {
  String name() {
    return summary.name();
  }

  boolean isCreated() {
    return !summary.state().equals("creating");
  }

  Optional<CopyReport> leader() {
    return survey.leader(summary.id());
  }

  Optional<CopyReport> copyOn(String node) {
    return copies().stream().filter(copy -> copy.node().equals(node)).findFirst();
  }

  private List<CopyReport> copies() {
    return survey.copies(summary.id());
  }

  /** Whether the node has a copy, and the group does not list another one in its place. */
  boolean hasMemberOn(String node) {
    return copyOn(node)
        .filter(copy ->
            leader()
                .map(leader -> copy.incarnation().equals(leader.group().members().get(node)))
                .orElse(!copy.is(Flag.JOINING)))
        .isPresent();
  }

  /** Only a leader knows the voters. Without one, all members count. */
  private Set<String> voters() {
    return leader()
        .map(leader -> leader.group().voters())
        .filter(voters -> !voters.isEmpty())
        .orElse(Set.copyOf(summary.nodes().isEmpty() ? summary.wantedNodes() : summary.nodes()));
  }

  /** Whether the report has all members, and not only those that could be asked. */
  boolean isAskedInFull() {
    return report.members().size() == summary.nodes().size();
  }

  Quorum quorum() {
    Set<String> voters = voters();
    return new Quorum(
        name(),
        Set.copyOf(summary.wantedNodes()),
        voters,
        copies().stream()
            .filter(copy -> leader().isPresent() && copy.is(Flag.HEALTHY))
            .map(CopyReport::node)
            .filter(node -> voters.contains(node) && hasMemberOn(node) && !isHeldUp(node))
            .collect(Collectors.toSet()),
        copies().stream().anyMatch(copy -> copy.is(Flag.LEADS) || copy.is(Flag.HEALTHY)));
  }

  /** Whether the node has an open copy that has not reported a fault. */
  boolean mayVoteOn(String node) {
    return hasMemberOn(node)
        && copyOn(node).orElseThrow().sizeBytes() >= 0
        && report.members().stream()
            .noneMatch(member -> member.id().equals(node) && member.answers() && !member.serves());
  }

  private boolean isHeldUp(String node) {
    return report.members().stream()
        .anyMatch(member -> member.id().equals(node) && !report.isCurrent(member));
  }

  /** Whether the node's copy should answer. Those that arrive or leave in a move need not. */
  boolean isExpectedOn(String node) {
    return isCreated()
        && hasMemberOn(node)
        && voters().contains(node)
        && (summary.wantedNodes().contains(node) || copyOn(node).orElseThrow().is(Flag.HEALTHY));
  }
}
