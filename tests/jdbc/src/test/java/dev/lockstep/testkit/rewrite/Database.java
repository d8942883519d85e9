package dev.lockstep.testkit.rewrite;

import dev.lockstep.sql.facts.rows.KeyRange;
import dev.lockstep.sql.facts.rows.Schema;
import dev.lockstep.sql.facts.rows.StatementRanges;
import dev.lockstep.sql.file.TableStatistics;
import dev.lockstep.sql.lower.rewrite.RewriteRule;
import dev.lockstep.sql.pipeline.StatementCompiler;
import dev.lockstep.sql.pipeline.TextAnalysis;
import dev.lockstep.sql.pipeline.statement.Analysis;
import dev.lockstep.sql.pipeline.statement.AnalyzedStatement;
import dev.lockstep.sql.runtime.connection.SqliteWriter;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.runtime.index.InvertedIndexes;
import dev.lockstep.sql.runtime.stored.SqlMode;
import dev.lockstep.sql.runtime.value.InvalidValueException;
import dev.lockstep.sql.runtime.value.TypedValues;
import dev.lockstep.sql.syntax.text.StatementKind;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.StringJoiner;
import java.util.TreeMap;
import org.sqlite.ProgressHandler;

/** A database in the standard mode without a node, which translates with and without the rules. */
final class Database implements AutoCloseable {
  /**
   * What a statement has done.
   *
   * @param chosen the translation that has run
   * @param steps the instructions that SQLite has run
   */
  record Outcome(List<String> labels, List<String> rows, AnalyzedStatement chosen, long steps) {}

  private final SqliteWriter writer;
  private final Map<Set<RewriteRule>, StatementCompiler> compilers = new HashMap<>();
  private long steps;

  Database(Path file) throws SQLException {
    writer = SqliteWriter.open(file);
    writer.offerSequences();
    writer.offerAllFunctions();
    writer.offerFeedFunctions();
    writer.beginStatement(0, 0, 0);
    SqlMode.markStandard(writer.connection());
    writer.control("BEGIN");
  }

  void setZone(ZoneId zone) throws SQLException {
    writer.setZone(
        zone.equals(ZoneOffset.UTC)
            ? null
            : second -> zone.getRules().getOffset(Instant.ofEpochSecond(second)).getTotalSeconds());
  }

  /** Runs a statement, and keeps its changes. */
  void run(String sql, Object... values)
      throws StatementException, SQLException, InvalidValueException {
    for (AnalyzedStatement statement : analyze(sql, Set.of()).statements()) {
      execute(statement.sql(), converted(statement, values), new ArrayList<>());
      if (statement.kind() == StatementKind.DDL) {
        new InvertedIndexes(writer).reconcile();
        compilers.clear();
      }
    }
  }

  /** Runs a statement without some rules, and takes its changes back. */
  Outcome attempt(Set<RewriteRule> disabled, String sql, Object... values)
      throws StatementException, SQLException, InvalidValueException {
    AnalyzedStatement general = analyze(sql, disabled).statements().get(0);
    Object[] row = converted(general, values);
    AnalyzedStatement chosen = general.chosenFor(List.<Object[]>of(row), /* isStep= */ false);
    List<String> labels = new ArrayList<>();
    writer.control("SAVEPOINT attempt");
    steps = 0;
    ProgressHandler.setHandler(writer.connection(), 10, new StepCounter());
    try {
      List<String> rows = execute(chosen.sql(), row, labels);
      return new Outcome(labels, rows, chosen, steps);
    } finally {
      ProgressHandler.clearHandler(writer.connection());
      writer.control("ROLLBACK TO attempt");
      writer.control("RELEASE attempt");
    }
  }

  /** Returns the SQL that runs for a statement without parameters in a transaction. */
  String asStep(String sql) throws StatementException, SQLException {
    AnalyzedStatement general = analyze(sql, Set.of()).statements().get(0);
    return general.chosenFor(List.<Object[]>of(new Object[0]), /* isStep= */ true).sql();
  }

  /** Returns the steps of SQLite's plan for a lowered statement. */
  List<String> plan(String sql) throws SQLException {
    return execute("EXPLAIN QUERY PLAN " + sql, new Object[0], new ArrayList<>()).stream()
        .map(row -> row.substring(row.lastIndexOf(" | ") + 3))
        .toList();
  }

  /** Stores statistics by which a table without an index is large. */
  void pretendLarge(String table) throws SQLException {
    TableStatistics large =
        new TableStatistics(table, new TreeMap<>(Map.of("", List.of(100_000L))));
    for (String sql : large.definitions()) {
      execute(sql, new Object[0], new ArrayList<>());
    }
    compilers.clear();
  }

  /** Returns the key ranges that a lowered statement reads. */
  List<KeyRange> reads(String sql, Object... values) throws SQLException {
    return StatementRanges.of(sql, new Schema(writer.connection()))
        .reads(List.<Object[]>of(values));
  }

  private final class StepCounter extends ProgressHandler {
    @Override
    protected int progress() {
      steps += 10;
      return 0;
    }
  }

  private Analysis analyze(String sql, Set<RewriteRule> disabled)
      throws StatementException, SQLException {
    if (!compilers.containsKey(disabled)) {
      compilers.put(disabled, new StatementCompiler(writer.connection()).without(disabled));
    }
    return TextAnalysis.of(sql, writer.connection(), compilers.get(disabled));
  }

  private static Object[] converted(AnalyzedStatement statement, Object[] values)
      throws InvalidValueException {
    return TypedValues.convertRow(values, statement.mode().checks(), statement.mode().parameters());
  }

  private List<String> execute(String sql, Object[] values, List<String> labels)
      throws SQLException {
    try (PreparedStatement statement = writer.connection().prepareStatement(sql)) {
      for (int i = 0; i < values.length; i++) {
        statement.setObject(i + 1, values[i]);
      }
      if (!statement.execute()) {
        return List.of();
      }
      ResultSet result = statement.getResultSet();
      for (int i = 1; i <= result.getMetaData().getColumnCount(); i++) {
        labels.add(result.getMetaData().getColumnLabel(i));
      }
      return rowsOf(result);
    }
  }

  static List<String> rowsOf(ResultSet result) throws SQLException {
    List<String> rows = new ArrayList<>();
    while (result.next()) {
      StringJoiner row = new StringJoiner(" | ");
      for (int i = 1; i <= result.getMetaData().getColumnCount(); i++) {
        Object value = result.getObject(i);
        // SQLite may hold a whole decimal as an integer or as a REAL.
        row.add(
            value instanceof Double real
                ? BigDecimal.valueOf(real).stripTrailingZeros().toPlainString()
                : String.valueOf(value));
      }
      rows.add(row.toString());
    }
    return rows;
  }

  @Override
  public void close() throws SQLException {
    writer.close();
  }
}
