package dev.lockstep.protocol;

import java.util.ArrayList;
import java.util.List;

/**
 * A request that ends a transaction, or continues it on another connection. A transaction begins
 * with its first {@link ClientMessage.Execute}.
 */
public sealed interface TransactionRequest extends ClientMessage {

  /**
   * Commits a transaction. Like any write, the commit carries a session and a sequence number, so
   * that a retry is not applied twice. Answered by {@code Done}.
   *
   * @param locks only sent if there are any
   */
  record Commit(SessionId session, long sequence, long transaction, HeldLocks locks)
      implements TransactionRequest {
    public Commit(SessionId session, long sequence, long transaction) {
      this(session, sequence, transaction, HeldLocks.NONE);
    }

    @Override
    public MessageType type() {
      return MessageType.COMMIT;
    }

    @Override
    public void encode(WireWriter out) {
      session.encode(out);
      out.writeVarLong(sequence);
      out.writeVarLong(transaction);
      locks.encode(out);
    }

    static Commit decode(WireReader in) {
      return new Commit(
          SessionId.decode(in),
          in.readNonNegativeLong("sequence"),
          in.readNonNegativeLong("transaction"),
          in.remaining() > 0 ? HeldLocks.decode(in) : HeldLocks.NONE);
    }
  }

  /** Rolls back a transaction. Answered by {@code Done}, even if the transaction is unknown. */
  record Rollback(SessionId session, long transaction) implements TransactionRequest {
    @Override
    public MessageType type() {
      return MessageType.ROLLBACK;
    }

    @Override
    public void encode(WireWriter out) {
      session.encode(out);
      out.writeVarLong(transaction);
    }

    static Rollback decode(WireReader in) {
      return new Rollback(SessionId.decode(in), in.readNonNegativeLong("transaction"));
    }
  }

  /**
   * Continues a transaction that began on another node or connection. The node replays the
   * transaction's earlier requests (its steps) and answers {@code Done} if they give the same
   * results as before, otherwise TRANSACTION_LOST.
   *
   * @param transaction the transaction's number on this connection, greater than all earlier ones
   * @param readOnly whether the transaction only reads a snapshot
   * @param clock the transaction's clock, from the steps' receipts
   * @param seed the transaction's random seed, from the steps' receipts
   * @param timeoutMillis the timeout of the replay, or 0 for none
   * @param consistency how fresh the snapshot of a read-only transaction must be, together with
   *     {@code appliedIndexMin} and {@code maxStalenessMillis}
   * @param steps the steps to replay; may be empty for a read-write transaction
   */
  record Resume(
      SessionId session,
      long transaction,
      boolean readOnly,
      TransactionParameters options,
      long clock,
      long seed,
      int timeoutMillis,
      Consistency consistency,
      long appliedIndexMin,
      int maxStalenessMillis,
      List<ScriptStep> steps)
      implements TransactionRequest {

    public Resume {
      steps = List.copyOf(steps);
      if (transaction == 0 || (readOnly && steps.isEmpty())) {
        throw new IllegalArgumentException("nothing to resume");
      }
    }

    @Override
    public MessageType type() {
      return MessageType.RESUME;
    }

    @Override
    public void encode(WireWriter out) {
      session.encode(out);
      out.writeVarLong(transaction);
      out.writeBoolean(readOnly);
      options.encode(out);
      out.writeVarLong(clock);
      out.writeLong(seed);
      out.writeVarInt(timeoutMillis);
      consistency.encode(out);
      out.writeVarLong(appliedIndexMin);
      out.writeVarInt(maxStalenessMillis);
      out.writeVarInt(steps.size());
      steps.forEach(step -> step.encode(out));
    }

    static Resume decode(WireReader in) {
      SessionId session = SessionId.decode(in);
      long transaction = in.readNonNegativeLong("transaction");
      boolean readOnly = in.readBoolean();
      TransactionParameters options = TransactionParameters.decode(in);
      long clock = in.readNonNegativeLong("clock");
      long seed = in.readLong();
      int timeoutMillis = in.readNonNegativeInt(Integer.MAX_VALUE, "timeout");
      Consistency consistency = Consistency.decode(in);
      long appliedIndexMin = in.readNonNegativeLong("log index");
      int maxStalenessMillis = in.readNonNegativeInt(Integer.MAX_VALUE, "staleness");
      int count = in.readCount(Limits.STEPS_MAX, "steps");
      if (transaction == 0 || (readOnly && count == 0)) {
        throw new ProtocolException("nothing to resume");
      }
      List<ScriptStep> steps = new ArrayList<>(Math.min(count, 64));
      for (int i = 0; i < count; i++) {
        steps.add(ScriptStep.decode(in));
      }
      return new Resume(
          session,
          transaction,
          readOnly,
          options,
          clock,
          seed,
          timeoutMillis,
          consistency,
          appliedIndexMin,
          maxStalenessMillis,
          steps);
    }
  }
}
