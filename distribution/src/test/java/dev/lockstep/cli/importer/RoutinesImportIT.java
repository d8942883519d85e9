package dev.lockstep.cli.importer;

import static dev.lockstep.cli.importer.ImportedValuesIT.succeeded;
import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.sql.file.PlainFileMode;
import dev.lockstep.sql.legacy.schema.SchemaReader;
import dev.lockstep.sql.runtime.connection.SqliteWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Routines and their triggers survive dumps and backups. The dump is one of pg_dump 15. */
@Tag("slow")
final class RoutinesImportIT {
  private static ImportCluster cluster;
  @TempDir private Path directory;

  @BeforeAll
  static void start(@TempDir Path data) throws Exception {
    cluster = new ImportCluster(data);
  }

  @AfterAll
  static void stop() {
    cluster.close();
  }

  /** The import replaces the objects that the previous test has left. */
  @BeforeEach
  void importDump() throws Exception {
    assertThat(succeeded(cluster.load(Path.of(getClass().getResource("bank-clean.sql").toURI()))))
        .contains("10 routines were created", "1 view was created", "3 triggers were created")
        .doesNotContain("procedure forget");
  }

  @Test
  void rowsOfADumpFireNoTriggers() throws Exception {
    String rows =
        """
        -- PostgreSQL database dump
        ALTER TABLE public.account DISABLE TRIGGER ALL;
        INSERT INTO public.account VALUES (2, 'Bob', 5, 0, NULL);
        ALTER TABLE public.account ENABLE TRIGGER ALL;
        """;
    succeeded(cluster.load(Files.writeString(directory.resolve("rows.sql"), rows)));
    // As in PostgreSQL, ENABLE has reached this trigger too.
    cluster.execute("ALTER TABLE account DISABLE TRIGGER idle");

    assertBankWorks();
  }

  @Test
  void backupIsImported() throws Exception {
    Path backup = directory.resolve("backup.db");
    succeeded(ImportCluster.run("backup", cluster.jdbcUrl().split("/", -1)[2], backup.toString()));
    cluster.dropAll();

    succeeded(cluster.load(backup));

    assertBankWorks();
    // A new cluster that starts from the file needs the view's text to renew it.
    PlainFileMode.restore(backup);
    try (SqliteWriter restored = SqliteWriter.open(backup)) {
      assertThat(new SchemaReader().read(restored.connection()).relation("named").writtenText())
          .contains("name_of(");
    }
  }

  @Test
  void shellShowsRoutinesAndTriggers() {
    assertThat(shell("\\d")).contains("named").doesNotContain("lockstep_");
    assertThat(shell("\\d team")).doesNotContain("lockstep_");
    assertThat(shell("\\d account"))
        .contains("CREATE TRIGGER booked AFTER INSERT OR UPDATE OF balance", "() -- disabled");
    assertThat(shell("\\df")).containsSubsequence("pay", "OUT rest numeric", "Takes money");

    String edited = shell("\\sf count_edit").replace("+ 1;", "+ 2;");
    shell(edited);
    assertThat(shell("\\sf count_edit()")).contains("+ 2; -- it's one more").isEqualTo(edited);
    assertThat(
            ImportCluster.run(
                    "sql", cluster.jdbcUrl(), "-c", "DO $$ BEGIN RAISE NOTICE 'a; %', 1; END $$")
                .err())
        .contains("a; 1");
  }

  private static void assertBankWorks() throws SQLException {
    assertThat(cluster.query("CALL pay(1, fee('basic', 1), NULL)")).startsWith("8");
    assertThat(cluster.query("SELECT name FROM named")).isEqualTo("Ann|Ann");
    assertThat(cluster.query("SELECT 10 * ask() + kind(5)")).isEqualTo("21");
    cluster.execute("DELETE FROM team");
    assertThat(cluster.query("SELECT edits FROM account WHERE id = 1")).isEqualTo("2");
    cluster.execute("CREATE OR REPLACE FUNCTION name_of(who int) RETURNS text RETURN 'x'");
    assertThat(cluster.query("SELECT name FROM named")).isEqualTo("x|x");
  }

  private static String shell(String command) {
    return succeeded(
        ImportCluster.run("sql", cluster.jdbcUrl(), "--format", "table", "-c", command));
  }
}
