package dev.lockstep.protocol;

/**
 * A request that concerns a session. A session numbers a client's writes, so that the cluster
 * applies a retried write only once.
 */
public sealed interface SessionRequest extends ClientMessage {

  /**
   * Opens a session, which the cluster needs to detect retried writes. The session is replicated
   * through the Raft log. Idempotent. Answered by {@code Done}.
   */
  record OpenSession(SessionId session) implements SessionRequest {
    @Override
    public MessageType type() {
      return MessageType.OPEN_SESSION;
    }

    @Override
    public void encode(WireWriter out) {
      session.encode(out);
    }

    static OpenSession decode(WireReader in) {
      SessionId session = SessionId.decode(in);
      if (session.isNone()) {
        throw new ProtocolException("a session without an id cannot be opened");
      }
      return new OpenSession(session);
    }
  }

  /**
   * Keeps a session's named locks (from the SQL function {@code lockstep_lock}) alive by restarting
   * their expiry timer. A late or duplicate request is harmless, because it never reopens a closed
   * session. Answered by {@code Done}, or a failure of kind SESSION_UNKNOWN.
   */
  record RenewSession(SessionId session) implements SessionRequest {
    @Override
    public MessageType type() {
      return MessageType.RENEW_SESSION;
    }

    @Override
    public void encode(WireWriter out) {
      session.encode(out);
    }

    static RenewSession decode(WireReader in) {
      return new RenewSession(SessionId.decode(in));
    }
  }

  /** Deletes a session that the client will not use again. Answered by {@code Done}. */
  record CloseSession(SessionId session) implements SessionRequest {
    @Override
    public MessageType type() {
      return MessageType.CLOSE_SESSION;
    }

    @Override
    public void encode(WireWriter out) {
      session.encode(out);
    }

    static CloseSession decode(WireReader in) {
      return new CloseSession(SessionId.decode(in));
    }
  }

  /**
   * Asks the leader whether a write was applied. A client sends this if it never received the
   * write's response. If the write was applied, the leader repeats that response. Otherwise it
   * answers with a failure of kind NOT_APPLIED.
   *
   * @param decide whether to make the outcome final. If the write has not been applied, the leader
   *     then uses up its sequence number, so that it never can be applied, and answers
   *     TRANSACTION_LOST
   */
  record Outcome(SessionId session, long sequence, boolean decide) implements SessionRequest {
    @Override
    public MessageType type() {
      return MessageType.OUTCOME;
    }

    @Override
    public void encode(WireWriter out) {
      session.encode(out);
      out.writeVarLong(sequence);
      out.writeBoolean(decide);
    }

    static Outcome decode(WireReader in) {
      return new Outcome(
          SessionId.decode(in), in.readNonNegativeLong("sequence"), in.readBoolean());
    }
  }
}
