package dev.lockstep.server.log;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * One member's end of a replicated log. Commands that are proposed here come back, on every member
 * and in the same order, through {@link StateMachine#apply}.
 *
 * <p>All methods may be called by any thread, event loops included: none of them blocks, besides
 * {@link #close}. Completions are called on threads of the engine and must not block either.
 */
public interface ReplicatedLog extends AutoCloseable {

  /**
   * Proposes a command. The log completes the proposal exactly once: it either passes it to {@link
   * StateMachine#apply} with the committed entry, or calls {@link Proposal#failed}.
   *
   * <p>The command enters the log only if this member still leads the given term when it is
   * appended (so a command that waited in a queue across an election cannot come late).
   *
   * @param term the term in which the caller decided to propose, from {@link #status}
   */
  void propose(long term, Proposal proposal);

  /**
   * Queues the proposals of other threads until the hold is closed, so that a write can be tried on
   * exactly the state that it will be applied to. Only one hold may be open at a time. The default
   * implementation queues nothing.
   *
   * @param reason a human-readable description of what the proposals wait for
   */
  default Hold hold(String reason) {
    return Hold.NONE;
  }

  /**
   * Makes a linearizable read possible (Raft thesis, section 6.4: ReadIndex): finds the index that
   * was committed when the read came, asking the leader on a follower, and waits until this member
   * has applied everything up to it. That index may be one of the engine's own entries, which the
   * state machine never sees: so the log waits, not the caller.
   */
  void readIndex(ReadIndexCompletion completion);

  /**
   * Like {@link #readIndex}, but a leader with a valid {@link ReadLease} skips the heartbeat round.
   * The cluster must have agreed on {@link ReadLease#FORMAT}.
   */
  default void leasedReadIndex(ReadIndexCompletion completion) {
    readIndex(completion);
  }

  /**
   * The command of an entry that is not applied yet. Unlike the other methods, it may block on the
   * disk.
   *
   * @return null unless this member has the entry and knows that it is committed; an empty buffer
   *     for an entry of the engine's own
   */
  default ByteBuffer committedCommand(long index) {
    return null;
  }

  /** Returns this member's current role, term and leader. This call is cheap. */
  LogStatus status();

  /** Adds diagnostic values about the log to the map. This call is cheap. */
  default void describe(Map<String, String> values) {}

  /** Takes a snapshot asynchronously, and truncates the log before it. */
  void snapshot(Completion completion);

  /**
   * Hands the leadership to another member that is caught up, if this member leads.
   *
   * @param targetMember id of the member that is to lead, or the empty text for the best one
   */
  void transferLeadership(String targetMember, Completion completion);

  /**
   * Returns the Raft configuration, or empty unless this member leads. During a membership change,
   * returns the new configuration.
   */
  default Optional<LogMembers> members() {
    return Optional.empty();
  }

  /**
   * Changes the Raft configuration by joint consensus (Raft, section 6), if this member leads. A
   * new voter must be reachable and catch up first. After a failure, the next leader may still
   * complete the change. A second concurrent change fails as BUSY.
   */
  default void changeMembers(LogMembers members, Completion completion) {
    completion.completed(
        new LogFailure(LogFailure.Kind.FAILED, "the members of this log cannot change"));
  }

  /** Updates the mapping between member ids and the addresses by which the log knows members. */
  default void name(List<LogOptions.Member> members) {}

  /**
   * Returns the Raft configuration at a log index. Call after the log is closed.
   *
   * @throws IOException if the configuration is unknown or was changing at that index
   */
  default LogMembers membersAt(long index) throws IOException {
    throw new IOException("the members at index " + index + " are not known");
  }

  /** Whether this member has stopped because the disk was full. */
  default boolean ranOutOfRoom() {
    return false;
  }

  /**
   * Stops the member: hands the leadership over first if it leads, waits for the state machine to
   * finish what it is doing, fails all open proposals, gives back all threads and files.
   * Idempotent.
   */
  @Override
  void close();

  /**
   * Simulates a crash in tests: like {@link #close}, but neither waits for pending proposals nor
   * transfers leadership.
   */
  default void abandon() {
    close();
  }

  /** A barrier that queues proposals until it is closed. */
  interface Hold extends AutoCloseable {
    Hold NONE =
        new Hold() {
          @Override
          public boolean isWaitedFor() {
            return false;
          }

          @Override
          public void letPass(Thread proposer) {}

          @Override
          public void giveUpAfter(long millis) {}

          @Override
          public void close() {}
        };

    /** Whether a client's proposal is waiting for the hold to close. */
    boolean isWaitedFor();

    /** Sets the one thread whose proposals bypass the hold; null for none. */
    void letPass(Thread proposer);

    /** Fails as BUSY the proposals that have waited this long. They never enter the log. */
    void giveUpAfter(long millis);

    /** Submits the queued proposals to the log. Idempotent. */
    @Override
    void close();
  }

  /** A callback that is called once, with a null {@code failure} on success. */
  interface Completion {
    void completed(LogFailure failure);
  }

  /** Receives the result of a read-index request, once. */
  interface ReadIndexCompletion {
    /**
     * @param index the log index up to which this member has applied everything, if {@code failure}
     *     is null: the read may run now
     */
    void completed(long index, LogFailure failure);

    /**
     * The read index is known, but not applied yet. A log need not tell this.
     *
     * @param withdraw makes the log forget the read, which may then never be completed
     */
    default void found(long index, Runnable withdraw) {}
  }
}
