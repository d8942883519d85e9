package dev.lockstep.server.cli.start;

import dev.lockstep.server.metrics.RecentOutput;
import java.util.Locale;
import picocli.CommandLine.Option;

/** The options for a node's diagnostic logging, which goes to standard error. */
final class LogFlags {
  /** The system property that tells {@code logback.xml} which appender to use. */
  private static final String APPENDER_PROPERTY = "lockstep.log";

  /** The format of log lines. */
  enum Format {
    /** Human-readable text. */
    TEXT,
    /** One JSON object per line, with an event's details as separate fields. */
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

  /** Configures logging. Call before anything is logged. */
  void apply() {
    System.setProperty(APPENDER_PROPERTY, format.name().toUpperCase(Locale.ROOT));
    RecentOutput.keep();
  }
}
