package dev.lockstep.cli.importer;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The same imports into a database in the standard mode, and the losses that only it has. */
@Tag("slow")
final class StandardModeImportIT extends ImportedValuesIT {
  @Override
  boolean isStandardMode() {
    return true;
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          DECIMAL(6,2) | 11.8881             | are rounded | 11.89
          DATE         | 2026-03-01 10:00:00 | are rounded | 2026-03-01
          VARCHAR(3)   | too long            | do not fit  | null
          """)
  void valueThatItsColumnWouldChangeIsALoss(String type, String value, String loss, String stored)
      throws Exception {
    String script = "CREATE TABLE t (c %s); INSERT INTO t VALUES ('%s');".formatted(type, value);
    assertThat(failed(load("a.sql", script))).contains("t.c " + loss, value);
    succeeded(load("a.sql", script, "--accept-data-loss"));

    assertThat(failed(load("t.csv", "c\n" + value))).contains("t.c " + loss, "line 2");
    assertThat(succeeded(load("t.csv", "c\n" + value, "--accept-data-loss"))).contains(loss);

    assertAnswer("SELECT c FROM t", stored + "|" + stored);
  }

  @Test
  void sqliteFileGetsExactValuesAndItsViewsInAnyOrder() throws Exception {
    Path file =
        ImportCluster.database(
            directory.resolve("a.db"),
            List.of(
                "CREATE VIEW outer_view AS SELECT * FROM inner_view",
                "CREATE VIEW inner_view AS SELECT * FROM t",
                "CREATE TABLE t (id INTEGER PRIMARY KEY, balance DECIMAL(10,2), seen DATETIME)",
                "INSERT INTO t VALUES (5000000000, 100.3 - 100.1, '2026-03-01T10:00')"));

    succeeded(cluster.load(file));

    assertAnswer("SELECT seen FROM outer_view WHERE balance = 0.20", "2026-03-01 10:00:00");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "INSERT INTO t (due) VALUES ('2026-03-15'); UPDATE t SET due = due + 7;",
        "INSERT INTO t (lent) VALUES ('2026-03-15');",
        "INSERT INTO t (due) VALUES (CAST('2026-03-15' AS DATE) + 7);"
      })
  void scriptComputesByTheRulesOfTheDatabase(String statements) throws Exception {
    succeeded(
        load(
            "a.sql",
            "CREATE TABLE t (lent DATE, due DATE, late DATE AS (lent + 7) STORED);" + statements));

    assertAnswer("SELECT coalesce(due, late) FROM t", "2026-03-22");
  }
}
