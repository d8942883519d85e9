package dev.lockstep.cli.shell;

import java.io.PrintWriter;
import java.util.List;

/** Prints each value of a row on its own line. */
final class RecordPrinter implements RowPrinter {
  private final PrintWriter out;
  private List<String> names = List.of();
  private long rows;

  RecordPrinter(PrintWriter out) {
    this.out = out;
  }

  @Override
  public void columns(List<String> given) {
    int width = given.stream().mapToInt(String::length).max().orElse(0);
    names =
        given.stream()
            .map(name -> ValueTexts.shown(name) + " ".repeat(width - name.length()))
            .toList();
  }

  @Override
  public void row(List<Object> values) {
    rows++;
    out.println("--- row " + rows);
    for (int i = 0; i < values.size(); i++) {
      out.println(names.get(i) + " | " + ValueTexts.shown(values.get(i)));
    }
  }

  @Override
  public void end() {}
}
