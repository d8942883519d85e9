package dev.lockstep.server.cli.admin;

import dev.lockstep.server.placement.DatabaseSummary;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/**
 * One line in the list of databases that {@code lockstep status} and the console show.
 *
 * @param leader empty if there is none
 * @param sizeBytes negative if no copy answers
 */
record DatabaseRow(
    String name, boolean first, String leader, List<String> nodes, long sizeBytes, String state) {
  static final List<String> HEADER = List.of("DATABASE", "LEADER", "NODES", "SIZE", "STATE");

  /** Lists all databases, or none if the report is about a single one. */
  static List<DatabaseRow> of(ClusterReport report) {
    List<DatabaseSummary> others = report.otherDatabases();
    return others.isEmpty()
        ? List.of()
        : Stream.concat(Stream.of(ofFirst(report)), others.stream().map(DatabaseRow::ofOther))
            .toList();
  }

  private static DatabaseRow ofFirst(ClusterReport report) {
    ClusterReport.Member source =
        report
            .leader()
            .or(() -> report.members().stream().filter(ClusterReport.Member::answers).findFirst())
            .orElseThrow();
    return new DatabaseRow(
        source.text("database"),
        true,
        report.leader().map(ClusterReport.Member::id).orElse(""),
        report.members().stream().map(ClusterReport.Member::id).toList(),
        source.number("file.bytes"),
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
        size(),
        state);
  }

  private String size() {
    if (sizeBytes < 0) {
      return "-";
    }
    if (sizeBytes >= 1 << 30) {
      return String.format(Locale.ROOT, "%.1f GiB", sizeBytes / (double) (1 << 30));
    }
    return sizeBytes >= 1 << 20 ? (sizeBytes >> 20) + " MiB" : (sizeBytes >> 10) + " KiB";
  }
}
