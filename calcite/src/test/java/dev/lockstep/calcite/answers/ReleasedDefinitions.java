package dev.lockstep.calcite.answers;

import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.runtime.failure.SqlErrors;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Runs the statements of {@code definitions-0.3.0.txt}, which holds what that release made of them:
 * the SQL that it stored for a definition, the conditions that an index served, and rows.
 *
 * <p>To add a case, add its statement, and run this in the module's directory:
 *
 * <pre>
 * src/test/resources/answers/record RELEASE ReleasedDefinitions
 * </pre>
 */
final class ReleasedDefinitions {
  static final Path RECORD = Path.of("src/test/resources/answers/definitions-0.3.0.txt");

  private static final String STORES = "stores: ";

  /** An index of this form is probed and dropped, so that no other one can serve in its place. */
  private static final Pattern PROBED_INDEX =
      Pattern.compile("CREATE INDEX i ON (\\w+) \\((\\(.*\\))\\)(?: WHERE (.*))?");

  /** Conditions on an indexed expression {@code x}. */
  private static final List<String> PROBES = List.of("x = ?", "x IS NULL");

  private final Database database;

  ReleasedDefinitions(Database database) {
    this.database = database;
  }

  public static void main(String[] arguments) throws Exception {
    List<String> lines = new ArrayList<>();
    try (Database database = new Database(Path.of(arguments[0], "definitions.db"), true)) {
      for (String line : Files.readAllLines(RECORD)) {
        if (line.isEmpty() || line.startsWith("--")) {
          lines.add(line);
        } else if (!line.startsWith(" ")) {
          lines.add(line);
          for (String fact : new ReleasedDefinitions(database).run(line, null)) {
            lines.add("  " + fact);
          }
        }
      }
    }
    Files.write(RECORD, lines);
  }

  /** Reads statements, each with the indented facts below it. */
  static Map<String, List<String>> read(Path file) throws IOException {
    Map<String, List<String>> cases = new LinkedHashMap<>();
    List<String> facts = new ArrayList<>();
    for (String line : Files.readAllLines(file)) {
      if (line.startsWith("  ")) {
        facts.add(line.substring(2));
      } else if (!line.isEmpty() && !line.startsWith("--")) {
        facts = new ArrayList<>();
        if (cases.put(line, facts) != null) {
          throw new IllegalArgumentException("twice in " + file + ": " + line);
        }
      }
    }
    return cases;
  }

  /**
   * Returns the facts of a statement.
   *
   * @param released the release's facts, or null to record them. A definition is stored as they
   *     say, so that later statements meet the release's file
   */
  List<String> run(String sql, List<String> released) throws SQLException {
    List<String> facts = new ArrayList<>();
    try {
      if (sql.startsWith("SELECT")) {
        facts.add("rows: " + database.query(sql).toString().replace("\n", "\\n"));
      } else if (sql.startsWith("CREATE")) {
        database.translate(sql).forEach(each -> facts.add(STORES + each.replace("\n", "\\n")));
      } else {
        database.run(sql);
      }
    } catch (StatementException e) {
      facts.add("fails: " + e.error().sqlState());
    } catch (SQLException e) {
      facts.add("fails: " + SqlErrors.classify(e).error().sqlState());
    }
    List<String> stored =
        (released == null ? facts : released)
            .stream().filter(fact -> fact.startsWith(STORES)).toList();
    for (String fact : stored) {
      database.apply(fact.substring(STORES.length()).replace("\\n", "\n"));
    }
    Matcher index = PROBED_INDEX.matcher(sql);
    if (index.matches() && !stored.isEmpty()) {
      facts.add("serves: " + served(index.group(1), index.group(2), index.group(3)));
      database.apply("DROP INDEX i");
    }
    return facts;
  }

  private String served(String table, String expression, String predicate) throws SQLException {
    List<String> served = new ArrayList<>();
    for (String probe : PROBES) {
      String condition =
          probe.replace("x", expression) + (predicate == null ? "" : " AND " + predicate);
      if (searchesIndex("SELECT id FROM " + table + " WHERE " + condition)) {
        served.add(probe);
      }
    }
    return served.isEmpty() ? "nothing" : String.join(", ", served);
  }

  private boolean searchesIndex(String query) throws SQLException {
    try {
      return database.plan(query).stream().anyMatch(step -> step.matches(".*SEARCH.* INDEX i .*"));
    } catch (StatementException refused) {
      return false;
    }
  }
}
