package dev.lockstep.server.transaction.script;

import dev.lockstep.protocol.StatementCall;
import dev.lockstep.server.command.CommandResult.Cause;
import dev.lockstep.server.command.CommandResult.Failed;
import dev.lockstep.server.command.StatementCommand;
import dev.lockstep.server.command.TransactionCommand;
import dev.lockstep.server.execute.TransactionLimits;
import dev.lockstep.server.transaction.script.StepOutcome.NoRoom;
import dev.lockstep.server.transaction.script.StepOutcome.Unrecorded;
import dev.lockstep.sql.runtime.error.SqlState;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongPredicate;

/**
 * Keeps a transaction's steps within the size of a log entry, and within the node's memory.
 * Confined to the thread that runs the transaction.
 */
public final class ScriptSize {
  /** A transaction of at most this size is not charged to the node's memory budget. */
  private static final int SMALL_BYTES = 16 << 10;

  /** Is added to each reservation of memory, so that not every request needs a new one. */
  private static final int ROOM_BYTES = 64 << 10;

  /** The memory of a step beside its text and values: its key ranges, and their index. */
  private static final int STEP_HEAP_BYTES = 1 << 10;

  /** The steps whose {@link #STEP_HEAP_BYTES} are not charged. */
  private static final int FREE_STEPS = 128;

  /** The memory for steps that one transaction may take. Its commit needs more. */
  private static final long HEAP_BYTES_MAX = Runtime.getRuntime().maxMemory() / 2;

  private final TransactionLimits limits;
  private final LongPredicate reserveMemory;

  /** An upper bound for the size of the steps in the commit's entry. */
  private int bytes;

  private int lastStepBytes;

  /** The memory of the listed rows. */
  private long rowBytes;

  private long reservedBytes = SMALL_BYTES;

  /** The texts so far, once there are so many steps that the entry will share them; or null. */
  private Set<String> texts;

  /**
   * Creates the size of an empty transaction.
   *
   * @param reserveMemory tries to set the transaction's reservation to so many bytes
   */
  ScriptSize(TransactionLimits limits, LongPredicate reserveMemory) {
    this.limits = limits;
    this.reserveMemory = reserveMemory;
  }

  /**
   * Checks that the limits allow one more step, and reserves memory for it. Returns the refusal, if
   * any.
   *
   * @param count the number of steps so far
   * @param stepBytes the size of the step with all its texts
   */
  Optional<StepOutcome> admit(int count, int stepBytes) {
    if (count >= limits.stepsMax()) {
      return refusal(
          "a transaction has at most " + limits.stepsMax() + " requests: commit, or use batches");
    }
    if (!hasRoomFor(stepBytes)) {
      return refusal(
          "the statements of a transaction take at most "
              + limits.scriptBytesMax()
              + " bytes: commit in smaller portions");
    }
    if (heapBytesOf(count) > HEAP_BYTES_MAX) {
      return refusal(
          "the leader's heap holds at most "
              + count
              + " requests of a transaction: commit, use batches, or raise -Xmx");
    }
    return reserve(count, stepBytes) ? Optional.empty() : Optional.of(new NoRoom());
  }

  private static long heapBytesOf(int count) {
    return (long) Math.max(0, count - FREE_STEPS) * STEP_HEAP_BYTES;
  }

  private boolean reserve(int count, long more) {
    long needed = heapBytesOf(count) + bytes + rowBytes + more;
    if (needed > reservedBytes) {
      if (!reserveMemory.test(needed + ROOM_BYTES)) {
        return false;
      }
      reservedBytes = needed + ROOM_BYTES;
    }
    return true;
  }

  /** Counts the memory of listed rows, or returns false if there is no room for them. */
  boolean addHeap(int count, long more) {
    boolean fits = reserve(count, more);
    rowBytes += fits ? more : 0;
    return fits;
  }

  /** Undoes all calls of {@link #addHeap}. */
  void freeHeap() {
    rowBytes = 0;
  }

  public static StepOutcome tooLarge(String message) {
    return new Unrecorded(
        new Failed(Cause.STATEMENT, SqlState.PROGRAM_LIMIT_EXCEEDED.code(), message));
  }

  private static Optional<StepOutcome> refusal(String message) {
    return Optional.of(tooLarge(message));
  }

  boolean hasRoomFor(int more) {
    return more <= limits.scriptBytesMax() - bytes;
  }

  /** Counts the last of the steps, whose size with all its texts is given. */
  void add(List<ExecutedStep> steps, int stepBytes) {
    if (texts == null && steps.size() > TransactionCommand.FEW_STEPS_MAX) {
      texts = new HashSet<>();
      for (ExecutedStep earlier : steps.subList(0, steps.size() - 1)) {
        bytes -= share(earlier);
      }
    }
    lastStepBytes = stepBytes - (texts == null ? 0 : share(steps.get(steps.size() - 1)));
    bytes += lastStepBytes;
  }

  /** Notes the texts of a step, and returns the bytes that those which recur save. */
  private int share(ExecutedStep step) {
    int saved = 0;
    for (StatementCommand statement : step.step.statements()) {
      StatementCall call = statement.call();
      saved += texts.add(call.sql()) ? 0 : call.bytesSavedByReference();
    }
    return saved;
  }

  /** Undoes the latest {@link #add}. */
  void removeLast() {
    bytes -= lastStepBytes;
  }

  /** Counts the growth of an earlier step, or returns false if there is no room for it. */
  boolean grow(int more) {
    if (!hasRoomFor(more)) {
      return false;
    }
    bytes += more;
    return true;
  }

  /** Frees the texts of a transaction that has ended. */
  void drop() {
    texts = null;
  }

  int bytes() {
    return bytes;
  }
}
