package dev.lockstep.importer.csv;

import dev.lockstep.importer.api.ImportException;
import dev.lockstep.importer.api.SourcePosition;
import dev.lockstep.importer.shared.SourceText;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * Parses CSV according to RFC 4180, and records each field's position. An empty line is returned as
 * a row, because it represents NULL in a single-column file. Not thread-safe.
 */
final class CsvReader implements AutoCloseable {
  /**
   * The maximum length of a quoted field, so that an unclosed quote does not load the whole file
   * into memory.
   */
  private static final int FIELD_CHARS_MAX = 64 << 20;

  private final SourceText in;
  private final char delimiter;
  private final boolean spaced;

  /**
   * Opens a CSV file.
   *
   * @param spaced whether to skip spaces after a delimiter
   */
  CsvReader(Path file, Charset charset, char delimiter, boolean spaced)
      throws IOException, ImportException {
    this.in = new SourceText(file, charset);
    this.delimiter = delimiter;
    this.spaced = spaced;
  }

  /** The next row; null at the end. */
  CsvRow next() throws IOException, ImportException {
    if (in.ahead() < 0) {
      return null;
    }
    List<CsvField> fields = new ArrayList<>();
    fields.add(field());
    while (in.ahead() == delimiter) {
      in.take();
      fields.add(field());
    }
    if (in.ahead() == '\r') {
      in.take();
    }
    if (in.ahead() == '\n') {
      in.take();
    }
    return new CsvRow(fields);
  }

  private CsvField field() throws IOException, ImportException {
    if (spaced) {
      skipSpaces();
    }
    SourcePosition place = in.place();
    if (in.ahead() == '"') {
      return new CsvField(quoted(place), true, place);
    }
    StringBuilder text = new StringBuilder();
    while (!isFieldEnd()) {
      text.append((char) in.take());
    }
    return new CsvField(text.isEmpty() ? null : text.toString(), false, place);
  }

  private String quoted(SourcePosition quote) throws IOException, ImportException {
    StringBuilder text = new StringBuilder();
    in.take();
    while (true) {
      if (in.ahead() < 0 || text.length() > FIELD_CHARS_MAX) {
        throw new ImportException(quote + ": the quote that begins here is not closed");
      }
      int next = in.take();
      if (next == '"') {
        if (in.ahead() != '"') {
          break;
        }
        in.take();
      }
      text.append((char) next);
    }
    skipSpaces();
    if (!isFieldEnd()) {
      throw new ImportException(
          in.place()
              + ": '"
              + (char) in.ahead()
              + "' follows a closing quote; quotes in a field are doubled");
    }
    return text.toString();
  }

  private void skipSpaces() throws IOException, ImportException {
    while (in.ahead() == ' ' && delimiter != ' ') {
      in.take();
    }
  }

  private boolean isFieldEnd() {
    int ahead = in.ahead();
    return ahead < 0 || ahead == delimiter || ahead == '\n' || ahead == '\r';
  }

  /** The number of characters read so far, for the progress line. */
  long chars() {
    return in.chars();
  }

  @Override
  public void close() throws IOException {
    in.close();
  }
}
