package dev.lockstep.cli.check;

import java.io.PrintWriter;
import java.sql.SQLException;
import java.sql.SQLWarning;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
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

  /** The warnings that foretell a failure. Only the final schema shows whether they are right. */
  private final Map<String, List<String>> announced = new LinkedHashMap<>();

  private final List<String> lateFailures = new ArrayList<>();

  private final List<String> assumedRoles = new ArrayList<>();
  private int statements;

  /** Notes the roles that the check has created for the migrations. */
  void assumed(Collection<String> roles) {
    assumedRoles.addAll(roles);
  }

  /** Notes a success. The warning may be null. */
  void ran(Migration.Step step, SQLWarning warning) {
    statements++;
    for (SQLWarning next = warning; next != null; next = next.getNextWarning()) {
      for (String message : LateFailures.split(next)) {
        String place = step.file() + ":" + step.line();
        add(LateFailures.isAnnouncedBy(message) ? announced : warnings, message, place);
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

  Set<String> announcedFailures() {
    return announced.keySet();
  }

  /** Notes what will fail on the final schema. */
  void willFail(Collection<String> messages) {
    for (String message : messages) {
      List<String> places = announced.get(message);
      lateFailures.add(places == null ? message : places.get(places.size() - 1) + ": " + message);
    }
  }

  private static void add(Map<String, List<String>> places, String message, String place) {
    places.computeIfAbsent(message, first -> new ArrayList<>()).add(place);
  }

  private static String excerpt(String sql, int linesBefore) {
    String text = sql.lines().skip(linesBefore).map(String::strip).collect(Collectors.joining(" "));
    return text.length() <= EXCERPT_CHARS_MAX ? text : text.substring(0, EXCERPT_CHARS_MAX) + "...";
  }

  boolean hasFailures() {
    return !refusals.isEmpty() || !lateFailures.isEmpty();
  }

  void printFindings(PrintWriter out) {
    refusals.forEach((message, places) -> print(out, "Refused: " + message, places));
    print(out, "Likely follow-ups of these refusals:", grouped(consequences));
    print(out, "Defined, but will fail when used:", lateFailures);
    print(out, "Warnings:", grouped(warnings));
    print(out, "Roles that the database must have before the migrations run:", assumedRoles);
  }

  String summary(int files) {
    String all = count(statements, "statement") + " in " + count(files, "file");
    String refused =
        refusals.isEmpty()
            ? "none refused"
            : total(refusals) + " refused, " + count(total(consequences), "likely follow-up");
    String late = lateFailures.isEmpty() ? "" : ", " + lateFailures.size() + " will fail when used";
    return all + ": " + refused + late + ".";
  }

  private static int total(Map<String, List<String>> places) {
    return places.values().stream().mapToInt(List::size).sum();
  }

  private static List<String> grouped(Map<String, List<String>> places) {
    List<String> lines = new ArrayList<>();
    places.forEach((message, all) ->
        lines.add(
            all.get(0) + ": " + message + (all.size() > 1 ? " (" + all.size() + " times)" : "")));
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
