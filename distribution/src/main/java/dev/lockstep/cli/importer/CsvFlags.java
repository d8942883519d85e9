package dev.lockstep.cli.importer;

import dev.lockstep.importer.api.CsvOptions;
import java.util.List;
import picocli.CommandLine.Option;

/** The options for CSV files, which override what the import detects. */
final class CsvFlags {
  @Option(
      names = "--delimiter",
      paramLabel = "CHAR",
      description =
          "Separator of the fields: one character, or tab. Default: that of a first line such as"
              + " sep=;, otherwise the one between the column names.")
  private String delimiter;

  @Option(
      names = "--header-line",
      paramLabel = "LINE",
      description =
          "Line with the column names. Default: the first line that has them; titles above it are"
              + " skipped.")
  private Long headerLine;

  @Option(
      names = "--from-line",
      paramLabel = "LINE",
      description =
          "Skip the rows or SQL statements before this line, such as those of an earlier"
              + " import.")
  private long fromLine = 1;

  @Option(
      names = "--to-line",
      paramLabel = "LINE",
      description = "Skip everything after this line, such as totals.")
  private long toLine = Long.MAX_VALUE;

  @Option(
      names = "--skip-columns",
      paramLabel = "NAME",
      split = ",",
      description = "Columns of the file to skip, because the table does not have them.")
  private List<String> skipColumns = List.of();

  @Option(
      names = "--decimal",
      paramLabel = "CHAR",
      description = "Decimal separator, '.' or ','. Default: detected from the file.")
  private String decimal;

  @Option(
      names = "--date-format",
      paramLabel = "FORMAT",
      description =
          "Form of the dates, such as dd/MM/yyyy; 'serial' for day numbers of spreadsheets,"
              + " 'number' to keep numbers as they are. Default: detected from the file.")
  private String dateFormat;

  @Option(
      names = "--null",
      paramLabel = "TEXT",
      description =
          "Text that means NULL, besides an empty field. With --null '', \"\" is NULL, too.")
  private String nullText;

  @Option(
      names = "--empty-rows",
      paramLabel = "HOW",
      description =
          "Whether to skip empty rows, or to keep them as rows of NULLs. Default: skip them if a"
              + " column of the file is NOT NULL.")
  private CsvOptions.EmptyRows emptyRows;

  @Option(names = "--trim", description = "Remove spaces around texts.")
  private boolean trim;

  @Option(
      names = "--raw-values",
      description = "Store each field as SQLite converts its text, without checks.")
  private boolean rawValues;

  CsvOptions options() {
    return new CsvOptions(
        delimiter,
        headerLine,
        fromLine,
        toLine,
        skipColumns,
        decimal,
        dateFormat,
        nullText,
        emptyRows,
        trim,
        rawValues);
  }
}
