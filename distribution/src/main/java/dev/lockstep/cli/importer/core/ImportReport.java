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

  /** Maps the description of each change to the names of the affected tables and columns. */
  private final Map<String, Set<String>> changes = new TreeMap<>();

  private final Set<String> omissions = new TreeSet<>();

  /** Maps the description of each data loss to its first example. */
  private final Map<String, String> losses = new LinkedHashMap<>();

  private long line;

  /** Sets the line number to report for data losses recorded from now on; 0 for no line. */
  public void setLine(long line) {
    this.line = line;
  }

  /**
   * Records that the import changed the name or behaviour of a table or column, without losing
   * data.
   *
   * @param how a description of the change
   * @param subject the name of the affected table or column
   */
  public void changed(String how, String subject) {
    changes.computeIfAbsent(how, any -> new TreeSet<>()).add(subject);
  }

  /** Records a schema object that is not imported, such as a view or a constraint. */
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

  /** Truncates a value or statement to one short line, for quoting in a message. */
  public static String shortened(String text) {
    return (text.length() > QUOTE_CHARS_MAX ? text.substring(0, QUOTE_CHARS_MAX) + "..." : text)
        .replaceAll("\\p{Cntrl}", " ");
  }

  public boolean hasLosses() {
    return !losses.isEmpty();
  }

  /** Throws if any data loss was recorded. Call this method before writing to the database. */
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
