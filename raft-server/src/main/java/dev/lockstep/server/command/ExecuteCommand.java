package dev.lockstep.server.command;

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
 * The statements of an autocommit request, which are applied atomically.
 *
 * @param sequence the positive number of this write within its session
 * @param seed the seed for random functions, combined with each statement's number
 * @param primesSession whether a statement reads session values ({@code last_insert_rowid()},
 *     {@code changes()}, {@code total_changes()}); replicas set those values regardless
 * @param waitsForLock whether the leader retries if another session holds a named lock; in that
 *     case the command has no effect and its sequence number can be reused
 * @param clock the {@link ClockValue} that the statements see
 * @param operationsMax the budget of SQLite operations, derived from the leader's trial run; 0 for
 *     the default. From format 4 on, it is the fuel of programs
 * @param foreignKeys whether foreign keys are enforced
 * @param triggerDigest see {@link Command#triggerDigest}
 * @param locks see {@link Command#locks}
 */
public record ExecuteCommand(
    String database,
    SessionId session,
    long sequence,
    long clock,
    long seed,
    boolean primesSession,
    boolean waitsForLock,
    long operationsMax,
    boolean foreignKeys,
    List<StatementCommand> statements,
    int triggerDigest,
    HeldLocks locks)
    implements Command {
  private static final int PRIMES_SESSION = 1;
  private static final int WAITS_FOR_LOCK = 2;
  private static final int HAS_BUDGET = 4;
  private static final int FOREIGN_KEYS_OFF = 8;
  private static final int HAS_TRIGGER_DIGEST = 16;
  private static final int HAS_LOCKS = 32;

  public ExecuteCommand {
    statements = List.copyOf(statements);
  }

  public ExecuteCommand(
      String database,
      SessionId session,
      long sequence,
      long clock,
      long seed,
      boolean primesSession,
      boolean waitsForLock,
      long operationsMax,
      boolean foreignKeys,
      List<StatementCommand> statements) {
    this(
        database,
        session,
        sequence,
        clock,
        seed,
        primesSession,
        waitsForLock,
        operationsMax,
        foreignKeys,
        statements,
        0,
        HeldLocks.NONE);
  }

  public ExecuteCommand(
      String database,
      SessionId session,
      long sequence,
      long clock,
      long seed,
      boolean primesSession,
      boolean waitsForLock,
      List<StatementCommand> statements) {
    this(
        database, session, sequence, clock, seed, primesSession, waitsForLock, 0, true, statements);
  }

  public ExecuteCommand(
      String database,
      SessionId session,
      long sequence,
      long clock,
      long seed,
      boolean primesSession,
      List<StatementCommand> statements) {
    this(database, session, sequence, clock, seed, primesSession, false, statements);
  }

  /** Returns a copy with the given limit on SQLite bytecode operations. */
  public ExecuteCommand withOperationsMax(long newOperationsMax) {
    return tried(clock, newOperationsMax);
  }

  /**
   * Returns a copy with a new timestamp and a new limit on SQLite bytecode operations. The leader
   * derives the limit by running the write before proposing it.
   */
  public ExecuteCommand tried(long newClock, long newOperationsMax) {
    return new ExecuteCommand(
        database,
        session,
        sequence,
        newClock,
        seed,
        primesSession,
        waitsForLock,
        newOperationsMax,
        foreignKeys,
        statements,
        triggerDigest,
        locks);
  }

  public ExecuteCommand withStatements(List<StatementCommand> others) {
    return new ExecuteCommand(
        database,
        session,
        sequence,
        clock,
        seed,
        primesSession,
        waitsForLock,
        operationsMax,
        foreignKeys,
        others,
        triggerDigest,
        locks);
  }

  /** Returns a copy that carries the given hash of the database's triggers and views. */
  public ExecuteCommand withTriggerDigest(int digest) {
    return new ExecuteCommand(
        database,
        session,
        sequence,
        clock,
        seed,
        primesSession,
        waitsForLock,
        operationsMax,
        foreignKeys,
        statements,
        digest,
        locks);
  }

  @Override
  public CommandType type() {
    return CommandType.EXECUTE;
  }

  @Override
  public Mark mark() {
    return Mark.forStatements(statements);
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
    if (ClockValue.micros(clock) != 0) {
      return FirstFormat.MICROSECONDS;
    }
    if (triggerDigest != 0) {
      return 3;
    }
    return Math.max(operationsMax > 0 || !foreignKeys ? 2 : 1, StatementCommand.format(statements));
  }

  @Override
  public void encodeBody(WireWriter out) {
    session.encode(out);
    out.writeVarLong(sequence);
    out.writeVarLong(clock);
    out.writeLong(seed);
    out.writeByte(
        (primesSession ? PRIMES_SESSION : 0)
            | (waitsForLock ? WAITS_FOR_LOCK : 0)
            | (operationsMax > 0 ? HAS_BUDGET : 0)
            | (foreignKeys ? 0 : FOREIGN_KEYS_OFF)
            | (triggerDigest != 0 ? HAS_TRIGGER_DIGEST : 0)
            | (locks.isEmpty() ? 0 : HAS_LOCKS));
    if (operationsMax > 0) {
      out.writeVarLong(operationsMax);
    }
    encodeStatements(out, statements);
    if (triggerDigest != 0) {
      out.writeInt(triggerDigest);
    }
    locks.encode(out);
  }

  static ExecuteCommand decode(String database, int entryFormat, WireReader in) {
    SessionId session = SessionId.decode(in);
    long sequence = in.readVarLong();
    long clock = in.readVarLong();
    long seed = in.readLong();
    int flags = in.readByte();
    if ((flags
            & ~(PRIMES_SESSION
                | WAITS_FOR_LOCK
                | HAS_BUDGET
                | FOREIGN_KEYS_OFF
                | HAS_TRIGGER_DIGEST
                | (entryFormat < FirstFormat.HELD_LOCKS ? 0 : HAS_LOCKS)))
        != 0) {
      throw new ProtocolException("unknown flags of a command: " + flags);
    }
    return new ExecuteCommand(
        database,
        session,
        sequence,
        clock,
        seed,
        (flags & PRIMES_SESSION) != 0,
        (flags & WAITS_FOR_LOCK) != 0,
        (flags & HAS_BUDGET) != 0 ? in.readVarLong() : 0,
        (flags & FOREIGN_KEYS_OFF) == 0,
        decodeStatements(in),
        (flags & HAS_TRIGGER_DIGEST) != 0 ? in.readInt() : 0,
        (flags & HAS_LOCKS) != 0 ? HeldLocks.decode(in) : HeldLocks.NONE);
  }

  static void encodeStatements(WireWriter out, List<StatementCommand> statements) {
    out.writeVarInt(statements.size());
    for (StatementCommand statement : statements) {
      statement.encode(out);
    }
  }

  static List<StatementCommand> decodeStatements(WireReader in) {
    int count = in.readCount(Limits.STATEMENTS_MAX, "statements");
    if (count == 0) {
      throw new ProtocolException("no statement to execute");
    }
    if (count == 1) {
      return List.of(StatementCommand.decode(in));
    }
    List<StatementCommand> statements = new ArrayList<>(Math.min(count, 64));
    for (int i = 0; i < count; i++) {
      statements.add(StatementCommand.decode(in));
    }
    return statements;
  }
}
