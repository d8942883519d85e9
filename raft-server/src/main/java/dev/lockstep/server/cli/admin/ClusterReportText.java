package dev.lockstep.server.cli.admin;

import dev.lockstep.server.health.ClusterReport;
import dev.lockstep.server.health.DatabaseReport;
import dev.lockstep.server.health.MemberStatus;
import dev.lockstep.server.health.Problem;
import dev.lockstep.server.health.Quorum;
import dev.lockstep.server.health.Units;
import dev.lockstep.server.placement.AsideReport;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Formats a cluster report as text or JSON. */
public final class ClusterReportText {
  private static final List<String> HEADER =
      List.of("NODE", "ADDRESS", "IS", "APPLIED", "BEHIND", "CLIENTS", "UP");

  private static final long MB = 1_000_000;

  private ClusterReportText() {}

  static List<String> forPeople(ClusterReport report) {
    List<List<String>> rows = new ArrayList<>(List.of(HEADER));
    report.members().forEach(member -> rows.add(row(report, member)));
    List<String> lines = new ArrayList<>(List.of(summary(report), ""));
    lines.addAll(table(rows, 3));
    List<List<String>> databases = new ArrayList<>(List.of(DatabaseRow.HEADER));
    DatabaseRow.of(report).forEach(database -> databases.add(database.cells()));
    if (databases.size() > 1) {
      lines.add("");
      lines.addAll(table(databases, DatabaseRow.HEADER.size()));
    }
    lines.addAll(setAside(report));
    report.main().sqlMode().ifPresent(mode -> lines.addAll(List.of("", "SQL mode: " + mode)));
    report
        .main()
        .passAgeMillis()
        .ifPresent(millis ->
            lines.addAll(
                List.of(
                    "",
                    "The last complete comparison of the nodes ended "
                        + Units.duration(millis / 1_000)
                        + " ago.")));
    List<Problem> problems = report.problems();
    if (!problems.isEmpty()) {
      lines.add("");
      problems.forEach(
          problem -> lines.add((problem.isUnhealthy() ? "! " : "- ") + problem.text()));
    }
    return lines;
  }

  /** Summarizes the cluster's state in one sentence. */
  static String summary(ClusterReport report) {
    DatabaseReport main = report.main();
    String name =
        main.answering().stream()
            .findFirst()
            .map(member -> "Cluster " + member.text("cluster") + ", database " + main.name())
            .orElse("Cluster");
    if (!main.takesWrites()) {
      return name + ": takes no writes";
    }
    int spare = report.nodesThatMayFail();
    StringBuilder summary =
        new StringBuilder(name + ": takes writes, " + main.leader().orElseThrow().id() + " leads; ")
            .append(
                switch (spare) {
                  case 0 -> "no node may fail";
                  case 1 -> "one node may fail";
                  default -> spare + " nodes may fail";
                });
    List<Quorum> quorums = report.quorums();
    if (spare < quorums.get(0).spare()) {
      summary.append(
          quorums.stream()
              .filter(quorum -> quorum.spare() == spare)
              .map(Quorum::database)
              .collect(Collectors.joining(", ", ", because of ", "")));
    }
    main.joining().forEach((id, bytes) -> summary.append("; ").append(joins(id, bytes)));
    return summary.toString();
  }

  /** Formats a joining member's progress, such as {@code n2 joins: 12 of 226 MB}. */
  private static String joins(String id, String bytes) {
    long received = Long.parseLong(bytes.substring(0, bytes.indexOf('/')));
    long expected = Long.parseLong(bytes.substring(bytes.indexOf('/') + 1));
    return id
        + " joins"
        + (expected == 0 ? "" : ": %d of %d MB".formatted(received / MB, expected / MB));
  }

  private static List<String> setAside(ClusterReport report) {
    List<List<String>> rows = new ArrayList<>();
    for (MemberStatus member : report.members()) {
      for (AsideReport copy : AsideReport.ofStatus(member.values())) {
        rows.add(
            List.of(
                copy.directory(),
                member.id(),
                copy.database(),
                copy.retention(),
                copy.index() < 0 ? "" : grouped(copy.index()),
                grouped((copy.bytes() + 999_999) / 1_000_000)));
      }
    }
    if (rows.isEmpty()) {
      return List.of();
    }
    rows.add(0, List.of("SET ASIDE", "NODE", "DATABASE", "RETENTION", "APPLIED", "MB"));
    return Stream.concat(Stream.of(""), table(rows, 4).stream()).toList();
  }

  /** Aligns the first {@code textColumns} to the left, and the others to the right. */
  private static List<String> table(List<List<String>> rows, int textColumns) {
    int[] widths = new int[rows.get(0).size()];
    for (List<String> row : rows) {
      Arrays.setAll(widths, i -> Math.max(widths[i], row.get(i).length()));
    }
    List<String> lines = new ArrayList<>();
    for (List<String> row : rows) {
      StringBuilder line = new StringBuilder();
      for (int i = 0; i < widths.length; i++) {
        String blanks = " ".repeat(widths[i] - row.get(i).length());
        line.append("  ").append(i < textColumns ? row.get(i) + blanks : blanks + row.get(i));
      }
      lines.add(line.toString().stripTrailing());
    }
    return lines;
  }

  private static List<String> row(ClusterReport report, MemberStatus member) {
    if (!member.answers()) {
      String is = report.main().joins(member) ? "joins" : "NO ANSWER";
      return List.of(member.id(), member.address(), is, "", "", "", "");
    }
    return List.of(
        member.id(),
        member.address(),
        report.main().joins(member)
            ? "joins"
            : member.serves() ? member.text("role").toLowerCase(Locale.ROOT) : "OUT OF SERVICE",
        grouped(member.number("applied.index")),
        grouped(report.main().behind(member)),
        grouped(member.number("connections")),
        Units.duration(member.number("uptime.seconds")));
  }

  private static String grouped(long number) {
    return String.format(Locale.ROOT, "%,d", number);
  }

  /** The field {@code problems} has only the texts of those that make the cluster unhealthy. */
  public static String json(ClusterReport report) {
    List<Problem> problems = report.problems();
    return "{\"takesWrites\":"
        + report.main().takesWrites()
        + ",\"leader\":"
        + report.main().leader().map(leader -> quoted(leader.id())).orElse("null")
        + ",\"nodesThatMayFail\":"
        + report.nodesThatMayFail()
        + ",\"problems\":"
        + problems.stream()
            .filter(Problem::isUnhealthy)
            .map(problem -> quoted(problem.text()))
            .collect(Collectors.joining(",", "[", "]"))
        + ",\"problemList\":"
        + problems.stream().map(ClusterReportText::json).collect(Collectors.joining(",", "[", "]"))
        + ",\"sqlMode\":"
        + report.main().sqlMode().map(ClusterReportText::quoted).orElse("null")
        + databasesField(DatabaseRow.of(report))
        + ",\"nodes\":"
        + report.members().stream()
            .map(member -> json(report, member))
            .collect(Collectors.joining(",\n", "[\n", "\n]"))
        + "}";
  }

  private static String json(Problem problem) {
    return ("{\"kind\":%s,\"severity\":%s,\"node\":%s,\"database\":%s,\"cause\":%s,"
            + "\"nextStep\":%s,\"runbook\":%s}")
        .formatted(
            quoted(problem.kind().id()),
            quoted(problem.severity().id()),
            problem.node().isEmpty() ? "null" : quoted(problem.node()),
            problem.database().isEmpty() ? "null" : quoted(problem.database()),
            quoted(problem.cause()),
            quoted(problem.nextStep()),
            quoted(problem.kind().runbook()));
  }

  private static String databasesField(List<DatabaseRow> databases) {
    return databases.isEmpty()
        ? ""
        : databases.stream()
            .map(ClusterReportText::json)
            .collect(Collectors.joining(",", ",\"databases\":[", "]"));
  }

  private static String json(DatabaseRow database) {
    return "{\"name\":%s,\"leader\":%s,\"nodes\":[%s],\"sizeBytes\":%s,\"state\":%s}"
        .formatted(
            quoted(database.name()),
            database.leader().isEmpty() ? "null" : quoted(database.leader()),
            database.nodes().stream()
                .map(ClusterReportText::quoted)
                .collect(Collectors.joining(",")),
            database.sizeBytes() < 0 ? "null" : database.sizeBytes(),
            quoted(database.state()));
  }

  private static String json(ClusterReport report, MemberStatus member) {
    return "{\"node\":"
        + quoted(member.id())
        + ",\"address\":"
        + quoted(member.address())
        + ",\"answers\":"
        + member.answers()
        + (member.answers()
            ? ",\"behind\":" + report.main().behind(member) + ",\"status\":" + json(member.values())
            : ",\"failure\":" + quoted(member.failure()))
        + "}";
  }

  private static String json(Map<String, String> values) {
    return values.entrySet().stream()
        .map(value -> quoted(value.getKey()) + ":" + quoted(value.getValue()))
        .collect(Collectors.joining(",", "{", "}"));
  }

  private static String quoted(String text) {
    StringBuilder json = new StringBuilder("\"");
    text.chars()
        .forEach(character -> {
          if (character < ' ') {
            json.append("\\u%04x".formatted(character));
          } else {
            json.append(character == '"' || character == '\\' ? "\\" : "");
            json.append((char) character);
          }
        });
    return json.append('"').toString();
  }
}
