package dev.lockstep.server.state;

import dev.lockstep.server.command.Digest;

/**
 * Records how far a replica has applied the Raft log. It is stored in the same SQLite transaction
 * as the changes of the applied entries.
 *
 * @param index the index of the last applied entry, 0 if there was none
 * @param term the Raft term of that entry
 * @param clockMillis the latest timestamp of any applied command, in milliseconds since 1970
 * @param digest the cumulative hash of all command results up to and including that entry
 */
public record AppliedState(long index, long term, long clockMillis, Digest digest) {
  public static final AppliedState NONE = new AppliedState(0, 0, 0, Digest.ZERO);
}
