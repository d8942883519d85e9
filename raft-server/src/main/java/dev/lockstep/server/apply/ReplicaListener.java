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
   * A snapshot replaced the file: connections to the former one show an old state and are to be
   * closed; the former file itself stays on disk until the next start.
   */
  default void fileReplaced(Path file) {}

  /** An entry is about to be applied: no reader sees its changes yet. May be told again. */
  default void applying(CommittedEntry entry, Command command) {}

  /** The replica answers no client any more. Called on any thread, perhaps several times. */
  default void servingEnded(String reason) {}

  /** Called after a batch is applied and committed, with its size and duration. */
  default void applied(int entries, long nanos) {}

  /** A command changed the schema. */
  default void schemaChanged(long schemaVersion) {}

  /** Commands released named locks. */
  default void locksReleased(Set<String> names) {}

  /** Called when the member list has changed. */
  default void membersChanged(MemberList members) {}

  default void leadershipGained(long term) {}

  default void leadershipLost(LogStatus status) {}

  default void leaderChanged(String leader, long term) {}

  /** The replica applies nothing any more. */
  default void stopped(String reason) {}

  /**
   * The state was found to be wrong, see {@link Replica#condemn}. Called on the thread that found
   * it.
   */
  default void condemned(String reason) {}
}
