package dev.lockstep.importer.core;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lockstep.importer.api.ImportException;
import dev.lockstep.importer.api.SourcePosition;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.sql.BatchUpdateException;
import java.sql.SQLException;
import java.sql.Statement;
import org.junit.jupiter.api.Test;

/** What is said of entries when the database ends an import. */
final class ImportBatchTest {
  private static final int ENTRIES = 4;

  /** A node with a small limit for its log takes a batch in parts. */
  @Test
  void entriesOfAFailedBatchThatAreStoredAreNotToBeRepeated() {
    assertThatThrownBy(() -> send("23514", new int[] {1, 1}))
        .hasMessageStartingWith(
            "f.csv:4:1: no; the first 2 rows were imported, the others were not")
        .hasMessageEndingWith("'lockstep import --from-line 4' continues");
    assertThatThrownBy(() -> send("23514", new int[] {1, -3, -3, -3}))
        .hasMessageEndingWith("'lockstep import --from-line 3' continues");
    assertThatThrownBy(() -> send("23514", new int[0]))
        .hasMessageEndingWith("nothing was imported");
  }

  @Test
  void entriesOfWhichNobodyKnowsAreToBeLookedFor() {
    assertThatThrownBy(() -> send("08007", new int[0]))
        .hasMessageContaining("check whether the rows from line 2 to 5 are there")
        .hasMessageContaining("--from-line 6' continues behind them, and --from-line 2 repeats");
  }

  /** Lines 2 to 5, of which the database says this. */
  private static void send(String sqlState, int[] counts) throws ImportException {
    SQLException cause = new SQLException("no", sqlState);
    BatchUpdateException failure = new BatchUpdateException("failed", sqlState, counts, cause);
    failure.setNextException(cause);
    Statement statement =
        (Statement)
            Proxy.newProxyInstance(
                ImportBatchTest.class.getClassLoader(),
                new Class<?>[] {Statement.class},
                (proxy, method, arguments) -> {
                  throw failure;
                });
    ImportBatch batch = new ImportBatch("rows", ImportBatch.After.GOES_ON);
    for (int i = 0; i < ENTRIES; i++) {
      batch.added(statement, new SourcePosition(Path.of("f.csv"), i + 2, 1), 1);
    }
    batch.send();
  }
}
