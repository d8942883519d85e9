package dev.lockstep.server.cli.admin;

import dev.lockstep.protocol.History;
import dev.lockstep.server.cli.admin.ClusterReport.Member;
import dev.lockstep.server.placement.AsideReport;
import dev.lockstep.server.placement.NodeReport;
import dev.lockstep.server.request.PeerStatus;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Finds the signs that clients may meet different data, or may miss acknowledged writes. */
final class HistoryProblems {
  private static final String KEEP_ALL =
      " Each may have writes that the other lacks, so empty no directory. Stop the nodes that"
          + " clients should not use; see 'Two histories' in OPERATIONS.md.";

  private HistoryProblems() {}

  static List<String> of(List<Member> members) {
    List<Member> answering = members.stream().filter(Member::answers).toList();
    List<String> problems = new ArrayList<>();
    Map<String, List<String>> histories = historiesOf(answering);
    if (histories.size() > 1) {
      problems.add("The nodes have different histories: " + text(histories) + "." + KEEP_ALL);
    }
    List<String> leaders =
        answering.stream()
            .filter(member -> member.text("role").equals("LEADER"))
            .map(Member::id)
            .toList();
    if (leaders.size() > 1) {
      problems.add(
          "Several nodes lead: %s. One that was cut off steps down within seconds: ask again. If that lasts, they lead different clusters.%s"
              .formatted(String.join(", ", leaders), KEEP_ALL));
    }
    historiesOfFurther(answering)
        .forEach(
            (name, found) ->
                problems.add(
                    "The copies of database %s have different histories: %s. Those that are replaced are set aside automatically: ask again."
                        .formatted(name, text(found))));
    for (Member member : answering) {
      for (AsideReport copy : AsideReport.ofStatus(member.values())) {
        if (copy.needsExamination()) {
          problems.add(
              "%s has set aside a copy of %s that may hold acknowledged writes which the other nodes lack: %s. Repeat the writes that are missing ('Copies that are set aside' in MONITORING.md), and then delete %s."
                  .formatted(member.id(), copy.database(), copy.reason(), copy.directory()));
        }
      }
    }
    return problems;
  }

  /** Describes a node that is no member, and has another history than the members. */
  static String stranger(Member node, History ofMembers) {
    return "The node at %s has history %s, and the nodes above have %s.%s"
        .formatted(node.address(), historyOf(node).name(), ofMembers.name(), KEEP_ALL);
  }

  static History historyOf(Member member) {
    return PeerStatus.parse(member.values()).history();
  }

  /** Groups the nodes by history. One that has not learnt its history's id yet fits any. */
  private static Map<String, List<String>> historiesOf(List<Member> members) {
    List<History> all = members.stream().map(HistoryProblems::historyOf).toList();
    Map<String, List<String>> nodes = new LinkedHashMap<>();
    // Ordinary users see an excerpt of the status, without the ids.
    for (Member member :
        members.stream().filter(each -> !each.text("cluster.id").isEmpty()).toList()) {
      History own = historyOf(member);
      History named =
          all.stream()
              .filter(other -> !other.id().isEmpty() && other.mayBe(own))
              .findFirst()
              .orElse(own);
      nodes.computeIfAbsent(named.name(), name -> new ArrayList<>()).add(member.id());
    }
    return nodes;
  }

  /** Returns the nodes by history, for each further database that has several histories. */
  private static Map<String, Map<String, List<String>>> historiesOfFurther(List<Member> members) {
    Map<String, Map<String, List<String>>> byId = new TreeMap<>();
    Map<String, Map<String, List<String>>> byName = new TreeMap<>();
    for (Member member : members) {
      NodeReport.ofStatus(member.values())
          .copies()
          .values()
          .forEach(
              copy -> {
                Map<String, List<String>> found =
                    byId.computeIfAbsent(copy.id(), id -> new TreeMap<>());
                found
                    .computeIfAbsent(copy.history(), history -> new ArrayList<>())
                    .add(member.id());
                if (found.size() > 1) {
                  byName.put(copy.name(), found);
                }
              });
    }
    return byName;
  }

  private static String text(Map<String, List<String>> nodesByHistory) {
    return nodesByHistory.entrySet().stream()
        .map(entry -> entry.getKey() + " on " + String.join(", ", entry.getValue()))
        .collect(Collectors.joining("; "));
  }
}
