package dev.lockstep.sql.file;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class ForeignFileTest {
  @TempDir Path directory;
  private int files;

  @Test
  void whatClientsCouldHaveWrittenIsTaken() throws Exception {
    assertThat(
            problems(
                "CREATE TABLE a(id INTEGER PRIMARY KEY AUTOINCREMENT, at DEFAULT CURRENT_TIMESTAMP,"
                    + " r DEFAULT (random()), c AS (id * 2) STORED)",
                "CREATE TABLE b(a REFERENCES a DEFERRABLE INITIALLY DEFERRED, PRIMARY KEY (a))"
                    + " WITHOUT ROWID",
                "INSERT INTO a(r) VALUES (1)",
                "CREATE VIEW v AS SELECT * FROM later",
                "CREATE TABLE later(\"odd name\" TEXT COLLATE NOCASE) STRICT",
                "CREATE VIRTUAL TABLE f USING fts5(text)",
                "CREATE TRIGGER t AFTER INSERT ON a BEGIN INSERT INTO f VALUES (new.at); END",
                "CREATE UNIQUE INDEX i ON later(\"odd name\") WHERE \"odd name\" <> ''",
                "ANALYZE"))
        .isEmpty();
  }

  @Test
  void checkMayUseTheFunctionsOfNodes() throws Exception {
    assertThat(
            problems(
                "CREATE TABLE a(code CHECK (code LIKE 'a'))",
                "PRAGMA writable_schema = ON",
                "UPDATE sqlite_schema SET sql = replace(sql, 'LIKE', 'REGEXP')"))
        .isEmpty();
  }

  @Test
  void whatClientsAreRefusedIsNamed() throws Exception {
    assertThat(problems("CREATE TABLE good(a)", "CREATE TABLE bad(a UNIQUE ON CONFLICT ROLLBACK)"))
        .singleElement()
        .asString()
        .contains("CREATE TABLE bad");
    assertThat(problems("PRAGMA encoding = 'UTF-16le'", "CREATE TABLE a(id)"))
        .singleElement()
        .asString()
        .contains("UTF-16le", ".dump");
  }

  @Test
  void rowsWithoutTheOnesTheyReferToAreNamed() throws Exception {
    Path file =
        file(
            "PRAGMA foreign_keys = OFF",
            "CREATE TABLE a(id INTEGER PRIMARY KEY)",
            "CREATE TABLE b(id INTEGER PRIMARY KEY, a REFERENCES a)",
            "INSERT INTO b VALUES (1, NULL), (2, 7), (3, 8)");

    assertThat(ForeignFile.danglingRows(file))
        .containsExactly(
            "table b: 2 rows refer to rows of a that are not there, such as that with rowid 2");
  }

  @Test
  void copyHasWhatIsInTheWalAlone() throws Exception {
    Path file = directory.resolve("wal.db");
    Path copy = directory.resolve("copy.db");
    try (Connection connection = DriverManager.getConnection("jdbc:sqlite:" + file);
        Statement statement = connection.createStatement()) {
      statement.execute("PRAGMA journal_mode = WAL");
      statement.execute("CREATE TABLE a(id)");

      ForeignFile.copy(file, copy);
    }
    assertThat(ForeignFile.problems(copy, directory.resolve("scratch"))).isEmpty();
    try (Connection connection = DriverManager.getConnection("jdbc:sqlite:" + copy);
        Statement statement = connection.createStatement()) {
      assertThat(statement.executeQuery("SELECT count(*) FROM a").getInt(1)).isZero();
    }
  }

  private List<String> problems(String... statements) throws SQLException {
    return ForeignFile.problems(file(statements), directory.resolve("scratch" + files));
  }

  private Path file(String... statements) throws SQLException {
    Path file = directory.resolve("file" + ++files);
    try (Connection connection = DriverManager.getConnection("jdbc:sqlite:" + file);
        Statement statement = connection.createStatement()) {
      for (String sql : statements) {
        statement.execute(sql);
      }
    }
    return file;
  }
}
