package dev.lockstep.sql.file;

import dev.lockstep.sql.runtime.connection.Connections;
import dev.lockstep.sql.runtime.failure.SqlErrors;
import dev.lockstep.sql.runtime.function.ReplacedFunctions;
import dev.lockstep.sql.runtime.function.StatementContext;
import dev.lockstep.sql.runtime.stored.StoredDefinition;
import dev.lockstep.sql.syntax.text.Words;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/**
 * Runs SQLite's integrity check on a database file that is not being written. Creates no side
 * files.
 *
 * <p>Two of SQLite's findings are no damage. The entries of {@link ComputedIndexes} are computed
 * anew for a new cluster. And an FTS4 table may be stale if the application maintains its content.
 */
public final class FileIntegrity {
  /** Where a file comes from, which decides what may be wrong with its {@link ComputedIndexes}. */
  public enum Origin {
    /** A node has written it, and a checksum shows that it is unchanged. */
    BACKUP,
    /** It may be a torn copy, so only the values of math functions may differ. */
    UNKNOWN
  }

  private static final Pattern EXTERNAL_CONTENT = Pattern.compile("(?i)\\bcontent\\s*=");

  private final Connection connection;
  private final int problemsMax;
  private final List<String> problems = new ArrayList<>();

  /** Parts of the findings that are no damage. Each ends with a space. */
  private final List<String> harmless = new ArrayList<>();

  private FileIntegrity(Connection connection, int problemsMax) {
    this.connection = connection;
    this.problemsMax = problemsMax;
  }

  /**
   * Returns the problems found; empty if the file is intact.
   *
   * @param problemsMax the most problems to report
   * @throws SQLException if SQLite cannot read the file at all
   */
  public static List<String> problems(Path file, Origin origin, int problemsMax)
      throws SQLException {
    StatementContext context = new StatementContext();
    context.begin(0, 0, 0);
    try (Connection connection = Connections.unchanging(file);
        ReplacedFunctions functions =
            ReplacedFunctions.register(
                connection, context, ReplacedFunctions.Session.OF_THE_CLIENT)) {
      return new FileIntegrity(connection, problemsMax).checkAll(origin);
    }
  }

  private List<String> checkAll(Origin origin) throws SQLException {
    List<StoredDefinition> tables = StoredDefinition.ofTypes(connection, "table");
    harmless.add("unable to validate the inverted index for FTS4 ");
    if (origin == Origin.BACKUP) {
      ComputedIndexes.names(connection).forEach(name -> harmless.add("index " + name + " "));
    } else {
      for (String name : ComputedIndexes.namesWithMath(connection)) {
        harmless.add("missing from index " + name + " ");
        harmless.add("index " + name + " stores an imprecise ");
      }
    }
    tables.stream()
        .filter(table -> EXTERNAL_CONTENT.matcher(table.sql()).find())
        .forEach(table -> harmless.add("FTS4 table main." + table.name() + " "));
    try {
      check(String.valueOf(Integer.MAX_VALUE));
    } catch (SQLException e) {
      if (!SqlErrors.classify(e).isStatementError()) {
        throw e;
      }
      // One virtual table that cannot be loaded fails the whole check.
      for (StoredDefinition table : tables) {
        if (!table.sql().startsWith("CREATE VIRTUAL")) {
          check(Words.string(table.name()));
        }
      }
    }
    return problems;
  }

  private void check(String limitOrTable) throws SQLException {
    try (Statement statement = connection.createStatement();
        ResultSet rows = statement.executeQuery("PRAGMA integrity_check(" + limitOrTable + ")")) {
      while (problems.size() < problemsMax && rows.next()) {
        rows.getString(1)
            .lines()
            .filter(this::isDamage)
            .limit(problemsMax - problems.size())
            .forEach(problems::add);
      }
    }
  }

  private boolean isDamage(String finding) {
    return !finding.equals("ok") && harmless.stream().noneMatch((finding + " ")::contains);
  }
}
