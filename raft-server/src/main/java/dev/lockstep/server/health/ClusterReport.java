package dev.lockstep.server.health;

import dev.lockstep.protocol.Topology;
import dev.lockstep.server.node.PeerLogin;
import dev.lockstep.server.placement.DatabaseSummary;
import dev.lockstep.server.placement.Survey;
import dev.lockstep.server.thread.DaemonThreads;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/**
 * What all nodes have reported about all databases. The commands, the console and the metrics take
 * their {@linkplain #problems problems} from here.
 *
 * @param main the database to which the asker has logged in. Only the first knows of others.
 * @param further the other databases by name, each with the members that should answer
 * @param outsiders nodes that are no members, at addresses that the asker takes for the cluster's
 */
public record ClusterReport(
    DatabaseReport main, Map<String, DatabaseReport> further, List<MemberStatus> outsiders) {
  /** Asks one node for its status of one database. */
  public interface Asker {
    /**
     * Begins a request, whose failure is part of the result.
     *
     * @param database empty for the one to which the asker has logged in
     */
    CompletableFuture<MemberStatus> ask(String database, Topology.Member node);

    /** Returns an asker that uses a new thread and a new connection for each request. */
    static Asker once(PeerLogin login, int timeoutMillis) {
      return (database, node) ->
          CompletableFuture.supplyAsync(
              () -> {
                PeerLogin caller = database.isEmpty() ? login : login.in(database);
                try (StatusProbe probe =
                    new StatusProbe(caller, node.host(), node.port(), timeoutMillis)) {
                  return probe.report(node.nodeId());
                }
              },
              task -> DaemonThreads.create("lockstep-ask-" + node.nodeId(), task).start());
    }

    /** Asks all nodes at once, so that a dead one does not delay the others. */
    default List<MemberStatus> askAll(String database, List<Topology.Member> nodes) {
      return nodes.stream().map(node -> ask(database, node)).toList().stream()
          .map(CompletableFuture::join)
          .toList();
    }
  }

  /** Creates a report without the members of additional databases. */
  public ClusterReport(List<MemberStatus> members) {
    this(new DatabaseReport(members), Map.of(), List.of());
  }

  /**
   * Asks the members, and then those that have answered about their additional databases. Blocks.
   */
  public static ClusterReport collect(Asker asker, List<Topology.Member> members) {
    return collect(asker, asker.askAll("", members), members);
  }

  /** Like {@link #collect(Asker, List)}, given the members' answers about the main database. */
  public static ClusterReport collect(
      Asker asker, List<MemberStatus> answers, List<Topology.Member> members) {
    ClusterReport first = new ClusterReport(answers);
    Map<String, List<CompletableFuture<MemberStatus>>> asked = new TreeMap<>();
    for (AdditionalDatabase database : first.catalog()) {
      asked.put(
          database.name(),
          members.stream()
              .filter(node -> database.isExpectedOn(node.nodeId()))
              .map(node -> asker.ask(database.name(), node))
              .toList());
    }
    Map<String, DatabaseReport> further = new TreeMap<>();
    asked.forEach((name, copies) ->
        further.put(
            name, new DatabaseReport(copies.stream().map(CompletableFuture::join).toList())));
    return new ClusterReport(first.main(), further, List.of());
  }

  public ClusterReport withOutsiders(List<MemberStatus> nodes) {
    return new ClusterReport(main, further, nodes);
  }

  public List<MemberStatus> members() {
    return main.members();
  }

  /** Whether the nodes have told all. Others than administrators learn little more than roles. */
  public boolean isDetailed() {
    return main.answering().stream().allMatch(MemberStatus::isDetailed);
  }

  /** Returns the databases other than the first. */
  public List<DatabaseSummary> otherDatabases() {
    return DatabaseSummary.ofStatuses(statuses());
  }

  List<AdditionalDatabase> catalog() {
    Survey survey = DatabaseSummary.surveyOf(statuses());
    return otherDatabases().stream()
        .map(summary ->
            new AdditionalDatabase(
                summary,
                survey,
                further.getOrDefault(summary.name(), new DatabaseReport(List.of()))))
        .toList();
  }

  private List<Map<String, String>> statuses() {
    return main.answering().stream().map(MemberStatus::values).toList();
  }

  /** Returns the quorum of the main database, and then those of the others that are created. */
  public List<Quorum> quorums() {
    return Stream.concat(
            Stream.of(main.quorum()),
            catalog().stream()
                .filter(AdditionalDatabase::isCreated)
                .map(AdditionalDatabase::quorum))
        .toList();
  }

  /** Returns how many more nodes may fail before any database takes no writes. */
  public int nodesThatMayFail() {
    return quorums().stream().mapToInt(Quorum::spare).min().orElseThrow();
  }

  /** Lists the problems, the worst first. */
  public List<Problem> problems() {
    ProblemList list = new ProblemList();
    ProblemList.Scope scope = list.of(main.name(), true);
    HistoryProblems.find(this, list);
    ClusterProblems.find(main, scope);
    ClockProblems.ofNodes(main, list);
    NodeProblems.find(main, list);
    PlacementProblems.find(this, list);
    CopyProblems.find(main, scope);
    CopyProblems.lastResort(main, scope);
    for (AdditionalDatabase database : catalog()) {
      CopyProblems.find(database.report(), list.of(database.name(), false));
      if (database.isAskedInFull()) {
        CopyProblems.lastResort(database.report(), list.of(database.name(), false));
      }
    }
    return list.problems();
  }
}
