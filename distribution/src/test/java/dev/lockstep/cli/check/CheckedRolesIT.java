package dev.lockstep.cli.check;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

@Tag("slow")
final class CheckedRolesIT {
  @Test
  void migrationsCanCreateRolesAndNameThoseOfTheRealDatabase(@TempDir Path folder)
      throws IOException {
    Files.writeString(
        folder.resolve("V1__a.sql"),
        """
        CREATE TABLE item (id INT);
        CREATE ROLE reader;
        GRANT SELECT ON item TO reader, ${flyway:user};
        GRANT SELECT, INSERT ON ALL TABLES IN SCHEMA public TO app, "Audit" WITH GRANT OPTION;
        GRANT reader TO analyst;
        CREATE SCHEMA ledger AUTHORIZATION keeper;
        ALTER DEFAULT PRIVILEGES FOR ROLE maker IN SCHEMA ledger GRANT SELECT ON TABLES TO PUBLIC;
        CREATE VIEW items AS SELECT id FROM item;
        ALTER VIEW items OWNER TO postgres;
        REASSIGN OWNED BY former TO keeper;
        DO $$ BEGIN
          IF NOT EXISTS (SELECT FROM pg_roles WHERE rolname = 'late') THEN CREATE ROLE late; END IF;
          GRANT SELECT ON item TO late, inner_role;
        END $$;
        SET ROLE builder;
        CREATE TABLE built (id INT);
        SET ROLE reader;
        """);
    StringWriter output = new StringWriter();

    int exitCode =
        new CommandLine(new CheckCommand())
            .setCaseInsensitiveEnumValuesAllowed(true)
            .setOut(new PrintWriter(output))
            .execute(folder.toString());

    assertThat(exitCode).as("%s", output).isZero();
    assertThat(output.toString().lines().map(String::strip))
        .containsSequence(
            "Roles that the database must have before the migrations run:",
            "Audit",
            "analyst",
            "app",
            "builder",
            "former",
            "inner_role",
            "keeper",
            "maker",
            "postgres",
            "");
  }
}
