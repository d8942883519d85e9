package dev.lockstep.cli.dump;

import dev.lockstep.importer.shared.Counts;
import java.util.Set;
import java.util.TreeSet;

/** Tells the user what a dump contains, and what it does not. */
final class DumpReport {
  private final Set<String> leftOut = new TreeSet<>();
  private final Set<String> onlyLockstep = new TreeSet<>();
  private final Set<String> changed = new TreeSet<>();
  private final Set<String> changedInEveryCopy = new TreeSet<>();
  private final Set<String> refused = new TreeSet<>();
  private long tables;
  private long rows;

  void dumped(long rowsOfTable) {
    tables++;
    rows += rowsOfTable;
  }

  /** Notes what the dump does not contain. */
  void leftOut(String what) {
    leftOut.add(what);
  }

  /** Notes what the dump contains, but {@code psql} skips. */
  void onlyLockstep(String what) {
    onlyLockstep.add(what);
  }

  /** Notes what PostgreSQL gets in another form. */
  void changed(String what) {
    changed.add(what);
  }

  /** Notes what behaves differently also in Lockstep. */
  void changedInEveryCopy(String what) {
    changedInEveryCopy.add(what);
  }

  /** Notes what makes {@code psql} fail, because there is no way around it without losing data. */
  void refused(String what) {
    refused.add(what);
  }

  String text(boolean isStandardMode) {
    String summary =
        Counts.of(tables, "table")
            + " with "
            + Counts.of(rows, "row")
            + (tables == 1 ? " was" : " were")
            + " dumped"
            + section("Left out", leftOut)
            + section("Changed in every copy", changedInEveryCopy);
    return isStandardMode
        ? summary
            + section("Only Lockstep loads", onlyLockstep)
            + section("Changed for PostgreSQL", changed)
            + section("PostgreSQL will refuse the dump because of", refused)
        : summary + "\nThe database is in SQLite's mode, so only 'lockstep import' loads the dump.";
  }

  private static String section(String title, Set<String> lines) {
    return lines.isEmpty() ? "" : "\n" + title + ":\n  " + String.join("\n  ", lines);
  }
}
