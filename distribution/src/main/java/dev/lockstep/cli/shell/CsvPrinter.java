package dev.lockstep.cli.shell;

import java.io.PrintWriter;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Rows as of RFC 4180, but that lines end as those of the system's other files. */
final class CsvPrinter implements RowPrinter {
  /** Spreadsheets take texts for formulas that begin so, also with letters of full width. */
  private static final String FORMULA_BEGINS = "=+-@\t\r＝＋－＠";

  private static final Pattern NUMBER = Pattern.compile("[-+]?[0-9.,]+");

  private final PrintWriter out;
  private final boolean forSpreadsheets;

  /**
   * @param forSpreadsheets whether the file says that it is in UTF-8, and an apostrophe stands
   *     before texts that would be formulas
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

  /** NULL is nothing between two commas; the empty text has quotes. */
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
