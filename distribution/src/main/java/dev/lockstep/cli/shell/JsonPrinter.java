package dev.lockstep.cli.shell;

import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.List;

/**
 * Prints rows as a JSON array of objects. Numbers and booleans are unquoted; blobs are hex strings.
 */
final class JsonPrinter implements RowPrinter {
  private final PrintWriter out;
  private List<String> names = List.of();
  private boolean begun;

  JsonPrinter(PrintWriter out) {
    this.out = out;
  }

  @Override
  public void columns(List<String> given) {
    names = given.stream().map(JsonPrinter::text).toList();
    out.print("[");
  }

  @Override
  public void row(List<Object> values) {
    List<String> members = new ArrayList<>();
    for (int i = 0; i < values.size(); i++) {
      members.add(names.get(i) + ":" + value(values.get(i)));
    }
    out.print((begun ? ",\n" : "") + "{" + String.join(",", members) + "}");
    begun = true;
  }

  @Override
  public boolean isTyped() {
    return true;
  }

  @Override
  public void end() {
    out.println("]");
  }

  private static String value(Object value) {
    if (value == null) {
      return "null";
    }
    return RowPrinter.isNumber(value) || value instanceof Boolean
        ? ValueTexts.whole(value)
        : text(ValueTexts.whole(value));
  }

  static String text(String text) {
    StringBuilder json = new StringBuilder(text.length() + 2).append('"');
    text.chars()
        .forEach(character -> {
          switch (character) {
            case '"' -> json.append("\\\"");
            case '\\' -> json.append("\\\\");
            case '\n' -> json.append("\\n");
            case '\r' -> json.append("\\r");
            case '\t' -> json.append("\\t");
            default -> {
              if (character < ' ' || character == 0x7f) {
                json.append("\\u%04x".formatted(character));
              } else {
                json.append((char) character);
              }
            }
          }
        });
    return json.append('"').toString();
  }
}
