package dev.lockstep.server.state;

import dev.lockstep.server.command.CommandResult;

/**
 * The replicated state of a client session.
 *
 * @param lastSequence the sequence number of the last write, or 0 if there was none
 * @param lastIndex the log index of that write, or 0
 * @param lastResult the result of that write; null if there was none, or if the result is too large
 *     to cache, in which case proposing the write again retrieves it
 * @param lastInsertRowid the session's value of {@code last_insert_rowid()}
 * @param changes the session's value of {@code changes()}
 * @param totalChanges the session's value of {@code total_changes()}
 */
public record SessionState(
    long lastSequence,
    long lastIndex,
    CommandResult lastResult,
    long lastInsertRowid,
    long changes,
    long totalChanges) {}
