package dev.lockstep.server.health;

import dev.lockstep.protocol.History;
import dev.lockstep.server.placement.AsideReport;
import dev.lockstep.server.placement.NodeReport;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Finds the signs that clients may meet different data, or may miss acknowledged writes. */
final class HistoryProblems {
  private static final String KEEP_ALL =
      "Each may have writes that the other lacks, so empty no directory. Stop the nodes that"
          + " clients should not use; see 'Two histories' in OPERATIONS.md.";

  private HistoryProblems() {}

  static void find(ClusterReport report, ProblemList list) {
    List<MemberStatus> answering = report.main().answering();
    ProblemList.Scope scope = list.of(report.main().name(), true);
    Map<String, List<String>> histories = historiesOf(answering);
    if (histories.size() > 1) {
      scope.add(
          ProblemKind.HISTORIES_DIFFER,
          "",
          "The nodes have different histories: " + text(histories) + ".",
          KEEP_ALL);
    }
    List<String> leaders =
        answering.stream().filter(MemberStatus::leads).map(MemberStatus::id).toList();
    if (leaders.size() > 1) {
      scope.add(
          ProblemKind.SEVERAL_LEADERS,
          "",
          "Several nodes lead: " + String.join(", ", leaders) + ".",
          "One that was cut off steps down within seconds: ask again. If that lasts, they lead"
              + " different clusters. "
              + KEEP_ALL);
    }
    historiesOfFurther(answering)
        .forEach((name, found) ->
            list.add(
                new Problem(
                    ProblemKind.HISTORIES_DIFFER,
                    "",
                    name,
                    "The copies of database %s have different histories: %s."
                        .formatted(name, text(found)),
                    "Those that are replaced are set aside automatically: ask again.")));
    report.outsiders().forEach(node -> outsider(node, answering, scope));
    for (MemberStatus member : answering) {
      AsideReport.ofStatus(member.values()).forEach(copy -> list.add(setAside(member.id(), copy)));
    }
  }

  private static void outsider(
      MemberStatus node, List<MemberStatus> members, ProblemList.Scope scope) {
    if (node.answers()
        && !members.isEmpty()
        && members.stream().noneMatch(member -> member.history().mayBe(node.history()))) {
      scope.add(
          ProblemKind.HISTORIES_DIFFER,
          "",
          "The node at %s has history %s, and the nodes above have %s."
              .formatted(node.address(), node.history().name(), members.get(0).history().name()),
          KEEP_ALL);
    }
  }

  private static Problem setAside(String node, AsideReport copy) {
    String subject = node + " has set aside a copy of " + copy.database();
    return copy.needsExamination()
        ? new Problem(
            ProblemKind.WRITES_AT_RISK,
            node,
            copy.database(),
            "%s that may hold acknowledged writes which the other nodes lack: %s."
                .formatted(subject, copy.reason()),
            "Repeat the writes that are missing ('Copies that are set aside' in MONITORING.md), and then delete %s."
                .formatted(copy.directory()))
        : new Problem(
            ProblemKind.COPY_SET_ASIDE,
            node,
            copy.database(),
            subject + ": " + copy.reason() + ".",
            "Delete " + copy.directory() + " if you do not need it.");
  }

  /** Groups the nodes by history. One that has not learnt its history's id yet fits any. */
  private static Map<String, List<String>> historiesOf(List<MemberStatus> members) {
    List<History> all = members.stream().map(MemberStatus::history).toList();
    Map<String, List<String>> nodes = new LinkedHashMap<>();
    // Ordinary users see an excerpt of the status, without the ids.
    for (MemberStatus member :
        members.stream().filter(each -> !each.text("cluster.id").isEmpty()).toList()) {
      History own = member.history();
      History named =
          all.stream()
              .filter(other -> !other.id().isEmpty() && other.mayBe(own))
              .findFirst()
              .orElse(own);
      nodes.computeIfAbsent(named.name(), name -> new ArrayList<>()).add(member.id());
    }
    return nodes;
  }

  /** Returns the nodes by history, for each additional database that has several histories. */
  private static Map<String, Map<String, List<String>>> historiesOfFurther(
      List<MemberStatus> members) {
    Map<String, Map<String, List<String>>> byId = new TreeMap<>();
    Map<String, Map<String, List<String>>> byName = new TreeMap<>();
    for (MemberStatus member : members) {
      NodeReport.ofStatus(member.values())
          .copies()
          .values()
          .forEach(copy -> {
            Map<String, List<String>> found =
                byId.computeIfAbsent(copy.id(), id -> new TreeMap<>());
            found.computeIfAbsent(copy.history(), history -> new ArrayList<>()).add(member.id());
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
