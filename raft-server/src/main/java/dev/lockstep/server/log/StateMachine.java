package dev.lockstep.server.log;

import java.nio.file.Path;
import java.util.Iterator;
import java.util.Optional;

/**
 * The state machine to which the log applies its entries. One engine thread calls its methods in
 * sequence. Only {@link SnapshotWriter} and methods marked "any thread" run concurrently.
 */
public interface StateMachine {
  /**
   * Applies committed entries in log order. The engine's internal entries are omitted, so indexes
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
   * Pins the current state. The returned writer copies it on another thread while further entries
   * are applied.
   *
   * <p>An exception only skips this snapshot, for example when the state is ahead of the log replay
   * after a restart.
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
   * Replaces the state by a snapshot, unless the state is as new already. The directory stays the
   * log's. Also called on start, if there is a snapshot: a state that has applied at least its
   * index is kept.
   *
   * @param index last index that the snapshot holds
   * @throws Exception if the snapshot cannot be loaded: the member stops, its old state kept
   */
  void loadSnapshot(Path directory, long index, long term) throws Exception;

  /**
   * Size of the state, as far as a snapshot of it must copy it; cheap. The log compares its own
   * growth with it.
   */
  default long stateBytes() {
    return 0;
  }

  /** This member leads the term from now on, all entries before it being applied. */
  void leadershipGained(long term);

  /** This member does not lead any more. */
  void leadershipLost(LogStatus status);

  /** This member follows another leader, or the leader is unknown (empty text). */
  void leaderChanged(String leader, long term);

  /** Whether somebody has read this member's state since the last call, and wants it fresh. */
  default boolean wasRead() {
    return true;
  }

  /**
   * Whether there is disk space for new entries. If not, the leader continues with the other
   * members. Called by any thread, for each request with entries; must not block.
   */
  default boolean hasRoom() {
    return true;
  }

  /**
   * Whether snapshots, including earlier ones, may be sent to other members. False once the state
   * is known to be wrong. Called by any thread; must not block.
   */
  default boolean isTrusted() {
    return true;
  }

  /**
   * Why an entry must not enter the log yet, or empty: a member may not be able to read it. Called
   * by any thread, for each proposal; must not block.
   */
  default Optional<String> refusal(byte[] entry) {
    return Optional.empty();
  }

  /** Index of the last entry in the stored state; 0 if it has none. */
  default long appliedIndex() {
    return 0;
  }

  /**
   * Index of the first entry that is wanted again after a restart, at most {@link #appliedIndex}; 0
   * for all since the last snapshot. Cheap.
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

  /** The engine or the state machine failed: the member takes part in nothing any more. */
  void stopped(String reason);

  /** Copies a pinned state. Used by a single thread other than the apply thread. */
  interface SnapshotWriter extends AutoCloseable {
    /** Writes files into the empty directory and forces them to the disk. */
    void write(Path directory) throws Exception;

    /** Releases the pinned state. Always called, even if {@link #write} was not. */
    @Override
    void close();
  }
}
