package dev.lockstep.server.node;

import dev.lockstep.server.log.LogMembers;
import dev.lockstep.server.log.LogOptions;
import dev.lockstep.server.log.ReplicatedLog;
import dev.lockstep.server.log.StateMachine;
import dev.lockstep.server.log.jraft.JRaftLog;
import java.io.IOException;
import java.nio.file.Path;

/**
 * Opens a node's replicated log. Production code uses SOFAJRaft, and tests may substitute another
 * implementation.
 */
public interface LogFactory {
  /**
   * Opens the log. The state machine may be called before this method returns.
   *
   * @throws IOException if the member's address or files cannot be used
   */
  ReplicatedLog open(LogOptions options, StateMachine machine) throws IOException;

  /**
   * Installs a newer snapshot while this node's log is closed.
   *
   * @param state the directory with the state's files, which are moved into the snapshot
   * @param index the last log index that the snapshot includes
   * @param members the Raft configuration at that index
   * @throws IOException if the existing snapshot is at least as new, or an I/O error occurs
   */
  default void replaceSnapshot(
      LogOptions options, Path state, long index, long term, LogMembers members)
      throws IOException {
    JRaftLog.replaceSnapshot(options, state, index, term, members);
  }
}
