package dev.lockstep.server.node.repair;

import dev.lockstep.server.disk.DiskFullException;
import dev.lockstep.server.disk.DiskSpace;
import dev.lockstep.server.node.directory.RebuildMark;
import dev.lockstep.server.state.snapshot.StateQuarantine;
import java.io.IOException;
import java.nio.file.FileStore;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Checks that there is enough disk space to replace this node's database with a copy from another
 * node (a rebuild). The copy is stored twice: as the Raft snapshot and as the new database file.
 */
final class RebuildSpaceCheck {
  private final Path received;
  private final Path log;
  private final Path state;
  private final StateQuarantine condemned;
  private final RebuildMark mark;

  /**
   * Creates a disk space check for the given directories.
   *
   * @param received the existing download directory
   * @param log the log directory, which receives the snapshot
   * @param state the directory of the database to be replaced
   * @param condemned the states kept from earlier rebuilds, of which the expendable ones are
   *     deleted if their space is needed
   * @param mark says why the database is replaced
   */
  RebuildSpaceCheck(
      Path received, Path log, Path state, StateQuarantine condemned, RebuildMark mark) {
    this.mark = mark;
    this.condemned = condemned;
    this.received = received;
    this.log = log;
    this.state = state;
  }

  /**
   * Checks for space before the download is written.
   *
   * @throws DiskFullException if there is not enough disk space
   */
  void require(long bytes) throws IOException {
    FileStore receivedDisk = Files.getFileStore(received);
    FileStore stateDisk = Files.getFileStore(state);
    String reason = mark.read();
    long freed = reason != null && condemned.isExpendable(reason) ? DiskSpace.bytesIn(state) : 0;
    long asState = Math.max(0, bytes - freed);
    boolean together = receivedDisk.equals(stateDisk);
    condemned.makeRoom(together ? bytes + asState : asState);
    DiskSpace.require(received, together ? bytes + asState : bytes, "the state of another node");
    if (!together) {
      DiskSpace.require(state, asState, "the state of another node");
    }
    if (!Files.getFileStore(log).equals(receivedDisk)) {
      DiskSpace.require(log, bytes, "the state of another node");
    }
  }
}
