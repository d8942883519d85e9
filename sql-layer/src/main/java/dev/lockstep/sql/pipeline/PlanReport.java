package dev.lockstep.sql.pipeline;

import dev.lockstep.sql.catalog.ClientOptions;
import dev.lockstep.sql.lower.rewrite.RewriteRule;
import dev.lockstep.sql.pipeline.explain.IndexHints;
import dev.lockstep.sql.pipeline.explain.PlanDocument;
import dev.lockstep.sql.pipeline.explain.PlanNames;
import dev.lockstep.sql.pipeline.explain.PlanNode;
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
import java.math.BigDecimal;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Makes the answer of EXPLAIN and EXPLAIN ANALYZE, on the connection that would run the query. */
public final class PlanReport implements AutoCloseable {
  private static final int LINE_CHARACTERS_MAX = 8_192;
  private static final int LINES_MAX = 2_000;

  /** What EXPLAIN ANALYZE has measured. */
  private record Run(long rows, BigDecimal millis) {}

  /**
   * All that a report says.
   *
   * @param details what VERBOSE adds
   * @param run null without ANALYZE
   */
  private record Findings(
      List<PlanNode> plan, List<String> details, Run run, List<String> hints, List<String> notes) {

    List<String> lines() {
      List<String> lines = new ArrayList<>(PlanNode.lines(plan).stream().limit(LINES_MAX).toList());
      lines.addAll(details);
      if (run != null) {
        lines.add("Rows: " + run.rows());
        lines.add("Execution Time: " + run.millis() + " ms");
      }
      hints.forEach(hint -> lines.add("Hint: " + hint));
      lines.addAll(notes);
      return lines.stream().map(PlanReport::shortened).toList();
    }

    Map<String, Object> properties() {
      Map<String, Object> properties = new LinkedHashMap<>();
      properties.put("Plan", PlanNode.root(plan).properties());
      if (run != null) {
        properties.put("Rows", run.rows());
        properties.put("Execution Time", run.millis());
      }
      properties.put("Hints", hints);
      properties.put("Notes", Stream.concat(details.stream(), notes.stream()).toList());
      properties.values().removeIf(List.of()::equals);
      return properties;
    }
  }

  private final Connection connection;
  private final String sql;
  private final AnalyzedStatement explaining;
  private final Object[] parameters;

  /** The schema on which indexes are tried; null until the first trial. */
  private SchemaCopy copy;

  private PlanReport(
      Connection connection, String sql, Object[] parameters, AnalyzedStatement explaining) {
    this.explaining = explaining;
    this.connection = connection;
    this.sql = sql;
    this.parameters = parameters;
  }

  /**
   * Plans a statement, runs it if asked to, and returns a query whose rows are the report.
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
      List<String> details = new ArrayList<>();
      if (request.verbose()) {
        for (RewriteRule rule : new TreeSet<>(explaining.mode().rules())) {
          details.add("Rule " + rule.label() + ": " + rule.description());
        }
        details.add("SQL: " + sql);
      }
      Findings findings =
          new Findings(
              PlanWords.of(steps, names),
              details,
              request.runs() ? reader.within(room, List.of(sql), report::run) : null,
              new IndexHints(reader.connection(), names, report::planWith).of(steps),
              notes);
      return asQuery(
          switch (request.format()) {
            case TEXT -> findings.lines();
            case JSON -> List.of(PlanDocument.json(findings.properties()));
            case XML -> List.of(PlanDocument.xml(findings.properties()));
          });
    }
  }

  private Run run() throws SQLException {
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
      return new Run(rows, BigDecimal.valueOf((System.nanoTime() - start) / 1_000, 3));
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
            TextAnalysis.of(definition, copy.connection(), copy.compiler(ClientOptions.DEFAULT))
                .statements()) {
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
        : TextAnalysis.of(original, copy.connection(), copy.compiler(ClientOptions.DEFAULT))
            .statements()
            .get(0)
            .chosenFor(List.<Object[]>of(parameters), /* isStep= */ false)
            .sql()
            .substring(PlanRequest.PREFIX.length());
  }

  private static String shortened(String line) {
    return line.length() > LINE_CHARACTERS_MAX
        ? line.substring(0, LINE_CHARACTERS_MAX) + "…"
        : line;
  }

  private static String asQuery(List<String> rows) {
    return rows.stream()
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
