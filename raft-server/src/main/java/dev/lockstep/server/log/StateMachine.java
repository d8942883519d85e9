package dev.lockstep.server.log;

import dev.lockstep.server.disk.CopyDisks;
import dev.lockstep.server.disk.DiskWatch;
import java.nio.file.Path;
import java.util.Iterator;
import java.util.Optional;

/**
 * The state machine to which the log applies its entries. One SOFAJRaft thread calls its methods in
 * sequence. Only {@link SnapshotWriter} and methods marked "any thread" run concurrently.
 */
public interface StateMachine {
  /**
   * Applies committed entries in log order. SOFAJRaft's internal entries are omitted, so indexes
   * may have gaps. The state machine must complete each entry's proposal after storing its effect.
   *
   * <p>A batch is bounded in count and bytes, and must be consumed entirely. After a restart the
   * log replays entries from {@link #resumeIndex}; the state machine ignores those it has already
   * applied.
   *
   * <p>Any exception stops this member. The log calls {@link #stopped} and fails pending proposals
   * as {@link LogFailure.Kind#UNKNOWN}, except those that the iterator has returned, which the
   * state machine must still complete. Entries are never skipped.
   */
  void apply(Iterator<CommittedEntry> batch);

  /**
   * Captures a consistent view of the current state for a snapshot. The returned writer copies that
   * view on another thread while further entries are applied.
   *
   * <p>An exception only skips this snapshot.
   *
   * @throws SnapshotDeclinedException if the state is out of service, or ahead of the log's replay
   *     after a restart
   */
  SnapshotWriter beginSnapshot();

  /**
   * Verifies a written or received snapshot before it replaces the previous one. Called by any
   * thread.
   *
   * @throws Exception if the snapshot is incomplete or corrupt
   */
  default void checkSnapshot(Path directory) throws Exception {}

  /**
   * Replaces the state with a snapshot, unless the state has already applied the snapshot's last
   * index. Also called at startup if a snapshot exists. The log keeps ownership of the directory.
   *
   * @param index the last log index that the snapshot includes
   * @throws Exception if the snapshot cannot be loaded; the member then stops and keeps its old
   *     state
   */
  void loadSnapshot(Path directory, long index, long term) throws Exception;

  /**
   * Returns the number of bytes that a snapshot would have to copy. The log uses this size to
   * decide when a snapshot is due. Must be cheap.
   */
  default long stateBytes() {
    return 0;
  }

  /**
   * Called when this member has become the leader of the term and has applied all entries of
   * earlier terms.
   */
  void leadershipGained(long term);

  /** Called when this member stops being the leader. */
  void leadershipLost(LogStatus status);

  /**
   * Called when this member starts or stops following a leader. The leader's id is empty if no
   * leader is known.
   */
  void leaderChanged(String leader, long term);

  /**
   * Whether this member's state has been read since the last call. If so, entries should be applied
   * without delay, so that readers see fresh data.
   */
  default boolean wasRead() {
    return true;
  }

  /**
   * Whether this member has disk space for new log entries. If it has none, the leader goes on
   * replicating to the other members. Called by any thread, for each AppendEntries request that
   * carries entries; must not block.
   */
  default boolean hasRoom() {
    return true;
  }

  /**
   * Whether not even a small entry could be stored and applied. Called by any thread, for each
   * proposal; must not block.
   */
  default boolean isDiskExhausted() {
    return false;
  }

  /** Returns the watches of this member's disks. The log passes its syncs through one of them. */
  default CopyDisks disks() {
    return CopyDisks.of(DiskWatch.none());
  }

  /**
   * Whether snapshots, including earlier ones, may be sent to other members. False once the state
   * is known to be wrong. Called by any thread; must not block.
   */
  default boolean isTrusted() {
    return true;
  }

  /**
   * Checks whether a proposed entry may be appended to the log now. It may not while some member
   * might be unable to decode it. Called by any thread, for each proposal; must not block.
   *
   * @return the reason for refusing the entry, or empty to accept it
   */
  default Optional<String> refusal(byte[] entry) {
    return Optional.empty();
  }

  /** Answers another member's {@link ReplicatedLog#ask}, on any thread. May wait for the disk. */
  default Optional<byte[]> answer(byte[] question) {
    return Optional.empty();
  }

  /** Returns the log index of the last entry in the stored state; 0 if it has none. */
  default long appliedIndex() {
    return 0;
  }

  /**
   * Returns the log index at which to resume passing entries to this state machine after a restart.
   * The index must not exceed {@link #appliedIndex}. The value 0 requests all entries since the
   * last snapshot. Must be cheap.
   */
  default long resumeIndex() {
    return 0;
  }

  /** Called before the log is opened or reopened. */
  default void opening() {}

  /**
   * Called by any thread before the log is closed. A blocked {@link #apply} must abort with an
   * exception, and long operations such as copying a snapshot must fail soon.
   */
  default void closing() {}

  /**
   * Called when Raft or the state machine has failed. The member no longer takes part in elections
   * or replication.
   */
  void stopped(String reason);

  /**
   * Writes the state captured by {@link StateMachine#beginSnapshot} to files. Used by a single
   * thread other than the apply thread.
   */
  interface SnapshotWriter extends AutoCloseable {
    /** Writes files into the empty directory and forces them to the disk. */
    void write(Path directory) throws Exception;

    /**
     * Releases the state that was captured for the snapshot. Always called, even if {@link #write}
     * was not.
     */
    @Override
    void close();
  }
}
