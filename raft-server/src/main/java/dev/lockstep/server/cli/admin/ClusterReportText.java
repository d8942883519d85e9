package dev.lockstep.server.cli.admin;

import dev.lockstep.server.cli.admin.ClusterReport.Member;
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

  private ClusterReportText() {}

  static List<String> forPeople(ClusterReport report) {
    List<List<String>> rows = new ArrayList<>(List.of(HEADER));
    report.members().forEach(member -> rows.add(row(report, member)));
    List<String> lines = new ArrayList<>(List.of(report.summary(), ""));
    lines.addAll(table(rows, 3));
    List<List<String>> databases = new ArrayList<>(List.of(DatabaseRow.HEADER));
    DatabaseRow.of(report).forEach(database -> databases.add(database.cells()));
    if (databases.size() > 1) {
      lines.add("");
      lines.addAll(table(databases, DatabaseRow.HEADER.size()));
    }
    lines.addAll(setAside(report));
    report.sqlMode().ifPresent(mode -> lines.addAll(List.of("", "SQL mode: " + mode)));
    report
        .passAgeMillis()
        .ifPresent(
            millis ->
                lines.addAll(
                    List.of(
                        "",
                        "The last complete comparison of the nodes ended "
                            + duration(millis / 1_000)
                            + " ago.")));
    List<String> problems = report.problems();
    if (!problems.isEmpty()) {
      lines.add("");
      problems.forEach(problem -> lines.add("! " + problem));
    }
    return lines;
  }

  private static List<String> setAside(ClusterReport report) {
    List<List<String>> rows = new ArrayList<>();
    for (Member member : report.members()) {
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

  private static List<String> row(ClusterReport report, Member member) {
    if (!member.answers()) {
      String is = report.joins(member) ? "joins" : "NO ANSWER";
      return List.of(member.id(), member.address(), is, "", "", "", "");
    }
    return List.of(
        member.id(),
        member.address(),
        report.joins(member)
            ? "joins"
            : member.serves() ? member.text("role").toLowerCase(Locale.ROOT) : "OUT OF SERVICE",
        grouped(member.number("applied.index")),
        grouped(report.behind(member)),
        grouped(member.number("connections")),
        duration(member.number("uptime.seconds")));
  }

  private static String grouped(long number) {
    return String.format(Locale.ROOT, "%,d", number);
  }

  /** Formats a duration in the largest unit that gives a value of at least 2. */
  static String duration(long seconds) {
    if (seconds < 120) {
      return seconds + " s";
    }
    if (seconds < 7_200) {
      return seconds / 60 + " min";
    }
    return seconds < 172_800 ? seconds / 3_600 + " h" : seconds / 86_400 + " days";
  }

  public static String json(ClusterReport report) {
    return "{\"takesWrites\":"
        + report.takesWrites()
        + ",\"leader\":"
        + report.leader().map(leader -> quoted(leader.id())).orElse("null")
        + ",\"nodesThatMayFail\":"
        + report.nodesThatMayFail()
        + ",\"problems\":"
        + report.problems().stream()
            .map(ClusterReportText::quoted)
            .collect(Collectors.joining(",", "[", "]"))
        + ",\"sqlMode\":"
        + report.sqlMode().map(ClusterReportText::quoted).orElse("null")
        + databasesField(DatabaseRow.of(report))
        + ",\"nodes\":"
        + report.members().stream()
            .map(member -> json(report, member))
            .collect(Collectors.joining(",\n", "[\n", "\n]"))
        + "}";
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

  private static String json(ClusterReport report, Member member) {
    return "{\"node\":"
        + quoted(member.id())
        + ",\"address\":"
        + quoted(member.address())
        + ",\"answers\":"
        + member.answers()
        + (member.answers()
            ? ",\"behind\":" + report.behind(member) + ",\"status\":" + json(member.values())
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
        .forEach(
            character -> {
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
