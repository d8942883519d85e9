package dev.lockstep.sql.facts.rows;

import dev.lockstep.sql.facts.rows.ChangeCapture.Effects;
import dev.lockstep.sql.pipeline.StatementAnalyzer;
import dev.lockstep.sql.pipeline.statement.AnalyzedStatement;
import dev.lockstep.sql.runtime.connection.SqliteWriter;
import dev.lockstep.sql.runtime.connection.Stepping;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.runtime.failure.SqlErrors;
import dev.lockstep.sql.runtime.stored.SqlMode;
import dev.lockstep.sql.runtime.value.InvalidValueException;
import dev.lockstep.sql.runtime.value.TypedValues;
import java.nio.file.Path;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** A database with its writer and its analyzer, inside a transaction that is never committed. */
final class Database implements AutoCloseable {
  /** A statement with its rows of parameters. */
  record Call(String sql, List<Object[]> rows) {
    static Call of(String sql, Object... parameters) {
      Object[] row = parameters.clone();
      Arrays.setAll(row, i -> row[i] instanceof Integer small ? (Object) (long) small : row[i]);
      return new Call(sql, List.<Object[]>of(row));
    }

    @Override
    public String toString() {
      return sql + " " + Arrays.deepToString(rows.toArray());
    }
  }

  /** What a client sees of a statement that has failed. */
  static final String FAILED = "failed";

  final SqliteWriter writer;
  final ChangeCapture capture;
  final StatementAnalyzer analyzer;

  Database(Path file, List<String> definitions) throws SQLException {
    writer = SqliteWriter.open(file);
    capture = new ChangeCapture(writer);
    writer.execute("BEGIN");
    for (String definition : definitions) {
      writer.execute(definition);
    }
    writer.execute("COMMIT");
    analyzer = StatementAnalyzer.open(file);
    writer.execute("BEGIN");
  }

  /** Opens a database in the standard mode, without the definitions that this mode refuses. */
  static Database inStandardMode(Path file, List<String> definitions) throws SQLException {
    try (SqliteWriter writer = SqliteWriter.open(file)) {
      writer.offerAllFunctions();
      SqlMode.markStandard(writer.connection());
      try (StatementAnalyzer analyzer = StatementAnalyzer.open(file)) {
        // This mode wants a trigger's tables to exist.
        List<String> ordered = new ArrayList<>(definitions);
        ordered.sort(Comparator.comparing(sql -> sql.startsWith("CREATE TRIGGER")));
        for (String definition : ordered) {
          for (AnalyzedStatement statement : translate(definition, analyzer)) {
            writer.execute(statement.sql());
          }
          analyzer.schemaChanged(writer.schemaVersion());
        }
      }
    }
    Database database = new Database(file, List.of());
    database.writer.offerAllFunctions();
    return database;
  }

  /** Returns a call as the standard mode runs it, or nothing if the mode refuses SQL or values. */
  Optional<Call> translate(Call call) throws SQLException {
    List<AnalyzedStatement> statements = translate(call.sql(), analyzer);
    if (statements.isEmpty()) {
      return Optional.empty();
    }
    AnalyzedStatement only = statements.get(0);
    List<Object[]> rows = new ArrayList<>();
    for (Object[] row : call.rows()) {
      try {
        rows.add(TypedValues.convertRow(row, only.mode().checks(), only.mode().parameters()));
      } catch (InvalidValueException refused) {
        // A batch keeps its other rows, since a long one would hardly ever pass.
      }
    }
    return rows.isEmpty() ? Optional.empty() : Optional.of(new Call(only.sql(), rows));
  }

  private static List<AnalyzedStatement> translate(String sql, StatementAnalyzer analyzer)
      throws SQLException {
    try {
      return analyzer.analyze(sql).statements();
    } catch (StatementException refused) {
      return List.of();
    }
  }

  StatementRanges ranges(Call call) throws SQLException {
    return analyzer.ranges(call.sql()).narrowedFor(call.rows());
  }

  void mark() throws SQLException {
    writer.execute("SAVEPOINT mark");
  }

  /** Goes back to the last {@link #mark}. */
  void undo() throws SQLException {
    writer.execute("ROLLBACK TO mark");
    writer.execute("RELEASE mark");
  }

  /** Runs a call, all of it or nothing; returns its rows and the number of changed rows. */
  String run(Call call) throws SQLException {
    StringBuilder result = new StringBuilder();
    long changesBefore = writer.totalChanges();
    mark();
    try {
      for (Object[] parameters : call.rows()) {
        PreparedStatement statement = writer.prepare(call.sql());
        for (boolean row = Stepping.start(statement, parameters);
            row;
            row = Stepping.next(statement)) {
          List<Object> values = new ArrayList<>();
          for (int i = 0; i < Stepping.columnCount(statement); i++) {
            values.add(Stepping.value(statement, i));
          }
          result.append(Arrays.deepToString(values.toArray()));
        }
        Stepping.reset(statement);
      }
    } catch (SQLException e) {
      if (!SqlErrors.classify(e).isStatementError()) {
        throw e;
      }
      undo();
      return FAILED;
    }
    writer.execute("RELEASE mark");
    return result + " " + (writer.totalChanges() - changesBefore);
  }

  /** What a call would return; leaves no trace. */
  String attempt(Call call) throws SQLException {
    mark();
    String result = run(call);
    undo();
    return result;
  }

  /**
   * What a write would do; leaves no trace. Null if it fails.
   *
   * @param undone whether the capture may see the old values
   */
  Effects effects(Call call, boolean undone) throws SQLException {
    mark();
    capture.begin(ranges(call), call.rows());
    if (run(call).equals(FAILED)) {
      capture.abort();
      undo();
      return null;
    }
    capture.afterRun();
    if (undone && capture.wantsUndo()) {
      undo();
      return capture.finish(true);
    }
    Effects effects = capture.finish(false);
    undo();
    return effects;
  }

  static boolean overlap(List<KeyRange> reads, List<KeyRange> changes) {
    return reads.stream().anyMatch(read -> changes.stream().anyMatch(read::overlaps));
  }

  @Override
  public void close() throws SQLException {
    try (writer) {
      analyzer.close();
    }
  }
}
