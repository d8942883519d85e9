package dev.lockstep.server.cli.start;

import dev.lockstep.server.backup.ArchiveOptions;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import picocli.CommandLine.Option;

/** The options for continuous archiving, which enables point-in-time recovery. */
final class ArchiveFlags {
  private static final Map<Character, TimeUnit> UNITS =
      Map.of('s', TimeUnit.SECONDS, 'm', TimeUnit.MINUTES, 'h', TimeUnit.HOURS, 'd', TimeUnit.DAYS);

  @Option(
      names = "--archive",
      paramLabel = "DIR",
      description =
          "Archive every write in this directory, with a base backup now and then, so that"
              + " 'lockstep restore --archive' can go back to any moment. Best on another disk, or"
              + " in a store (s3://BUCKET/PATH); all nodes may have the same. Default: no archive.")
  private String place;

  @Option(
      names = "--backup-every",
      defaultValue = ArchiveOptions.DEFAULT_EVERY_HOURS + "h",
      paramLabel = "TIME",
      description =
          "Time between two base backups in the archive, such as 30m, 6h or 1d. Default:"
              + " ${DEFAULT-VALUE}.")
  private String every;

  @Option(
      names = "--backup-keep",
      defaultValue = "" + ArchiveOptions.DEFAULT_KEEP,
      paramLabel = "N",
      description =
          "Base backups that are kept, with all writes since the oldest of them. Default:"
              + " ${DEFAULT-VALUE}.")
  private int keep;

  /**
   * Returns the validated archive options.
   *
   * @throws IllegalArgumentException if a value is invalid; the message names the option
   */
  ArchiveOptions options() {
    if (keep < 1) {
      throw new IllegalArgumentException("--backup-keep " + keep + ": at least 1 is needed");
    }
    return ArchiveOptions.of(place, millis(every), keep);
  }

  private static long millis(String text) {
    TimeUnit unit = text.isEmpty() ? null : UNITS.get(text.charAt(text.length() - 1));
    if (unit == null || !text.matches("[1-9][0-9]{0,5}[a-z]")) {
      throw new IllegalArgumentException(
          "--backup-every '" + text + "' is not a time such as 30m, 6h or 1d");
    }
    return unit.toMillis(Long.parseLong(text.substring(0, text.length() - 1)));
  }
}
