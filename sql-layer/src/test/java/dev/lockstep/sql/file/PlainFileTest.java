package dev.lockstep.sql.file;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.sql.runtime.connection.SqliteWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class PlainFileTest {
  @TempDir Path directory;

  @Test
  void ownTablesAreGoneWithTheirBytesAndRowsKeepTheirNumbers() throws Exception {
    Path file = directory.resolve("state.db");
    try (SqliteWriter writer = SqliteWriter.open(file);
        Statement statement = writer.connection().createStatement()) {
      writer.createInternalTable(
          "CREATE TABLE sqlite_lockstep_secret(name TEXT PRIMARY KEY, value TEXT UNIQUE)");
      writer.createInternalTable("CREATE TABLE sqlite_lockstep_other(a PRIMARY KEY) WITHOUT ROWID");
      statement.execute("INSERT INTO sqlite_lockstep_secret VALUES ('a', 'xyzzy-plugh')");
      statement.execute("CREATE TABLE t(a TEXT UNIQUE, b)");
      statement.execute("CREATE INDEX i ON t(b)");
      statement.execute("CREATE VIRTUAL TABLE f USING fts5(text)");
      statement.execute("INSERT INTO f VALUES ('some words')");
      statement.execute("INSERT INTO t(rowid, a, b) VALUES (7, 'x', 1), (3, 'y', 2)");
      statement.execute("CREATE VIEW v AS SELECT a FROM t");
      statement.execute("ANALYZE");
    }

    PlainFile.make(file);

    assertThat(files()).containsExactly("state.db");
    assertThat(new String(Files.readAllBytes(file), StandardCharsets.ISO_8859_1))
        .doesNotContain("xyzzy-plugh");
    try (Connection connection = DriverManager.getConnection("jdbc:sqlite:" + file);
        Statement statement = connection.createStatement()) {
      assertThat(query(statement, "SELECT name FROM sqlite_schema WHERE sql LIKE '%lockstep%'"))
          .isEmpty();
      assertThat(query(statement, "SELECT tbl FROM sqlite_stat1 WHERE tbl LIKE '%lockstep%'"))
          .isEmpty();
      assertThat(query(statement, "SELECT rowid || a FROM t ORDER BY a"))
          .containsExactly("7x", "3y");
      assertThat(query(statement, "SELECT text FROM f WHERE f MATCH 'words'")).hasSize(1);
      statement.execute("VACUUM");
      statement.execute("INSERT INTO t VALUES ('z', 3)");
      assertThat(query(statement, "PRAGMA integrity_check")).containsExactly("ok");
      assertThat(query(statement, "SELECT a FROM v")).hasSize(3);
    }
  }

  private List<String> files() throws Exception {
    try (Stream<Path> files = Files.list(directory)) {
      return files.map(file -> file.getFileName().toString()).sorted().toList();
    }
  }

  private static List<String> query(Statement statement, String sql) throws SQLException {
    List<String> values = new ArrayList<>();
    try (ResultSet rows = statement.executeQuery(sql)) {
      while (rows.next()) {
        values.add(rows.getString(1));
      }
    }
    return values;
  }
}
