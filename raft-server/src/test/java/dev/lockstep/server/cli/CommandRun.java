package dev.lockstep.server.cli;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.Map;
import picocli.CommandLine;

/**
 * A command that was run, with all that a user sees of it.
 *
 * @param out what it printed
 * @param err what it complained about
 */
public record CommandRun(int exitCode, String out, String err) {
  public static CommandRun of(String... args) {
    return in(Map.of(), args);
  }

  /** With these variables in the environment, and no others. */
  public static CommandRun in(Map<String, String> environment, String... args) {
    StringWriter out = new StringWriter();
    StringWriter err = new StringWriter();
    CommandLine command =
        Main.commandLine().setOut(new PrintWriter(out)).setErr(new PrintWriter(err));
    int exitCode = Main.execute(command, environment, args);
    return new CommandRun(exitCode, out.toString(), err.toString());
  }
}
