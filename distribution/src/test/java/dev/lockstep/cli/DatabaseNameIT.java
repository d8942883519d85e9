package dev.lockstep.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.testkit.LocalCluster;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Commands find the name of the database themselves. */
@Tag("slow")
final class DatabaseNameIT {
  @TempDir private Path directory;

  @Test
  void noCommandNeedsTheName() throws Exception {
    Path csv = Files.writeString(directory.resolve("book.csv"), "title\nEmma\n");
    try (LocalCluster cluster =
        LocalCluster.start(directory, 1, node -> node.withDatabase("books"))) {
      cluster.awaitLeader(Duration.ofMinutes(5));
      String address = cluster.jdbcUrl().replaceAll(".*//|/.*", "");

      run(0, "sql", address, "-c", "CREATE TABLE book (title TEXT)");
      run(0, "import", csv.toString(), address, "--table", "book");
      assertThat(run(0, "sql", address, "-c", "SELECT title FROM book")).contains("Emma");
      assertThat(run(0, "verify", address)).contains("the content is the same");
      assertThat(run(0, "backup", address, directory + "/copy.db")).contains("books at index");
      assertThat(run(1, "sql", address + "/shop", "-c", "SELECT 1")).contains("3D000");
    }
    assertThat(run(0, "rebuild", "--data", directory + "/n1")).contains("the state of books");
  }

  private static String run(int expectedExitCode, String... args) {
    StringWriter output = new StringWriter();
    PrintWriter writer = new PrintWriter(output);
    int exitCode = Main.commandLine().setOut(writer).setErr(writer).execute(args);
    assertThat(exitCode).as("%s", output).isEqualTo(expectedExitCode);
    return output.toString();
  }
}
