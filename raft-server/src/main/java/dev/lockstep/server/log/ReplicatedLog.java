package dev.lockstep.server.log;

import dev.lockstep.sql.runtime.FirstFormat;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Consumer;

/**
 * One member's interface to the replicated log. Proposed commands are delivered to {@link
 * StateMachine#apply} on every member, in the same order.
 *
 * <p>Any thread may call these methods, including event loops. They do not block, except for {@link
 * #close} and where noted. Completion callbacks run on SOFAJRaft's threads and must not block
 * either.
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
   * Opens a barrier that queues other threads' proposals until it is closed. The leader uses the
   * barrier to try out a write on exactly the data that the write will later be applied to. Only
   * one barrier may be open at a time. The default implementation queues nothing.
   *
   * @param reason a human-readable description of what the proposals wait for
   */
  default Hold hold(String reason) {
    return Hold.NONE;
  }

  /**
   * Prepares a linearizable read (Raft thesis, section 6.4: ReadIndex). Determines the current
   * commit index, which a follower requests from the leader, and calls the completion once this
   * member has applied all entries up to that index. The caller could not do the waiting itself,
   * because the index may belong to an internal Raft entry that the state machine never sees.
   */
  void readIndex(ReadIndexCompletion completion);

  /**
   * Prepares a linearizable read, like {@link #readIndex}. However, a leader that holds a valid
   * {@link ReadLease} does not confirm its leadership with a round of heartbeats. Call only after
   * the cluster has upgraded to the format version {@link FirstFormat#READ_LEASE}.
   */
  default void leasedReadIndex(ReadIndexCompletion completion) {
    readIndex(completion);
  }

  /**
   * Returns the command of a committed entry that is not applied yet. Unlike the other methods,
   * this method may block on disk I/O.
   *
   * @return null unless this member has the entry and knows that it is committed; an empty buffer
   *     for an internal Raft entry
   */
  default ByteBuffer committedCommand(long index) {
    return null;
  }

  /**
   * Sends a question to another member's {@link StateMachine#answer}. Does not block.
   *
   * @param whenDone gets the answer, or nothing after a failure or timeout; must not block
   */
  default void ask(String member, byte[] question, Consumer<Optional<byte[]>> whenDone) {
    whenDone.accept(Optional.empty());
  }

  /** Returns this member's current role, term and leader. This call is cheap. */
  LogStatus status();

  /** Returns the ids of the voters that do not respond to this leader; none on a follower. */
  default Set<String> silentVoters() {
    return Set.of();
  }

  /** Returns the last index that was on this member's disk when the log was opened, if known. */
  default OptionalLong lastIndexAtOpening() {
    return OptionalLong.empty();
  }

  /** Adds diagnostic values about the log to the map. This call is cheap. */
  default void describe(Map<String, String> values) {}

  /** Takes a snapshot asynchronously, and truncates the log before it. */
  void snapshot(Completion completion);

  /**
   * Transfers leadership to another member that is caught up, if this member is the leader.
   *
   * @param targetMember the id of the new leader, or an empty string to choose the best candidate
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

  /**
   * Tells the log which member id belongs to which network address. Internally, the log identifies
   * members only by address.
   */
  default void name(List<LogOptions.Member> members) {}

  /**
   * Returns the Raft configuration at a log index. Call after the log is closed.
   *
   * @throws IOException if the configuration is unknown or was changing at that index
   */
  default LogMembers membersAt(long index) throws IOException {
    throw new IOException("the members at index " + index + " are not known");
  }

  /**
   * Stops this member as a failed write would, without waiting for its disk. A leader asks the
   * voter with the longest log to take over.
   */
  default void fail(String reason) {}

  /** Whether this member has stopped because the disk was full. */
  default boolean ranOutOfRoom() {
    return false;
  }

  /**
   * Stops the member. Transfers leadership if this member is the leader, waits for the state
   * machine to finish its current work, fails all pending proposals, and releases all threads and
   * files. Idempotent.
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

    /** Whether this barrier is currently keeping a client's proposal out of the log. */
    boolean isWaitedFor();

    /**
     * Sets the one thread whose proposals go straight to the log instead of being queued; null for
     * none.
     */
    void letPass(Thread proposer);

    /**
     * Fails the proposals that have already waited at this barrier for {@code millis}. They get a
     * BUSY error and never enter the log.
     */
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
     * Called when the read may run, or when the request has failed.
     *
     * @param index the log index up to which this member has applied all entries; valid only if
     *     {@code failure} is null
     */
    void completed(long index, LogFailure failure);

    /**
     * Reports that the read must wait until this member has applied the log up to {@code index}. A
     * log implementation may omit this call.
     *
     * @param withdraw cancels the read; {@link #completed} is then no longer guaranteed to be
     *     called
     */
    default void found(long index, Runnable withdraw) {}
  }
}
