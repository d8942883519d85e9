package dev.lockstep.server.state;

import dev.lockstep.protocol.SessionId;
import dev.lockstep.sql.runtime.function.TakenNumbers;

/**
 * A client session as stored in the replicated state. Immutable.
 *
 * @param opened the index of the log entry that opened the session, which is the key of its row
 * @param lastUsedMillis the replicated clock at the session's last command
 * @param result the encoded result of the last write; null before the first write, or if the result
 *     is stored only on disk
 * @param resultBytes the size of that result, whether in memory or on disk
 */
public record Session(
    SessionId id,
    long opened,
    long lastSequence,
    long lastIndex,
    long lastUsedMillis,
    byte[] result,
    int resultBytes,
    SessionValues values) {

  public static Session opened(SessionId id, long index, long clockMillis) {
    return new Session(id, index, 0, 0, clockMillis, null, 0, SessionValues.NONE);
  }

  public Session used(long clockMillis) {
    return clockMillis == lastUsedMillis
        ? this
        : new Session(
            id, opened, lastSequence, lastIndex, clockMillis, result, resultBytes, values);
  }

  public Session wrote(
      long sequence, long index, long clockMillis, byte[] newResult, SessionValues newValues) {
    return new Session(
        id,
        opened,
        sequence,
        index,
        clockMillis,
        newResult,
        newResult.length,
        newValues.with(TakenNumbers.NONE));
  }

  Session withoutResult() {
    return new Session(
        id, opened, lastSequence, lastIndex, lastUsedMillis, null, resultBytes, values);
  }

  /**
   * Returns the log index of the session's last write or, if it has never written, of the entry
   * that opened it. No two sessions have the same value.
   */
  long usedAt() {
    return Math.max(opened, lastIndex);
  }

  /** Returns the size of the result cached in memory, or 0 if none is cached. */
  int memoryBytes() {
    return result == null ? 0 : result.length;
  }
}
