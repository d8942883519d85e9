package dev.lockstep.calcite.answers;

import dev.lockstep.sql.runtime.error.StatementException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Puts the statements of {@code statements.sql} to the SQL layer in both modes. After adding a
 * statement, record the release's answers again. Run this in the module's directory:
 *
 * <pre>
 * src/test/resources/answers/record RELEASE Answers
 * </pre>
 */
final class Answers {
  static final Path FILES = Path.of("src/test/resources/answers");
  static final Path OF_RELEASE = FILES.resolve("0.5.0.txt");

  private Answers() {}

  public static void main(String[] arguments) throws Exception {
    Files.writeString(OF_RELEASE, String.join("\n\n", of(Path.of(arguments[0])).values()) + "\n");
  }

  /** Returns a paragraph for each statement: the statement, followed by its facts. */
  static Map<String, String> of(Path directory)
      throws IOException, StatementException, SQLException {
    try (Database sqlite = new Database(directory.resolve("sqlite.db"), false);
        Database standard = new Database(directory.resolve("standard.db"), true)) {
      for (String sql : statementsOf("schema.sql")) {
        sqlite.run(sql);
        standard.run(sql);
      }
      Map<String, String> answers = new LinkedHashMap<>();
      for (String sql : statementsOf("statements.sql")) {
        answers.put(sql, paragraph(sql, sqlite.answer(sql), standard.answer(sql)));
      }
      return answers;
    }
  }

  /** Merges the facts of both modes like a diff, which keeps the order of each. */
  static String paragraph(String sql, List<String> sqlite, List<String> standard) {
    StringBuilder text = new StringBuilder(sql);
    List<String> rest = standard;
    for (String fact : sqlite) {
      int same = rest.indexOf(fact);
      rest.subList(0, Math.max(same, 0)).forEach(own -> text.append("\n  standard ").append(own));
      text.append(same < 0 ? "\n  sqlite   " : "\n  both     ").append(fact);
      rest = rest.subList(same + 1, rest.size());
    }
    rest.forEach(own -> text.append("\n  standard ").append(own));
    return text.toString();
  }

  static List<String> statementsOf(String file) throws IOException {
    return Files.readAllLines(FILES.resolve(file)).stream()
        .filter(line -> !line.isBlank() && !line.startsWith("--"))
        .toList();
  }
}
