package dev.lockstep.cli.importer.csv;

/** A stateless parser for one format of a column's values. */
interface Spelling {
  /** Texts that are stored as they are. */
  Spelling AS_WRITTEN = text -> text;

  /**
   * Parses a field.
   *
   * @param text without surrounding spaces
   * @return the value in the form that SQLite reads, or null if it is not in this format
   */
  String read(String text);

  /** The option that chooses this spelling for all files; empty if there is none. */
  default String option() {
    return "";
  }
}
