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
  void migrationsCanCreateRolesAndGrantToTheirOwnUser(@TempDir Path folder) throws IOException {
    Files.writeString(
        folder.resolve("V1__a.sql"),
        """
        CREATE TABLE item (id INT);
        CREATE ROLE reader;
        GRANT SELECT ON item TO reader, ${flyway:user};
        """);
    StringWriter output = new StringWriter();

    int exitCode =
        new CommandLine(new CheckCommand())
            .setCaseInsensitiveEnumValuesAllowed(true)
            .setOut(new PrintWriter(output))
            .execute(folder.toString());

    assertThat(exitCode).as("%s", output).isZero();
  }
}
