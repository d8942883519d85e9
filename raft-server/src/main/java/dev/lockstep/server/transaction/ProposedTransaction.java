package dev.lockstep.server.transaction;

import dev.lockstep.protocol.SessionId;
import dev.lockstep.server.command.CommandResult;
import dev.lockstep.server.command.ExecuteCommand;
import dev.lockstep.server.command.TransactionCommand;
import dev.lockstep.server.execute.Script;
import dev.lockstep.server.state.SessionValues;
import dev.lockstep.sql.rows.Footprint;
import java.util.Arrays;

/**
 * A transaction of this leader that was given to the log and has not come back; or an autocommit
 * write that has run here before, and stands where a transaction's steps would. Guarded by the
 * writer's lock: other threads tell {@link WriterAccess#proposalEnded} about its end.
 */
public final class ProposedTransaction {
  private final SessionId session;
  private final TransactionCommand command;
  private final CommandResult result;
  private final byte[] entry;
  private Footprint footprint;
  private StepTrail trail;
  private SessionValues before;
  private SessionValues after;
  private boolean leftOut;
  private boolean dissolving;
  private boolean ended;

  ProposedTransaction(TransactionCommand command, byte[] entry) {
    this(command.session(), command, CommandResult.Done.INSTANCE, entry);
  }

  /**
   * An autocommit write.
   *
   * @param result what it has come to here
   */
  ProposedTransaction(ExecuteCommand write, CommandResult result, byte[] entry) {
    this(write.session(), null, result, entry);
  }

  private ProposedTransaction(
      SessionId session, TransactionCommand command, CommandResult result, byte[] entry) {
    this.session = session;
    this.command = command;
    this.result = result;
    this.entry = entry;
  }

  SessionId session() {
    return session;
  }

  /** Null for an autocommit write: once it is undone, the log alone runs it again. */
  TransactionCommand command() {
    return command;
  }

  /** What the log is to record if it stays where it is. */
  public CommandResult result() {
    return result;
  }

  /** What its steps touch. */
  Footprint footprint() {
    return footprint;
  }

  /** Null if it can only run as a whole. */
  StepTrail trail() {
    return trail;
  }

  void setSteps(Footprint touched, StepTrail steps) {
    footprint = touched;
    trail = steps;
    if (trail != null) {
      trail.propose();
    }
  }

  byte[] entry() {
    return entry;
  }

  boolean isEntry(byte[] other) {
    return Arrays.equals(entry, other);
  }

  /** Its script was run in these surroundings, and every step showed what it had. */
  void ran(Script script) {
    before = script.valuesBefore();
    after = script.values();
    leftOut = false;
  }

  /** Its script showed something else than before: it has no part in the state it was run on. */
  void leaveOut() {
    leftOut = true;
  }

  /** Its script has undone the SQLite transaction around it, and must not be run again. */
  void dissolves() {
    leftOut = true;
    dissolving = true;
  }

  boolean isDissolving() {
    return dissolving;
  }

  boolean isLeftOut() {
    return leftOut;
  }

  /** What its session's functions answered when the script began. */
  public SessionValues before() {
    return before;
  }

  /** What they answer after it. */
  public SessionValues after() {
    return after;
  }

  /**
   * Its proposal has ended, or nobody believes in it any more. Only {@link Speculation} says so,
   * when it takes over what other threads have recorded: in between, the answer stays the same.
   */
  void end() {
    ended = true;
  }

  boolean isEnded() {
    return ended;
  }
}
