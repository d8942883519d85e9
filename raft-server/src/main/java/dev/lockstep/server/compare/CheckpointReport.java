package dev.lockstep.server.compare;

import dev.lockstep.server.command.Digest;

/**
 * The hashes that a replica computed for a checkpoint, a log entry at which replicas compare their
 * data. Identical replicas have equal reports.
 *
 * @param index the checkpoint's log index
 * @param results the cumulative hash of all command results up to the checkpoint
 * @param content the hash of the range of rows that the checkpoint names; null if this replica
 *     could not read them
 * @param table the table in which the range ends
 * @param place where the range begins, encoded; empty at the beginning of the database
 * @param next where the next range begins, encoded; empty if this one reached the end
 */
public record CheckpointReport(
    long index, Digest results, Digest content, String table, byte[] place, byte[] next) {

  /**
   * Joins the hash of the command results and the hash of the table content into the string that
   * replicas compare.
   */
  public String value() {
    return results + "/" + (content == null ? "" : content);
  }

  /** Returns a {@link #value} as it would be if the content could not be read. */
  public static String withoutContent(String value) {
    return value.substring(0, value.indexOf('/') + 1);
  }

  /**
   * Whether another replica has the same hash of command results as this report. The hash of the
   * table content is ignored.
   *
   * @param value the {@link #value} of the other replica's report
   */
  public boolean hasResultsOf(String value) {
    return value.startsWith(results + "/");
  }
}
