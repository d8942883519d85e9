package dev.lockstep.importer.csv;

import dev.lockstep.importer.api.CsvOptions;
import dev.lockstep.importer.api.ImportException;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Path;

/**
 * Reads the data rows below the CSV header, each with one field per column. Skips lines without
 * data. Not thread-safe.
 */
final class CsvRows implements AutoCloseable {
  private final CsvReader csv;
  private final CsvLayout layout;
  private final CsvOptions options;
  private final boolean hasKey;
  private final int width;

  /**
   * Opens the CSV file.
   *
   * @param hasKey whether any target column rejects NULL. If so, an empty row could not be
   *     imported, and is not treated as data
   */
  CsvRows(Path file, Charset charset, CsvLayout layout, CsvOptions options, boolean hasKey)
      throws IOException, ImportException {
    this.csv = new CsvReader(file, charset, layout.delimiter(), layout.isSpaced());
    this.layout = layout;
    this.options = options;
    this.hasKey = hasKey;
    this.width = layout.names().size();
  }

  /** The next row; null at the end. */
  CsvRow next() throws IOException, ImportException {
    for (CsvRow row = csv.next(); row != null; row = csv.next()) {
      long line = row.place().line();
      if (line > options.toLine() || isFenceEnd(row)) {
        return null;
      }
      if (line > layout.header().place().line() && line >= options.fromLine() && !isSkipped(row)) {
        return fitted(row);
      }
    }
    return null;
  }

  private boolean isFenceEnd(CsvRow row) {
    return layout.isFenced()
        && row.place().line() > layout.header().place().line()
        && CsvLayout.FENCE.equals(row.fields().get(0).text());
  }

  private boolean isSkipped(CsvRow row) throws ImportException {
    if (!row.isBlank()) {
      return false;
    }
    if (width > 1 && row.fields().size() == 1) {
      return true;
    }
    if (options.emptyRows() != null) {
      return options.emptyRows() == CsvOptions.EmptyRows.skip;
    }
    if (!hasKey && width > 1) {
      throw new ImportException(
          row.place()
              + ": this row is empty; use --empty-rows skip to skip such rows, or --empty-rows keep"
              + " to store them as rows of NULLs");
    }
    return hasKey;
  }

  /**
   * Returns the row with exactly as many fields as the header, by dropping extra fields that are
   * blank. Throws if the row has too few fields, or has a value in a field that the header does not
   * name.
   */
  private CsvRow fitted(CsvRow row) throws ImportException {
    int size = row.fields().size();
    if (size < width) {
      throw new ImportException(
          row.place()
              + ": "
              + size
              + " fields, where line "
              + layout.header().place().line()
              + " names "
              + width
              + "; if this line is not a row, skip it with --from-line or --to-line");
    }
    for (int i = 0; i < size; i++) {
      CsvField field = row.fields().get(i);
      if ((i >= width || layout.names().get(i) == null) && !field.isBlank()) {
        throw new ImportException(
            field.place()
                + ": '"
                + field.text()
                + "' is in column "
                + (i + 1)
                + ", which has no name in line "
                + layout.header().place().line());
      }
    }
    return size == width ? row : new CsvRow(row.fields().subList(0, width));
  }

  /** The number of characters read so far, for the progress line. */
  long chars() {
    return csv.chars();
  }

  @Override
  public void close() throws IOException {
    csv.close();
  }
}
