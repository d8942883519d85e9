package dev.lockstep.server.compare;

import dev.lockstep.server.command.Digest;

/**
 * A replica's digests at a checkpoint. Identical replicas have equal reports.
 *
 * @param index the checkpoint's index
 * @param results the running digest of all results up to the checkpoint
 * @param content the digest of the checkpoint's slice of the content
 * @param table the table that the slice ends in
 * @param place where the slice begins, encoded; empty at the beginning of the content
 * @param next where the next slice begins, encoded; empty if this one reached the end
 */
public record CheckpointReport(
    long index, Digest results, Digest content, String table, byte[] place, byte[] next) {

  /** Returns both digests as the string that replicas compare. */
  public String value() {
    return results + "/" + content;
  }

  /** Whether another replica's {@link #value} has the same digest of results. */
  public boolean hasResultsOf(String value) {
    return value.startsWith(results + "/");
  }
}
