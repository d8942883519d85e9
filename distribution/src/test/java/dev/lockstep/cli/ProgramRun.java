package dev.lockstep.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.List;

/** What the program {@code lockstep} has printed, run in the test's own process. */
public record ProgramRun(String out, String err) {
  /** Runs the program, and fails unless it ends with this exit code. */
  public static ProgramRun expecting(int exitCode, String... args) {
    StringWriter out = new StringWriter();
    StringWriter err = new StringWriter();
    int actual =
        Main.commandLine().setOut(new PrintWriter(out)).setErr(new PrintWriter(err)).execute(args);
    assertThat(actual).as("%s%n%s%s", List.of(args), out, err).isEqualTo(exitCode);
    return new ProgramRun(out.toString(), err.toString());
  }
}
