package dev.lockstep.cli.importer.core;

import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** Collects the differences between a file and what the database has after its import. */
public final class ImportReport {
  private static final int QUOTE_CHARS_MAX = 80;

  /** Tables and columns, by the description of their change. */
  private final Map<String, Set<String>> changes = new TreeMap<>();

  private final Set<String> omissions = new TreeSet<>();

  /** The first example of each loss, by the description of the loss. */
  private final Map<String, String> losses = new LinkedHashMap<>();

  private long line;

  /** Sets the line of the file to which the following losses belong; 0 for none. */
  public void setLine(long line) {
    this.line = line;
  }

  /** Notes that a table or column keeps its values, but has another name or behaviour. */
  public void changed(String how, String subject) {
    changes.computeIfAbsent(how, any -> new TreeSet<>()).add(subject);
  }

  /** Notes a definition that is not imported, such as a view or a constraint. */
  public void leftOut(String definition) {
    omissions.add(definition);
  }

  /** Notes a loss of rows or values. A loss that is noted again is listed once. */
  public void lost(String description) {
    losses.putIfAbsent(description, line == 0 ? "" : " (line " + line + ")");
  }

  /** Notes a loss of values, and keeps the first of these values as an example. */
  public void lost(String description, String example) {
    losses.putIfAbsent(
        description,
        " (such as " + shortened(example) + (line == 0 ? ")" : " in line " + line + ")"));
  }

  /** The beginning of a value or statement, on one line. */
  public static String shortened(String text) {
    return (text.length() > QUOTE_CHARS_MAX ? text.substring(0, QUOTE_CHARS_MAX) + "..." : text)
        .replaceAll("\\p{Cntrl}", " ");
  }

  public boolean hasLosses() {
    return !losses.isEmpty();
  }

  /** Fails if a loss was noted. Call this before anything is written. */
  public void refuseLosses(String sourceName) throws ImportException {
    if (hasLosses()) {
      throw new ImportException(
          "nothing was imported, because data of "
              + sourceName
              + " would be lost (--accept-data-loss imports the rest):"
              + indented(lossLines()));
    }
  }

  /** The lines that follow the summary of an import. Empty if nothing was noted. */
  public String text() {
    List<String> changeLines = new ArrayList<>();
    changes.forEach((how, subjects) -> changeLines.add(how + ": " + String.join(", ", subjects)));
    return section("Lost", lossLines())
        + section("Changed", changeLines)
        + section("Left out", omissions);
  }

  private List<String> lossLines() {
    return losses.entrySet().stream().map(loss -> loss.getKey() + loss.getValue()).toList();
  }

  private static String section(String title, Collection<String> lines) {
    return lines.isEmpty() ? "" : "\n" + title + ":" + indented(lines);
  }

  private static String indented(Collection<String> lines) {
    return "\n  " + String.join("\n  ", lines);
  }
}
