package dev.lockstep.server.state;

import dev.lockstep.server.command.Command;
import dev.lockstep.server.log.SnapshotRules;
import java.nio.file.Path;

/**
 * The settings for opening a database's state.
 *
 * @param directory the directory that holds the generations of the database file, {@code
 *     <data>/<database>/state}
 * @param clusterId the cluster that the state must belong to
 * @param database the expected database name
 * @param snapshotBytesPerSecond the rate limit for writing or installing a snapshot
 * @param formatMax the newest readable format: {@link Command#FORMAT_VERSION}, except in tests
 */
public record StateOptions(
    Path directory, String clusterId, String database, long snapshotBytesPerSecond, int formatMax) {

  /** Creates options with this version's format and the default snapshot rate. */
  public StateOptions(Path directory, String clusterId, String database) {
    this(
        directory,
        clusterId,
        database,
        SnapshotRules.DEFAULT_BYTES_PER_SECOND,
        Command.FORMAT_VERSION);
  }
}
