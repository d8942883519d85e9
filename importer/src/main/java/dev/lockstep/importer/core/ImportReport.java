package dev.lockstep.importer.core;

import dev.lockstep.importer.api.ImportException;
import dev.lockstep.importer.shared.Counts;
import dev.lockstep.importer.shared.Excerpt;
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
  public static final String PRIVILEGES = "owners and privileges";
  public static final String ROLES = "the passwords, attributes and memberships of roles";
  public static final String STATISTICS = "planner statistics";

  /** Maps the description of each change to the names of the affected tables and columns. */
  private final Map<String, Set<String>> changes = new TreeMap<>();

  private final Set<String> omissions = new TreeSet<>();

  /** What no import copies, and what therefore does not count as a missing definition. */
  private final Set<String> uncopied = new TreeSet<>();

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

  /** Records something that belongs to the old server rather than to the schema. */
  public void notCopied(String what) {
    uncopied.add(what);
  }

  /** Notes a statement that is not run as a loss, because it might have written rows. */
  public void lostEffect(Object statement) {
    lost("the effect of " + Excerpt.of(statement.toString()));
  }

  /** Notes a policy, or that a table needs one. An application may rely on it to hide rows. */
  public void lostRowSecurity(Object table) {
    lost("the row security of " + table + ", so whoever may read the table sees all rows");
  }

  public void addAll(ImportReport other) {
    other.changes.forEach((how, subjects) -> subjects.forEach(subject -> changed(how, subject)));
    omissions.addAll(other.omissions);
    uncopied.addAll(other.uncopied);
    other.losses.forEach(losses::putIfAbsent);
  }

  /** Notes a loss of rows, values or restrictions. A loss that is noted again is listed once. */
  public void lost(String description) {
    losses.putIfAbsent(description, line == 0 ? "" : " (line " + line + ")");
  }

  /** Notes a loss of values, and keeps the first of these values as an example. */
  public void lost(String description, String example) {
    losses.putIfAbsent(
        description,
        " (such as " + Excerpt.of(example) + (line == 0 ? ")" : " in line " + line + ")"));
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

  /** Throws if a definition is left out. Call this method before writing to the database. */
  public void refuseOmissions(String sourceName) throws ImportException {
    if (!omissions.isEmpty()) {
      throw new ImportException(
          "nothing was imported, because of --strict: %s of %s would be left out:%s"
              .formatted(
                  Counts.of(omissions.size(), "definition"), sourceName, indented(omissions)));
    }
  }

  /** The last line of a report, which warns of missing definitions. Empty if there are none. */
  public String verdict() {
    return omissions.isEmpty()
        ? ""
        : "\nThe schema is incomplete: "
            + Counts.withVerb(omissions.size(), "definition")
            + " left out.";
  }

  /** The lines that follow the summary of an import. Empty if nothing was noted. */
  public String text() {
    List<String> changeLines = new ArrayList<>();
    changes.forEach((how, subjects) -> changeLines.add(how + ": " + String.join(", ", subjects)));
    return section("Lost", lossLines())
        + section("Changed", changeLines)
        + section("Not copied", uncopied)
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
