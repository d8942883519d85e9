package dev.lockstep.cli.released;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.cli.ProgramRun;
import dev.lockstep.sql.catalog.SchemaObject;
import dev.lockstep.sql.legacy.schema.SchemaReader;
import dev.lockstep.testkit.LocalCluster;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Brings back the backups, archives and dumps that releases have written, in a new cluster. */
@Tag("slow")
final class ReleasedCopiesIT {
  private static LocalCluster cluster;
  private static int databases;

  @TempDir private Path directory;
  private final String name = "copy" + ++databases;

  @BeforeAll
  static void start(@TempDir Path data) throws Exception {
    cluster = LocalCluster.start(data, 1);
    cluster.awaitLeader(ReleasedFile.PATIENCE);
  }

  @AfterAll
  static void stop() {
    cluster.close();
  }

  @ParameterizedTest
  @EnumSource
  void backupIsRestored(ReleasedFile file) throws Exception {
    restore(file, file.unpackCopies(directory).resolve("backup.db").toString());
  }

  /**
   * The base backup is older than the scripts. So all their entries are replayed, in the formats
   * from 3 on, and each result must have the digest that the release has archived.
   */
  @ParameterizedTest
  @EnumSource
  void archiveIsReplayed(ReleasedFile file) throws Exception {
    restore(file, "--archive=" + file.unpackCopies(directory).resolve("archive"));
  }

  @ParameterizedTest
  @EnumSource(names = {"OF_0_5_0", "OF_0_5_0_IN_SQLITE_MODE"})
  void dumpIsImported(ReleasedFile file) throws Exception {
    administer("CREATE DATABASE " + name + (file.has("sqlite") ? " sql_mode = sqlite" : ""));
    OldDatabase database = new OldDatabase(file, cluster.jdbcUrlOf(name));

    ProgramRun.expecting(0, "import", file.unpackDump(directory).toString(), database.url());

    database.verifyObjects();
    if (file.has("plain")) {
      try (Connection connection = database.connect()) {
        assertThat(Check.run(connection, "SELECT to_jsonb(s) ->> 'Buyer' FROM sale AS s"))
            .contains("Ann");
      }
    }
    database.verifyKindAndGuards();
    administer("DROP DATABASE " + name);
  }

  @Test
  void dumpIsImportedBeforeTheLastNodeIsUpgraded() throws Exception {
    try (LocalCluster mixed =
        LocalCluster.start(directory.resolve("mixed"), 1, node -> node.withFormatMax(6))) {
      String dump = ReleasedFile.OF_0_5_0.unpackDump(directory).toString();

      ProgramRun.expecting(0, "import", dump, mixed.jdbcUrl());

      try (Connection connection =
          DriverManager.getConnection(mixed.jdbcUrl() + "?options=-c%20TimeZone=UTC")) {
        assertThat(connection.getClientInfo("timestamps")).isEqualTo("utc");
        assertThat(new SchemaReader().readFromNode(connection).routines().objects("greet"))
            .as("the trigger's function, which awaits its migration")
            .singleElement()
            .matches(SchemaObject::hasOldPath);
      }
    }
  }

  private void restore(ReleasedFile file, String source) throws Exception {
    OldDatabase database = new OldDatabase(file, cluster.jdbcUrlOf(name));

    ProgramRun.expecting(0, "restore", source, "--into", database.url().split("//", -1)[1]);
    database.awaitMigration();

    database.verifyObjects();
    database.verifyMigratedDefinitions();
    database.verifyKindAndGuards();
    administer("DROP DATABASE " + name);
  }

  private static void administer(String sql) throws SQLException {
    try (Connection connection = DriverManager.getConnection(cluster.jdbcUrl())) {
      Check.run(connection, sql);
    }
  }
}
