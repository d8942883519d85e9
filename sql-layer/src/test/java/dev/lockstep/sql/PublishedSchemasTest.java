package dev.lockstep.sql;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.sql.pipeline.StatementAnalyzer;
import dev.lockstep.sql.pipeline.statement.AnalyzedStatement;
import dev.lockstep.sql.runtime.connection.SqliteWriter;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.syntax.text.StatementKind;
import dev.lockstep.sql.syntax.text.StatementShape;
import dev.lockstep.sql.syntax.text.StatementSplitter;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Schemas as libraries publish them in their jars, for databases that are not this one. */
final class PublishedSchemasTest {
  @TempDir Path directory;

  /**
   * Executes a script as Spring does, statement by statement.
   *
   * @return what was refused
   */
  private static List<String> load(String script, SqliteWriter writer, StatementAnalyzer analyzer)
      throws SQLException {
    List<String> refused = new ArrayList<>();
    for (String text : StatementSplitter.split(script)) {
      if (StatementShape.of(text).kind() == StatementKind.TRANSACTION_CONTROL) {
        // The driver handles these itself, and warns that there is nothing to commit.
        continue;
      }
      writer.control("BEGIN IMMEDIATE");
      try {
        for (AnalyzedStatement statement : analyzer.analyze(text).statements()) {
          writer.execute(statement.sql());
        }
        writer.control("COMMIT");
      } catch (StatementException | SQLException e) {
        writer.control("ROLLBACK");
        refused.add(text.replaceAll("\\s+", " ") + ": " + e.getMessage());
      }
      writer.forgetSchema();
      analyzer.schemaChanged(writer.schemaVersion());
    }
    return refused;
  }

  private static int tables(SqliteWriter writer) throws SQLException {
    try (Statement statement = writer.connection().createStatement();
        ResultSet row =
            statement.executeQuery(
                "SELECT count(*) FROM sqlite_schema WHERE type = 'table'"
                    + " AND name NOT LIKE 'sqlite\\_%' ESCAPE '\\'")) {
      row.next();
      return row.getInt(1);
    }
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource({
    "org/springframework/batch/core/schema-h2.sql, 9",
    "org/springframework/batch/core/schema-hsqldb.sql, 9",
    "org/springframework/batch/core/schema-postgresql.sql, 9",
    "org/springframework/batch/core/schema-sqlite.sql, 9",
    "org/springframework/integration/jdbc/schema-h2.sql, 7",
    "org/springframework/integration/jdbc/schema-hsqldb.sql, 7",
    "org/springframework/session/jdbc/schema-h2.sql, 2",
    "org/springframework/session/jdbc/schema-postgresql.sql, 2",
    "org/springframework/session/jdbc/schema-sqlite.sql, 2",
    "org/springframework/security/core/userdetails/jdbc/users.ddl, 2",
    "org/springframework/modulith/events/jdbc/schemas/v2/schema-h2.sql, 1",
    "org/springframework/modulith/events/jdbc/schemas/v2/schema-postgresql.sql, 1",
    "org/quartz/impl/jdbcjobstore/tables_h2.sql, 11",
    "org/quartz/impl/jdbcjobstore/tables_hsqldb.sql, 11",
    "org/quartz/impl/jdbcjobstore/tables_postgres.sql, 11",
  })
  void loadsAsItIs(String resource, int tables) throws Exception {
    Path file = directory.resolve("data.db");
    String script;
    try (InputStream in = getClass().getClassLoader().getResourceAsStream(resource)) {
      assertThat(in).as(resource).isNotNull();
      script = new String(in.readAllBytes(), StandardCharsets.UTF_8);
    }
    try (SqliteWriter writer = SqliteWriter.open(file);
        StatementAnalyzer analyzer = StatementAnalyzer.open(file)) {
      assertThat(load(script, writer, analyzer)).isEmpty();
      assertThat(tables(writer)).isEqualTo(tables);
    }
  }
}
