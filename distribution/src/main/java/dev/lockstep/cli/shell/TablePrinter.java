package dev.lockstep.cli.shell;

import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.List;
import org.jline.utils.AttributedString;

/**
 * Prints rows as an aligned table. Rows are buffered to compute column widths; a long result is
 * printed in chunks, and columns may widen between chunks.
 */
final class TablePrinter implements RowPrinter {
  private static final int ROWS_KEPT_MAX = 1_000;

  private final PrintWriter out;
  private final List<List<Object>> kept = new ArrayList<>();
  private List<String> names = List.of();
  private int[] widths = {};
  private boolean begun;

  TablePrinter(PrintWriter out) {
    this.out = out;
  }

  @Override
  public void columns(List<String> given) {
    names = given.stream().map(ValueTexts::shown).toList();
    widths = names.stream().mapToInt(TablePrinter::width).toArray();
  }

  @Override
  public void row(List<Object> values) {
    kept.add(values);
    if (kept.size() == ROWS_KEPT_MAX) {
      printKept();
    }
  }

  @Override
  public void end() {
    printKept();
  }

  private void printKept() {
    List<List<String>> texts =
        kept.stream().map(row -> row.stream().map(ValueTexts::shown).toList()).toList();
    for (List<String> row : texts) {
      for (int i = 0; i < widths.length; i++) {
        widths[i] = Math.max(widths[i], width(row.get(i)));
      }
    }
    if (!begun) {
      begun = true;
      printHeader();
    }
    for (int row = 0; row < texts.size(); row++) {
      StringBuilder line = new StringBuilder();
      for (int i = 0; i < widths.length; i++) {
        boolean right = RowPrinter.isNumber(kept.get(row).get(i));
        cell(line, i, texts.get(row).get(i), right);
      }
      out.println(line.toString().stripTrailing());
    }
    kept.clear();
  }

  private void printHeader() {
    StringBuilder header = new StringBuilder();
    StringBuilder ruler = new StringBuilder();
    for (int i = 0; i < widths.length; i++) {
      cell(header, i, names.get(i), false);
      ruler.append(i == 0 ? "" : "+").append("-".repeat(widths[i] + (i == 0 ? 1 : 2)));
    }
    out.println(header.toString().stripTrailing());
    out.println(ruler.substring(0, ruler.length() - 1));
  }

  private void cell(StringBuilder line, int column, String text, boolean right) {
    String blanks = " ".repeat(widths[column] - width(text));
    line.append(column == 0 ? "" : " | ");
    line.append(right ? blanks + text : text + blanks);
  }

  /** Returns the display width in terminal columns; a character may take zero, one or two. */
  private static int width(String text) {
    return new AttributedString(text).columnLength();
  }
}
