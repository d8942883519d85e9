package dev.lockstep.server.placement;

import dev.lockstep.sql.runtime.stored.DatabaseCatalog;
import dev.lockstep.sql.runtime.stored.DatabaseEntry;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * A database as an operator sees it.
 *
 * @param state {@code creating}, {@code ready} or {@code moving}
 * @param nodes the members now; empty if no copy answers
 * @param leader "" if there is none
 * @param sizeBytes of the file and its WAL, on the leader if there is one; -1 if no copy answers
 * @param move such as {@code n4 to n2}; "" unless the database moves
 * @param movePercent how much has reached the new nodes; -1 unless the database moves
 */
public record DatabaseSummary(
    String name,
    String id,
    String state,
    List<String> nodes,
    List<String> wantedNodes,
    String leader,
    long sizeBytes,
    String move,
    int movePercent) {
  private static final String VERSION = "placement.version";
  private static final String ENTRY = "placement.database.";

  /** Adds a node's catalog to its status. */
  public static void describe(DatabaseCatalog catalog, Map<String, String> status) {
    if (catalog.version() > 0) {
      status.put(VERSION, String.valueOf(catalog.version()));
    }
    for (DatabaseEntry entry : catalog.live()) {
      status.put(
          ENTRY + entry.name(),
          String.join(
              " ",
              entry.id(),
              entry.state().name().toLowerCase(Locale.ROOT),
              String.join(",", entry.nodes())));
    }
  }

  public static long catalogVersion(Map<String, String> status) {
    return Long.parseLong(status.getOrDefault(VERSION, "0"));
  }

  /** Lists the databases by name, given each answering node's status of the first database. */
  public static List<DatabaseSummary> ofStatuses(Collection<Map<String, String>> statuses) {
    Survey survey = surveyOf(statuses);
    Map<String, String> newest =
        statuses.stream()
            .max(Comparator.comparingLong(DatabaseSummary::catalogVersion))
            .orElse(Map.of());
    List<DatabaseSummary> summaries = new ArrayList<>();
    NodeReport.below(ENTRY, newest)
        .forEach((name, text) -> {
          String[] fields = text.split(" ", -1);
          summaries.add(of(name, fields[0], fields[1], List.of(fields[2].split(",")), survey));
        });
    return summaries;
  }

  /** Reads the statuses of the first database, and leaves out copies of replaced histories. */
  public static Survey surveyOf(Collection<Map<String, String>> statuses) {
    return new Survey(statuses.stream().map(NodeReport::ofStatus).toList()).only(copy -> true);
  }

  private static DatabaseSummary of(
      String name, String id, String state, List<String> wanted, Survey survey) {
    Optional<CopyReport> leader = survey.leader(id);
    List<String> members = survey.members(id);
    Set<String> voters = leader.map(copy -> copy.group().voters()).orElse(Set.copyOf(members));
    List<String> from = members.stream().filter(node -> !wanted.contains(node)).toList();
    List<String> to = wanted.stream().filter(node -> !voters.contains(node)).toList();
    double percent =
        to.stream()
            .mapToInt(node -> survey.copy(id, node).map(CopyReport::receivedPercent).orElse(0))
            .average()
            .orElse(100);
    boolean moves = state.equals("moving");
    return new DatabaseSummary(
        name,
        id,
        state,
        members,
        wanted,
        leader.map(CopyReport::node).orElse(""),
        leader
            .map(CopyReport::sizeBytes)
            .orElseGet(
                () -> survey.copies(id).stream().mapToLong(CopyReport::sizeBytes).max().orElse(-1)),
        moves ? move(from, to) : "",
        moves ? (int) percent : -1);
  }

  private static String move(List<String> from, List<String> to) {
    if (to.isEmpty()) {
      return from.isEmpty() ? "" : "off " + String.join(" ", from);
    }
    return (String.join(" ", from) + " to " + String.join(" ", to)).strip();
  }
}
