package dev.lockstep.protocol;

/** Classifies a failure by how the client should react to it. */
public enum FailureKind {
  /** The statement itself failed and changed nothing. Report the error to the application. */
  STATEMENT(0),
  /**
   * This node is not the leader and did nothing. Retry at the leader with the same sequence number.
   */
  NOT_LEADER(1),
  /**
   * The node cannot tell whether the write will be applied, because it lost leadership or is
   * stopping. Retry at the leader with the same session and sequence number.
   */
  OUTCOME_UNKNOWN(2),
  /** The node is busy and did nothing. Retry after a short backoff. */
  BUSY(3),
  /** A write needs a session. Open one and send the write again. */
  SESSION_REQUIRED(4),
  /**
   * The node does not know the request's session, for example because the session has expired. The
   * request changed nothing.
   */
  SESSION_UNKNOWN(5),
  /**
   * The transaction was rolled back because data that it read has changed, it timed out, or its
   * leader is gone. The application may retry the transaction.
   */
  TRANSACTION_LOST(6),
  /** This request or its values break the protocol; the node closes the connection. */
  PROTOCOL(7),
  /** The node cannot serve the database (fault, shutdown, wrong database). Try another node. */
  UNAVAILABLE(8),
  /**
   * The response to {@link SessionRequest.Outcome} if no write with this sequence number has been
   * applied yet. The write may still be in flight.
   */
  NOT_APPLIED(9);

  private final int code;

  FailureKind(int code) {
    this.code = code;
  }

  void encode(WireWriter out) {
    out.writeByte(code);
  }

  static FailureKind decode(WireReader in) {
    int code = in.readByte();
    return switch (code) {
      case 0 -> STATEMENT;
      case 1 -> NOT_LEADER;
      case 2 -> OUTCOME_UNKNOWN;
      case 3 -> BUSY;
      case 4 -> SESSION_REQUIRED;
      case 5 -> SESSION_UNKNOWN;
      case 6 -> TRANSACTION_LOST;
      case 7 -> PROTOCOL;
      case 8 -> UNAVAILABLE;
      case 9 -> NOT_APPLIED;
      default -> throw new ProtocolException("unknown kind of failure " + code);
    };
  }
}
