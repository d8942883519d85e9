package dev.lockstep.sql.file;

import dev.lockstep.sql.facts.bytecode.Program;
import dev.lockstep.sql.runtime.failure.SqlErrors;
import dev.lockstep.sql.runtime.function.DateFunction;
import dev.lockstep.sql.runtime.stored.StoredDefinition;
import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.syntax.text.SqlToken;
import dev.lockstep.sql.syntax.text.Words;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Finds a stored {@code 'now'} that an index reads as a date. Its entry would change with the
 * clock, which corrupts the index. Valid until the schema changes.
 *
 * <p>Unlike SQLite's own date functions, their replacements cannot tell that an index calls them.
 * So the table is scanned after a write in which such a function got {@code 'now'}, unless a call
 * like {@code date('now')} in the write or anywhere in the schema explains that. Beside such a
 * call, a computed {@code 'now'} is missed.
 */
public final class IndexedDates {

  private static final String SCAN =
      "SELECT 1 FROM main.%1$s NOT INDEXED WHERE (%2$s) AND (%3$s LIKE 'now' OR %3$s LIKE 'subsec'"
          + " OR %3$s LIKE 'subsecond') LIMIT 1";

  private record Scan(DateFunction function, String table, String query) {}

  /** An argument of a date function; its time value if {@code isTime}. */
  private record Argument(DateFunction function, String sql, boolean isTime, boolean isNow) {}

  private final Connection connection;
  private final Set<Scan> scans = new LinkedHashSet<>();

  /** The functions that a default, trigger or view calls with the literal {@code 'now'}. */
  private final Set<DateFunction> explainedBySchema = EnumSet.noneOf(DateFunction.class);

  public IndexedDates(Connection connection) throws SQLException {
    this.connection = connection;
    for (IndexedExpression indexed : IndexedExpression.readAll(connection)) {
      for (Argument time : timeValues(indexed.words()).toList()) {
        String text = "CAST(" + time.sql() + " AS TEXT)";
        String query = SCAN.formatted(SqlNames.quoted(indexed.table()), indexed.condition(), text);
        scans.add(new Scan(time.function(), indexed.table(), query));
      }
    }
    if (!scans.isEmpty()) {
      for (StoredDefinition each :
          StoredDefinition.ofTypes(connection, "table", "trigger", "view")) {
        explainedBySchema.addAll(callsWithNow(Words.of(each.sql())));
      }
    }
  }

  /**
   * Returns a table in which an index reads {@code 'now'} after a write, or null.
   *
   * @param clockReaders the functions that got {@code 'now'} during that write
   */
  public String tableWithNow(
      String sql, List<Object[]> parameterRows, Set<DateFunction> clockReaders)
      throws SQLException {
    List<Scan> affected =
        scans.stream().filter(scan -> clockReaders.contains(scan.function())).toList();
    if (affected.isEmpty()) {
      return null;
    }
    Words write = Words.of(sql);
    Set<DateFunction> explained = explained(write, parameterRows);
    for (Scan scan : affected) {
      if (!explained.contains(scan.function())
          && mayChange(write, scan.table())
          && findsRow(scan.query())) {
        return scan.table();
      }
    }
    return null;
  }

  private Set<DateFunction> explained(Words write, List<Object[]> parameterRows) {
    long literals = IntStream.range(0, write.size()).filter(i -> isNow(write, i)).count();
    if (write.isOneOf(0, "CREATE", "ALTER")
        || literals > arguments(write).stream().filter(Argument::isNow).count()
        || parameterRows.stream().flatMap(Arrays::stream).anyMatch(DateFunction::isPresent)) {
      return Set.of();
    }
    Set<DateFunction> explained = EnumSet.copyOf(explainedBySchema);
    explained.addAll(callsWithNow(write));
    return explained;
  }

  private boolean mayChange(Words write, String table) throws SQLException {
    if (write.isOneOf(0, "CREATE", "ALTER", "DROP")) {
      // DDL that has run may no longer compile. DROP TABLE can cascade to any table.
      return write.are(0, "DROP")
          || IntStream.range(0, write.size())
              .anyMatch(i -> SqlNames.same(table, write.unquoted(i)));
    }
    String root = "SELECT rootpage FROM main.sqlite_schema WHERE type = 'table' AND name = ";
    try (Statement statement = connection.createStatement();
        ResultSet row = statement.executeQuery(root + Words.string(table))) {
      return row.next() && Program.explain(connection, write.sql()).writes(Set.of(row.getInt(1)));
    }
  }

  private boolean findsRow(String query) throws SQLException {
    try (Statement statement = connection.createStatement();
        ResultSet rows = statement.executeQuery(query)) {
      return rows.next();
    } catch (SQLException e) {
      if (!SqlErrors.classify(e).isStatementError()) {
        throw e;
      }
      // The index evaluates this argument only under a CASE.
      return false;
    }
  }

  private static List<DateFunction> callsWithNow(Words words) {
    return timeValues(words).filter(Argument::isNow).map(Argument::function).toList();
  }

  private static Stream<Argument> timeValues(Words words) {
    return arguments(words).stream().filter(Argument::isTime);
  }

  private static List<Argument> arguments(Words words) {
    List<Argument> values = new ArrayList<>();
    for (int open = 1; open < words.size(); open++) {
      DateFunction function =
          words.isSymbol(open, '(') ? DateFunction.named(words.unquoted(open - 1)) : null;
      List<Words.Range> arguments =
          function == null ? List.of() : words.items(open + 1, words.close(open));
      for (int i = 0; i < arguments.size(); i++) {
        Words.Range argument = arguments.get(i);

        boolean isNow = argument.size() == 1 && isNow(words, argument.begin());
        values.add(new Argument(function, words.text(argument), function.takesTime(i), isNow));
      }
    }
    return values;
  }

  private static boolean isNow(Words words, int index) {
    return words.tokens().get(index).type() != SqlToken.Type.WORD
        && DateFunction.isPresent(words.unquoted(index));
  }
}
