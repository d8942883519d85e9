package dev.lockstep.server.health;

import dev.lockstep.server.request.ServingGate;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/** Finds the problems of the main database's members as a whole: majority, leader and versions. */
final class ClusterProblems {
  static final String START_THE_OTHERS = "Start the others; nothing that was acknowledged is lost.";

  static final String AWAIT_ELECTION =
      "An election takes a second or two: ask again. If there is still none, the winner may be"
          + " applying a long write; or check the connections between the nodes' ports for nodes.";

  private ClusterProblems() {}

  static void find(DatabaseReport report, ProblemList.Scope scope) {
    int voters = report.voters().size();
    long serving = report.voters().stream().filter(MemberStatus::serves).count();
    if (serving < report.majority()) {
      scope.add(
          ProblemKind.NO_MAJORITY,
          "",
          "Only %d of %d nodes serve, and writes need %d."
              .formatted(serving, voters, report.majority()),
          START_THE_OTHERS);
    } else if (report.leader().isEmpty()) {
      scope.add(ProblemKind.NO_LEADER, "", "There is no leader.", AWAIT_ELECTION);
    } else if (voters % 2 == 0) {
      evenVoters(report.quorum(), scope);
    }
    versions(report, scope.list());
    format(report, scope);
  }

  /** With one more vote, one more node could fail. So a node that is still joining is missed. */
  private static void evenVoters(Quorum quorum, ProblemList.Scope scope) {
    List<String> joining = quorum.wanted().stream().filter(quorum::lacks).sorted().toList();
    for (String node : joining) {
      scope.add(
          ProblemKind.COPY_MISSING,
          node,
          "The copy on " + node + " does not vote yet.",
          PlacementProblems.AWAIT_COPY);
    }
    if (joining.isEmpty()) {
      int voters = quorum.voters().size();
      scope.add(
          ProblemKind.EVEN_VOTERS,
          "",
          "%d nodes survive no more failures than %d do.".formatted(voters, voters - 1),
          "Add one, or remove one.");
    }
  }

  private static void versions(DatabaseReport report, ProblemList list) {
    Set<String> versions = new TreeSet<>();
    for (MemberStatus member : report.answering()) {
      versions.add(
          member.text("version.lockstep") + " with SQLite " + member.text("version.sqlite"));
    }
    if (versions.size() > 1) {
      list.add(
          ProblemKind.VERSIONS_DIFFER,
          "",
          "The nodes run different versions: " + String.join(", ", versions) + ".",
          "Upgrade the others, too.");
    }
  }

  /** Names the members that hold a newer format back, by their version or by their silence. */
  private static void format(DatabaseReport report, ProblemList.Scope scope) {
    List<MemberStatus> members = report.members();
    long agreed = members.stream().mapToLong(m -> m.number("format.agreed")).max().orElse(0);
    long newest = members.stream().mapToLong(m -> m.number("format")).max().orElse(0);
    List<String> holding = new ArrayList<>();
    for (MemberStatus member : members) {
      if (!member.answers()) {
        holding.add(member.id() + " does not answer");
      } else if (member.number("format") < newest) {
        holding.add(member.id() + " runs " + member.text("version.lockstep"));
      }
    }
    if (newest <= agreed || holding.isEmpty()) {
      return;
    }
    String holders = String.join(", ", holding);
    if (agreed >= ServingGate.FORMAT_MIN) {
      scope.add(
          ProblemKind.FORMAT_HELD_BACK,
          "",
          "Features of format %d are not available, and the cluster stays at format %d, until all nodes can read it: %s."
              .formatted(newest, agreed, holders),
          "Upgrade and start them, or remove them.");
    } else if (members.stream().anyMatch(member -> member.number("applied.index") > 0)) {
      scope.add(
          ProblemKind.FORMAT_TOO_OLD,
          "",
          "No SQL is served in format %d, and the cluster stays there until all nodes can read a newer one: %s."
              .formatted(agreed, holders),
          "Upgrade and start them, remove them, or go back to the earlier version.");
    }
  }
}
