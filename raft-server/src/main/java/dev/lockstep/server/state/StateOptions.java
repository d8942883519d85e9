package dev.lockstep.server.state;

import dev.lockstep.server.command.Command;
import dev.lockstep.server.log.SnapshotRules;
import java.nio.file.Path;

/**
 * The settings for opening a database's state.
 *
 * @param directory the directory of the generations, {@code <data>/<database>/state}
 * @param clusterId the cluster that the state must belong to
 * @param database the database that the state must hold
 * @param snapshotBytesPerSecond of a snapshot that are written or installed at most
 * @param formatMax the newest format that is read: {@link Command#FORMAT_VERSION}, but in tests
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
