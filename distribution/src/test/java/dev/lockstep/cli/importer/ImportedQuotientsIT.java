package dev.lockstep.cli.importer;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.server.cli.Main;
import dev.lockstep.testkit.LocalCluster;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.Statement;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An imported view divides as in PostgreSQL. */
@Tag("slow")
final class ImportedQuotientsIT {
  private static final String DUMP =
      """
      -- PostgreSQL database dump
      CREATE TABLE public.account (balance numeric(38,2));
      CREATE VIEW public.share AS SELECT balance / 3 AS third FROM public.account;
      INSERT INTO public.account VALUES (1000000);
      """;

  @Test
  void viewKeepsAllDigits(@TempDir Path directory) throws Exception {
    try (LocalCluster node = LocalCluster.start(directory.resolve("data"), 1);
        Connection connection = DriverManager.getConnection(node.jdbcUrl())) {
      Path dump = Files.writeString(directory.resolve("pg.sql"), DUMP);

      assertThat(
              Main.commandLine(ImportCommand.class)
                  .execute("import", dump.toString(), node.jdbcUrl()))
          .isZero();

      try (Statement statement = connection.createStatement();
          ResultSet share = statement.executeQuery("SELECT third FROM share")) {
        assertThat(share.next()).isTrue();
        assertThat(share.getBigDecimal(1)).isEqualByComparingTo("333333.333333333333");
      }
    }
  }
}
