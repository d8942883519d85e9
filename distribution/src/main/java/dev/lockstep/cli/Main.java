package dev.lockstep.cli;

import dev.lockstep.cli.check.CheckCommand;
import dev.lockstep.cli.dev.DevCommand;
import dev.lockstep.cli.dump.DumpCommand;
import dev.lockstep.cli.feed.FeedCommand;
import dev.lockstep.cli.importer.ImportCommand;
import dev.lockstep.cli.init.InitCommand;
import dev.lockstep.cli.shell.SqlCommand;
import picocli.CommandLine;

/** The entry point of the installed {@code lockstep} program. */
public final class Main {
  private Main() {}

  /** Runs one command and ends the process with its exit code. */
  public static void main(String[] args) {
    dev.lockstep.server.cli.Main.run(commandLine(), args);
  }

  /** Adds the subcommands that need the JDBC driver or other libraries that the server lacks. */
  static CommandLine commandLine() {
    return dev.lockstep.server.cli.Main.commandLine(
        DevCommand.class,
        InitCommand.class,
        new SqlCommand(),
        CheckCommand.class,
        DumpCommand.class,
        ImportCommand.class,
        FeedCommand.class);
  }
}
