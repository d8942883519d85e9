package dev.lockstep.server.health;

import dev.lockstep.server.placement.CopyReport;
import dev.lockstep.server.placement.CopyTrouble;
import dev.lockstep.server.placement.DatabaseSummary;
import dev.lockstep.server.placement.MoveProgress;
import dev.lockstep.server.placement.NodeReport;
import java.util.List;
import java.util.Optional;

/**
 * Finds the problems that show in the nodes' reports of their copies: repairs, missing copies and
 * leaders, and moves. These reports also cover copies that are closed, and so have no status.
 */
final class PlacementProblems {
  static final String AWAIT_COPY =
      "The node fetches it by itself. Keep the other nodes running meanwhile.";

  private static final String GIVE_UP =
      " To give a move up, name the present nodes in ALTER DATABASE ... SET NODES.";

  private static final long STALL_MILLIS = 60_000;

  /** A large database gets longer, as its snapshot shows no progress while it is being written. */
  private static final long SLOW_BYTES_PER_MILLI = 20_000;

  private PlacementProblems() {}

  static void find(ClusterReport report, ProblemList list) {
    List<MemberStatus> answering = report.main().answering();
    List<NodeReport> nodes =
        answering.stream().map(member -> NodeReport.ofStatus(member.values())).toList();
    nodes.forEach(node -> reported(node, NodeReport.FIRST, list.of(report.main().name(), true)));
    for (AdditionalDatabase database : report.catalog()) {
      ProblemList.Scope scope = list.of(database.name(), false);
      String id = database.summary().id();
      nodes.forEach(node -> reported(node, id, scope));
      if (nodes.stream().noneMatch(node -> node.waits().containsKey(id))) {
        standstill(database.summary(), answering, scope);
      }
      if (database.isCreated()) {
        leader(database, list);
        nodes.forEach(node -> missing(database, node.node(), scope));
      }
    }
  }

  private static void reported(NodeReport report, String id, ProblemList.Scope scope) {
    String node = report.node();
    CopyTrouble trouble = report.troubles().get(id);
    Optional<String> wait = Optional.ofNullable(report.waits().get(id));
    if (trouble == null) {
      wait.ifPresent(why ->
          scope.add(
              ProblemKind.MOVE_STALLED,
              node,
              "%s reports that a new copy waits: %s.".formatted(node, why),
              "It goes on once that is solved." + (scope.isMain() ? "" : GIVE_UP)));
      return;
    }
    String predicate =
        switch (trouble.state()) {
          case CLOSED -> "cannot open its copy";
          case DAMAGED -> "has a damaged copy";
          case REPAIRING -> "is fetching its copy again";
        };
    scope.add(
        switch (trouble.state()) {
          case CLOSED -> ProblemKind.COPY_CLOSED;
          case DAMAGED -> ProblemKind.COPY_DAMAGED;
          case REPAIRING -> ProblemKind.COPY_REPAIRING;
        },
        node,
        "%s %s: %s.".formatted(node, predicate, trouble.cause())
            + wait.map(why -> " The repair waits: " + why + ".").orElse(""),
        wait.isPresent()
            ? "It goes on once that is solved. Keep the other nodes running."
            : "The node sees to that by itself. Keep the other nodes running meanwhile.");
  }

  /** A move stands still if no node has seen progress. An older node cannot tell. */
  private static void standstill(
      DatabaseSummary database, List<MemberStatus> nodes, ProblemList.Scope scope) {
    long idleMillis =
        nodes.stream()
            .mapToLong(node -> MoveProgress.idleMillis(node.values(), database.id()))
            .min()
            .orElse(0);
    if (!database.state().equals("ready")
        && idleMillis > STALL_MILLIS + database.sizeBytes() / SLOW_BYTES_PER_MILLI) {
      scope.add(
          ProblemKind.MOVE_STALLED,
          "",
          "%s has made no progress for %s."
              .formatted(
                  database.state().equals("creating")
                      ? "its creation"
                      : ("its move " + database.move()).strip(),
                  Units.duration(idleMillis / 1_000)),
          "Check that %s run, and read their logs."
                  .formatted(String.join(", ", database.wantedNodes()))
              + GIVE_UP);
    }
  }

  private static void leader(AdditionalDatabase database, ProblemList list) {
    if (database.leader().isPresent()) {
      return;
    }
    Quorum quorum = database.quorum();
    long serving = quorum.voters().stream().filter(database::mayVoteOn).count();
    String cause = "Database " + database.name() + " has no leader";
    list.add(
        serving < quorum.majority()
            ? new Problem(
                ProblemKind.NO_MAJORITY,
                "",
                database.name(),
                "%s: only %d of its %d copies serve, and writes need %d."
                    .formatted(cause, serving, quorum.voters().size(), quorum.majority()),
                ClusterProblems.START_THE_OTHERS)
            : new Problem(
                ProblemKind.NO_LEADER,
                "",
                database.name(),
                cause + ".",
                ClusterProblems.AWAIT_ELECTION));
  }

  private static void missing(AdditionalDatabase database, String node, ProblemList.Scope scope) {
    Quorum quorum = database.quorum();
    boolean lost =
        quorum.wanted().contains(node)
            && quorum.voters().contains(node)
            && !database.hasMemberOn(node);
    if (lost || quorum.lacks(node)) {
      scope.add(
          ProblemKind.COPY_MISSING,
          node,
          database
              .copyOn(node)
              .map(CopyReport::receivedPercent)
              .map(percent ->
                  "the copy on %s does not vote yet; %d %% have arrived.".formatted(node, percent))
              .orElse(node + " has no copy."),
          AWAIT_COPY);
    }
  }
}
