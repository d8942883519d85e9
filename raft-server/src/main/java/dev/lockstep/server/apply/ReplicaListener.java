package dev.lockstep.server.apply;

import dev.lockstep.server.command.Command;
import dev.lockstep.server.log.CommittedEntry;
import dev.lockstep.server.log.LogStatus;
import dev.lockstep.server.state.MemberList;
import java.nio.file.Path;
import java.util.Set;

/**
 * Receives the events of a {@link Replica}. Called on the apply thread between batches; must not
 * block or throw.
 */
public interface ReplicaListener {
  /**
   * Called when a snapshot has replaced the database file. Connections to the old file see stale
   * data and should be closed. The old file stays on disk until the next start.
   */
  default void fileReplaced(Path file) {}

  /**
   * Called before a log entry is applied, and thus before any query can see its changes. May be
   * called more than once for the same entry.
   */
  default void applying(CommittedEntry entry, Command command) {}

  /**
   * Called when the replica stops serving clients. May be called on any thread, and more than once.
   */
  default void servingEnded(String reason) {}

  /** Called after a batch is applied and committed, with its size and duration. */
  default void applied(int entries, long nanos) {}

  /**
   * Called after a command has changed the schema, and before {@link WriterAccess#schema} shows
   * that. The calling thread holds the write connection's lock.
   */
  default void schemaChanged(long schemaVersion) {}

  /** Called after commands have released the given named locks. */
  default void locksReleased(Set<String> names) {}

  /** Called when the member list has changed. */
  default void membersChanged(MemberList members) {}

  default void leadershipGained(long term) {}

  default void leadershipLost(LogStatus status) {}

  default void leaderChanged(String leader, long term) {}

  /** Called when the replica has stopped applying entries. */
  default void stopped(String reason) {}

  /**
   * Called when the replica's data is found to be wrong and must be replaced, on the thread that
   * detected the problem. See {@link Replica#condemn}.
   */
  default void condemned(String reason) {}
}
