package dev.lockstep.parsers;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** An SQL file that is ten times as long takes ten times the steps to read. */
final class LongDumpTest {
  private static final CountedClasses CLASSES = new CountedClasses();
  private static final int TIMES = 200;

  @TempDir Path directory;

  @ParameterizedTest
  @ValueSource(
      strings = {
        "INSERT INTO t VALUES (1, 'a;b');\n",
        "-- a comment between statements\n",
        "/* one */;;\n",
        "SELECT 1 /* inside */ -- of a statement\n + ",
        "CREATE TRIGGER t AFTER INSERT ON t BEGIN SELECT 1; SELECT 2; END;",
        "CREATE TRIGGER t BEGIN SELECT 1; ",
        "'\\' \" ` [ "
      })
  void stepsGrowAsTheFileDoes(String piece) throws Exception {
    steps(piece, 2);
    long few = steps(piece, TIMES);

    assertThat(steps(piece, 10 * TIMES)).isLessThan(12 * few);
  }

  private long steps(String piece, int times) throws Exception {
    Path file = directory.resolve("long.sql");
    Files.writeString(file, piece.repeat(times));
    Object dump = CLASSES.make("importer.script.DumpFile", file, StandardCharsets.UTF_8, null);
    Steps.begin(Long.MAX_VALUE);
    CLASSES.call("importer.script.DumpPlan", "of", dump, 1L, Map.of("t", "t"));
    return Steps.end();
  }
}
