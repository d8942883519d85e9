package dev.lockstep.testkit.matrix;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertAll;

import dev.lockstep.testkit.matrix.Comparison.Disagreement;
import dev.lockstep.testkit.matrix.Step.Form;
import dev.lockstep.testkit.support.PostgresServer;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Generated roles, grants, definitions and statements must be allowed and denied as in PostgreSQL,
 * apart from each {@link Difference}.
 *
 * <p>{@code -Dlockstep.rights.seeds=N} runs N scripts, beginning with {@code
 * -Dlockstep.rights.seed}. A failure prints its seed and a shortened script.
 */
@Tag("slow")
final class RightsMatrixIT {
  private static final int SEEDS_IN_CI = 3;
  private static final long FIRST_SEED = Long.getLong("lockstep.rights.seed", 1);
  private static final int SEEDS = Integer.getInteger("lockstep.rights.seeds", SEEDS_IN_CI);

  /** Each attempt to shorten a script starts a node. */
  private static final int ATTEMPTS_MAX = Integer.getInteger("lockstep.rights.attempts", 60);

  private static PostgresServer server;

  @TempDir private Path directory;
  private final Set<String> reached = new TreeSet<>();
  private int steps;
  private int unsupported;

  @BeforeAll
  static void start(@TempDir Path data) throws IOException {
    server = PostgresServer.start(data);
  }

  @AfterAll
  static void stop() throws IOException {
    if (server != null) {
      server.close();
    }
  }

  @Test
  void generatedScriptsAreAllowedAndDeniedAsInPostgres() throws Exception {
    List<Long> failed = new ArrayList<>();
    for (long seed = FIRST_SEED; seed < FIRST_SEED + SEEDS; seed++) {
      String report = disagreementOf(seed);
      if (report != null) {
        System.out.println(report);
        failed.add(seed);
      }
    }
    System.out.println("Compared " + (steps - unsupported) + " of " + steps + " steps");
    assertThat(failed).as("seeds whose scripts are printed above").isEmpty();
    if (SEEDS >= SEEDS_IN_CI) {
      assertThat(unsupported).as("steps that Lockstep does not support").isLessThan(steps / 30);
      assertThat(everyCase())
          .filteredOn(each -> !reached.contains(each))
          .as("not reached")
          .isEmpty();
    }
  }

  @Test
  void earlierDisagreementsAreGone() throws Exception {
    try (Comparison both = new Comparison(server, directory);
        InputStream script = getClass().getResourceAsStream("/matrix/earlier.txt")) {
      assertAll(
          Step.parse(new String(script.readAllBytes(), UTF_8)).stream()
              .map(step -> () -> assertThat(both.run(step)).as("%s", step).isNotEmpty()));
    }
  }

  @Test
  void intendedDifferencesExist() throws Exception {
    try (PostgresDatabase postgres = new PostgresDatabase(server, false);
        LockstepDatabase lockstep = new LockstepDatabase(directory)) {
      assertAll(Stream.of(Difference.values()).map(each -> () -> each.verify(postgres, lockstep)));
    }
  }

  /** Returns null if both databases agree on a generated script. */
  private String disagreementOf(long seed) throws Exception {
    List<Step> script;
    Disagreement found;
    try (Comparison both = new Comparison(server, directory)) {
      script = both.script();
      try {
        new ScriptGenerator(seed, both.postgres, step -> count(step, both.run(step))).run();
        return null;
      } catch (Disagreement e) {
        found = e;
      }
    }
    List<Step> shortened = shortened(script, found);
    return shortened.subList(0, shortened.size() - 1).stream()
        .map(Step::toString)
        .collect(Collectors.joining("\n", "Seed " + seed + ":\n", "\n" + found.getMessage()));
  }

  private Outcome count(Step step, List<Outcome> outcomes) {
    steps++;
    if (outcomes.isEmpty()) {
      unsupported++;
      return new Outcome("0A000", "not compared");
    }
    for (int i = 0; i < outcomes.size(); i++) {
      Outcome outcome = outcomes.get(i);
      int statement = i - step.settings().size();
      if (statement >= 0 && (outcome.isAllowed() || outcome.isDenied())) {
        reached.add(caseOf(step.door() + " " + step.form(), outcome.isAllowed()));
        if (step.form() != Form.ONE_TEXT) {
          reached.add(caseOf(step.statements().get(statement).kind(), outcome.isAllowed()));
        }
      }
    }
    return outcomes.getLast();
  }

  private static String caseOf(Object subject, boolean isAllowed) {
    return subject + (isAllowed ? " allowed" : " denied");
  }

  private static List<String> everyCase() {
    List<Object> subjects = new ArrayList<>(List.of(Kind.values()));
    for (Form form : Form.values()) {
      subjects.add("JDBC " + form);
      subjects.add("HTTP " + form);
    }
    subjects.removeAll(List.of(Kind.SETUP, "HTTP " + Form.ONE_TEXT));
    return subjects.stream()
        .flatMap(subject -> Stream.of(caseOf(subject, true), caseOf(subject, false)))
        .toList();
  }

  private List<Step> shortened(List<Step> script, Disagreement found) throws Exception {
    return new Shortening(steps -> disagreesAlike(steps, found), ATTEMPTS_MAX).of(script);
  }

  /** Whether the last step, and only that, is answered as in a disagreement. */
  private boolean disagreesAlike(List<Step> script, Disagreement found) throws Exception {
    try (Comparison both = new Comparison(server, directory)) {
      try {
        script.forEach(both::run);
        return false;
      } catch (Disagreement e) {
        return both.script().size() == script.size() && e.states.equals(found.states);
      }
    }
  }
}
