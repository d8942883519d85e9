package dev.lockstep.cli;

import dev.lockstep.cli.dev.DevCommand;
import dev.lockstep.cli.importer.ImportCommand;
import dev.lockstep.cli.shell.SqlCommand;
import picocli.CommandLine;

/** The program {@code lockstep} as it is installed. */
public final class Main {
  /** The commands that need the driver; those of the server are there already. */
  private static final Object[] COMMANDS = {
    DevCommand.class, new SqlCommand(), ImportCommand.class
  };

  private Main() {}

  /** Runs one command and ends the process with its exit code. */
  public static void main(String[] args) {
    dev.lockstep.server.cli.Main.run(commandLine(), args);
  }

  static CommandLine commandLine() {
    return dev.lockstep.server.cli.Main.commandLine(COMMANDS);
  }
}
