package dev.lockstep.calcite.answers;

import dev.lockstep.sql.facts.rows.FlooredInsert;
import dev.lockstep.sql.facts.rows.StatementRanges;
import dev.lockstep.sql.pipeline.StatementAnalyzer;
import dev.lockstep.sql.pipeline.inference.StatementTypes;
import dev.lockstep.sql.pipeline.statement.Actor;
import dev.lockstep.sql.pipeline.statement.AnalyzedStatement;
import dev.lockstep.sql.pipeline.statement.Need;
import dev.lockstep.sql.pipeline.statement.RequiredRights;
import dev.lockstep.sql.pipeline.statement.RowLock;
import dev.lockstep.sql.runtime.access.Securable;
import dev.lockstep.sql.runtime.connection.SqliteWriter;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.runtime.failure.SqlErrors;
import dev.lockstep.sql.runtime.feed.FeedStatement;
import dev.lockstep.sql.runtime.stored.SqlMode;
import dev.lockstep.sql.syntax.text.StatementKind;
import java.nio.file.Path;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * The SQL layer on a file, without a node. This class also runs with the release's jars, so it may
 * use only what the release has.
 */
final class Database implements AutoCloseable {
  private final SqliteWriter writer;
  private final StatementAnalyzer analyzer;
  private final List<String> facts = new ArrayList<>();

  Database(Path file, boolean standard) throws SQLException {
    writer = SqliteWriter.open(file);
    writer.offerSequences();
    writer.offerAllFunctions();
    if (standard) {
      SqlMode.markStandard(writer.connection());
    }
    analyzer = StatementAnalyzer.open(file);
  }

  /** Runs a statement and keeps its effects. Returns the SQL that SQLite has executed. */
  List<String> run(String sql) throws StatementException, SQLException {
    List<AnalyzedStatement> statements = analyzer.analyze(sql).statements();
    writer.control("BEGIN");
    try {
      execute(statements);
    } catch (SQLException e) {
      writer.control("ROLLBACK");
      throw e;
    }
    writer.commit();
    analyzer.schemaChanged(writer.schemaVersion());
    return statements.stream().map(AnalyzedStatement::sql).toList();
  }

  /** Executes SQL without translating it, as a replica does. */
  void apply(String sql) throws SQLException {
    execute(List.of(AnalyzedStatement.ofDefinition(sql)));
    analyzer.schemaChanged(writer.schemaVersion());
  }

  /** Translates a query and returns its rows. */
  List<String> query(String sql) throws StatementException, SQLException {
    return rows(analyzer.analyze(sql).statements().get(0).sql());
  }

  /** Returns the SQL that SQLite would execute for a statement. */
  List<String> translate(String sql) throws StatementException, SQLException {
    return analyzer.analyze(sql).statements().stream().map(AnalyzedStatement::sql).toList();
  }

  /** Returns the steps of a query's plan. */
  List<String> plan(String sql) throws StatementException, SQLException {
    return rows("EXPLAIN QUERY PLAN " + translate(sql).get(0));
  }

  /** Returns what the SQL layer makes of a statement, one fact a line. Changes nothing. */
  List<String> answer(String sql) throws SQLException {
    facts.clear();
    try {
      List<AnalyzedStatement> statements = analyzer.analyze(sql).statements();
      for (AnalyzedStatement statement : statements) {
        note(statement.kind().name(), statement.sql().equals(sql) ? "unchanged" : statement.sql());
        note("warnings", statement.mode().warnings());
        note("summary", statement.access());
      }
      AnalyzedStatement first = statements.get(0);
      if (first.kind() == StatementKind.QUERY || first.kind() == StatementKind.DML) {
        noteTypes(first, analyzer.describe(sql, 0).types());
        noteAccess(first);
        noteLock(first.lock());
        note("wait", first.waitClause());
      } else if (first.kind() == StatementKind.DDL && !FeedStatement.isMeantBy(sql)) {
        noteEffects(statements);
      }
    } catch (StatementException e) {
      note("refused", e.getMessage());
    }
    return List.copyOf(facts);
  }

  private void noteTypes(AnalyzedStatement statement, StatementTypes types) {
    note(
        "labels",
        statement.columns().stream()
            .map(column -> (column.label() + " " + column.declaredType()).strip())
            .toList());
    note("columns", types.columns());
    note("parameters", types.parameters());
    note("conversions", statement.mode().parameters());
    note("checks", statement.mode().checks());
  }

  private void noteAccess(AnalyzedStatement statement) throws StatementException, SQLException {
    RequiredRights rights = analyzer.required(statement);
    Map<String, Integer> tables = new TreeMap<>();
    for (RequiredRights.Demand demand : rights.demands()) {
      if (demand.actor().equals(Actor.CALLER)
          && demand.need() instanceof Need.OnObject need
          && Securable.kindOf(need.id()) != Securable.Kind.SCHEMA) {
        tables.merge(need.id(), need.privileges(), (a, b) -> a | b);
      }
    }
    note("rights", tables);
    List<Object[]> ones =
        Collections.singletonList(Collections.nCopies(statement.parameterCount(), 1L).toArray());
    StatementRanges ranges = analyzer.ranges(statement.sql());
    if (ranges.isOpaque()) {
      note("reads", "anything");
    } else {
      note("reads", ranges.reads(ones).stream().map(Object::toString).sorted().toList());
    }
    note("numbers", new TreeMap<>(analyzer.rowAccess(statement).numbers()));
    note("with a key", analyzer.rowAccess(statement).keyedInsert());
    FlooredInsert floored = analyzer.floored(statement, true);
    FlooredInsert.Call call = floored == null ? null : floored.call(ones, 100);
    note("with a floor", call == null ? null : call.sql());
  }

  private void noteLock(RowLock lock) {
    if (lock != null) {
      note("locks", lock.keys().stream().map(RowLock.Key::selected).toList());
      note("when taken", lock.whenTaken());
      note(
          "pieces", String.join(" | ", lock.items(), lock.source(), lock.condition(), lock.rest()));
      note("within", lock.write());
    }
  }

  /** Notes the definitions and rows that DDL leaves, unless its SQL already shows them. */
  private void noteEffects(List<AnalyzedStatement> statements) throws SQLException {
    List<String> known = content();
    statements.forEach(statement -> known.add(statement.sql()));
    writer.control("BEGIN");
    try {
      execute(statements);
      content().stream()
          .filter(each -> !known.contains(each))
          .forEach(each -> note("leaves", each));
    } catch (SQLException e) {
      note("fails", SqlErrors.classify(e).error());
    } finally {
      writer.control("ROLLBACK");
      writer.forgetSchema();
    }
  }

  private void execute(List<AnalyzedStatement> statements) throws SQLException {
    for (AnalyzedStatement statement : statements) {
      writer.beginStatement(0, 0, 0);
      writer.execute(statement.sql());
    }
  }

  private List<String> content() throws SQLException {
    List<String> content = rows("SELECT sql FROM sqlite_schema WHERE sql NOT NULL ORDER BY name");
    for (String table : rows("SELECT name FROM sqlite_schema WHERE type = 'table' ORDER BY name")) {
      rows("SELECT * FROM `" + table + "`").forEach(row -> content.add(table + ": " + row));
    }
    return content;
  }

  private List<String> rows(String query) throws SQLException {
    List<String> rows = new ArrayList<>();
    try (Statement statement = writer.connection().createStatement();
        ResultSet result = statement.executeQuery(query)) {
      while (result.next()) {
        List<String> values = new ArrayList<>();
        for (int i = 1; i <= result.getMetaData().getColumnCount(); i++) {
          values.add(result.getString(i));
        }
        rows.add(String.join(", ", values));
      }
    }
    return rows;
  }

  private void note(String name, Object value) {
    String text = String.valueOf(value);
    if (!(value instanceof String)) {
      // The release has no custom types, and no labels of another dialect.
      text = text.replace(", custom=null", "").replace(", label=null", "");
      // The names of records and of their components are no part of the behaviour.
      text = text.replaceAll("[A-Z]\\w+\\[\\w+=", "[").replaceAll(", [a-z]\\w+=(?=.*])", ", ");
    }
    if (!Set.of("null", "[]", "{}").contains(text)) {
      facts.add(name + ": " + text.replace("\n", "\\n").strip());
    }
  }

  @Override
  public void close() throws SQLException {
    try (writer) {
      analyzer.close();
    }
  }
}
