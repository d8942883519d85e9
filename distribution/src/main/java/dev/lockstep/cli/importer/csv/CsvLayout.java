package dev.lockstep.cli.importer.csv;

import dev.lockstep.cli.importer.core.ImportException;
import dev.lockstep.cli.importer.core.SourceText;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;

/**
 * Where the names of a CSV file's columns stand, and what is between them. Spreadsheets write
 * titles above them, and semicolons where a comma begins a fraction.
 *
 * @param isSpaced whether a space follows each delimiter
 * @param header the row that names the columns
 * @param names its names; null for a column without one. The last one has a name
 * @param above rows above it that are not empty
 * @param isFenced whether lines of three backquotes enclose the table, as in a text of Markdown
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

  /** Rows among which the names are looked for. */
  private static final int ROWS_MAX = 30;

  /**
   * Finds the names of a table's columns.
   *
   * @param known the table's columns, in lower case; empty if there is no table
   * @return null if no row names columns of the table only
   */
  static CsvLayout find(Path file, Charset charset, CsvFlags flags, Set<String> known)
      throws IOException, ImportException {
    for (char delimiter : delimiters(file, charset, flags)) {
      List<CsvRow> rows = head(file, charset, delimiter, flags.headerLine);
      CsvLayout best = null;
      for (int i = 0; i < rows.size(); i++) {
        if (names(rows.get(i), known, flags)
            && (best == null || rows.get(i).filled() > best.header.filled())) {
          best = of(delimiter, rows, i, flags);
        }
      }
      if (best != null && best.isBelowTitles(rows)) {
        return best;
      }
    }
    return null;
  }

  /**
   * Finds the row that looks most like names, to say what is wrong with it.
   *
   * @return null if the file has nothing
   */
  static CsvLayout nearest(Path file, Charset charset, CsvFlags flags, Set<String> known)
      throws IOException, ImportException {
    CsvLayout nearest = null;
    for (char delimiter : delimiters(file, charset, flags)) {
      List<CsvRow> rows = head(file, charset, delimiter, flags.headerLine);
      boolean isFirst = true;
      for (int i = 0; i < rows.size(); i++) {
        CsvLayout layout = rows.get(i).isBlank() ? null : of(delimiter, rows, i, flags);
        if (layout != null && (isFirst || layout.knownNames(known) > 0)) {
          isFirst = false;
          nearest = nearest == null || layout.isNearer(nearest, known) ? layout : nearest;
        }
      }
    }
    if (nearest == null) {
      try (CsvReader csv =
          new CsvReader(file, charset, delimiters(file, charset, flags).get(0), false)) {
        CsvRow row = csv.next();
        while (row != null) {
          // Where no separator lets the names be read, this says why.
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

  /** As names of columns are compared. */
  static String folded(String name) {
    return name.toLowerCase(Locale.ROOT);
  }

  private static CsvLayout of(char delimiter, List<CsvRow> rows, int index, CsvFlags flags) {
    List<CsvField> fields = rows.get(index).fields();
    List<String> names = new ArrayList<>();
    for (CsvField field : fields) {
      names.add(field.isBlank() ? null : field.text().strip());
    }
    while (names.size() > 1 && names.get(names.size() - 1) == null) {
      names.remove(names.size() - 1);
    }
    boolean spaced =
        !flags.rawValues
            && names.size() > 1
            && fields.stream()
                .skip(1)
                .allMatch(f -> f.text() == null || !f.isQuoted() && f.text().startsWith(" "));
    List<CsvRow> above = rows.subList(0, index).stream().filter(row -> !row.isBlank()).toList();
    boolean fenced =
        above.stream().anyMatch(r -> String.valueOf(r.fields().get(0).text()).startsWith(FENCE));
    return new CsvLayout(delimiter, spaced, rows.get(index), names, above.size(), fenced);
  }

  private static boolean names(CsvRow row, Set<String> known, CsvFlags flags) {
    Set<String> seen = new HashSet<>();
    boolean isColumn = false;
    for (CsvField field : row.fields()) {
      if (!field.isBlank()) {
        String name = field.text().strip();
        boolean found = known.contains(folded(name));
        if (!found && !flags.isSkipped(name) || !seen.add(folded(name))) {
          return false;
        }
        isColumn |= found;
      }
    }
    return isColumn;
  }

  /** A title has fewer fields than the table; rows without names above them would be lost. */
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
      // With another delimiter a quote may stand where none can; what was read before it counts.
      if (e.getCause() != null) {
        throw e;
      }
    }
    return rows;
  }

  private static List<Character> delimiters(Path file, Charset charset, CsvFlags flags)
      throws IOException, ImportException {
    Character marked = mark(file, charset);
    if (marked != null) {
      return List.of(marked);
    }
    if (flags.delimiterChar() != null) {
      return List.of(flags.delimiterChar());
    }
    boolean tabbed = file.toString().toLowerCase(Locale.ROOT).endsWith(".tsv");
    List<Character> delimiters = new ArrayList<>();
    if (tabbed) {
      delimiters.add('\t');
    }
    DELIMITERS.chars().filter(c -> !tabbed || c != '\t').forEach(c -> delimiters.add((char) c));
    return delimiters;
  }

  /** What a first line like {@code sep=;} says, which spreadsheets write; null if it does not. */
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
