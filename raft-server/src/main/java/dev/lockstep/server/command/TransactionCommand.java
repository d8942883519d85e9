package dev.lockstep.server.command;

import com.google.common.collect.Iterables;
import dev.lockstep.protocol.HeldLocks;
import dev.lockstep.protocol.Limits;
import dev.lockstep.protocol.ProtocolException;
import dev.lockstep.protocol.SessionId;
import dev.lockstep.protocol.WireReader;
import dev.lockstep.protocol.WireWriter;
import dev.lockstep.sql.runtime.FirstFormat;
import dev.lockstep.sql.runtime.value.ClockValue;
import java.util.ArrayList;
import java.util.List;

/**
 * A log command that commits a transaction. It contains all requests (steps) that the client sent
 * in the transaction, each with a hash of the result that the client received. Every replica reruns
 * the requests, and commits only if all results match.
 *
 * @param sequence the positive sequence number of this write within its session
 * @param clock the {@link ClockValue} of all steps, fixed when the transaction began
 * @param seed the seed of all steps, used together with the statement's number in the script
 * @param seenIndex ignored, and 0 in new entries. Nodes that read at most format 2 skip queries of
 *     tables that were not written after this index; 0 makes them run every step
 * @param operationsMax a larger budget of SQLite operations for a transaction that proved expensive
 *     before its commit, or 0 for the default budget. From format 4 on, it is the fuel of programs
 * @param foreignKeys whether foreign keys are enforced
 * @param triggerDigest see {@link Command#triggerDigest}
 * @param answer the entry's result if it commits. That is {@code Done}, unless the leader has run
 *     an autocommit request as this transaction
 * @param locks see {@link Command#locks}
 * @param listing null for a script. Otherwise the steps list the rows that the requests have
 *     written
 */
public record TransactionCommand(
    String database,
    SessionId session,
    long sequence,
    long clock,
    long seed,
    long seenIndex,
    long operationsMax,
    boolean foreignKeys,
    List<Step> steps,
    int triggerDigest,
    CommandResult answer,
    HeldLocks locks,
    RowListing listing)
    implements Command {
  /** The maximum number of client requests in a transaction. */
  public static final int STEPS_MAX = Limits.STEPS_MAX;

  /**
   * The most steps of an entry before {@link FirstFormat#MANY_STEPS}. An entry with more has the
   * text of each statement only once.
   */
  public static final int FEW_STEPS_MAX = 10_000;

  private static final int FOREIGN_KEYS_OFF = 1;
  private static final int HAS_BUDGET = 2;
  private static final int HAS_TRIGGER_DIGEST = 4;
  private static final int HAS_ANSWER = 8;
  private static final int HAS_LOCKS = 32;
  private static final int LISTS_ROWS = 16;

  public TransactionCommand {
    steps = List.copyOf(steps);
  }

  public TransactionCommand(
      String database,
      SessionId session,
      long sequence,
      long clock,
      long seed,
      long seenIndex,
      long operationsMax,
      boolean foreignKeys,
      List<Step> steps,
      int triggerDigest) {
    this(
        database,
        session,
        sequence,
        clock,
        seed,
        seenIndex,
        operationsMax,
        foreignKeys,
        steps,
        triggerDigest,
        CommandResult.Done.INSTANCE,
        HeldLocks.NONE,
        null);
  }

  private boolean hasAnswer() {
    return answer instanceof CommandResult.Executed;
  }

  public TransactionCommand(
      String database,
      SessionId session,
      long sequence,
      long clock,
      long seed,
      long seenIndex,
      long operationsMax,
      boolean foreignKeys,
      List<Step> steps) {
    this(database, session, sequence, clock, seed, seenIndex, operationsMax, foreignKeys, steps, 0);
  }

  public TransactionCommand(
      String database,
      SessionId session,
      long sequence,
      long clock,
      long seed,
      long seenIndex,
      List<Step> steps) {
    this(database, session, sequence, clock, seed, seenIndex, 0, true, steps);
  }

  /**
   * One client request within the transaction. Its statements take effect atomically.
   *
   * @param seen the hash of the encoded {@link CommandResult} that the client received, whether
   *     that was a success or an error
   */
  public record Step(List<StatementCommand> statements, Digest seen) {
    public Step {
      statements = List.copyOf(statements);
    }

    public void encode(WireWriter out) {
      seen.encode(out);
      ExecuteCommand.encodeStatements(out, statements);
    }

    public static Step decode(WireReader in) {
      Digest seen = Digest.decode(in);
      return new Step(ExecuteCommand.decodeStatements(in), seen);
    }
  }

  @Override
  public CommandType type() {
    return CommandType.TRANSACTION;
  }

  @Override
  public Mark mark() {
    return Mark.forStatements(Iterables.concat(Iterables.transform(steps, Step::statements)));
  }

  @Override
  public long clockMillis() {
    return ClockValue.millis(clock);
  }

  @Override
  public int entryFormat() {
    if (!locks.isEmpty()) {
      return FirstFormat.HELD_LOCKS;
    }
    if (listing != null) {
      return FirstFormat.LISTED_ROWS;
    }
    if (hasAnswer()) {
      return FirstFormat.ANSWERED_COMMITS;
    }
    if (ClockValue.micros(clock) != 0) {
      return FirstFormat.MICROSECONDS;
    }
    if (steps.size() > FEW_STEPS_MAX) {
      return FirstFormat.MANY_STEPS;
    }
    if (triggerDigest != 0) {
      return 3;
    }
    int format = operationsMax > 0 || !foreignKeys ? 2 : 1;
    for (Step step : steps) {
      format = Math.max(format, StatementCommand.format(step.statements()));
    }
    return format;
  }

  @Override
  public void encodeBody(WireWriter out) {
    session.encode(out);
    out.writeVarLong(sequence);
    out.writeVarLong(clock);
    out.writeLong(seed);
    out.writeVarLong(seenIndex);
    if (entryFormat() > 1) {
      out.writeByte(
          (foreignKeys ? 0 : FOREIGN_KEYS_OFF)
              | (operationsMax > 0 ? HAS_BUDGET : 0)
              | (triggerDigest != 0 ? HAS_TRIGGER_DIGEST : 0)
              | (hasAnswer() ? HAS_ANSWER : 0)
              | (locks.isEmpty() ? 0 : HAS_LOCKS)
              | (listing != null ? LISTS_ROWS : 0));
    }
    if (operationsMax > 0) {
      out.writeVarLong(operationsMax);
    }
    out.writeVarInt(steps.size());
    if (steps.size() > FEW_STEPS_MAX || listing != null) {
      out.shareSql();
    }
    for (Step step : steps) {
      step.encode(out);
    }
    if (triggerDigest != 0) {
      out.writeInt(triggerDigest);
    }
    if (hasAnswer()) {
      answer.encode(out);
    }
    locks.encode(out);
    if (listing != null) {
      listing.encode(out);
    }
  }

  static TransactionCommand decode(String database, int entryFormat, WireReader in) {
    SessionId session = SessionId.decode(in);
    long sequence = in.readVarLong();
    long clock = in.readVarLong();
    long seed = in.readLong();
    long seenIndex = in.readVarLong();
    int flags = entryFormat > 1 ? in.readByte() : 0;
    int known =
        FOREIGN_KEYS_OFF
            | HAS_BUDGET
            | HAS_TRIGGER_DIGEST
            | (entryFormat < FirstFormat.ANSWERED_COMMITS ? 0 : HAS_ANSWER)
            | (entryFormat < FirstFormat.HELD_LOCKS ? 0 : HAS_LOCKS)
            | (entryFormat < FirstFormat.LISTED_ROWS ? 0 : LISTS_ROWS);
    if ((flags & ~known) != 0) {
      throw new ProtocolException("unknown flags of a transaction: " + flags);
    }
    long operationsMax = (flags & HAS_BUDGET) != 0 ? in.readVarLong() : 0;
    int count =
        in.readCount(entryFormat < FirstFormat.MANY_STEPS ? FEW_STEPS_MAX : STEPS_MAX, "steps");
    boolean listsRows = (flags & LISTS_ROWS) != 0;
    if (count == 0 && !listsRows) {
      throw new ProtocolException("no step in a transaction");
    }
    if (count > FEW_STEPS_MAX || listsRows) {
      in.shareSql();
    }
    List<Step> steps = new ArrayList<>(Math.min(count, 64));
    for (int i = 0; i < count; i++) {
      steps.add(Step.decode(in));
    }
    return new TransactionCommand(
        database,
        session,
        sequence,
        clock,
        seed,
        seenIndex,
        operationsMax,
        (flags & FOREIGN_KEYS_OFF) == 0,
        steps,
        (flags & HAS_TRIGGER_DIGEST) != 0 ? in.readInt() : 0,
        (flags & HAS_ANSWER) != 0 ? CommandResult.decode(in) : CommandResult.Done.INSTANCE,
        (flags & HAS_LOCKS) != 0 ? HeldLocks.decode(in) : HeldLocks.NONE,
        listsRows ? RowListing.decode(in) : null);
  }
}
