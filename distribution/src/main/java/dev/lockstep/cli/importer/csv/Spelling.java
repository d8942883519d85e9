package dev.lockstep.cli.importer.csv;

/** One way to read what people write into the cells of a column. Has no state. */
interface Spelling {
  /** Texts that are stored as they are. */
  Spelling AS_WRITTEN = text -> text;

  /**
   * What a cell means.
   *
   * @param text without spaces around it
   * @return the text from which SQLite makes the value; null if it means nothing in this spelling
   */
  String read(String text);

  /** The option that chooses this spelling for all files; empty if there is none. */
  default String option() {
    return "";
  }
}
