package dev.lockstep.sql;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * The tables of {@code docs/internals/DETERMINISM.md}, and the functions of SQLite that need
 * nothing.
 */
public final class DeterminismTables {
  private static final Path PAGE = Path.of("..", "docs", "internals", "DETERMINISM.md");
  private static final Path OTHERS = Path.of("src/test/resources/deterministic-functions.md");

  private DeterminismTables() {}

  /** A function with one number of arguments, as SQLite's list of functions gives it. */
  public record Function(String name, int arguments, List<String> cells) {
    public String key() {
      return name + " " + arguments;
    }
  }

  /** The functions of such a table, which are written as {@code name/1,2}. */
  public static List<Function> functions(String firstHeader) throws IOException {
    List<Function> functions = new ArrayList<>();
    for (List<String> cells : rows(firstHeader)) {
      String function = cells.get(0);
      int slash = function.lastIndexOf('/');
      for (String arguments : function.substring(slash + 1).split(",")) {
        functions.add(new Function(function.substring(0, slash), count(arguments), cells));
      }
    }
    return functions;
  }

  /** SQLite writes -1 for any number, -3 for one or more, -4 for two or more. */
  private static int count(String arguments) {
    if (!arguments.endsWith("+")) {
      return Integer.parseInt(arguments);
    }
    int atLeast = Integer.parseInt(arguments.substring(0, arguments.length() - 1));
    return atLeast == 0 ? -1 : -2 - atLeast;
  }

  /**
   * The cells of the rows of the table whose header begins with the given cell. A row whose first
   * cell has several names stands for as many rows.
   */
  public static List<List<String>> rows(String firstHeader) throws IOException {
    List<List<String>> rows = new ArrayList<>();
    boolean inside = false;
    List<String> lines = new ArrayList<>(Files.readAllLines(PAGE));
    lines.addAll(Files.readAllLines(OTHERS));
    for (String line : lines) {
      if (line.startsWith("| " + firstHeader + " |")) {
        inside = true;
      } else if (!line.startsWith("|")) {
        inside = false;
      } else if (inside && !line.startsWith("|---")) {
        List<String> cells = cells(line);
        for (String name : cells.get(0).split(", ")) {
          List<String> row = new ArrayList<>(cells);
          row.set(0, name);
          rows.add(row);
        }
      }
    }
    return rows;
  }

  private static List<String> cells(String line) {
    List<String> cells = new ArrayList<>();
    for (String cell : line.substring(1, line.length() - 1).split("\\|")) {
      cells.add(cell.strip().replace("`", ""));
    }
    return cells;
  }
}
