package dev.lockstep.server.transaction;

import dev.lockstep.protocol.WireWriter;
import dev.lockstep.server.command.Command;
import dev.lockstep.server.command.CommandResult.Cause;
import dev.lockstep.server.command.CommandResult.Failed;
import dev.lockstep.server.command.StatementCommand;
import dev.lockstep.server.command.TransactionCommand.Step;
import dev.lockstep.server.execute.Script;
import dev.lockstep.server.execute.StatementRunner;
import dev.lockstep.server.execute.TransactionLimits;
import dev.lockstep.sql.RowLock;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongPredicate;

/**
 * The steps of an open transaction: what kind they are, and whether there is room for another. The
 * thread that works on the transaction adds them; any thread may ask what kind and how many.
 */
final class TakenSteps {
  /** A script up to this size is not counted with those of others. */
  private static final int SMALL_BYTES = 16 << 10;

  /** Memory is taken for so much more than a step needs, not for each of them. */
  private static final int ROOM_BYTES = 64 << 10;

  private final TransactionLimits limits;
  private final LongPredicate takeRoom;

  private volatile List<Step> steps = new ArrayList<>();
  private volatile int count;
  private int bytes;

  /** What the steps may come to before more memory is taken for them. */
  private long roomBytes = SMALL_BYTES;

  private volatile boolean wrote;
  private volatile boolean onlyPlainReads = true;
  private volatile boolean definesSchema;
  private boolean hasUnclaimedRows;
  private boolean mayHaveInserted;

  /**
   * @param takeRoom takes so many bytes in all of the node's memory for steps, if it has them
   */
  TakenSteps(TransactionLimits limits, LongPredicate takeRoom) {
    this.limits = limits;
    this.takeRoom = takeRoom;
  }

  /**
   * What a step takes in the log.
   *
   * @throws dev.lockstep.protocol.ProtocolException if it is larger than an entry
   */
  static int bytesOf(Step step) {
    return WireWriter.sizeOf(step::encode, Command.BYTES_MAX);
  }

  static Failed tooLarge(String message) {
    return new Failed(Cause.STATEMENT, "54000", message);
  }

  /** Makes room for another step; returns why there is none, or null. */
  Failed admit(int stepBytes) {
    if (steps.size() >= limits.stepsMax()) {
      return tooLarge(
          "a transaction has at most " + limits.stepsMax() + " requests: commit, or use batches");
    }
    if (stepBytes > limits.scriptBytesMax() - bytes) {
      return tooLarge(
          "the statements of a transaction take at most " + limits.scriptBytesMax() + " bytes");
    }
    long needed = (long) bytes + stepBytes;
    if (needed > roomBytes) {
      if (!takeRoom.test(needed + ROOM_BYTES)) {
        return ProvisionalTransaction.NO_ROOM;
      }
      roomBytes = needed + ROOM_BYTES;
    }
    return null;
  }

  void add(Step step, int stepBytes) {
    steps.add(step);
    count = steps.size();
    bytes += stepBytes;
    definesSchema |= Script.containsDefinition(step.statements());
    onlyPlainReads &= PinnedSnapshot.canRun(step.statements());
    for (StatementCommand statement : step.statements()) {
      mayHaveInserted |=
          statement.kind() == StatementCommand.Kind.CHANGE
              && StatementRunner.mayInsert(statement.call().sql());
      wrote |=
          statement.kind() == StatementCommand.Kind.CHANGE
              || statement.kind() == StatementCommand.Kind.DEFINITION;
    }
  }

  /** A query takes its rows, and so must run on the writer, where the others take theirs. */
  void noteLocking(RowLock lock) {
    onlyPlainReads = false;
    hasUnclaimedRows |= lock.whenTaken() != RowLock.WhenTaken.WAIT;
  }

  boolean mayHaveInserted() {
    return mayHaveInserted;
  }

  /** Whether a query has not waited for its rows, and so has not claimed them before. */
  boolean hasUnclaimedRows() {
    return hasUnclaimedRows;
  }

  /** Gives their memory back. */
  void drop() {
    steps = new ArrayList<>();
  }

  List<Step> list() {
    return steps;
  }

  int count() {
    return count;
  }

  int bytes() {
    return bytes;
  }

  /** Whether one has tried to change something. */
  boolean wrote() {
    return wrote;
  }

  /** Whether all could run on a snapshot. */
  boolean onlyPlainReads() {
    return onlyPlainReads;
  }

  boolean definesSchema() {
    return definesSchema;
  }
}
