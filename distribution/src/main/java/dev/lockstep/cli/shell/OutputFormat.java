package dev.lockstep.cli.shell;

import java.io.PrintWriter;
import java.util.Locale;

/** How rows are printed. */
enum OutputFormat {
  /** For people: columns with a frame. */
  TABLE,
  /** For people, where rows are wide: a line for each value. */
  RECORD,
  /** RFC 4180 with a header line. NULL is an empty field, and the empty string is "". */
  CSV,
  /** CSV for spreadsheets, with a byte order mark and with formulas escaped. */
  SPREADSHEET,
  /** An array of objects, one in each line. */
  JSON;

  RowPrinter printer(PrintWriter out) {
    return switch (this) {
      case TABLE -> new TablePrinter(out);
      case RECORD -> new RecordPrinter(out);
      case CSV -> new CsvPrinter(out, false);
      case SPREADSHEET -> new CsvPrinter(out, true);
      case JSON -> new JsonPrinter(out);
    };
  }

  /** Returns the format's name as users type it. */
  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT);
  }

  /** Whether the format is human-readable and so is followed by a row count. */
  boolean isForPeople() {
    return this == TABLE || this == RECORD;
  }
}
