package dev.lockstep.importer.csv;

import dev.lockstep.importer.api.CsvOptions;
import dev.lockstep.importer.api.ImportException;
import dev.lockstep.importer.shared.SourceText;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;

/**
 * The header row and the field separator of a CSV file. Spreadsheets put titles above the header,
 * and use semicolons in locales with a decimal comma.
 *
 * @param isSpaced whether a space follows each delimiter
 * @param header the row that names the columns
 * @param names the header's names; null for an unnamed column, which is never the last
 * @param above the number of non-empty rows above the header
 * @param isFenced whether the table is enclosed in a Markdown code fence
 */
record CsvLayout(
    char delimiter,
    boolean isSpaced,
    CsvRow header,
    List<String> names,
    int above,
    boolean isFenced) {
  private static final String DELIMITERS = ",;\t|";
  private static final String DELIMITER_MARK = "sep=";
  static final String FENCE = "```";

  /** How many rows are searched for the header. */
  private static final int ROWS_MAX = 30;

  /**
   * Finds the header.
   *
   * @param known the table's columns, in lower case; empty if there is no table
   * @return null if no row consists of the table's column names
   */
  static CsvLayout find(Path file, Charset charset, CsvOptions options, Set<String> known)
      throws IOException, ImportException {
    for (char delimiter : delimiters(file, charset, options)) {
      List<CsvRow> rows = head(file, charset, delimiter, options.headerLine());
      CsvLayout best = null;
      for (int i = 0; i < rows.size(); i++) {
        if (names(rows.get(i), known, options)
            && (best == null || rows.get(i).filled() > best.header.filled())) {
          best = of(delimiter, rows, i, options);
        }
      }
      if (best != null && best.isBelowTitles(rows)) {
        return best;
      }
    }
    return null;
  }

  /**
   * Finds the row that looks most like a header, for an error message.
   *
   * @return null if the file is empty
   */
  static CsvLayout nearest(Path file, Charset charset, CsvOptions options, Set<String> known)
      throws IOException, ImportException {
    CsvLayout nearest = null;
    for (char delimiter : delimiters(file, charset, options)) {
      List<CsvRow> rows = head(file, charset, delimiter, options.headerLine());
      boolean isFirst = true;
      for (int i = 0; i < rows.size(); i++) {
        CsvLayout layout = rows.get(i).isBlank() ? null : of(delimiter, rows, i, options);
        if (layout != null && (isFirst || layout.knownNames(known) > 0)) {
          isFirst = false;
          nearest = nearest == null || layout.isNearer(nearest, known) ? layout : nearest;
        }
      }
    }
    if (nearest == null) {
      try (CsvReader csv =
          new CsvReader(file, charset, delimiters(file, charset, options).get(0), false)) {
        CsvRow row = csv.next();
        while (row != null) {
          // If no delimiter can parse the header, this call throws the parse error for the user to
          // see.
          row = csv.next();
        }
      }
    }
    return nearest;
  }

  private boolean isNearer(CsvLayout other, Set<String> known) {
    long more = knownNames(known) - other.knownNames(known);
    return more > 0 || more == 0 && names.size() > other.names.size();
  }

  private long knownNames(Set<String> known) {
    return names.stream().filter(n -> n != null && known.contains(folded(n))).count();
  }

  /** Normalises a column name for comparison. */
  static String folded(String name) {
    return name.toLowerCase(Locale.ROOT);
  }

  private static CsvLayout of(char delimiter, List<CsvRow> rows, int index, CsvOptions options) {
    List<CsvField> fields = rows.get(index).fields();
    List<String> names = new ArrayList<>();
    for (CsvField field : fields) {
      names.add(field.isBlank() ? null : field.text().strip());
    }
    while (names.size() > 1 && names.get(names.size() - 1) == null) {
      names.remove(names.size() - 1);
    }
    boolean spaced =
        !options.rawValues()
            && names.size() > 1
            && fields.stream()
                .skip(1)
                .allMatch(f -> f.text() == null || !f.isQuoted() && f.text().startsWith(" "));
    List<CsvRow> above = rows.subList(0, index).stream().filter(row -> !row.isBlank()).toList();
    boolean fenced =
        above.stream().anyMatch(r -> String.valueOf(r.fields().get(0).text()).startsWith(FENCE));
    return new CsvLayout(delimiter, spaced, rows.get(index), names, above.size(), fenced);
  }

  private static boolean names(CsvRow row, Set<String> known, CsvOptions options) {
    Set<String> seen = new HashSet<>();
    boolean isColumn = false;
    for (CsvField field : row.fields()) {
      if (!field.isBlank()) {
        String name = field.text().strip();
        boolean found = known.contains(folded(name));
        if (!found && !options.isSkipped(name) || !seen.add(folded(name))) {
          return false;
        }
        isColumn |= found;
      }
    }
    return isColumn;
  }

  /**
   * Whether all rows above the header look like titles rather than data. A title row has fewer
   * non-blank fields than the header.
   */
  private boolean isBelowTitles(List<CsvRow> rows) {
    return rows.stream()
        .takeWhile(row -> !row.equals(header))
        .allMatch(row -> row.filled() < header.filled());
  }

  private static List<CsvRow> head(Path file, Charset charset, char delimiter, Long headerLine)
      throws IOException, ImportException {
    List<CsvRow> rows = new ArrayList<>();
    try (CsvReader csv = new CsvReader(file, charset, delimiter, false)) {
      for (CsvRow row = csv.next(); row != null && rows.size() < ROWS_MAX; row = csv.next()) {
        long line = row.place().line();
        boolean isMark =
            line == 1 && String.valueOf(row.fields().get(0).text()).startsWith(DELIMITER_MARK);
        if (!isMark && (headerLine == null || line == headerLine)) {
          rows.add(row);
        }
        if (headerLine != null && line >= headerLine) {
          break;
        }
      }
    } catch (ImportException e) {
      // Ignore quoting errors, which a wrongly guessed delimiter can cause, and return the rows
      // read so far.
      if (e.getCause() != null) {
        throw e;
      }
    }
    return rows;
  }

  private static List<Character> delimiters(Path file, Charset charset, CsvOptions options)
      throws IOException, ImportException {
    Character marked = mark(file, charset);
    if (marked != null) {
      return List.of(marked);
    }
    if (options.delimiterChar() != null) {
      return List.of(options.delimiterChar());
    }
    boolean tabbed = file.toString().toLowerCase(Locale.ROOT).endsWith(".tsv");
    List<Character> delimiters = new ArrayList<>();
    if (tabbed) {
      delimiters.add('\t');
    }
    DELIMITERS.chars().filter(c -> !tabbed || c != '\t').forEach(c -> delimiters.add((char) c));
    return delimiters;
  }

  /** The separator that a first line such as {@code sep=;} names, or null. */
  private static Character mark(Path file, Charset charset) throws IOException, ImportException {
    StringBuilder line = new StringBuilder();
    try (SourceText text = new SourceText(file, charset)) {
      while (text.ahead() >= ' ' || text.ahead() == '\t') {
        if (line.length() > DELIMITER_MARK.length()) {
          return null;
        }
        line.append((char) text.take());
      }
    }
    return line.length() > DELIMITER_MARK.length() && line.indexOf(DELIMITER_MARK) == 0
        ? Character.valueOf(line.charAt(DELIMITER_MARK.length()))
        : null;
  }
}
