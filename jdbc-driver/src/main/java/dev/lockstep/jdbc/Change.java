package dev.lockstep.jdbc;

import java.time.Instant;

/**
 * One change from a {@link ChangeFeed}.
 *
 * @param position the place in the feed, the same on every node. Positions grow, with gaps
 * @param transaction identifies the transaction, whose changes are adjacent in the feed
 * @param time when the transaction began, so a later change may have an earlier time
 * @param table the name of the changed table
 * @param operation what happened
 * @param oldRow the row before an update or a delete, otherwise null
 * @param newRow the row after an insert or an update, or the definition for {@link
 *     Operation#SCHEMA}; otherwise null
 * @param endsTransaction whether this is the last change of its transaction
 */
public record Change(
    long position,
    long transaction,
    Instant time,
    String table,
    Operation operation,
    ChangedRow oldRow,
    ChangedRow newRow,
    boolean endsTransaction) {

  /** The kinds of changes. */
  public enum Operation {
    INSERT,
    UPDATE,
    DELETE,
    /** The table was dropped, renamed or removed from the feed: discard all its rows. */
    TRUNCATE,
    /** The table has a new definition, or has been added to the feed. */
    SCHEMA
  }
}
