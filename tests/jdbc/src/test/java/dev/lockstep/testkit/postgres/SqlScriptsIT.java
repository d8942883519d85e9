package dev.lockstep.testkit.postgres;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Runs each {@link Script} with a plain URL. The answers must be pgjdbc's recorded ones, apart from
 * the {@link PublishedDifferences}. All that is unexpected goes to {@code
 * target/sql-differences.txt}.
 *
 * <p>A script runs in the zones that change PostgreSQL's answers, or with {@code
 * -Dlockstep.zones=all} in all zones.
 */
@ExtendWith(InUtc.class)
final class SqlScriptsIT {
  private static final List<String> REPORT = new ArrayList<>();

  private static PublishedDifferences known;
  private static ScriptNode node;

  @BeforeAll
  static void start(@TempDir Path directory) throws Exception {
    known = PublishedDifferences.read();
    node = new ScriptNode(directory);
  }

  @AfterAll
  static void stop() throws IOException {
    if (node != null) {
      node.close();
    }
    Files.write(Path.of("target/sql-differences.txt"), REPORT);
  }

  @ParameterizedTest
  @MethodSource("dev.lockstep.testkit.postgres.Script#chosen")
  void answersAreTheRecordedOnes(Script script) throws Exception {
    List<String> unexpected = new ArrayList<>();
    boolean inAll = "all".equals(System.getProperty("lockstep.zones"));
    for (Zone zone : inAll ? List.of(Zone.values()) : script.zones()) {
      zone.enter();
      node.run(script, (asked, answer) -> unexpected.addAll(known.unexpected(asked, zone, answer)));
    }
    REPORT.addAll(unexpected);

    assertThat(String.join("\n", unexpected)).as("unexpected answers").isEmpty();
  }

  @Test
  void everyDifferenceHasItsCaseAndIsInTheManual() throws IOException {
    Set<String> unused = new TreeSet<>(known.listed().keySet());
    Script.all().forEach(script -> script.cases().forEach(each -> unused.remove(each.title())));
    assertThat(unused).as("entries without a case").isEmpty();
    String manual = Files.readString(Path.of("../../docs/reference/DIFFERENCES.md"));
    assertThat(PublishedDifferences.kinds())
        .as("kinds that the manual lacks")
        .allMatch(kind -> manual.contains("| " + kind + " |"));
  }
}
