package dev.lockstep.testkit.postgres;

import dev.lockstep.testkit.postgres.Script.Case;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * Writes {@link KnownDifferences#RELEASED}. The script {@code differences/record} runs it with the
 * jars of the release. It prints and leaves out the cases that the release gets wrong.
 */
final class ReleaseRecorder {
  private final List<String> lines =
      new ArrayList<>(
          List.of(
              "-- The Java classes that 0.3.0 returns, and where it differs from PostgreSQL.",
              "-- The script \"record\" writes this file. Later changes go to since-0.3.0.txt."));

  private ReleaseRecorder() {}

  public static void main(String[] arguments) throws Exception {
    ReleaseRecorder recorder = new ReleaseRecorder();
    try (ScriptNode node = new ScriptNode(Path.of(arguments[0]))) {
      for (Script script : Script.all()) {
        node.run(script, ScriptNode.WITHOUT_DIALECT, recorder::add);
      }
    }
    Files.write(KnownDifferences.RELEASED, recorder.lines);
  }

  private void add(Case asked, Answer answer) {
    Map<String, String> recorded = asked.expected().facts();
    Map<String, String> differing = answer.facts();
    differing.entrySet().removeAll(recorded.entrySet());
    if (answer.columns().size() != asked.expected().columns().size()
        || !differing.entrySet().stream()
            .allMatch(
                fact -> KnownDifferences.mayBeListed(asked, fact.getKey(), fact.getValue()))) {
      System.err.printf(
          "%s%n  PostgreSQL: %s%n  Release:    %s%n", asked.title(), asked.expected(), answer);
    } else if (!answer.columns().isEmpty()) {
      lines.add(asked.title());
      lines.add("  " + KnownDifferences.CLASSES + ": " + answer.classes());
      differing.forEach((fact, value) -> lines.add("  " + fact + ": " + value));
    }
  }
}
