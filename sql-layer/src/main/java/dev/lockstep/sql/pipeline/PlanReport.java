package dev.lockstep.sql.pipeline;

import dev.lockstep.sql.catalog.ClientDialect;
import dev.lockstep.sql.lower.rewrite.RewriteRule;
import dev.lockstep.sql.pipeline.explain.IndexHints;
import dev.lockstep.sql.pipeline.explain.PlanNames;
import dev.lockstep.sql.pipeline.explain.PlanStep;
import dev.lockstep.sql.pipeline.explain.PlanWords;
import dev.lockstep.sql.pipeline.statement.AnalyzedStatement;
import dev.lockstep.sql.pipeline.statement.PlanRequest;
import dev.lockstep.sql.runtime.connection.QueryMemory;
import dev.lockstep.sql.runtime.connection.SqliteReader;
import dev.lockstep.sql.runtime.connection.Stepping;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.runtime.failure.SqlErrors;
import dev.lockstep.sql.syntax.text.Words;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** Makes the answer of EXPLAIN and EXPLAIN ANALYZE, on the connection that would run the query. */
public final class PlanReport implements AutoCloseable {
  private static final int LINE_CHARACTERS_MAX = 8_192;
  private static final int LINES_MAX = 2_000;

  private final Connection connection;
  private final String sql;
  private final AnalyzedStatement explaining;
  private final Object[] parameters;
  private final ClientDialect dialect;
  private final List<String> lines = new ArrayList<>();

  /** The schema on which indexes are tried; null until the first trial. */
  private SchemaCopy copy;

  private PlanReport(
      Connection connection, String sql, Object[] parameters, AnalyzedStatement explaining) {
    this.explaining = explaining;
    this.dialect = explaining.planRequest().dialect();
    this.connection = connection;
    this.sql = sql;
    this.parameters = parameters;
  }

  /**
   * Plans a statement, runs it if asked to, and returns a query whose rows are the report's lines.
   *
   * @param explaining a statement that has a {@link PlanRequest}
   * @param notes lines to add at the end
   */
  public static String query(
      SqliteReader reader,
      QueryMemory room,
      AnalyzedStatement explaining,
      Object[] parameters,
      List<String> notes)
      throws SQLException {
    String sql = explaining.sql().substring(PlanRequest.PREFIX.length());
    PlanRequest request = explaining.planRequest();
    try (PlanReport report = new PlanReport(reader.connection(), sql, parameters, explaining)) {
      List<PlanStep> steps = PlanStep.of(reader.connection(), sql, parameters);
      PlanNames names = new PlanNames(reader.connection(), request.tables());
      report.lines.addAll(PlanWords.of(steps, names).stream().limit(LINES_MAX).toList());
      if (request.verbose()) {
        for (RewriteRule rule : new TreeSet<>(explaining.mode().rules())) {
          report.lines.add("Rule " + rule.label() + ": " + rule.description());
        }
        report.lines.add("SQL: " + sql);
      }
      if (request.runs()) {
        report.lines.addAll(reader.within(room, List.of(sql), report::run));
      }
      for (String hint : new IndexHints(reader.connection(), names, report::planWith).of(steps)) {
        report.lines.add("Hint: " + hint);
      }
      report.lines.addAll(notes);
      return report.asQuery();
    }
  }

  private List<String> run() throws SQLException {
    try (PreparedStatement query = connection.prepareStatement(sql)) {
      long start = System.nanoTime();
      long rows = 0;
      try {
        for (boolean on = Stepping.start(query, parameters); on; on = Stepping.next(query)) {
          rows++;
        }
      } finally {
        Stepping.reset(query);
      }
      double millis = (System.nanoTime() - start) / 1e6;
      return List.of(
          "Rows: " + rows, String.format(Locale.ROOT, "Execution Time: %.3f ms", millis));
    }
  }

  private List<PlanStep> planWith(List<String> definitions) throws SQLException {
    if (copy == null) {
      copy = SchemaCopy.of(connection);
      copy.list();
    }
    copy.execute("BEGIN");
    try {
      for (String definition : definitions) {
        for (AnalyzedStatement each :
            TextAnalysis.of(definition, copy.connection(), copy.compiler(dialect)).statements()) {
          copy.execute(each.sql());
        }
      }
      return PlanStep.of(copy.connection(), translatedOnCopy(), parameters);
    } catch (StatementException refused) {
      return null;
    } catch (SQLException e) {
      if (!SqlErrors.classify(e).isStatementError()) {
        throw e;
      }
      return null;
    } finally {
      copy.execute("ROLLBACK");
    }
  }

  /** The rewrite rules depend on the indexes, so a trial needs its own translation. */
  private String translatedOnCopy() throws StatementException, SQLException {
    String original = explaining.mode().originalSql();
    return original == null
        ? sql
        : TextAnalysis.of(original, copy.connection(), copy.compiler(dialect))
            .statements()
            .get(0)
            .chosenFor(List.<Object[]>of(parameters))
            .sql()
            .substring(PlanRequest.PREFIX.length());
  }

  private String asQuery() {
    return lines.stream()
        .map(
            line ->
                line.length() > LINE_CHARACTERS_MAX
                    ? line.substring(0, LINE_CHARACTERS_MAX) + "…"
                    : line)
        .map(line -> "(" + Words.string(line) + ")")
        .collect(
            Collectors.joining(
                ", ", "SELECT column1 AS \"" + PlanRequest.LABEL + "\" FROM (VALUES ", ")"));
  }

  @Override
  public void close() throws SQLException {
    if (copy != null) {
      copy.close();
    }
  }
}
