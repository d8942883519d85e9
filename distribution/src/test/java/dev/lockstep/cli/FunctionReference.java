package dev.lockstep.cli;

import dev.lockstep.sql.type.function.FunctionTable;
import dev.lockstep.sql.type.function.SqlFunction;
import dev.lockstep.sql.type.function.SqlFunction.Portability;
import dev.lockstep.sql.type.function.SqlFunction.Volatility;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/** Writes the tables of {@code docs/reference/FUNCTIONS.md} from the function table. */
final class FunctionReference {
  private FunctionReference() {}

  static String exampleTable() {
    return "```sql\nCREATE TABLE item (\n  "
        + FunctionTable.EXAMPLE_COLUMNS.replace(", ", ",\n  ")
        + "\n);\n```";
  }

  static String sections(FunctionResults results) {
    StringBuilder page = new StringBuilder();
    for (FunctionTable.Section section : FunctionTable.SECTIONS) {
      page.append("\n## ").append(section.title()).append("\n\n");
      page.append(GeneratedPage.header("function", "result", "meaning", "example", "notes"));
      section.functions().forEach(function -> page.append(row(function, results)));
    }
    return page.toString();
  }

  private static String row(SqlFunction function, FunctionResults results) {
    String synonyms =
        function.names().stream()
            .skip(1)
            .map(name -> ", `" + name + "`")
            .collect(Collectors.joining());
    return GeneratedPage.row(
        "`" + function.name() + "(" + function.parameters() + ")`" + synonyms,
        results.of(function),
        function.description(),
        "`" + function.examples().get(0) + "`",
        notes(function));
  }

  private static String notes(SqlFunction function) {
    List<String> notes = new ArrayList<>();
    if (function.volatility() != Volatility.IMMUTABLE) {
      notes.add(function.isVolatile() ? "volatile" : "stable");
    } else if (function.kind() == SqlFunction.Kind.SCALAR && !function.isIndexable()) {
      notes.add("no index");
    }
    if (function.portability() != Portability.PORTABLE) {
      notes.add(
          function.portability() == Portability.NODES_ONLY ? "needs a node" : "may need a node");
    }
    return String.join(", ", notes);
  }
}
