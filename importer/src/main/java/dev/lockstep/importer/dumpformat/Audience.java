package dev.lockstep.importer.dumpformat;

import dev.lockstep.sql.syntax.text.SqlNames;

/** Who runs a statement of a dump. */
public enum Audience {
  BOTH,
  POSTGRESQL,
  LOCKSTEP,
  /** Only in dumps of format 1: Lockstep, which must read names and labels as SQLite does. */
  LOCKSTEP_WITHOUT_DIALECT;

  /** Returns the name of the {@code psql} variable that says whether the statement runs. */
  String variable() {
    return SqlNames.lower(name());
  }

  /** Returns the line that begins the statements for this audience. */
  String condition() {
    return "\\if :" + variable();
  }

  /** Returns what precedes each row. {@code psql} would read the rows of a skipped COPY as SQL. */
  String rowPrefix() {
    return this == BOTH || this == POSTGRESQL ? "" : "-- ";
  }
}
