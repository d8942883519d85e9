package dev.lockstep.server.apply;

import dev.lockstep.server.command.CommandResult;
import dev.lockstep.server.state.SessionValues;

/**
 * A log entry that the leader has executed on the committed state, and left in the writer's open
 * SQLite transaction. If it is the next entry to be applied, the replica commits it in place.
 *
 * @param before what its session's functions answered when it began
 * @param after what they answer now
 */
public record ExecutedEntry(
    byte[] entry, CommandResult result, SessionValues before, SessionValues after) {}
