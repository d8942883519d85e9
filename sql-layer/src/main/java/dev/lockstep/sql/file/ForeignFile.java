package dev.lockstep.sql.file;

import dev.lockstep.sql.pipeline.StatementCompiler;
import dev.lockstep.sql.pipeline.TextAnalysis;
import dev.lockstep.sql.runtime.connection.SqliteWriter;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.runtime.failure.SqlErrors;
import dev.lockstep.sql.runtime.function.ReplacedFunctions;
import dev.lockstep.sql.runtime.function.StatementContext;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import org.sqlite.SQLiteConnection;
import org.sqlite.core.DB;

/**
 * Prepares an SQLite file from another program for replication. Its schema may contain only DDL
 * that Lockstep would accept from a client.
 */
public final class ForeignFile {
  private static final int ROWS_NAMED_MAX = 10;

  private ForeignFile() {}

  /**
   * Copies the current state of a database, taking its WAL or journal into account. Other
   * connections may use the database meanwhile.
   *
   * @param to must not exist
   */
  public static void copy(Path from, Path to) throws SQLException {
    try (Connection connection = DriverManager.getConnection("jdbc:sqlite:" + from)) {
      DB database = connection.unwrap(SQLiteConnection.class).getDatabase();
      int code = database.backup("main", to.toString(), null);
      if (code != DB.SQLITE_OK) {
        database.throwex(code);
      }
    }
  }

  /**
   * Rebuilds the expression indexes that call an SQL function for which Lockstep has its own
   * implementation, whose results may differ from SQLite's. The file must be a private copy that
   * has passed an integrity check.
   */
  public static void computeAsNodesDo(Path file) throws SQLException {
    ReplacedFunctions functions = null;
    try (Connection connection = DriverManager.getConnection("jdbc:sqlite:" + file)) {
      StatementContext context = new StatementContext();
      context.begin(0, 0, 0);
      functions =
          ReplacedFunctions.register(connection, context, ReplacedFunctions.Session.OF_THE_CLIENT);
      ComputedIndexes.rebuild(connection);
    } finally {
      if (functions != null) {
        functions.close();
      }
    }
  }

  /**
   * Returns one message for each reason why the file cannot be replicated; empty if there is none.
   *
   * @param file must not be modified during the call
   * @param scratch a path for a new scratch file, which the caller must delete
   */
  public static List<String> problems(Path file, Path scratch) throws SQLException {
    List<String> problems = new ArrayList<>();
    try (Connection connection = DriverManager.getConnection("jdbc:sqlite:" + file);
        Statement statement = connection.createStatement()) {
      String encoding = texts(statement, "PRAGMA encoding").get(0);
      if (!encoding.equals("UTF-8")) {
        problems.add(
            "text is stored as "
                + encoding
                + ", and would have to be UTF-8; dump it into a new file: sqlite3 "
                + file.getFileName()
                + " .dump | sqlite3 new.db");
      }
      List<String> definitions =
          texts(
              statement,
              "SELECT sql FROM sqlite_schema WHERE sql IS NOT NULL"
                  + " AND name NOT LIKE 'sqlite^_%' ESCAPE '^'"
                  + " AND tbl_name NOT IN (SELECT name FROM pragma_table_list"
                  + " WHERE schema = 'main' AND type = 'shadow')"
                  + " ORDER BY CASE type WHEN 'table' THEN 0 WHEN 'view' THEN 1 ELSE 2 END, rowid");
      checkDefinitions(definitions, scratch, problems);
    }
    return problems;
  }

  private static void checkDefinitions(
      List<String> definitions, Path scratch, List<String> problems) throws SQLException {
    try (SqliteWriter writer = SqliteWriter.open(scratch)) {
      writer.offerAllFunctions();
      for (String sql : definitions) {
        try {
          TextAnalysis.of(sql, writer.connection(), new StatementCompiler(writer.connection()));
          writer.execute(sql);
        } catch (StatementException e) {
          problems.add(e.error().message() + ": " + sql);
        } catch (SQLException e) {
          if (!SqlErrors.classify(e).isStatementError()) {
            throw e;
          }
          problems.add(SqlErrors.classify(e).error().message() + ": " + sql);
        }
      }
    }
  }

  /**
   * Finds rows that violate foreign keys. Such rows are harmless in themselves, but foreign keys
   * will be enforced from now on.
   *
   * @return one message per affected table
   */
  public static List<String> danglingRows(Path file) throws SQLException {
    try (Connection connection = DriverManager.getConnection("jdbc:sqlite:" + file);
        Statement statement = connection.createStatement()) {
      return texts(
          statement,
          "SELECT 'table ' || \"table\" || ': ' || count(*) || ' rows refer to rows of ' || parent"
              + " || ' that are not there, such as that with rowid ' || min(rowid)"
              + " FROM pragma_foreign_key_check GROUP BY \"table\", parent LIMIT "
              + ROWS_NAMED_MAX);
    }
  }

  private static List<String> texts(Statement statement, String sql) throws SQLException {
    List<String> texts = new ArrayList<>();
    try (ResultSet rows = statement.executeQuery(sql)) {
      while (rows.next()) {
        texts.add(rows.getString(1));
      }
    }
    return texts;
  }
}
