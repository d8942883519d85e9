package dev.lockstep.server.apply;

import dev.lockstep.server.command.CommandResult;
import dev.lockstep.server.state.SessionValues;

/**
 * A log entry that the leader has already executed, in a SQLite transaction that is still open. If
 * this entry is applied next, the replica commits that transaction instead of executing the entry
 * again.
 *
 * @param before the session's values, such as {@code last_insert_rowid()}, before the execution
 * @param after the session's values after the execution
 */
public record ExecutedEntry(
    byte[] entry, CommandResult result, SessionValues before, SessionValues after) {}
