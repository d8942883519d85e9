package dev.lockstep.testkit;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class ContentComparisonTest {
  @TempDir Path directory;

  @ParameterizedTest
  @ValueSource(strings = {"", "WITHOUT ROWID"})
  void findsADifferentRow(String kind) throws SQLException {
    Path file = database("a", kind, 1);
    assertThat(ContentComparison.firstDifference(file, database("b", kind, 1))).isEmpty();
    assertThat(ContentComparison.firstDifference(file, database("c", kind, 2)))
        .get()
        .asString()
        .startsWith("table t, row 1");
  }

  private Path database(String name, String kind, int value) throws SQLException {
    Path file = directory.resolve(name);
    try (Connection connection = DriverManager.getConnection("jdbc:sqlite:" + file);
        Statement statement = connection.createStatement()) {
      statement.execute("CREATE TABLE t (k TEXT PRIMARY KEY, v) " + kind);
      statement.execute("INSERT INTO t VALUES ('k', " + value + ")");
    }
    return file;
  }
}
