package dev.lockstep.importer.script;

import dev.lockstep.importer.api.ImportException;
import dev.lockstep.importer.api.Progress;
import dev.lockstep.importer.core.LocalSqlite;
import dev.lockstep.importer.core.StatementSource;
import dev.lockstep.sql.legacy.schema.SchemaReader;
import dev.lockstep.sql.pipeline.sqlitemode.StandardSql;
import dev.lockstep.sql.runtime.error.SqlError;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.runtime.failure.SqlErrors;
import java.io.IOException;
import java.nio.file.Files;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A temporary local database in which an SQL file is executed before anything is sent to the
 * cluster. Running locally reveals errors early, and supports statements that write SQLite's
 * internal tables.
 */
final class ScratchDatabase implements AutoCloseable {

  private static final Pattern MISSING_TABLE =
      Pattern.compile("no such table: (?:main\\.)?(.+)", Pattern.DOTALL);

  private final Connection connection;

  ScratchDatabase() throws SQLException {
    this.connection = LocalSqlite.open();
  }

  Connection connection() {
    return connection;
  }

  void setPragma(String assignment) throws SQLException {
    try (Statement statement = connection.createStatement()) {
      statement.execute("PRAGMA " + assignment);
    }
  }

  /** The name of the missing table that made {@link #read} fail, or null for other failures. */
  static String missingTable(ImportException failure) {
    if (!(failure.getCause() instanceof SQLException cause)) {
      return null;
    }
    Matcher missing = MISSING_TABLE.matcher(SqlErrors.classify(cause).error().message());
    return missing.matches() ? missing.group(1) : null;
  }

  /**
   * Executes the statements of a file.
   *
   * @param fromLine the first line whose statement is executed
   * @throws ImportException if one fails, with its place
   */
  void read(DumpFile file, long fromLine, Progress progress)
      throws IOException, SQLException, ImportException {
    long size = Files.size(file.path());
    try (StatementSource dump = file.open();
        Statement statement = connection.createStatement()) {
      for (String sql = dump.next(); sql != null; sql = dump.next()) {
        try {
          if (dump.place().line() >= fromLine) {
            execute(statement, sql);
          }
        } catch (SQLException e) {
          String message = SqlErrors.classify(e).error().message();
          boolean mayBeForeign =
              file.foreign() == null && dump.hint().isEmpty() && message.contains("syntax error");
          throw failed(dump, mayBeForeign ? message + StatementImport.DIALECT_ADVICE : message, e);
        } catch (StatementException e) {
          throw failed(dump, e.getMessage(), e);
        }
        if (Thread.currentThread().isInterrupted()) {
          throw failed(dump, "interrupted", null);
        }
        progress.at("reading " + file.path().getFileName(), dump.chars(), size);
      }
      // Reload the schema, to see the virtual tables that the dump wrote into it.
      statement.execute("PRAGMA writable_schema = RESET");
    }
  }

  private void execute(Statement statement, String sql) throws SQLException, StatementException {
    try {
      statement.execute(sql);
    } catch (SQLException e) {
      SqlError error = SqlErrors.classify(e).error();
      List<String> translation =
          error.sqlState().startsWith("42")
              ? StandardSql.translate(sql, error, SchemaReader.catalogOf(connection))
              : null;
      // SQLite rejected the statement, so try its translation from standard SQL, if that differs.
      // Give up if the translation has several statements: these may edit sqlite_schema, which
      // would interfere with the dump.
      if (translation == null || translation.size() > 1 || translation.get(0).equals(sql)) {
        throw e;
      }
      statement.execute(translation.get(0));
    }
  }

  private static ImportException failed(StatementSource dump, String why, Exception cause) {
    return new ImportException(
        dump.place() + ": " + why + dump.hint() + "; nothing was imported", cause);
  }

  @Override
  public void close() throws SQLException {
    connection.close();
  }
}
