package dev.lockstep.cli.shell;

import java.io.PrintWriter;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Prints rows as RFC 4180 CSV, but with the platform's line separator. */
final class CsvPrinter implements RowPrinter {
  /**
   * A spreadsheet treats a field as a formula if it starts with one of these characters. The last
   * four are Unicode full-width variants.
   */
  private static final String FORMULA_BEGINS = "=+-@\t\r＝＋－＠";

  private static final Pattern NUMBER = Pattern.compile("[-+]?[0-9.,]+");

  private final PrintWriter out;
  private final boolean forSpreadsheets;

  /**
   * Creates a printer.
   *
   * @param forSpreadsheets whether to write a byte order mark and prefix formula-like text with an
   *     apostrophe
   */
  CsvPrinter(PrintWriter out, boolean forSpreadsheets) {
    this.out = out;
    this.forSpreadsheets = forSpreadsheets;
  }

  @Override
  public void columns(List<String> names) {
    if (forSpreadsheets) {
      out.print('\uFEFF');
    }
    row(List.copyOf(names));
  }

  @Override
  public void row(List<Object> values) {
    out.println(values.stream().map(this::cell).collect(Collectors.joining(",")));
  }

  /** Formats one field. NULL is an empty field, whereas the empty string is quoted. */
  private String cell(Object value) {
    if (value == null) {
      return "";
    }
    String whole = ValueTexts.whole(value);
    String text = forSpreadsheets && isFormula(value) ? "'" + whole : whole;
    boolean quoted =
        text.isEmpty()
            || text.chars().anyMatch(c -> c == ',' || c == '"' || c == '\n' || c == '\r')
            || Character.isWhitespace(text.charAt(0))
            || Character.isWhitespace(text.charAt(text.length() - 1));
    return quoted ? '"' + text.replace("\"", "\"\"") + '"' : text;
  }

  private static boolean isFormula(Object value) {
    return value instanceof String text
        && !text.isEmpty()
        && FORMULA_BEGINS.indexOf(text.charAt(0)) >= 0
        && !NUMBER.matcher(text).matches();
  }

  @Override
  public void end() {}
}
