package dev.lockstep.server.cli.admin;

import dev.lockstep.server.cli.common.ProgressLine;
import picocli.CommandLine;

/** Shows the progress of a backup or restore, with the database at hand if there are several. */
final class ClusterProgress {
  private final CommandLine command;
  private final ProgressLine line;
  private String prefix = "";

  ClusterProgress(CommandLine command) {
    this.command = command;
    this.line = new ProgressLine(command.getErr(), System.console() != null);
  }

  /** Names the database in the following reports. */
  void database(String name) {
    prefix = name + ": ";
  }

  void database(String name, int number, int count) {
    prefix = "%s (%d of %d): ".formatted(name, number, count);
  }

  void at(String doing, String how) {
    line.at(prefix + doing, how);
  }

  void bytes(String doing, long done, long total) {
    line.bytes(prefix + doing, done, total);
  }

  /** Prints a result. */
  void done(String text) {
    line.end();
    command.getOut().println(text);
    command.getOut().flush();
  }

  /** Prints a notice or an error. */
  void tell(String text) {
    line.end();
    command.getErr().println("lockstep: " + text);
    command.getErr().flush();
  }
}
