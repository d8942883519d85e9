package dev.lockstep.cli.check;

import java.io.PrintWriter;
import java.sql.SQLException;
import java.sql.SQLWarning;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Collects the outcomes of statements, and prints them with places that editors can open. */
final class CheckReport {
  private static final int EXCERPT_CHARS_MAX = 72;

  /** The place that a node adds to a message, relative to the statement. */
  private static final Pattern PLACE = Pattern.compile(", line (\\d+), column \\d+, offset \\d+");

  private final FollowUps followUps = new FollowUps();

  // The places of each message.
  private final Map<String, List<String>> refusals = new LinkedHashMap<>();
  private final Map<String, List<String>> consequences = new LinkedHashMap<>();
  private final Map<String, List<String>> warnings = new LinkedHashMap<>();

  private int statements;

  /** Notes a success. The warning may be null. */
  void ran(Migration.Step step, SQLWarning warning) {
    statements++;
    for (SQLWarning next = warning; next != null; next = next.getNextWarning()) {
      // A node joins the warnings of a statement. Those of hints have the form "what: instead".
      for (String message : next.getMessage().split("; (?=[^;]*: )", -1)) {
        add(warnings, message, step.file() + ":" + step.line());
      }
    }
  }

  void failed(Migration.Step step, SQLException error) {
    statements++;
    Matcher position = PLACE.matcher(error.getMessage());
    int linesBefore = position.find() ? Integer.parseInt(position.group(1)) - 1 : 0;
    String place = step.file() + ":" + (step.line() + linesBefore);
    String message = position.replaceFirst("");
    if (followUps.isLikely(error)) {
      add(consequences, message.replaceFirst("(?s) \\((at |did you mean).*", ""), place);
    } else {
      add(
          refusals,
          message + " [" + error.getSQLState() + "]",
          place + ": " + excerpt(step.sql(), linesBefore));
    }
    followUps.noteFailure(step.sql());
  }

  private static void add(Map<String, List<String>> places, String message, String place) {
    places.computeIfAbsent(message, first -> new ArrayList<>()).add(place);
  }

  private static String excerpt(String sql, int linesBefore) {
    String text = sql.lines().skip(linesBefore).map(String::strip).collect(Collectors.joining(" "));
    return text.length() <= EXCERPT_CHARS_MAX ? text : text.substring(0, EXCERPT_CHARS_MAX) + "...";
  }

  boolean hasFailures() {
    return !refusals.isEmpty();
  }

  void printFindings(PrintWriter out) {
    refusals.forEach((message, places) -> print(out, "Refused: " + message, places));
    print(out, "Likely follow-ups of these refusals:", grouped(consequences));
    print(out, "Warnings:", grouped(warnings));
  }

  String summary(int files) {
    String all = count(statements, "statement") + " in " + count(files, "file");
    return hasFailures()
        ? "%s: %s refused, %s."
            .formatted(all, total(refusals), count(total(consequences), "likely follow-up"))
        : all + ": none refused.";
  }

  private static int total(Map<String, List<String>> places) {
    return places.values().stream().mapToInt(List::size).sum();
  }

  private static List<String> grouped(Map<String, List<String>> places) {
    List<String> lines = new ArrayList<>();
    places.forEach(
        (message, all) ->
            lines.add(
                all.get(0)
                    + ": "
                    + message
                    + (all.size() > 1 ? " (" + all.size() + " times)" : "")));
    return lines;
  }

  private static void print(PrintWriter out, String heading, List<String> lines) {
    if (!lines.isEmpty()) {
      out.println(heading);
      lines.forEach(line -> out.println("  " + line));
      out.println();
    }
  }

  private static String count(int number, String noun) {
    return number + " " + noun + (number == 1 ? "" : "s");
  }
}
