package dev.lockstep.testkit.matrix;

import dev.lockstep.testkit.support.PostgresServer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Runs steps on new databases of both kinds. */
final class Comparison implements AutoCloseable {
  /** The databases have answered a step differently. */
  static final class Disagreement extends RuntimeException {
    private static final long serialVersionUID = 1;

    /** The states of both answers. */
    final String states;

    Disagreement(Step step, List<Outcome> postgres, List<Outcome> lockstep) {
      super(step + "\nPostgreSQL: " + postgres + "\nLockstep:   " + lockstep);
      states = Stream.of(postgres, lockstep).map(all -> all.getLast().state()).toList().toString();
    }
  }

  final PostgresDatabase postgres;
  private final LockstepDatabase lockstep;
  private final List<Step> script = new ArrayList<>();

  Comparison(PostgresServer server, Path directory) throws Exception {
    postgres = new PostgresDatabase(server, true);
    lockstep = new LockstepDatabase(directory);
    run(ScriptGenerator.users());
    script.clear();
  }

  /** Returns the steps so far. */
  List<Step> script() {
    return script;
  }

  /**
   * Returns PostgreSQL's outcomes, or throws a {@link Disagreement}. For a step that Lockstep does
   * not support, returns none.
   */
  List<Outcome> run(Step step) {
    script.add(step);
    List<Outcome> actual = lockstep.run(step);
    if (isUnsupported(step, actual.getLast())) {
      return List.of();
    }
    List<Outcome> expected = postgres.run(step);
    int last = expected.size() - 1;
    if (expected.size() != actual.size()
        || !expected.subList(0, last).equals(actual.subList(0, last))
        || !(expected.getLast().agreesWith(actual.getLast())
            || hasTwoFaults(step, expected.getLast(), actual.getLast()))) {
      throw new Disagreement(step, expected, actual);
    }
    return expected;
  }

  /** Whether Lockstep refuses a step for everybody, for a reason that the manual gives. */
  private static boolean isUnsupported(Step step, Outcome outcome) {
    // Lockstep wants a definition to be usable, even if a body names a table that is gone.
    boolean defines = step.texts().stream().anyMatch(sql -> sql.matches("(CREATE|ALTER).*"));
    return outcome.state().startsWith("0A")
        || outcome.detail().matches(".*(would be invalid|create it again afterwards).*")
        || (defines && outcome.detail().matches("no such .*\\(function .*"));
  }

  /** If a statement is wrong and also forbidden, either error will do. */
  private boolean hasTwoFaults(Step step, Outcome expected, Outcome actual) {
    if (expected.isAllowed() || actual.isAllowed()) {
      return false;
    }
    // An object may be missing, or in a schema that the search path leaves out for this user.
    boolean isMissing = actual.state().matches("42P01|42883|42704|3F000");
    // An error about values would tell something about rows.
    return actual.isDenied()
        || isMissing
        || (!actual.state().matches("2[23]...") && postgres.failsAnyway(step));
  }

  @Override
  public void close() {
    try (postgres) {
      lockstep.close();
    }
  }
}
