package dev.lockstep.server.cli.start;

import dev.lockstep.server.metrics.RecentOutput;
import java.util.Locale;
import picocli.CommandLine.Option;

/** How a node writes its log, to standard error. */
final class LogFlags {
  /** Read by {@code logback.xml}: the name of the appender. */
  private static final String APPENDER_PROPERTY = "lockstep.log";

  /** What a line looks like. */
  enum Format {
    /** For people. */
    TEXT,
    /** An object of JSON on each line, with the facts of an event as values of their own. */
    JSON
  }

  @Option(
      names = "--log-format",
      defaultValue = "text",
      paramLabel = "FORMAT",
      description =
          "Format of the log: text, or json with an object on each line. Default:"
              + " ${DEFAULT-VALUE}.")
  private Format format;

  /** To be called before anything is logged. */
  void apply() {
    System.setProperty(APPENDER_PROPERTY, format.name().toUpperCase(Locale.ROOT));
    RecentOutput.keep();
  }
}
