package dev.lockstep.cli.importer.csv;

import java.util.List;
import picocli.CommandLine.Option;

/** The options for CSV files, which override what the import detects. */
public final class CsvFlags {
  /** What becomes of rows that have nothing but delimiters. */
  enum EmptyRows {
    skip,
    keep
  }

  @Option(
      names = "--delimiter",
      paramLabel = "CHAR",
      description =
          "Separator of the fields: one character, or tab. Default: that of a first line such as"
              + " sep=;, otherwise the one between the column names.")
  String delimiter;

  @Option(
      names = "--header-line",
      paramLabel = "LINE",
      description =
          "Line with the column names. Default: the first line that has them; titles above it are"
              + " skipped.")
  Long headerLine;

  @Option(
      names = "--from-line",
      paramLabel = "LINE",
      description =
          "Skip the rows or SQL statements before this line, such as those of an earlier"
              + " import.")
  public long fromLine = 1;

  @Option(
      names = "--to-line",
      paramLabel = "LINE",
      description = "Skip everything after this line, such as totals.")
  long toLine = Long.MAX_VALUE;

  @Option(
      names = "--skip-columns",
      paramLabel = "NAME",
      split = ",",
      description = "Columns of the file to skip, because the table does not have them.")
  List<String> skipColumns = List.of();

  @Option(
      names = "--decimal",
      paramLabel = "CHAR",
      description = "Decimal separator, '.' or ','. Default: detected from the file.")
  String decimal;

  @Option(
      names = "--date-format",
      paramLabel = "FORMAT",
      description =
          "Form of the dates, such as dd/MM/yyyy; 'serial' for day numbers of spreadsheets,"
              + " 'number' to keep numbers as they are. Default: detected from the file.")
  String dateFormat;

  @Option(
      names = "--null",
      paramLabel = "TEXT",
      description =
          "Text that means NULL, besides an empty field. With --null '', \"\" is NULL, too.")
  String nullText;

  @Option(
      names = "--empty-rows",
      paramLabel = "HOW",
      description =
          "Whether to skip empty rows, or to keep them as rows of NULLs. Default: skip them if a"
              + " column of the file is NOT NULL.")
  EmptyRows emptyRows;

  @Option(names = "--trim", description = "Remove spaces around texts.")
  boolean trim;

  @Option(
      names = "--raw-values",
      description = "Store each field as SQLite converts its text, without checks.")
  public boolean rawValues;

  /**
   * Validates the options.
   *
   * @throws IllegalArgumentException naming the invalid option
   */
  public void check() {
    if (delimiter != null && !delimiter.equals("tab") && delimiter.length() != 1) {
      throw new IllegalArgumentException("--delimiter is one character, or the word tab");
    }
    if (decimal != null && !decimal.equals(".") && !decimal.equals(",")) {
      throw new IllegalArgumentException("--decimal is '.' or ','");
    }
    if (dateFormat != null) {
      try {
        new DateParser(dateFormat, true);
      } catch (IllegalArgumentException e) {
        throw new IllegalArgumentException(
            "--date-format is one such as dd/MM/yyyy, MM/dd/yyyy, dd.MM.yy, serial or number: "
                + e.getMessage(),
            e);
      }
    }
  }

  /** The field separator, or null if it is to be detected. */
  Character delimiterChar() {
    return delimiter == null ? null : delimiter.equals("tab") ? '\t' : delimiter.charAt(0);
  }

  boolean isSkipped(String column) {
    return skipColumns.stream().anyMatch(column::equalsIgnoreCase);
  }
}
