package dev.lockstep.importer.csv;

/** A stateless parser for one format of a column's values. */
interface Spelling {
  /** The parser that returns every field unchanged. */
  Spelling AS_WRITTEN = text -> text;

  /**
   * Parses a field.
   *
   * @param text without surrounding spaces
   * @return the value in the form that SQLite reads, or null if it is not in this format
   */
  String read(String text);

  /**
   * Returns the command-line option that selects this format explicitly, or an empty string if
   * there is no such option.
   */
  default String option() {
    return "";
  }
}
