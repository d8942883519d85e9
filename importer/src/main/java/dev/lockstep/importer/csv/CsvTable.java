package dev.lockstep.importer.csv;

import dev.lockstep.importer.api.CsvOptions;
import dev.lockstep.importer.api.ImportException;
import dev.lockstep.importer.api.SourcePosition;
import dev.lockstep.importer.core.ColumnKind;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.charset.Charset;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The rows of a CSV file, parsed for the columns of a table. A first pass infers the formats and
 * finds invalid values, before any row is stored.
 */
final class CsvTable {
  /** Receives the parsed rows. */
  interface Rows {
    /**
     * Receives one row.
     *
     * @param values one value for each of {@link #columns}: a string for SQLite to convert, a
     *     number, a byte array, or null
     * @param chars the number of characters read so far
     */
    void row(SourcePosition place, List<Object> values, long chars) throws ImportException;
  }

  /**
   * Maps a field of the CSV file, by its index, to a table column. {@code meaning} converts the
   * field's text to the column's type.
   */
  private record Position(int index, TableColumn column, ColumnFormat meaning) {}

  private static final Pattern TOTAL =
      Pattern.compile(
          "\\b(?:total|totale|totaal|totals|sum|summe|gesamt|somme|suma|soma|összesen|razem|celkem"
              + "|toplam|итого|всего)\\b|合計|合计|总计|합계",
          Pattern.CASE_INSENSITIVE | Pattern.UNICODE_CASE | Pattern.UNICODE_CHARACTER_CLASS);

  private final Path file;
  private final Charset charset;
  private final CsvOptions options;
  private final CsvLayout layout;
  private final List<Position> positions = new ArrayList<>();
  private final boolean hasKey;

  /**
   * The lines below the header that hold no data. Maps each line number to what the line holds
   * instead: "units" or "totals".
   */
  private final Map<Long, String> noRows = new TreeMap<>();

  private CsvTable(
      Path file,
      Charset charset,
      CsvOptions options,
      CsvLayout layout,
      Map<String, TableColumn> columns) {
    this.file = file;
    this.charset = charset;
    this.options = options;
    this.layout = layout;
    for (int i = 0; i < layout.names().size(); i++) {
      String name = layout.names().get(i);
      TableColumn column = name == null ? null : columns.get(CsvLayout.folded(name));
      if (column != null && !options.isSkipped(name)) {
        positions.add(new Position(i, column, new ColumnFormat(column, options)));
      }
    }
    this.hasKey = positions.stream().anyMatch(position -> position.column.isRequired());
  }

  /**
   * Reads the whole file to infer its layout and formats.
   *
   * @param charset the encoding, unless the file is recognised as UTF-16
   * @param table the name of the target table
   * @param columns the table's columns; empty if it does not exist
   * @throws ImportException if a value is invalid or ambiguous
   */
  static CsvTable examine(
      Path file, Charset charset, CsvOptions options, String table, List<TableColumn> columns)
      throws IOException, ImportException {
    Map<String, TableColumn> known = new HashMap<>();
    columns.forEach(column -> known.put(CsvLayout.folded(column.name()), column));
    CsvLayout layout = CsvLayout.find(file, charset, options, known.keySet());
    if (layout == null) {
      throw CsvAdvice.noNames(
          file, CsvLayout.nearest(file, charset, options, known.keySet()), table, columns);
    }
    CsvTable found = new CsvTable(file, charset, options, layout, known);
    found.decide();
    return found;
  }

  private void decide() throws IOException, ImportException {
    CsvRow last = null;
    ImportException fault = null;
    try (CsvRows rows = open()) {
      boolean isFirst = true;
      for (CsvRow row = rows.next(); row != null; row = rows.next()) {
        if (fault != null) {
          throw fault;
        }
        if (isFirst && hasUnits(row)) {
          noRows.put(row.place().line(), "units");
        } else {
          fault = fault(row);
          last = row;
        }
        isFirst = false;
      }
    }
    Set<String> shown = shownBySkippedRows();
    positions.forEach(position -> shown.add(position.meaning.shows()));
    for (Position position : positions) {
      position.meaning.decide(shown, layout.delimiter());
    }
    if (fault != null) {
      // The last row is invalid, which is acceptable if it is a row of totals. Exclude it from the
      // data, then compare it with the sums of the other rows.
      noRows.put(last.place().line(), "totals");
      if (!hasTotals(last)) {
        throw fault;
      }
    }
  }

  /**
   * Returns the number and date formats detected in the rows before {@code --from-line}. A resumed
   * import must use the same formats as the first run.
   */
  private Set<String> shownBySkippedRows() throws IOException, ImportException {
    List<ColumnFormat> meanings =
        positions.stream().map(position -> new ColumnFormat(position.column, options)).toList();
    try (CsvReader csv = new CsvReader(file, charset, layout.delimiter(), layout.isSpaced())) {
      CsvRow row = csv.next();
      while (row != null && row.place().line() < options.fromLine()) {
        for (int i = 0; i < positions.size(); i++) {
          if (row.place().line() > layout.header().place().line()
              && positions.get(i).index < row.fields().size()) {
            meanings.get(i).seeIfReadable(row.fields().get(positions.get(i).index));
          }
        }
        row = csv.next();
      }
    }
    return meanings.stream()
        .map(ColumnFormat::shows)
        .collect(Collectors.toCollection(HashSet::new));
  }

  /** Validates a row and returns its first error, or null if the row is valid. */
  private ImportException fault(CsvRow row) {
    try {
      for (Position position : positions) {
        position.meaning.see(row.fields().get(position.index));
      }
      return null;
    } catch (ImportException e) {
      return e;
    }
  }

  /**
   * Returns whether the row gives the columns' units, such as currencies, instead of data. Every
   * non-blank field must be a unit, and there must be at least one.
   */
  private boolean hasUnits(CsvRow row) {
    List<Position> filled =
        positions.stream().filter(p -> !row.fields().get(p.index).isBlank()).toList();
    return !filled.isEmpty()
        && filled.stream().allMatch(p -> p.meaning.isUnit(row.fields().get(p.index)));
  }

  /**
   * Whether the row is a spreadsheet's totals row: each of its numbers is the sum of that column.
   * The row may also have a label such as "Total".
   */
  private boolean hasTotals(CsvRow row) throws IOException, ImportException {
    Map<Position, BigDecimal> rest = new HashMap<>();
    for (Position position : positions) {
      CsvField field = row.fields().get(position.index);
      if (!field.isBlank() && TOTAL.matcher(field.text()).find()) {
        continue;
      }
      BigDecimal total = position.meaning.number(field);
      if (total != null) {
        rest.put(position, total);
      } else if (!field.isBlank()) {
        return false;
      }
    }
    try (CsvRows rows = open()) {
      for (CsvRow each = next(rows); each != null && !rest.isEmpty(); each = next(rows)) {
        for (Map.Entry<Position, BigDecimal> total : rest.entrySet()) {
          BigDecimal number =
              total.getKey().meaning.number(each.fields().get(total.getKey().index));
          total.setValue(number == null ? total.getValue() : total.getValue().subtract(number));
        }
      }
    }
    return !rest.isEmpty() && rest.values().stream().allMatch(left -> left.signum() == 0);
  }

  /** The next row of the table; null at the end. */
  private CsvRow next(CsvRows rows) throws IOException, ImportException {
    CsvRow row = rows.next();
    while (row != null && noRows.containsKey(row.place().line())) {
      row = rows.next();
    }
    return row;
  }

  private CsvRows open() throws IOException, ImportException {
    return new CsvRows(file, charset, layout, options, hasKey);
  }

  /** The names of the imported columns, in the file's order. */
  List<String> columns() {
    return positions.stream().map(position -> position.column.name()).toList();
  }

  /**
   * Returns the data type as which each column's CSV fields are parsed, in the order of {@link
   * #columns}.
   */
  List<ColumnKind> kinds() {
    return positions.stream().map(position -> position.meaning.kind()).toList();
  }

  /** Parses the file, and passes each row to the receiver. */
  void read(Rows taker) throws IOException, ImportException {
    try (CsvRows rows = open()) {
      for (CsvRow row = next(rows); row != null; row = next(rows)) {
        List<Object> values = new ArrayList<>(positions.size());
        for (Position position : positions) {
          values.add(position.meaning.value(row.fields().get(position.index)));
        }
        taker.row(row.place(), values, rows.chars());
      }
    }
  }

  /** Notes for the user about skipped lines and missing values; empty if there are none. */
  String remarks() {
    List<String> remarks = new ArrayList<>();
    if (layout.above() > 0) {
      remarks.add("line " + layout.header().place().line() + " names the columns");
    }
    noRows.forEach((line, what) -> remarks.add("line " + line + " has " + what));
    String missing =
        positions.stream()
            .filter(position -> position.meaning.missing() > 0)
            .map(position -> position.meaning.missing() + " in " + position.column.name())
            .collect(Collectors.joining(", "));
    if (!missing.isEmpty()) {
      remarks.add("values such as n/a became NULL: " + missing);
    }
    return remarks.isEmpty() ? "" : " (" + String.join("; ", remarks) + ")";
  }
}
