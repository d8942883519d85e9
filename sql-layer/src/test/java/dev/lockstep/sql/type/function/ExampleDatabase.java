package dev.lockstep.sql.type.function;

import dev.lockstep.sql.pipeline.StatementAnalyzer;
import dev.lockstep.sql.pipeline.statement.AnalyzedStatement;
import dev.lockstep.sql.runtime.connection.SqliteWriter;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.runtime.failure.SqlErrors;
import dev.lockstep.sql.runtime.stored.SqlMode;
import java.nio.file.Path;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;

/**
 * A database in the standard mode with one row for the examples. Calcite is not on the class path.
 */
final class ExampleDatabase implements AutoCloseable {
  /** The row's values, in the order of {@link FunctionTable#EXAMPLE_COLUMNS}. */
  static final List<String> ROW =
      List.of(
          "1",
          "'pear'",
          "3",
          "12.55",
          "2.5::float8",
          "true",
          "DATE '2024-01-31'",
          "TIMESTAMP '2025-03-09 10:20:30.5'",
          "'[1,2]'");

  final SqliteWriter writer;
  final StatementAnalyzer analyzer;

  ExampleDatabase(Path directory) throws SQLException, StatementException {
    Path file = directory.resolve("data.db");
    writer = SqliteWriter.open(file);
    writer.offerSequences();
    writer.offerAllFunctions();
    writer.beginStatement(0, 7, 0);
    SqlMode.markStandard(writer.connection());
    analyzer = StatementAnalyzer.open(file);
    keep("CREATE SEQUENCE numbers");
    keep("CREATE TABLE item (" + FunctionTable.EXAMPLE_COLUMNS + ")");
    keep("CREATE TABLE result (value BLOB)");
    keep("INSERT INTO item VALUES (" + String.join(", ", ROW) + ")");
  }

  void keep(String script) throws SQLException, StatementException {
    run(script);
    analyzer.schemaChanged(writer.schemaVersion());
  }

  /** Returns the last column of a script's rows, or its SQLSTATE and message. Changes nothing. */
  String answer(String script) throws SQLException {
    writer.control("BEGIN");
    try {
      return String.join(",", run(script));
    } catch (StatementException e) {
      return e.error().sqlState() + " " + e.error().message();
    } catch (SQLException e) {
      return SqlErrors.classify(e).error().sqlState() + " " + e.getMessage();
    } finally {
      writer.control("ROLLBACK");
    }
  }

  private List<String> run(String script) throws SQLException, StatementException {
    List<String> values = new ArrayList<>();
    for (AnalyzedStatement analyzed : analyzer.analyze(script).statements()) {
      try (Statement statement = writer.connection().createStatement()) {
        if (statement.execute(analyzed.sql())) {
          ResultSet rows = statement.getResultSet();
          while (rows.next()) {
            values.add(rows.getString(rows.getMetaData().getColumnCount()));
          }
        }
      }
    }
    return values;
  }

  @Override
  public void close() throws SQLException {
    try (writer) {
      analyzer.close();
    }
  }
}
