package dev.lockstep.sql.runtime.function;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lockstep.sql.runtime.FirstFormat;
import dev.lockstep.sql.runtime.compute.FunctionFamily;
import dev.lockstep.sql.runtime.connection.SqliteWriter;
import dev.lockstep.sql.runtime.value.IntervalType;
import java.io.InputStream;
import java.nio.file.Path;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Members of an older version lack a new function, so a released format never gains one. */
final class FunctionFormatsTest {
  @TempDir Path directory;

  @Test
  void eachFormatAddsExactlyItsRecordedFunctions() throws Exception {
    List<String> added = new ArrayList<>();
    try (SqliteWriter writer = SqliteWriter.open(directory.resolve("data.db"))) {
      Set<String> known = new TreeSet<>();
      for (int format = 1; format <= FunctionFamilies.NEWEST_FORMAT; format++) {
        if (format == FirstFormat.NEXTVAL) {
          writer.offerSequences();
        }
        writer.offerFunctions(format);
        for (String signature : javaFunctionsOf(writer)) {
          if (known.add(signature)) {
            added.add(format + " " + signature);
          }
        }
      }
    }

    assertThat(added)
        .as("a new function or signature needs a format that is not released; see since()")
        .containsExactlyElementsOf(recorded());
  }

  @Test
  void gateHoldsEachFunctionBackUntilItsFormat() {
    for (String name : FunctionFamilies.NAMES) {
      String sql = "INSERT INTO t VALUES (" + name + "(1))";
      int format = FunctionFamilies.formatOf(name);

      assertThat(FormatGate.newFeatureIn(sql, format - 1)).as(name).isNotNull();
      assertThat(FormatGate.newFeatureIn(sql, format)).as(name).isNull();
    }
  }

  @Test
  void gateHoldsTheTypeIntervalBackButNotItsReleasedForms() {
    String column = "ALTER TABLE t ADD d " + IntervalType.INTERVAL.storedName();
    String sum = "UPDATE t SET a = lockstep_datetime('m+u', a, CAST(1 AS LOCKSTEP_DURATION))";

    assertThat(FormatGate.newFeatureIn(column, 4)).isEqualTo("the type INTERVAL");
    assertThat(FormatGate.newFeatureIn(column, 5)).isNull();
    assertThat(FormatGate.newFeatureIn(sum, 4)).isNull();
  }

  @Test
  void functionWithoutFormatIsRefused() {
    assertThatThrownBy(() -> new FunctionFamily().scalar("lockstep_one", 0, arguments -> 1))
        .hasMessageContaining("first log format");
  }

  /**
   * Returns the functions that sqlite-jdbc has registered. They declare UTF-16, and SQLite's own
   * UTF-8.
   */
  private static List<String> javaFunctionsOf(SqliteWriter writer) throws SQLException {
    List<String> signatures = new ArrayList<>();
    try (Statement statement = writer.connection().createStatement();
        ResultSet rows =
            statement.executeQuery(
                "SELECT name || '/' || narg FROM pragma_function_list WHERE enc <> 'utf8'"
                    + " ORDER BY name, narg")) {
      while (rows.next()) {
        signatures.add(rows.getString(1));
      }
    }
    return signatures;
  }

  private static List<String> recorded() throws Exception {
    try (InputStream file =
        FunctionFormatsTest.class.getResourceAsStream("/functions-by-format.txt")) {
      return new String(file.readAllBytes(), UTF_8)
          .lines()
          .filter(line -> !line.startsWith("#"))
          .toList();
    }
  }
}
