package dev.lockstep.importer.csv;

import dev.lockstep.importer.api.CsvOptions;
import dev.lockstep.importer.api.ImportException;
import dev.lockstep.importer.core.ColumnKind;
import dev.lockstep.importer.core.ExactNumber;
import dev.lockstep.sql.runtime.value.Decimals;
import dev.lockstep.sql.runtime.value.InvalidValueException;
import dev.lockstep.sql.runtime.value.StoredTypeName;
import dev.lockstep.sql.runtime.value.WideDecimal;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Infers the format of one column, and then parses its values. Call {@link #see} for all values,
 * then {@link #decide}, then {@link #value}. Ambiguous values are refused.
 */
final class ColumnFormat {
  /** Placeholders that stand for a missing number, date or boolean. */
  private static final Set<String> MISSING =
      Set.of("n/a", "#n/a", "#nv", "na", "nan", "null", "none", "\\n");

  private final TableColumn column;
  private final ColumnKind kind;
  private final CsvOptions options;

  /**
   * The candidate formats that can parse all values seen so far. After {@link #decide}, the first
   * candidate is used.
   */
  private List<Spelling> possible;

  /**
   * The first ambiguous field of the column, or null. For example, 02/03/2026 is ambiguous while
   * both day-first and month-first formats are possible.
   */
  private CsvField doubtful;

  /** The most recent field that eliminated a candidate format, or null. */
  private CsvField decisive;

  /** The first field of the column that includes a currency, or null. */
  private CsvField priced;

  private long missing;

  ColumnFormat(TableColumn column, CsvOptions options) {
    ColumnKind declared = ColumnKind.of(column.type());
    this.column = column;
    this.options = options;
    this.kind = options.rawValues() && declared != ColumnKind.BLOB ? ColumnKind.TEXT : declared;
    this.possible = spellings();
  }

  ColumnKind kind() {
    return kind;
  }

  private static boolean fitsWideColumn(String number) {
    try {
      WideDecimal.stored(Decimals.of(number));
      return true;
    } catch (InvalidValueException e) {
      return false;
    }
  }

  /** Validates a field, and eliminates the candidate formats that cannot parse it. */
  void see(CsvField field) throws ImportException {
    String text = content(field);
    if (text == null || kind == ColumnKind.TEXT) {
      if (text == null && !field.isBlank() && !field.text().equals(options.nullText())) {
        missing += field.text().isBlank() ? 0 : 1;
      }
      return;
    }
    List<Spelling> able = new ArrayList<>(possible.size());
    String first = null;
    boolean isDoubtful = false;
    boolean isKept = false;
    for (Spelling spelling : possible) {
      String value = spelling.read(text);
      if (value != null) {
        isDoubtful |= first != null && !first.equals(value);
        first = first == null ? value : first;
        isKept |= StoredTypeName.isWide(column.type()) ? fitsWideColumn(value) : kind.keeps(value);
        able.add(spelling);
      }
    }
    if (able.isEmpty()) {
      throw unreadable(field, text);
    }
    if (!isKept && Double.isInfinite(Double.parseDouble(first))) {
      throw refused(
          field,
          "is not a finite number; use --null '"
              + field.text()
              + "' to store NULL, or a column of type REAL, which has infinity");
    }
    if (!isKept) {
      throw refused(
          field,
          "has more digits than SQLite keeps in such a column; a column of type TEXT keeps all, and"
              + " --raw-values allows the loss");
    }
    if (able.size() < possible.size()) {
      possible = able;
      decisive = field;
    }
    if (isDoubtful && doubtful == null) {
      doubtful = field;
    }
    if (kind.isNumber()) {
      seeCurrency(field, text);
    }
  }

  /**
   * Like {@link #see}, narrows down the column's format from a field, but ignores an invalid value.
   * Used for rows that are not imported.
   */
  void seeIfReadable(CsvField field) {
    try {
      see(field);
    } catch (ImportException unreadable) {
      // An invalid value says nothing about the column's format.
    }
  }

  /**
   * Rejects a field whose currency differs from that of earlier fields, because only the amounts
   * are stored.
   */
  private void seeCurrency(CsvField field, String text) throws ImportException {
    String unit = NumberSpelling.unit(text);
    if (unit.isEmpty()) {
      return;
    }
    if (priced == null) {
      priced = field;
    } else if (!NumberSpelling.unit(content(priced)).equals(unit)) {
      throw refused(
          field,
          "has another currency than '"
              + priced.text()
              + "' in line "
              + priced.place().line()
              + "; a column of numbers cannot keep them apart. Import it into a column of type"
              + " TEXT");
    }
  }

  /**
   * Returns the command-line option, such as {@code --decimal ,}, for the only format that fits the
   * column's values. Returns an empty string if the values do not determine a format.
   */
  String shows() {
    return decisive != null && possible.size() == 1 ? possible.get(0).option() : "";
  }

  /**
   * Chooses the column's format after all values have been examined.
   *
   * @param shown the formats detected in any column of the file, from {@link #shows}
   * @param delimiter the file's field separator
   */
  void decide(Set<String> shown, char delimiter) throws ImportException {
    if (possible.size() == 1 || doubtful == null) {
      return;
    }
    List<Spelling> alike = possible.stream().filter(s -> shown.contains(s.option())).toList();
    if (alike.size() == 1) {
      possible = alike;
    } else if (!alike.isEmpty() || !isUsual(doubtful.text(), delimiter)) {
      throw refused(
          doubtful,
          "may be "
              + possible.stream()
                  .map(s -> s.read(content(doubtful)) + " (" + s.option() + ")")
                  .collect(Collectors.joining(" or ")));
    }
  }

  /**
   * Returns whether an ambiguous number may be read in English notation, with a decimal point and
   * commas between thousands. That holds for "1,234" in an integer column. It also holds for
   * "1.234" in other numeric columns, unless the file looks like a spreadsheet export: it has
   * currencies, or uses semicolons or tabs as separators.
   */
  private boolean isUsual(String text, char delimiter) {
    boolean hasComma = text.indexOf(',') >= 0;
    boolean byProgram = delimiter != ';' && delimiter != '\t' && priced == null;
    return kind == ColumnKind.WHOLE && hasComma
        || kind != ColumnKind.WHOLE && kind.isNumber() && !hasComma && byProgram;
  }

  /**
   * Converts a field to the value to insert.
   *
   * @return a string for SQLite to convert, a number, a byte array, or null
   */
  Object value(CsvField field) throws ImportException {
    String value = read(field);
    if (value == null
        || (kind != ColumnKind.BLOB && !kind.isNumber())
        || StoredTypeName.isWide(column.type())) {
      return value;
    }
    return kind == ColumnKind.BLOB ? HexFormat.of().parseHex(value) : ExactNumber.given(value);
  }

  private String read(CsvField field) throws ImportException {
    String text = content(field);
    String value = text == null ? null : possible.get(0).read(text);
    if (value == null && text != null) {
      throw unreadable(field, text);
    }
    return value;
  }

  /** Whether a field holds only a unit, as in a row of currencies below the header. */
  boolean isUnit(CsvField field) {
    return kind.isNumber() && NumberSpelling.isUnitAlone(field.text().strip());
  }

  /** Returns a field's numeric value, or null if the field is NULL or the column is not numeric. */
  BigDecimal number(CsvField field) throws ImportException {
    String value = kind.isNumber() ? read(field) : null;
    return value == null ? null : new BigDecimal(value);
  }

  /** How many values such as n/a became NULL. */
  long missing() {
    return missing;
  }

  /**
   * Returns a field's text, or null if the field stands for NULL. Surrounding spaces are removed,
   * except from blobs and, by default, from text columns.
   */
  private String content(CsvField field) {
    String text = field.text();
    if (text == null || text.equals(options.nullText())) {
      return null;
    }
    if (kind == ColumnKind.TEXT) {
      String trimmed = options.trim() ? text.strip() : text;
      return options.trim() && field.isBlank() ? null : trimmed;
    }
    if (kind == ColumnKind.BLOB) {
      return text;
    }
    String stripped = text.replace('\u00A0', ' ').strip();
    return stripped.isEmpty() || MISSING.contains(stripped.toLowerCase(Locale.ROOT))
        ? null
        : stripped;
  }

  private ImportException unreadable(CsvField field, String text) {
    boolean contradicts =
        decisive != null && spellings().stream().anyMatch(s -> s.read(text) != null);
    if (contradicts) {
      return refused(
          field,
          "is written in another way than '"
              + decisive.text()
              + "' in line "
              + decisive.place().line()
              + "; write both in the same form, or use --raw-values to store them as they are");
    }
    String advice =
        kind.isDate()
            ? "name its form, such as --date-format "
                + (text.matches("[0-9.,]+") && text.length() < 7 ? "serial" : "dd.MM.yy")
                + ", or use"
            : "use";
    return refused(
        field,
        "is not a "
            + kind.noun()
            + "; "
            + advice
            + " --null '"
            + field.text()
            + "' if it means NULL, --from-line or --to-line to skip the row, or --raw-values"
            + " to store it as it is");
  }

  private ImportException refused(CsvField field, String why) {
    return new ImportException(
        field.place()
            + ": '"
            + field.text()
            + "' for column "
            + column.name()
            + " ("
            + StoredTypeName.shown(column.type())
            + ") "
            + why);
  }

  /** Returns the candidate formats for the column's type, the most common format first. */
  private List<Spelling> spellings() {
    return switch (kind) {
      case WHOLE, NUMBER, REAL ->
          Arrays.stream(NumberSpelling.values())
              .filter(
                  s -> options.decimal() == null || s.option().endsWith(" " + options.decimal()))
              .map(Spelling.class::cast)
              .toList();
      case BOOLEAN -> List.of(new BooleanSpelling());
      case DATE, TIMESTAMP ->
          options.dateFormat() != null
              ? List.of(new DateParser(options.dateFormat(), kind == ColumnKind.DATE))
              : List.of(
                  new DateSpelling(false, kind == ColumnKind.DATE),
                  new DateSpelling(true, kind == ColumnKind.DATE));
      case TIME -> List.of(new TimeSpelling());
      case BLOB -> List.of(new HexSpelling());
      case TEXT -> List.of(Spelling.AS_WRITTEN);
    };
  }
}
