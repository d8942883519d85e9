package dev.lockstep.cli.shell;

import java.io.PrintWriter;
import java.util.Locale;

/** How rows are printed. */
enum OutputFormat {
  /** A human-readable table with aligned columns. */
  TABLE,
  /** A human-readable format for wide rows, with each value on its own line. */
  RECORD,
  /** RFC 4180 with a header line. NULL is an empty field, and the empty string is "". */
  CSV,
  /** CSV for spreadsheets, with a byte order mark and with formulas escaped. */
  SPREADSHEET,
  /** A JSON array with one object per row, each on its own line. */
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
