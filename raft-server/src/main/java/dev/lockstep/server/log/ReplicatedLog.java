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
   * Offers a command to the log. The log takes over the proposal and ends it exactly once: either
   * it hands it to {@link StateMachine#apply} with the committed entry on this member, or it calls
   * {@link Proposal#failed}. Not after both, and on no path after neither.
   *
   * <p>The command enters the log only if this member still leads the given term when it is
   * appended (so a command that waited in a queue across an election cannot come late).
   *
   * @param term the term in which the caller decided to propose, from {@link #status}
   */
  void propose(long term, Proposal proposal);

  /**
   * Keeps back what other threads propose, in its order, until the hold is closed: so that a write
   * can be tried on the state that it will find in its place in the log. One at a time. A log that
   * cannot do it keeps nothing back.
   *
   * @param reason what is waited for, for a person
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
   * The same, but a leader that holds a {@link ReadLease} asks nobody. Only for a cluster that has
   * agreed on {@link ReadLease#FORMAT}.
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

  /** What this member knows of itself and the leader now; cheap. */
  LogStatus status();

  /** What this member can say of its log besides, by name; cheap. */
  default void describe(Map<String, String> values) {}

  /** Has a snapshot taken and the log before it dropped; the completion says how it went. */
  void snapshot(Completion completion);

  /**
   * Hands the leadership to another member that is caught up, if this member leads.
   *
   * @param targetMember id of the member that is to lead, or the empty text for the best one
   */
  void transferLeadership(String targetMember, Completion completion);

  /**
   * Whom this member counts with, if it leads; else empty. While a change is going on those that it
   * leads to.
   */
  default Optional<LogMembers> members() {
    return Optional.empty();
  }

  /**
   * Changes whom the log counts with, if this member leads: while the change is going on majorities
   * of both the former and the new voters are needed (Raft, section 6: joint consensus). A new
   * voter must answer, and catch up first. The completion says how it went; after a failure the
   * change may still be made, by the next leader. One at a time: another one fails as BUSY.
   */
  default void changeMembers(LogMembers members, Completion completion) {
    completion.completed(
        new LogFailure(LogFailure.Kind.FAILED, "the members of this log cannot change"));
  }

  /** Says who is who from now on: the log knows members by their addresses. */
  default void name(List<LogOptions.Member> members) {}

  /**
   * Whom the log counted with at an entry; to be asked when the log is closed.
   *
   * @throws IOException if that is not known, or was being changed there
   */
  default LogMembers membersAt(long index) throws IOException {
    throw new IOException("the members at index " + index + " are not known");
  }

  /** Whether this member has stopped because something could not be written for want of room. */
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
   * Stops the member as {@link #close} does, but without waiting for commands on their way and
   * without handing the leadership over: what the others see of a member that died. For tests.
   */
  default void abandon() {
    close();
  }

  /** Proposals that are kept back. */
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

    /** Whether somebody waits for the end. */
    boolean isWaitedFor();

    /**
     * What this thread proposes passes from now on, in place of that of the thread that began the
     * hold; null for nobody's.
     */
    void letPass(Thread proposer);

    /** Fails as BUSY what has waited for so long: nothing of it entered the log. */
    void giveUpAfter(long millis);

    /** Gives the log what was kept back. Idempotent. */
    @Override
    void close();
  }

  /** Called once; {@code failure} is null if it went well. */
  interface Completion {
    void completed(LogFailure failure);
  }

  /** Called once. */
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
