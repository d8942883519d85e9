package dev.lockstep.server.cli.admin;

import dev.lockstep.server.health.ClusterReport;
import dev.lockstep.server.health.DatabaseReport;
import dev.lockstep.server.health.MemberStatus;
import dev.lockstep.server.health.Units;
import dev.lockstep.server.placement.DatabaseSummary;
import java.util.List;
import java.util.stream.Stream;

/**
 * One line in the list of databases that {@code lockstep status} and the console show.
 *
 * @param leader empty if there is none
 * @param sizeBytes of the file and its WAL; negative if no copy answers
 */
record DatabaseRow(
    String name, boolean first, String leader, List<String> nodes, long sizeBytes, String state) {
  static final List<String> HEADER = List.of("DATABASE", "LEADER", "NODES", "SIZE", "STATE");

  /** Lists all databases, or none if the report is about a single one. */
  static List<DatabaseRow> of(ClusterReport report) {
    List<DatabaseSummary> others = report.otherDatabases();
    return others.isEmpty()
        ? List.of()
        : Stream.concat(
                Stream.of(ofFirst(report.main())), others.stream().map(DatabaseRow::ofOther))
            .toList();
  }

  private static DatabaseRow ofFirst(DatabaseReport report) {
    MemberStatus source =
        report
            .leader()
            .or(() -> report.members().stream().filter(MemberStatus::answers).findFirst())
            .orElseThrow();
    return new DatabaseRow(
        source.text("database"),
        true,
        report.leader().map(MemberStatus::id).orElse(""),
        report.members().stream().map(MemberStatus::id).toList(),
        source.sizeBytes(),
        report.leader().isPresent() ? "ready" : "no leader");
  }

  private static DatabaseRow ofOther(DatabaseSummary database) {
    String state =
        (database.state() + " " + database.move()).strip()
            + (database.movePercent() < 0 ? "" : ", " + database.movePercent() + " %");
    return new DatabaseRow(
        database.name(),
        false,
        database.leader(),
        database.nodes(),
        database.sizeBytes(),
        database.leader().isEmpty() && state.equals("ready") ? "no leader" : state);
  }

  List<String> cells() {
    return List.of(
        name,
        leader.isEmpty() ? "-" : leader,
        first ? "all" : String.join(" ", nodes),
        sizeBytes < 0 ? "-" : Units.size(sizeBytes),
        state);
  }
}
