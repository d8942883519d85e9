package dev.lockstep.sql.file;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.sql.file.FileIntegrity.Origin;
import dev.lockstep.sql.runtime.connection.SqliteWriter;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Nodes compute mathematical functions by StrictMath, SQLite alone by the system's library. */
final class FileIntegrityTest {
  private static final String PLACES =
      "WITH RECURSIVE i(x) AS (SELECT 1 UNION ALL SELECT x + 1 FROM i WHERE x < 20000)"
          + " INSERT INTO place SELECT x, x * 90.0 / 20001 FROM i";
  private static final String TABLE = "CREATE TABLE place(id INTEGER PRIMARY KEY, lat REAL)";
  private static final String INDEX = "CREATE INDEX \"by x\" ON place(cos(radians(lat)))";

  @TempDir Path directory;

  @Test
  void aStateIsInOrderByTheFunctionsOfNodes() throws Exception {
    Path file = directory.resolve("state with blanks?.db".replace("?", "#"));
    try (SqliteWriter writer = SqliteWriter.open(file)) {
      writer.execute(TABLE);
      writer.execute(INDEX);
      writer.execute(PLACES);
    }

    assertThat(findingsOfANode(file)).isEmpty();
    // Otherwise this test could not tell one from the other.
    assertThat(findingsOfSqlite(file)).isNotEmpty();
    PlainFile.make(file);
    assertThat(findingsOfSqlite(file)).isEmpty();
  }

  @Test
  void aForeignFileGetsItsIndexesAnew() throws Exception {
    Path file = directory.resolve("foreign.db");
    try (Connection connection = DriverManager.getConnection("jdbc:sqlite:" + file);
        Statement statement = connection.createStatement()) {
      statement.execute(TABLE);
      statement.execute(INDEX);
      statement.execute(PLACES);
    }

    assertThat(findingsOfANode(file)).isNotEmpty();
    assertThat(FileIntegrity.problems(file, Origin.UNKNOWN, 10)).isEmpty();
    ForeignFile.computeAsNodesDo(file);
    assertThat(findingsOfANode(file)).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"INSERT INTO doc VALUES ('not indexed')", "DROP TABLE doc"})
  void staleFullTextIndexIsNoDamageAndHidesNone(String change, @TempDir Path place)
      throws Exception {
    Path stale = place.resolve("stale.db");
    try (Connection connection = DriverManager.getConnection("jdbc:sqlite:" + stale);
        Statement statement = connection.createStatement()) {
      statement.executeUpdate(
          "CREATE TABLE doc (x); CREATE VIRTUAL TABLE words USING fts4(content=doc); CREATE TABLE"
              + " \"2026\" AS SELECT NULL AS x;"
              + change);
      assertThat(FileIntegrity.problems(stale, Origin.UNKNOWN, 5)).isEmpty();

      statement.executeUpdate(
          "PRAGMA writable_schema = ON; UPDATE sqlite_schema SET sql = replace(sql, 'x', 'x NOT"
              + " NULL') WHERE name = '2026'");
      assertThat(FileIntegrity.problems(stale, Origin.UNKNOWN, 5))
          .containsExactly("NULL value in 2026.x");
    }
  }

  @Test
  void staleIndexOnAVirtualColumnIsRestored() throws Exception {
    Path file = directory.resolve("json.db");
    try (SqliteWriter writer = SqliteWriter.open(file)) {
      writer.execute("CREATE TABLE t (a TEXT, g AS (json_array(a)))");
      writer.execute("CREATE INDEX i ON t (g)");
      writer.execute("INSERT INTO t VALUES (json('[1]'))");
    }
    assertThat(FileIntegrity.problems(file, Origin.BACKUP, 5)).isEmpty();
    assertThat(findingsOfANode(file)).isNotEmpty();

    ForeignFile.computeAsNodesDo(file);

    assertThat(findingsOfANode(file)).isEmpty();
  }

  @Test
  void wrongEntryOfADateIndexIsExcusedOnlyInABackup() throws Exception {
    Path file = directory.resolve("now.db");
    try (SqliteWriter writer = SqliteWriter.open(file)) {
      writer.beginStatement(1L << 40, 0, 0);
      writer.execute("CREATE TABLE due AS SELECT 'now' AS day");
      writer.execute("CREATE INDEX by_day ON due (date(day))");
    }

    assertThat(FileIntegrity.problems(file, Origin.BACKUP, 5)).isEmpty();
    assertThat(FileIntegrity.problems(file, Origin.UNKNOWN, 5))
        .containsExactly("row 1 missing from index by_day");
  }

  private static String findingsOfANode(Path file) throws SQLException {
    try (SqliteWriter writer = SqliteWriter.open(file)) {
      return findings(writer.connection());
    }
  }

  private static String findingsOfSqlite(Path file) throws SQLException {
    try (Connection connection = DriverManager.getConnection("jdbc:sqlite:" + file)) {
      return findings(connection);
    }
  }

  private static String findings(Connection connection) throws SQLException {
    try (Statement statement = connection.createStatement();
        ResultSet row = statement.executeQuery("PRAGMA integrity_check(1)")) {
      return row.getString(1).equals("ok") ? "" : row.getString(1);
    }
  }
}
