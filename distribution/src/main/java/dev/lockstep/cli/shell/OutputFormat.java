package dev.lockstep.cli.shell;

import java.io.PrintWriter;
import java.util.Locale;

/** How rows are printed. */
enum OutputFormat {
  /** For people: columns with a frame. */
  TABLE,
  /** For people, where rows are wide: a line for each value. */
  RECORD,
  /** RFC 4180 with a first line of names; NULL is nothing, the empty text is "". */
  CSV,
  /** The same for spreadsheets: their readers find no formula in it, and the right letters. */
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

  /** As it is typed. */
  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT);
  }

  /** Whether a person reads it, who wants to know how many rows there were. */
  boolean isForPeople() {
    return this == TABLE || this == RECORD;
  }
}
