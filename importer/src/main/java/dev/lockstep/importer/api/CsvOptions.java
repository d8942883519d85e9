package dev.lockstep.importer.api;

import java.util.List;

/**
 * The options for CSV files. The import detects what is null here.
 *
 * @param delimiter one character, or the word tab
 * @param headerLine the line with the column names
 * @param fromLine the first line to import
 * @param toLine the last line to import
 * @param skipColumns the columns of the file that are not imported
 * @param decimal the decimal separator
 * @param dateFormat a pattern such as dd/MM/yyyy, or the word serial or number
 * @param nullText a text that means NULL, besides an empty field
 * @param trim whether spaces around texts are removed
 * @param rawValues whether each field is stored as SQLite converts its text, without checks
 */
public record CsvOptions(
    String delimiter,
    Long headerLine,
    long fromLine,
    long toLine,
    List<String> skipColumns,
    String decimal,
    String dateFormat,
    String nullText,
    EmptyRows emptyRows,
    boolean trim,
    boolean rawValues) {
  public static final CsvOptions DEFAULTS =
      new CsvOptions(
          null, null, 1, Long.MAX_VALUE, List.of(), null, null, null, null, false, false);

  /** What becomes of rows that have nothing but delimiters. */
  public enum EmptyRows {
    skip,
    keep
  }

  public CsvOptions {
    skipColumns = List.copyOf(skipColumns);
  }

  /** The field separator, or null if it is to be detected. */
  public Character delimiterChar() {
    return delimiter == null ? null : delimiter.equals("tab") ? '\t' : delimiter.charAt(0);
  }

  public boolean isSkipped(String column) {
    return skipColumns.stream().anyMatch(column::equalsIgnoreCase);
  }
}
